<%-- The result of a change. --%>
@import io.craton.hsm.ops.console.page.Frame
@param Frame.Notice notice
!{boolean pending = notice.kind() == Frame.Notice.Kind.PENDING;}
<div class="notice ${pending ? "warn" : notice.good() ? "good" : "bad"}" role="${pending || notice.good() ? "status" : "alert"}">
  <strong>${notice.title()}${pending ? ": the change has not been made yet" : ""}</strong>
  @if(!notice.detail().isEmpty())
    <p>${notice.detail()}</p>
  @endif
  @if(pending)
    <p><a href="/approvals">Show open requests</a></p>
  @endif
</div>
