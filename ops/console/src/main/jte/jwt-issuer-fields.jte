<%-- The settings of a JWT issuer. "issuer" is a missing node for a new one. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import java.util.List
@param JsonNode issuer
!{String source = !issuer.path("jwks").asText().isEmpty() ? "stored" : !issuer.path("jwksUrl").asText().isEmpty() ? "url" : "discovery";}
@template.ui.field(label = "Issuer", name = "issuer", value = issuer.path("issuer").asText(), required = true, placeholder = "https://gitlab.example.com", hint = "The exact value of the claim iss.")
@template.ui.field(label = "Audience", name = "audience", value = issuer.path("audience").asText(), required = true, placeholder = "craton", hint = "A value that the claim aud must have. Use one that no other service accepts.")
@template.ui.select(label = "Public keys", name = "source", value = source, options = List.of("discovery", "Find them by OpenID Connect Discovery", "url", "Fetch them from a URL", "stored", "Store them in the cluster"))
<div data-when="source=url">@template.ui.field(label = "JWKS URL", name = "jwksUrl", value = issuer.path("jwksUrl").asText())</div>
<div data-when="source=stored">@template.ui.field(label = "JWKS document", name = "jwks", type = "pem", value = issuer.path("jwks").asText(), hint = "Replace it when the issuer rotates its keys.")</div>
<div data-when="source=discovery,url">@template.ui.field(label = "CA certificates of its server", name = "authorities", type = "pem", value = issuer.path("authorities").asText(), hint = "Leave empty to use those of the system.")</div>
