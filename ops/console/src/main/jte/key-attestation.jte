@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param ShownKey shown
@param boolean loggedIn
!{String nonce = "8 to 256 ASCII characters without spaces. The verifier chooses it, and so knows that the statement is new.";}
<div class="columns">
  @template.ui.section(id = "statements", title = "Signed statements", content = @`
    <p>An attestation tells a verifier where this key comes from and how it is protected. A usage statement adds the counters of its usage limits. Both are
      signed with the cluster's <a href="/attestation">attestation key</a>.</p>
    @if(loggedIn && frame.may(AdminOperation.KEY_ATTEST))
      <div class="row">
        @template.ui.dialog(frame = frame, label = "Create attestation", action = shown.forms() + "/attest",
            cli = "craton-admin key attest" + shown.selection() + " --nonce NONCE", content = @`
          @template.ui.field(label = "Nonce (optional)", name = "nonce", pattern = "[!-~]{8,256}", hint = nonce)
        `)
        @template.ui.dialog(frame = frame, label = "Create usage statement", action = shown.forms() + "/usage-statement",
            cli = "craton-admin key attest --with-usage" + shown.selection() + " --nonce NONCE", content = @`
          @template.ui.field(label = "Nonce (optional)", name = "nonce", pattern = "[!-~]{8,256}", hint = nonce)
        `)
      </div>
    @endif
  `)
  @template.ui.section(id = "transfer", title = "Transfer", content = @`
    @if(!shown.main().extractable())
      <p class="muted">This key is not extractable, so it cannot be transferred.</p>
    @else
      <p>You can send a copy of this key to a token whose <a href="/slots/${shown.details().slot()}/transfer">transport key</a> the security officer trusts.</p>
      @if(loggedIn && frame.may(AdminOperation.TRANSFER_EXPORT))
        @template.ui.dialog(frame = frame, label = "Create transfer file", action = shown.forms() + "/transfer",
            cli = "craton-admin transfer export" + shown.selection() + " --to NAME", content = @`
          @template.ui.field(label = "Transport key", name = "to", required = true,
              hint = "Its label or fingerprint. The copy does not follow later changes of this key's state.")
        `)
      @endif
    @endif
  `)
</div>
