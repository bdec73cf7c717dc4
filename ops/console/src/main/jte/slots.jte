@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.TokenRow
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param Listing<TokenRow> tokens
@param Long empty
@param List<String> keyStores
@template.layout(frame = frame, lead = empty == 0 && frame.may(AdminOperation.TOKEN_CREATE) ? "The cluster has no room for another token." : "", actions = @`
  @if(frame.may(AdminOperation.TOKEN_LIST_DELETED))<a class="button quiet" href="/deleted-tokens">Deleted tokens</a>@endif
  @if(empty > 0 && frame.may(AdminOperation.TOKEN_CREATE))
    @template.ui.dialog(frame = frame, label = "Create token", action = "/slots/create", style = "primary", submit = "Create",
        cli = "craton-admin token create --label LABEL" + (keyStores.size() > 2 ? " --device " + keyStores.get(2) : ""), content = @`
      @template.ui.field(label = "Label", name = "label", required = true, hint = "Applications find the token by its label. At most 32 bytes.")
      @if(keyStores.size() > 2)
        @template.ui.select(label = "Keep keys in", name = "device", options = keyStores, hint = "This cannot be changed later.")
      @endif
      @template.ui.select(label = "Mode", name = "unattended", options = List.of("true", "Unattended", "false", "Attended"),
          hint = "Unattended works with all interfaces. Attended keys open only with a PIN and work only through PKCS#11, which suits a root CA.")
      @template.ui.field(label = "SO PIN", name = "soPin", type = "password", required = true, hint = "The security officer's PIN. It can set a new user PIN.")
      @template.ui.field(label = "User PIN", name = "userPin", type = "password", required = true, hint = "PKCS#11 applications log in with it.")
      @template.ui.field(label = "Minimum PIN length", name = "minPinLength", type = "number", hint = "Optional, 6 to 64 bytes.")
    `)
  @endif
`, content = @`
@if(tokens.rows().isEmpty())
  @template.ui.empty(title = "No tokens", text = "A token holds keys. A security officer can create one.")
@else
  @template.ui.table(pages = tokens,
      columns = Columns.of("Token", "State", "Mode", "Contents").wideOnly("Applications with access").and("Sessions"), content = @`
    @for(TokenRow row : tokens.rows())
      <tr>
        <th scope="row"><a href="/slots/${row.slot()}">${row.name()}</a></th>
        <td>@template.ui.badge(text = row.state().text(), tone = row.state().tone())</td>
        <td data-label="Mode">${!row.exists() ? "" : row.token().unattended() ? "Unattended" : "Attended"}</td>
        <td>${row.exists() ? row.token().contentsInWords() : "Its leader does not answer."}</td>
        <td class="wide-only">${row.exists() ? Format.count(row.token().grants().all().size()) : ""}</td>
        <td data-label="Sessions">${row.exists() ? Format.count(row.token().sessions()) : "unknown"}</td>
      </tr>
    @endfor
  `)
  <p class="muted small">Each version of a key is counted. Other objects are, for example, public keys, certificates and secrets.</p>
@endif
`)
