<%-- A destructive action. "loss" says exactly what will be lost; "type" is a text to enter as confirmation. --%>
@import gg.jte.Content
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param AdminOperation requires = null
@param String label
@param String about
@param String action
@param String loss
@param String type = ""
@param String cli = ""
@param Map<String, String> fields = java.util.Map.of()
@param Content content = null
@template.ui.dialog(frame = frame, requires = requires, label = label, about = about, action = action, title = label + " " + about + "?", cli = cli,
    danger = true, fields = fields, content = @`
  <p class="loss">${loss}</p>
  @if(content != null)
    ${content}
  @endif
  @if(!type.isEmpty())
    <label class="field"><span>Type <code>${type}</code> to confirm</span><input name="confirmation" required data-expect="${type}"
        autocapitalize="off" spellcheck="false"></label>
  @endif
`)
