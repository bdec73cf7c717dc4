@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.object.TagNotation
@import io.craton.hsm.ops.api.key.KeyEntry
@import io.craton.hsm.ops.api.key.KeyLimitView
@import io.craton.hsm.ops.api.key.VersionList
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param ShownKey shown
@param boolean loggedIn
@param String view
@param KeyLimitView limits = null
@param VersionList versions = null
@param Listing<VersionList.VersionEntry> list = null
@param String refusal = ""
!{KeyEntry key = shown.entry();}
!{String path = shown.link();}
!{boolean hasPublicPart = shown.details().publicKey() != null || !shown.details().certificates().isEmpty();}
@template.layout(frame = frame, lead = KeyFormat.kind(key) + " in token " + shown.details().token() + ".",
    parents = List.of(shown.list(), shown.details().token()),
    badges = @`@if(!KeyFormat.expiry(key).isEmpty()) @template.ui.badge(text = KeyFormat.expiry(key), tone = "warn")@endif`, actions = @`
  @if(loggedIn)
    @template.ui.menu(label = "Change state", about = "of " + KeyFormat.label(key), content = @`
      @template.key-state(frame = frame, shown = shown)
      @template.key-deletion(frame = frame, shown = shown)
    `)
    @template.key-export(frame = frame, shown = shown)
  @endif
  @if(loggedIn && key.keyType() != null && frame.may(AdminOperation.KEY_TAG))
    @template.ui.dialog(frame = frame, label = "Edit tags", about = "of " + KeyFormat.label(key), submit = "Save", action = shown.forms() + "/tags",
        fields = Map.of("replace", "true"), cli = "craton-admin key tags" + shown.selection() + " --replace --set TEXT", content = @`
      @template.ui.field(label = "Tags", name = "set", value = key.tagsInWords(), hint = TagNotation.HINT)
    `)
  @endif
  @if(loggedIn)
    @template.ui.dialog(frame = frame, requires = AdminOperation.KEY_RENAME, label = "Rename", about = KeyFormat.label(key), action = shown.forms() + "/rename",
        cli = "craton-admin key rename" + shown.selection() + " --to NAME", content = @`
      <p class="muted">All versions get the new name. Programs that look for the old name no longer find the key.</p>
      @template.ui.field(label = "New name", name = "label", required = true)
      @template.ui.check(label = "Rename it even if an application loses access", name = "force")
    `)
    @template.ui.confirm(frame = frame, requires = AdminOperation.OBJECT_DESTROY, label = key.versions() > 1 ? "Destroy version" : "Destroy",
        about = (key.versions() > 1 ? key.version() + " of " : "") + KeyFormat.label(key), action = shown.forms() + "/destroy",
        loss = shown.details().loss() + (key.versions() > 1 ? " The other versions of the key remain." : ""), type = KeyFormat.confirmation(key),
        cli = "craton-admin key destroy" + shown.selection(), fields = Map.of("with", KeyFormat.otherObjects(shown.details())))
  @endif
`, content = @`
@if(!key.label().equals(key.name()))
  <p class="notice warn">
    This is version ${key.version()} of ${key.name()}, which is not the current one. <a href="${path}?view=versions">Show all versions</a>
  </p>
@endif
@template.ui.tabs(label = "Views of this key", current = view.isEmpty() ? path : path + "?view=" + view, tabs = Stream.of(
  List.of(path, "Overview"),
  hasPublicPart ? List.of(path + "?view=certificates", "Public key and certificates") : List.<String>of(),
  loggedIn && shown.hasVersions() ? List.of(path + "?view=versions", shown.isData() ? "Versions" : "Versions and rotation") : List.<String>of(),
  key.keyType() != null ? List.of(path + "?view=limits", "Usage limits") : List.<String>of(),
  shown.hasSecret() ? List.of(path + "?view=attestation", "Attestation and transfer") : List.<String>of(),
  List.of(path + "?view=attributes", "Attributes")).flatMap(List::stream).toList())
@if(view.equals("certificates"))
  @template.key-certificates(frame = frame, shown = shown, loggedIn = loggedIn)
@elseif(!view.isEmpty() && !refusal.isEmpty())
  @template.ui.empty(title = view.equals("limits") ? "Usage limits are not available" : "Versions are not available", text = refusal)
@elseif(view.equals("versions") && versions != null)
  @template.key-versions(frame = frame, shown = shown, versions = versions, list = list)
@elseif(view.equals("limits"))
  @template.key-limits(frame = frame, shown = shown, view = limits, loggedIn = loggedIn)
@elseif(view.equals("attestation") && shown.hasSecret())
  @template.key-attestation(frame = frame, shown = shown, loggedIn = loggedIn)
@elseif(view.equals("attributes"))
  @template.key-attributes(shown = shown)
@else
  @template.key-overview(frame = frame, shown = shown, limits = limits, versions = versions)
@endif
`)
