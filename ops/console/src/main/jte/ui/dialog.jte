<%-- A button that opens a form in a dialog. "about" tells screen readers which row the button belongs to.
     It is hidden from operators who may not call the operation in "requires". --%>
@import gg.jte.Content
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.ElementIds
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param AdminOperation requires = null
@param String label
@param String action
@param String title = ""
@param String submit = ""
@param String about = ""
@param String style = "quiet"
@param String cli = ""
@param boolean danger = false
@param Map<String, String> fields = java.util.Map.of()
@param Content content
@if(requires == null || frame.may(requires))
  !{String id = ElementIds.next();}
  <button type="button" class="${style}${danger ? " danger" : ""}" command="show-modal" commandfor="${id}"
      aria-haspopup="dialog">${label}@if(!about.isEmpty())<span class="unseen"> ${about}</span>@endif</button>
  <dialog id="${id}" aria-labelledby="${id}-title">
    <form method="post" action="${action}" autocomplete="off">
      <h2 id="${id}-title">${title.isEmpty() ? (label + " " + about).strip() : title}</h2>
      @template.ui.hidden(frame = frame, fields = fields)
      ${content}
      @if(!cli.isEmpty())
        @template.ui.cli(command = cli)
      @endif
      <div class="buttons">
        <button type="button" class="quiet" command="close" commandfor="${id}">Cancel</button>
        <button type="submit" class="${danger ? "danger" : "primary"}">${submit.isEmpty() ? label : submit}</button>
      </div>
    </form>
  </dialog>
@endif
