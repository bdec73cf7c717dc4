<%-- The fields that describe a grant. "isNew" is for the form that onboards an application. --%>
@import io.craton.hsm.core.access.Right
@import io.craton.hsm.ops.api.application.ClientKind
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.GrantChoices
@import io.craton.hsm.ops.console.page.Format
@import java.util.List
@import java.util.stream.Stream
@param GrantChoices choices
@param String owner = ""
@param boolean isNew = false
<div class="fields">
  @template.ui.select(label = "Token", name = "slot",
      options = isNew ? Stream.concat(choices.tokens().stream(), Stream.of("", "No access yet")).toList() : choices.tokens(),
      value = choices.tokens().stream().findFirst().orElse(""))
  @template.ui.select(label = "Keys", name = "keys",
      options = List.of("label", "With a label", "id", "With an ID", "attribute", "With an attribute", "owner", "With a KMIP owner",
          "all", "All keys of the token"))
</div>
@template.ui.field(when = "keys=label", label = "Label", name = "label", suggestions = choices.keys(),
    hint = "Choose a key, or type a label. End it with * for all labels that start like this.")
@template.ui.field(when = "keys=id", label = "ID", name = "id", hint = "Hexadecimal, such as 0a1b.")
@template.ui.field(when = "keys=owner", label = "Owner", name = "owner", value = owner)
<div data-when="keys=attribute" class="fields">
  @template.ui.field(label = "Attribute", name = "attribute", placeholder = "key-type")
  @template.ui.field(label = "Value", name = "value", placeholder = "ec")
</div>
@if(isNew)
  <p class="muted small" data-when="${ApplicationFormat.forClients(ClientKind::isKmip)}">A KMIP product gets the operations that it needs. Without a label, it
    gets the objects that it creates.</p>
@endif
<fieldset data-when="${isNew ? ApplicationFormat.forClients(it -> !it.isKmip()) : null}">
  <legend>Operations</legend>
  @template.ui.check(label = "Use", name = "allow[]", value = "use", checked = true, hint = "sign, decrypt and whatever else the key allows, except export")
  <details>
    <summary>Limit the use to some operations</summary>
    @for(Right right : Right.USE)
      @template.ui.check(label = Format.capitalized(right.text()), name = "only[]", value = right.text())
    @endfor
  </details>
  @template.ui.check(label = "On approval", name = "allow[]", value = "on-approval", hint = "each use waits for approvers, even if Use is ticked")
  @template.ui.check(label = "Export", name = "allow[]", value = "export", hint = "read or wrap extractable keys, read data objects")
  @template.ui.check(label = "Create", name = "allow[]", value = "create", hint = "generate and import such keys")
  @template.ui.check(label = "Destroy", name = "allow[]", value = "destroy")
  @template.ui.check(label = "Lifecycle", name = "allow[]", value = "lifecycle", hint = "rotate, change state, dates and limits")
  <div data-when="keys=all">@template.ui.check(label = "Act as security officer", name = "allow[]", value = "so",
      hint = "initialise the token, set its PINs")</div>
</fieldset>
