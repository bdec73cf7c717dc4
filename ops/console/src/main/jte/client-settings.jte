<%-- The settings to paste into an application's clients. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import java.util.function.UnaryOperator
@param JsonNode settings
@param String containing = ""
@param UnaryOperator<String> filled = java.util.function.UnaryOperator.identity()
@if(!settings.isMissingNode())
<section aria-labelledby="client-settings">
  <h2 id="client-settings">Settings for clients</h2>
  <details open="${!containing.isEmpty()}">
    <summary>Choose an interface</summary>
    @for(JsonNode hint : settings.path("hints"))
      <p class="details">${hint.asText()}</p>
    @endfor
    @for(JsonNode each : settings.path("interfaces"))
      @if(each.path("text").asText().contains(containing))
        <details name="interface">
          <summary>${each.path("title").asText()}@if(each.has("missing")) <span class="muted small">(${each.path("missing").asText()})</span>@endif</summary>
          @template.ui.text(value = filled.apply(each.path("text").asText()), what = "the settings for " + each.path("title").asText())
        </details>
      @endif
    @endfor
    <p class="muted small"><code>ca.pem</code> is the CA certificate of the nodes. You can use a load balancer in place of a node's HTTPS address.</p>
  </details>
</section>
@endif
