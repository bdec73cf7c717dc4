<%-- An action, or the role that the operator lacks for it. --%>
@import gg.jte.Content
@import io.craton.hsm.auth.PermissionTable
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param AdminOperation operation
@param Content content
@if(frame.may(operation))
  ${content}
@else
  <span class="muted small">Requires the role ${PermissionTable.rolesWith(operation.permission().orElseThrow())}</span>
@endif
