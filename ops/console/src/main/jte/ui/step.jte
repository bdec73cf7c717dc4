<%-- An entry of an <ol class="checklist">. Its content, the action, is shown until it is done. --%>
@import gg.jte.Content
@param String title
@param String text
@param boolean done = false
@param Content content = null
<li class="${done ? "done" : null}">
  <div><strong>${title}</strong>@if(!done)<p class="muted">${text}</p>@endif</div>
  @if(done)@template.ui.badge(text = "done", tone = "good")@elseif(content != null)${content}@endif
</li>
