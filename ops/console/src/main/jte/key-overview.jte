@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.key.KeyFormat
@param Frame frame
@param JsonNode details
!{JsonNode key = details.path("key");}
<dl class="facts">
  @if(key.has("keyType"))
    @template.ui.fact(name = "Type", value = key.path("algorithm").asText())
    @template.ui.fact(name = "Usage", value = KeyFormat.usages(key))
  @endif
  @if(key.has("keyType"))
    @template.ui.fact(name = "State", content = @`@template.ui.badge(text = KeyFormat.state(key), tone = KeyFormat.tone(key)) ${KeyFormat.consequence(key)}`)
  @endif
  !{JsonNode recorded = details.path("stateRecord");}
  @if(recorded.has("changedTo"))
    @template.ui.fact(name = "Last change", content = @`Set to ${recorded.path("changedTo").asText()} by ${recorded.path("changedBy").asText()}, @template.ui.time(frame = frame, at = recorded.path("changedAt").asText()): ${recorded.path("reason").asText()}`)
  @endif
  @if(recorded.has("deactivatesAt"))
    @template.ui.fact(name = "Deactivation", content = @`@template.ui.time(frame = frame, at = recorded.path("deactivatesAt").asText()): ${recorded.path("deactivationReason").asText()}`)
  @endif
  @template.ui.fact(name = "Validity", value = KeyFormat.validity(key))
  @template.ui.fact(name = "Protection", value = KeyFormat.sentences(details.path("protection")))
  @if(!key.path("id").asText().isEmpty())
    @template.ui.fact(name = "ID", content = @`@template.ui.code(value = key.path("id").asText(), what = "the ID", shown = Format.shortened(key.path("id").asText()))`)
  @endif
  @template.ui.fact(name = "Created", content = @`@template.ui.time(frame = frame, at = key.path("createdAt").asText(), none = "not recorded")@if(key.has("createdBy")) by ${key.path("createdBy").asText()}@endif`)
  @if(key.has("keyType"))
    @template.ui.fact(name = "Last used", content = @`@template.ui.time(frame = frame, at = key.path("lastUsedAt").asText(), none = "no use recorded")@if(key.has("lastUsedBy")) by ${key.path("lastUsedBy").asText()}@endif`)
  @endif
</dl>
@if(key.has("keyType"))
  @if(!details.path("recentUsers").isEmpty())
    @template.ui.chart(frame = frame, chart = KeyFormat.chart(details.path("days")), figure = Format.count(key.path("uses").asLong()) + " in total")
  @elseif(key.has("lastUsedAt"))
    <p class="muted">${Format.count(key.path("uses").asLong())} uses in total. The token keeps no daily counts for this key, because it has reached its limit.</p>
  @endif
  <div class="columns">
    <section aria-labelledby="permitted">
      <h2 id="permitted">Permitted users</h2>
      @if(!details.has("permittedUsers"))
        <p class="muted">Not known while this node starts.</p>
      @elseif(details.path("permittedUsers").isEmpty())
        <p class="muted">No application has a grant to use this key.</p>
      @else
        <p>@for(int i = 0; i < details.path("permittedUsers").size(); i++)!{String name = details.path("permittedUsers").path(i).asText();}${i == 0 ? "" : ", "}@if(frame.may(Frame.Section.APPLICATIONS))<a href="/applications/${KeyFormat.segment(name)}">${name}</a>@else${name}@endif@endfor</p>
      @endif
      <p class="muted small">Applications also need the user PIN for a private key. Operators who manage keys and know the PIN can sign certificate requests.</p>
    </section>
    <section aria-labelledby="recent">
      <h2 id="recent">Recent users</h2>
      @if(details.path("recentUsers").isEmpty())
        <p class="muted">None recorded. A use appears here after about ten seconds.</p>
      @else
        <table>
          <thead><tr><th scope="col">Name</th><th scope="col">Last use</th><th scope="col" class="num">Uses</th></tr></thead>
          <tbody>
          @for(JsonNode user : details.path("recentUsers"))
            <tr>
              <th scope="row">${user.path("name").asText()}@if(user.path("kind").asText().equals("operator")) <span class="muted">(operator)</span>@endif</th>
              <td>@template.ui.time(frame = frame, at = user.path("lastUsedAt").asText(), style = "ago")</td>
              <td class="num">${Format.count(user.path("uses").asLong())}</td>
            </tr>
          @endfor
          </tbody>
        </table>
      @endif
      @if(frame.may(AdminOperation.AUDIT_KEY_USAGE))
        <p><a href="/audit/usage?slot=${details.path("slot").asText()}&amp;handle=${key.path("key").asText()}">Who used this key, according to the audit log</a></p>
      @else
        <p class="muted small">Operators who may read the audit log can see every use.</p>
      @endif
    </section>
  </div>
@endif
