<%-- Rare actions: links, ui.action, ui.dialog and ui.confirm. The menu is hidden if it is empty. --%>
@import gg.jte.Content
@import io.craton.hsm.ops.console.page.ElementIds
@param String about
@param String label = ""
@param Content content
!{String id = ElementIds.next();}
<div class="actions">
  @if(label.isEmpty())
    <button type="button" class="icon" popovertarget="${id}" aria-label="Actions for ${about}" title="Actions">
      <svg viewBox="0 0 16 16" aria-hidden="true"><path class="dots" d="M3 8h0M8 8h0M13 8h0"/></svg>
    </button>
  @else
    <button type="button" class="quiet opens" popovertarget="${id}">${label}<span class="unseen"> ${about}</span></button>
  @endif
  <div id="${id}" popover>${content}</div>
</div>
