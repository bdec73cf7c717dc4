@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.token.SlotView
@import io.craton.hsm.ops.console.TokenRow
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param TokenRow row
@param String statefulSigning = ""
!{SlotView.Token token = row.token();}
@template.layout(frame = frame, actions = @`
  @if(row.exists() && frame.may(AdminOperation.OBJECT_LIST))
    <a class="button quiet" href="/slots/${row.slot()}/keys">Keys</a>
  @endif
  @if(row.exists())
    @template.slot-actions(frame = frame, row = row, statefulSigning = statefulSigning)
  @endif
`, content = @`
@if(!row.exists())
  @template.ui.empty(title = "This slot is empty", content = @`<p><a href="/slots">Go to the list of tokens</a></p>`)
@else
  <div class="columns">
    @template.ui.section(id = "facts", title = "Token", content = @`
      <dl class="facts">
        @template.ui.fact(name = "State", content = @`@template.ui.badge(text = row.state().text(), tone = row.state().tone())`)
        @template.ui.fact(name = "PKCS#11 slot", value = row.slot())
        @template.ui.fact(name = "Serial number", content = @`@template.ui.code(value = row.serial(), what = "serial number")`)
        @template.ui.fact(name = "Contents", value = token.contentsInWords())
        @template.ui.fact(name = "Keys kept in", value = token.device() == null ? "the cluster (software)" : "device " + token.device().name())
        @template.ui.fact(name = "Policy", value = token.policy().words())
        @template.ui.fact(name = "Deleted keys", value = token.policy().retentionInWords())
        @template.ui.fact(name = "HSS and XMSS signing", value = Map.of("true", "on", "false", "off").getOrDefault(statefulSigning, "unknown"))
        @template.ui.fact(name = "Sessions", content = @`<a href="/sessions?slot=${row.slot()}">${Format.count(token.sessions())} open</a>`)
      </dl>
    `)
    @template.ui.section(id = "access", title = "Access", content = @`
      <dl class="facts">
        @template.ui.fact(name = "Mode",
            value = token.unattended()
                ? "Unattended. The cluster opens its keys without a PIN, so they work with all interfaces and rotate on schedule."
                + " Anyone who has the cluster key and a node's disk or a backup can open them too."
                : "Attended. Its private keys can be used and rotated only while somebody is logged in.")
        @template.ui.fact(name = "User PIN", value = token.userPin().words())
        @template.ui.fact(name = "SO PIN", value = token.soPin().words())
        @template.ui.fact(name = "New PINs", value = "at least " + token.minPinLength() + " bytes")
        @template.ui.fact(name = "Applications", content = @`
          @for(String name : token.grants().all().stream().limit(10).toList())
            <a href="/applications/${name}">${name}</a><br>
          @else
            none
          @endfor
          @if(token.grants().all().size() > 10)
            <a href="/applications">and ${token.grants().all().size() - 10} more</a>
          @endif
        `)
      </dl>
    `)
  </div>
  @if(token.device() != null)
    @template.ui.section(id = "device", title = "Device " + token.device().name(), content = @`
      @template.device(device = token.device())
      <p class="muted">To use a key that is already in the device, adopt it.</p>
      <div>@template.ui.needs(frame = frame, operation = AdminOperation.DEVICE_KEYS, content = @`
        @if(token.unattended())
          <a class="button" href="/slots/${row.slot()}/device-keys">Adopt a key</a>
        @else
          @template.ui.dialog(frame = frame, label = "Adopt a key", submit = "List the keys", action = "/slots/" + row.slot() + "/open",
              fields = Map.of("adopt", "true"), cli = row.cli("device keys"), content = @`
            @template.ui.field(label = "User PIN", name = "pin", type = "password", required = true)
          `)
        @endif
      `)</div>
    `)
  @endif
  @if(!token.applicationPins().isEmpty())
    @template.ui.section(id = "pins", title = "PINs of applications", content = @`
      @template.ui.table(columns = Columns.of("Application", "PIN").actions(), content = @`
        @for(SlotView.ApplicationPin pin : token.applicationPins().stream().limit(20).toList())
          !{String name = pin.application();}
          !{String path = "/slots/" + row.slot() + "/application-pin";}
          <tr>
            <th scope="row">${name}</th>
            <td>${pin.words()}</td>
            <td class="do">
              @if(frame.may(AdminOperation.PIN_REVOKE) && !pin.revoked())
                @template.ui.confirm(frame = frame, label = "Revoke", about = "the PIN of " + name, action = path + "/revoke",
                    loss = "Its logins end on all nodes. It cannot log in again until it has a new PIN.", cli = row.cli("pin revoke", name),
                    fields = Map.of("application", name))
              @endif
              @template.ui.confirm(frame = frame, requires = AdminOperation.PIN_REMOVE, label = "Remove", about = "the PIN of " + name,
                  action = path + "/remove", loss = "Its logins end on all nodes. It can then log in with the user PIN.", cli = row.cli("pin remove", name),
                  fields = Map.of("application", name))
            </td>
          </tr>
        @endfor
      `)
      @if(token.applicationPins().size() > 20)
        <p class="muted">There are more. The command at the top of the page lists all.</p>
      @endif
    `)
  @endif
  @if(!token.userPin().owners().isEmpty() || !token.soPin().owners().isEmpty())
    @template.ui.section(id = "failures", title = "Wrong PINs since the last login", content = @`
      @template.ui.table(columns = Columns.of("Entered by", "PIN", "Failed", "Attempts left", "Next attempt"), content = @`
        @for(boolean isUser : List.of(true, false))
          @for(SlotView.PinOwner owner : (isUser ? token.userPin() : token.soPin()).owners().stream().limit(8).toList())
            <tr>
              <th scope="row">${owner.name()}</th>
              <td>${isUser ? "User PIN" : "SO PIN"}</td>
              <td data-label="Failed">${owner.failures()}</td>
              <td data-label="Attempts left">${owner.attemptsLeft()}</td>
              <td data-label="Next attempt">${TokenRow.nextAttempt(owner)}</td>
            </tr>
          @endfor
        @endfor
      `)
      @if(token.userPin().owners().size() > 8 || token.soPin().owners().size() > 8)
        <p class="muted">There are more. The command at the top of the page lists all.</p>
      @endif
    `)
  @endif
@endif
`)
