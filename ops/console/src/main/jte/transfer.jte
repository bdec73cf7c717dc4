@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.Transfers
@import io.craton.hsm.ops.console.page.CommandLines
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param String slot
@param boolean loggedIn
@param Transfers.TransportKeyList found
!{int shown = 6;}
!{String token = CommandLines.token(found.token(), slot);}
@template.layout(frame = frame,
    lead = "Token " + found.token() + ". To copy a key to another token, generate a transport key in the receiving token."
        + " A security officer marks it as trusted in the sending token. Then export the key from its page.",
    actions = @`
  @if(loggedIn && frame.may(AdminOperation.TRANSFER_PREPARE))
    @template.ui.dialog(frame = frame, label = "Generate transport key", submit = "Generate", action = "/slots/" + slot + "/transfer/prepare",
        style = found.own().isEmpty() ? "primary" : "quiet", cli = "craton-admin transfer prepare" + token, content = @`
      @template.ui.field(label = "Label", name = "label", value = "transport", required = true)
    `)
    @if(!found.own().isEmpty())
      @template.ui.dialog(frame = frame, label = "Import transfer file", submit = "Import", action = "/slots/" + slot + "/transfer/import", style = "primary",
          cli = "craton-admin transfer import" + token + " FILE", content = @`
        @template.ui.field(label = "Transfer file", name = "transfer", type = "pem", required = true, placeholder = "-----BEGIN CRATON KEY TRANSFER-----")
        @template.ui.field(label = "CA of the source (optional)", name = "authority", type = "pem",
            hint = "The CA of its attestation key. Without it, the sender is not verified.")
        @template.ui.check(label = "Make the key non-extractable", name = "extractable", value = "false")
      `)
    @endif
  @endif
`, content = @`
<div class="columns">
  @for(String kind : List.of("own", "trusted"))
    !{List<Transfers.TransportKey> keys = kind.equals("own") ? found.own() : found.trusted();}
    <section aria-labelledby="${kind}">
      <h2 id="${kind}">${kind.equals("own") ? "Own transport keys" : "Trusted transport keys"}</h2>
      @if(keys.isEmpty())
        <p class="muted">${kind.equals("trusted") ? "No trusted transport key. A security officer adds one on the page of the token."
                : loggedIn ? "No transport key." : "Open the token with its user PIN to see its transport keys."}</p>
      @endif
      @for(Transfers.TransportKey key : keys.stream().limit(shown).toList())
        !{String label = key.label();}
        !{String fingerprint = key.fingerprint();}
        <details open="${keys.size() == 1}">
          <summary>${label.isEmpty() ? "(no label)" : label}</summary>
          <dl class="facts">
            @template.ui.fact(name = "Fingerprint", value = fingerprint.replaceAll("(.{8})(?=.)", "$1 "))
            @template.ui.fact(name = "Key", content = @`<a href="/slots/${slot}/keys/${key.key()}">${label.isEmpty() ? "Show the key" : label}</a>`)
          </dl>
          @if(kind.equals("own"))
            @template.ui.text(value = key.publicKey(), what = "the public key of " + label, file = "transport.pem")
          @endif
        </details>
      @endfor
      @if(keys.size() > shown)
        <p class="muted">There are more. The command at the top of the page lists all.</p>
      @endif
    </section>
  @endfor
</div>
`)
