@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.AttestationApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param AttestationApi.Status status
!{AttestationApi.Active active = status.active();}
!{String pending = Format.or(status.pending(), "");}
@template.layout(frame = frame,
    lead = "The attestation key signs statements about keys. This cluster's software makes these statements; no hardware guarantees them.",
    actions = @`
  @if(frame.may(AdminOperation.ATTESTATION_KEY_CERTIFY))
    @template.ui.dialog(frame = frame, label = "Create CSR", title = "Request a certificate for the next attestation key", action = "/attestation/csr",
        style = active != null || !pending.isEmpty() ? "quiet" : "primary", cli = "craton-admin attest csr", content = @`
      <p>Nothing changes for verifiers until you install the certificate.</p>
      @template.ui.field(label = "Subject (optional)", name = "subject", placeholder = "CN=" + frame.cluster() + " attestation")
    `)
    @if(active != null || !pending.isEmpty())
      @template.ui.dialog(frame = frame, label = "Install certificate", submit = "Install", action = "/attestation/certify",
          style = pending.isEmpty() ? "quiet" : "primary", cli = "craton-admin attest certify FILE", content = @`
        <p>The certified key then signs all statements, and the previous key is deleted.</p>
        @template.ui.field(label = "Certificate chain", name = "chain", type = "pem", required = true, placeholder = "-----BEGIN CERTIFICATE-----",
            hint = "The certificate, followed by its CAs up to the root.")
      `)
    @endif
    @template.ui.dialog(frame = frame, label = "Use self-signed key", action = "/attestation/certify", danger = active != null,
        cli = "craton-admin attest certify --self-signed", fields = Map.of("selfSigned", "true", "force", Boolean.toString(active != null)), content = @`
      <p>This generates an attestation key with a self-signed certificate for ten years. Give that certificate to your verifiers.</p>
      @if(active != null)
        <p class="loss">The current attestation key is deleted. Its statements stay valid.</p>
      @endif
    `)
  @endif
`, content = @`
@if(!pending.isEmpty())
  <p>The key @template.ui.code(value = pending, what = "the fingerprint of the next key", shown = Format.shortened(pending)) is waiting for its certificate.</p>
@endif
@if(active == null)
  @template.ui.empty(title = "No attestation key",
      text = "A security officer can create one, and either self-sign it or have your CA certify it. Statements are then available on the page of each key.")
@else
  <div class="columns">
    @template.ui.section(id = "key", title = "Attestation key", content = @`
      <dl class="facts">
        @template.ui.fact(name = "Subject", value = active.subject())
        @template.ui.fact(name = "Issuer", value = active.issuer())
        @template.ui.fact(name = "Expires", content = @`
          @template.ui.time(frame = frame, at = active.expires(), style = "date") @if(active.expired())@template.ui.badge(text = "Expired", tone = "bad")@endif
        `)
        @template.ui.fact(name = "Fingerprint",
            content = @`@template.ui.code(value = active.fingerprint(), what = "the fingerprint", shown = Format.shortened(active.fingerprint()))`)
      </dl>
    `)
    @template.ui.section(id = "root", title = "Root certificate for verifiers", content = @`
      @template.ui.text(value = active.root(), what = "the root certificate", file = "attestation-ca.pem")
      @template.ui.cli(command = "craton-admin attest ca")
    `)
  </div>
@endif
`)
