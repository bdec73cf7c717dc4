@import io.craton.hsm.core.Printable
@import io.craton.hsm.ops.api.token.DeviceApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@param Frame frame
@param String token
@param Listing<DeviceApi.ExistingKey> list
@template.layout(frame = frame, lead = "Adopt a key to use it through the token. The key in the device stays unchanged.", content = @`
@if(list.rows().isEmpty())
  @template.ui.empty(title = "The device has no keys to adopt")
@else
  @template.ui.table(pages = list, columns = Columns.of("Key", "ID", "Algorithm", "Usage").actions(), content = @`
    @for(DeviceApi.ExistingKey key : list.rows())
      !{String name = key.label().isEmpty() ? "Unnamed key" : Printable.of(key.label());}
      <tr>
        <th scope="row"><bdi>${name}</bdi>@if(!key.obstacle().isEmpty()) <span class="sub">Cannot be adopted: ${key.obstacle()}.</span>@endif</th>
        <td data-label="ID">${key.id().isEmpty() ? "–" : Format.shortened(key.id())}</td>
        <td data-label="Algorithm">${key.algorithm()}</td>
        <td data-label="Usage">${String.join(", ", key.usages())}</td>
        <td class="do">
          @if(key.obstacle().isEmpty())
            @template.ui.dialog(frame = frame, label = "Adopt", about = name, action = list.path() + "/adopt",
                fields = Map.of("label", key.label(), "id", key.id()), cli = "craton-admin device adopt" + token + " --label LABEL", content = @`
              <p>Another operator must approve this. Then complete it under Approvals.</p>
              @template.ui.field(label = "Label in the token", name = "name", value = key.label(), required = true)
              @template.ui.field(label = "Usage (optional)", name = "usage", placeholder = "sign",
                  hint = "The purposes to keep, separated by commas. By default, all.")
            `)
          @endif
        </td>
      </tr>
    @endfor
  `)
@endif
@template.ui.guide(page = "docs/operate/devices.md#adopt-existing-keys", about = "adopting keys")
`)
