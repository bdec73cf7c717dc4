<%-- The settings of a JWT issuer. Those of a new one are empty. --%>
@import io.craton.hsm.ops.api.application.JwtIssuerApi
@import java.util.List
@param JwtIssuerApi.JwtIssuerEntry issuer
!{String source = !issuer.jwks().isEmpty() ? "stored" : !issuer.jwksUrl().isEmpty() ? "url" : "discovery";}
@template.ui.field(label = "Issuer", name = "issuer", value = issuer.issuer(), required = true, placeholder = "https://gitlab.example.com",
    hint = "The exact value of the claim iss.")
@template.ui.field(label = "Audience", name = "audience", value = issuer.audience(), required = true, placeholder = "craton",
    hint = "A value that the claim aud must have. Use one that no other service accepts.")
@template.ui.select(label = "Public keys", name = "source", value = source,
    options = List.of("discovery", "Find them by OpenID Connect Discovery", "url", "Fetch them from a URL", "stored", "Store them in the cluster"))
@template.ui.field(when = "source=url", label = "JWKS URL", name = "jwksUrl", value = issuer.jwksUrl())
@template.ui.field(when = "source=stored", label = "JWKS document", name = "jwks", type = "pem", value = issuer.jwks(),
    hint = "Replace it when the issuer rotates its keys.")
@template.ui.field(when = "source=discovery,url", label = "CA certificates of its server", name = "authorities", type = "pem", value = issuer.authorities(),
    hint = "Leave empty to use those of the system.")
