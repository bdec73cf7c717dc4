<%-- A new API token or access key. The cluster cannot show it again. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.page.CommandLines
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param SecretKind kind
@param String name
@param JsonNode created
!{String token = created.path("secret").asText();}
!{String url = created.path("kmsUrl").asText("https://HOST:PORT");}
@template.layout(frame = frame, actions = @`<a class="button quiet" href="${ApplicationLinks.page(name)}">Back to ${name}</a>`, content = @`
<div class="notice warn" role="status">
  <strong>Copy the ${kind.noun()} now. It cannot be shown again.</strong>
  <p>It has the ID ${created.path("id").asText()} and expires on @template.ui.time(frame = frame, at = created.path("expiresAt").asText()). ${created.path("words").asText()}</p>
</div>
@template.ui.text(value = kind.file(created.path("id").asText(), token), what = "the " + kind.noun(), file = name + "." + kind.command())
@if(kind == SecretKind.API_TOKEN)
<section aria-labelledby="vault">
  <h2 id="vault">Vault clients</h2>
  @template.ui.text(value = "export VAULT_ADDR=" + CommandLines.quoted(url) + "\nexport VAULT_TOKEN=" + token + "\nexport VAULT_CACERT=ca.pem\n", what = "the settings for Vault clients", file = name + ".env")
  <p class="muted small">Each token that ${name} may use is a mount, under its label. If there is only one, it is also at <code>transit/</code> and <code>secret/</code>.</p>
</section>
<section aria-labelledby="rest">
  <h2 id="rest">REST and gRPC clients</h2>
  @template.ui.text(value = "curl --cacert ca.pem -H @- \\\n  " + CommandLines.quoted(url + "/kms/v1/tokens/LABEL/keys") + " <<END\nAuthorization: Bearer " + token + "\nEND\n", what = "the example for REST clients")
  <p class="muted small">This lists the keys of the token <code>LABEL</code>. gRPC uses the same address and header.</p>
</section>
@endif
<p class="muted small">@if(created.hasNonNull("kmsUrl"))The address is that of node ${frame.node()}; you can use a load balancer instead.@else Node ${frame.node()} has no KMS listener; enter the address of a node that has one.@endif <code>ca.pem</code> is the CA certificate of the nodes. The KMS listener serves only unattended tokens.</p>
`)
