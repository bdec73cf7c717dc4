<%-- The settings to paste into an application's clients. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import java.nio.charset.StandardCharsets
@import java.util.Base64
@param JsonNode settings
@param String containing = ""
@if(!settings.isMissingNode())
<section aria-labelledby="client-settings">
  <h2 id="client-settings">How to connect</h2>
  <details open="${!containing.isEmpty()}">
    <summary>Choose an interface</summary>
    @for(JsonNode hint : settings.path("hints"))
      <p class="details">${hint.asText()}</p>
    @endfor
    @for(JsonNode each : settings.path("interfaces"))
      @if(each.path("text").asText().contains(containing))
        <details name="interface">
          <summary>${each.path("title").asText()}@if(each.has("missing")) <span class="muted small">(${each.path("missing").asText()})</span>@endif</summary>
          @template.ui.text(value = each.path("text").asText(), what = "the settings for " + each.path("title").asText())
        </details>
      @endif
    @endfor
    <p class="muted small">Replace <code>&lt;directory&gt;</code> with the directory of the application's credential and of <code>ca.pem</code>, the CA certificate of the nodes. You can use a load balancer in place of a node's HTTPS address.</p>
    <div class="row"><button type="button" class="quiet" data-save="ca.pem" data-base64="${Base64.getEncoder().encodeToString(settings.path("authorities").asText().getBytes(StandardCharsets.US_ASCII))}">Download ca.pem</button></div>
  </details>
</section>
@endif
