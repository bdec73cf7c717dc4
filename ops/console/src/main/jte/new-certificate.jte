<%-- A further certificate of an application. --%>
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param String name
@param Map<String, String> files
@param String pending = ""
@template.layout(frame = frame, lead = "Replace these files on the application's machine. Then remove the earlier certificate from its credentials.",
    actions = @`<a class="button quiet" href="${ApplicationFormat.page(name)}">Back to ${name}</a>`, content = @`
@template.application-files(files = files, pending = pending)
`)
