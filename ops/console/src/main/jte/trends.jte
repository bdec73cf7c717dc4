@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode traffic
@param JsonNode usage
@param JsonNode slots
!{String unused = usage.isMissingNode() ? "The statistics are unavailable." : "No key was used.";}
@template.charts(frame = frame, traffic = traffic)
<div class="thirds">
  <section class="card" aria-labelledby="busiest-keys">
    <h3 id="busiest-keys">Busiest keys <span class="muted small">uses since yesterday</span></h3>
    @if(usage.path("keys").isEmpty())
      <p class="muted">${unused}</p>
    @else
      <ol class="ranking">
        @for(JsonNode key : usage.path("keys"))
          !{String name = key.path("label").asText("").isEmpty() ? "Key with handle " + key.path("key").asText() : key.path("label").asText();}
          <li>
            <span>
              @if(frame.may(Frame.Section.OBJECTS))<a href="/slots/${key.path("slot").asInt()}/keys/${key.path("key").asText()}">${name}</a>@else${name}@endif
              <small class="muted">${key.path("token").asText()}</small>
            </span>
            <span>${Format.count(key.path("uses").asLong())}</span>
            <progress aria-hidden="true" value="${key.path("uses").asLong()}" max="${usage.path("keys").path(0).path("uses").asLong()}"></progress>
          </li>
        @endfor
      </ol>
    @endif
  </section>
  <section class="card" aria-labelledby="busiest-applications">
    <h3 id="busiest-applications">Busiest applications <span class="muted small">uses since yesterday</span></h3>
    @if(usage.path("applications").isEmpty())
      <p class="muted">${unused}</p>
    @else
      <ol class="ranking">
        @for(JsonNode user : usage.path("applications"))
          <li>
            <span>${user.path("name").asText()} @if(user.path("kind").asText().equals("operator"))<small class="muted">operator</small>@endif</span>
            <span>${Format.count(user.path("uses").asLong())}</span>
            <progress aria-hidden="true" value="${user.path("uses").asLong()}" max="${usage.path("applications").path(0).path("uses").asLong()}"></progress>
          </li>
        @endfor
      </ol>
    @endif
  </section>
  @template.tokenProblems(slots = slots)
</div>
