<%-- A button that makes a harmless change without asking.
     It is hidden from operators who may not call the operation in "requires".
     With "keepsPage", the answer opens in a new tab, so that an error cannot replace a page that is shown only once. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param AdminOperation requires = null
@param String label
@param String action
@param String about = ""
@param String style = "quiet"
@param boolean keepsPage = false
@param Map<String, String> fields = java.util.Map.of()
@if(requires == null || frame.may(requires))
  <form class="action" method="post" action="${action}" target="${keepsPage ? "_blank" : null}">
    @template.ui.hidden(frame = frame, fields = fields)
    <button type="submit" class="${style}">${label}@if(!about.isEmpty())<span class="unseen"> ${about}</span>@endif</button>
  </form>
@endif
