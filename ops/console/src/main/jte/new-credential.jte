<%-- A new API token or access key. The cluster cannot show it again. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param SecretKind kind
@param String name
@param JsonNode created
@param JsonNode settings
!{String id = created.path("id").asText();}
!{String secret = created.path("secret").asText();}
@template.layout(frame = frame, actions = @`<a class="button quiet" href="${ApplicationLinks.page(name)}">Back to ${name}</a>`, content = @`
<div class="notice warn" role="status">
  <strong>Copy the ${kind.noun()} now. It cannot be shown again.</strong>
  <p>It has the ID ${id} and expires on @template.ui.time(frame = frame, at = created.path("expiresAt").asText()). ${created.path("words").asText()}</p>
</div>
@template.ui.text(value = kind.file(id, secret), what = "the " + kind.noun(), file = kind.fileName())
@template.client-settings(settings = settings, containing = kind.fileName())
`)
