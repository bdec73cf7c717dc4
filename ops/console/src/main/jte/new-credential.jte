<%-- A new API token or access key. The cluster cannot show it again. --%>
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.api.application.ApplicationApi
@import io.craton.hsm.ops.api.application.ClientSettings
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Optional
@param Frame frame
@param SecretKind kind
@param String name
@param ApplicationApi.NewCredential created
@param Optional<ClientSettings> settings
!{String id = created.id();}
!{String secret = created.secret();}
@template.layout(frame = frame, actions = @`<a class="button quiet" href="${ApplicationFormat.page(name)}">Back to ${name}</a>`, content = @`
<div class="notice warn" role="status">
  <strong>Copy the ${kind.noun()} now. It cannot be shown again.</strong>
  <p>It has the ID ${id} and expires on @template.ui.time(frame = frame, at = created.expiresAt()). ${created.words()}</p>
</div>
@template.ui.text(value = kind.file(id, secret), what = "the " + kind.noun(), file = kind.fileName())
@template.client-settings(settings = settings.orElse(null), containing = kind.fileName())
`)
