<%-- What approvers see of a request for the use of a key. --%>
@import io.craton.hsm.ops.api.operator.ApprovalEntry
@import io.craton.hsm.ops.console.page.Format
@param ApprovalEntry.KeyAccess access
<dl class="facts">
  @for(var fact : access.describe().entrySet())
    @template.ui.fact(name = Format.capitalized(fact.getKey()), value = fact.getValue())
  @endfor
</dl>
