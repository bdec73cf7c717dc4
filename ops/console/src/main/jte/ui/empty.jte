<%-- Replaces an empty list and says what to do next. --%>
@import gg.jte.Content
@param String title
@param String text = ""
@param Content content = null
<div class="empty">
  @template.ui.icon(name = "empty")
  <strong>${title}</strong>
  @if(!text.isEmpty())<p>${text}</p>@endif
  @if(content != null)${content}@endif
</div>
