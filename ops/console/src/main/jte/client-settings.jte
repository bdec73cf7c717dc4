<%-- The settings to paste into an application's clients. --%>
@import io.craton.hsm.ops.api.application.ClientSettings
@import java.nio.charset.StandardCharsets
@import java.util.Base64
@param ClientSettings settings
@param String containing = ""
@if(settings != null)
@template.ui.section(id = "client-settings", title = "How to connect", content = @`
  <details open="${!containing.isEmpty()}">
    <summary>Choose an interface</summary>
    @for(String hint : settings.hints())
      <p class="details">${hint}</p>
    @endfor
    @for(ClientSettings.InterfaceSettings each : settings.interfaces())
      @if(each.text().contains(containing))
        <details name="interface">
          <summary>${each.title()}@if(each.missing() != null) <span class="muted small">(${each.missing()})</span>@endif</summary>
          @template.ui.text(value = each.text(), what = "the settings for " + each.title())
        </details>
      @endif
    @endfor
    <p class="muted small">Replace <code>&lt;directory&gt;</code> with the directory of the application's credential and of <code>ca.pem</code>, the CA
      certificate of the nodes. You can use a load balancer in place of a node's HTTPS address.</p>
    !{String authorities = Base64.getEncoder().encodeToString(settings.authorities().getBytes(StandardCharsets.US_ASCII));}
    <div class="row"><button type="button" class="quiet" data-save="ca.pem" data-base64="${authorities}">Download ca.pem</button></div>
  </details>
`)
@endif
