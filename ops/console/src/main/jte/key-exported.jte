@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode exported
@param String name
@param String back
@template.layout(frame = frame, lead = exported.path("words").asText(), actions = @`<a class="button quiet" href="${back}">Back to the key</a>`, content = @`
<p>Download the file now. It is not stored.</p>
<p><button type="button" class="primary" data-save="${name}" data-base64="${exported.path("file").asText()}">Download ${name}</button></p>
`)
