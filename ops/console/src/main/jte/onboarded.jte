<%-- The credential and the settings of an application that was just onboarded. --%>
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential
@import io.craton.hsm.ops.api.application.ClientInterface
@import io.craton.hsm.ops.api.application.ClientKind
@import io.craton.hsm.ops.api.application.Onboarding.Registered
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param String name
@param Map<String, String> files
@param String pending = ""
@param ClientKind client
@param Registered registered
@param String directory
@param boolean isNew
@param NewCredential secret = null
@template.layout(frame = frame,
    lead = files.isEmpty() ? "" : "Put the files into " + directory + " on the application's machine, and let only its user read them.",
    actions = @`<a class="button quiet" href="${ApplicationFormat.page(name)}">Go to ${name}</a>`, content = @`
@template.application-files(files = files, isNew = isNew, pending = pending)
@if(secret != null)
  !{SecretKind kind = client.api().secret().orElseThrow();}
  @template.ui.section(id = "secret", title = kind.title(), content = @`
    <p>This is the content of <code>${kind.fileName()}</code>. It expires on @template.ui.time(frame = frame, at = secret.expiresAt()).</p>
    @template.ui.text(value = kind.file(secret.id(), secret.secret()), what = "the " + kind.noun())
  `)
@endif
@template.ui.section(id = "settings", title = "Settings for " + client.title(), content = @`
  @if(client.api() == ClientInterface.PKCS11)
    <p>Start the program with @template.ui.code(value = "CRATON_HSM_CONFIG=" + directory + "/client.conf", what = "the variable")</p>
  @endif
  @template.ui.text(value = registered.settings(), what = "the settings")
`)
@template.ui.section(id = "access", title = "Access", content = @`
  @for(var grant : registered.application().grants())
    <p>${grant.words()}.</p>
  @endfor
  @for(String hint : registered.hints())
    <p class="muted">${hint}</p>
  @endfor
`)
`)
