<%-- The approval rules of one token, or of the whole cluster if "token" is empty. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleEntry
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<RuleEntry> rules
@param String token
!{List<String> numbers = List.of("0", "None", "1", "1", "2", "2", "3", "3", "4", "4", "5", "5", "6", "6", "7", "7", "8", "8");}
@template.ui.table(label = "Approval rules" + (token.isEmpty() ? "" : " for " + token),
    columns = Columns.of("Effect").numeric("Set by the rule", "Approvals needed").actions(), content = @`
  @for(RuleEntry rule : rules.stream().filter(it -> Format.or(it.token(), "").equals(token)).toList())
    !{String about = rule.effect() + (token.isEmpty() ? "" : " in " + token);}
    <tr>
      <th scope="row">${rule.effect()} <small class="muted">${rule.meaning()}</small></th>
      <td class="num" data-label="Set by the rule">${rule.approvers()}</td>
      <td class="num" data-label="Approvals needed">${rule.needed()}</td>
      <td class="do">@template.ui.menu(about = about, content = @`
        @template.ui.dialog(frame = frame, requires = AdminOperation.APPROVAL_RULE_SET, label = "Change rule", about = "for " + about, submit = "Save",
            action = "/operators/approval-rules",
          fields = Map.of("effect", rule.effect(), "token", token), cli = "craton-admin approval require --help", content = @`
          @template.ui.select(label = "Approvals", name = "approvers", options = numbers, value = String.valueOf(rule.approvers()),
            hint = "Weakening this rule later needs as many approvals.")
        `)
      `)</td>
    </tr>
  @endfor
`)
