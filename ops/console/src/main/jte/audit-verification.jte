@import io.craton.hsm.ops.api.audit.AuditApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param List<AuditApi.NodeVerification> nodes
!{boolean running = nodes.isEmpty() || nodes.stream().anyMatch(node -> node.state() == AuditApi.VerificationState.RUNNING);}
<dl class="facts" hx-get="${running ? "/audit/integrity?follow=true" : null}" hx-trigger="${running ? "every 2s" : null}" hx-swap="outerHTML">
  @for(AuditApi.NodeVerification node : nodes)
    @template.ui.fact(name = node.node(), content = @`
      @template.ui.badge(text = Format.words(node.state().text()), tone = Format.tone(node.state()))
      ${node.words()}
      @for(String finding : node.findings())<p>${finding}</p>@endfor
      @if(node.started() != null)<span class="sub">Started @template.ui.time(frame = frame, at = node.started())</span>@endif
    `)
  @endfor
</dl>
