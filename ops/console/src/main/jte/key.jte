@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.key.KeyFormat
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param JsonNode details
@param JsonNode limits
@param boolean loggedIn
@param String view
!{JsonNode key = details.path("key");}
!{String slot = details.path("slot").asText();}
!{String path = "/slots/" + slot + "/keys/" + key.path("key").asText();}
!{String selection = " --slot " + slot + " --handle " + key.path("key").asText();}
!{boolean hasSecret = List.of("key-pair", "private-key", "secret-key").contains(key.path("kind").asText());}
!{boolean hasPublicPart = details.has("publicKey") || !details.path("certificates").isEmpty();}
@template.layout(frame = frame, lead = KeyFormat.kind(key) + " in token " + details.path("token").asText() + ".", actions = @`
  <a class="button quiet" href="/slots/${slot}/keys">All keys</a>
  @if(loggedIn)
    @template.ui.menu(label = "Change state", about = "of " + KeyFormat.label(key), content = @`
      @template.key-state(frame = frame, details = details, path = path, selection = selection)
    `)
  @endif
  @if(loggedIn && List.of("key-pair", "private-key", "secret-key").contains(key.path("kind").asText()))
    <a class="button quiet" href="${path}/versions">Versions and rotation</a>
  @endif
  @if(loggedIn)
    @template.key-export(frame = frame, details = details, path = path, selection = selection)
  @endif
  @if(loggedIn && frame.may(AdminOperation.OBJECT_DESTROY))
    @template.ui.confirm(frame = frame, label = "Destroy", about = KeyFormat.label(key), action = path + "/destroy", loss = details.path("loss").asText(), type = KeyFormat.confirmation(key), cli = "craton-admin key destroy" + selection, fields = Map.of("with", KeyFormat.otherObjects(details)))
  @endif
`, content = @`
@template.ui.tabs(label = "Views of this key", current = view.isEmpty() ? path : path + "?view=" + view, tabs = Stream.of(
  List.of(path, "Overview"),
  hasPublicPart ? List.of(path + "?view=certificates", "Public key and certificates") : List.<String>of(),
  key.has("keyType") ? List.of(path + "?view=limits", "Usage limits") : List.<String>of(),
  hasSecret ? List.of(path + "?view=attestation", "Attestation and transfer") : List.<String>of(),
  List.of(path + "?view=attributes", "Attributes")).flatMap(List::stream).toList())
@if(view.equals("certificates"))
  @template.key-certificates(frame = frame, details = details, loggedIn = loggedIn, path = path, selection = selection)
@elseif(view.equals("limits"))
  @template.key-limits(frame = frame, view = limits, loggedIn = loggedIn, path = path, selection = selection)
@elseif(view.equals("attestation") && hasSecret)
  @template.key-attestation(frame = frame, details = details, loggedIn = loggedIn, path = path, selection = selection)
@elseif(view.equals("attributes"))
  @template.key-attributes(details = details)
@else
  @template.key-overview(frame = frame, details = details)
@endif
`)
