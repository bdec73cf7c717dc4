@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param JsonNode policy
@param JsonNode all
@param Listing<JsonNode> list
!{List<String> numbers = List.of("1", "1", "2", "2", "3", "3", "4", "4", "5", "5", "6", "6", "7", "7", "8", "8");}
@template.layout(frame = frame, actions = @`
@if(frame.may(AdminOperation.SIGN_IN_POLICY_SET))
  @template.ui.dialog(frame = frame, label = "Change sign-in policy", submit = "Save", action = "/operators/sign-in-policy", cli = "craton-admin operator policy --help", content = @`
    <div class="fields">
      @template.ui.field(label = "Minutes without use", name = "idleMinutes", type = "number", value = policy.path("idleMinutes").asText(), required = true, hint = "2 to 720")
      @template.ui.field(label = "Minutes in total", name = "absoluteMinutes", type = "number", value = policy.path("absoluteMinutes").asText(), required = true, hint = "At most 1440")
    </div>
    <fieldset>
      <legend>Roles that need a one-time code</legend>
      @for(Role role : Role.values())
        @template.ui.check(label = role.label(), name = "roles[]", value = role.label(), checked = policy.path("secondFactorRoles").valueStream().anyMatch(each -> each.asText().equals(role.label())))
      @endfor
    </fieldset>
    @template.ui.select(label = "With a client certificate", name = "certificateSecondFactor", options = List.of("exempt", "No code is needed", "required", "A code is needed too"), value = policy.path("certificateSecondFactor").asText(), hint = "Sessions that lack a required code end at once.")
  `)
@endif
@if(frame.may(AdminOperation.APPROVAL_RULE_SET))
  @template.ui.dialog(frame = frame, label = "Require approval", submit = "Save", action = "/operators/approval-rules", cli = "craton-admin approval require OPERATION N", content = @`
    @template.ui.select(label = "Change", name = "operation", options = all.valueStream().flatMap(rule -> Stream.of(rule.path("operation").asText(), rule.path("operation").asText() + ": " + rule.path("title").asText())).toList())
    @template.ui.select(label = "Approvals", name = "approvers", options = numbers, hint = "Approvers need the role approver and a role that allows the change. Changing this rule later needs as many approvals.")
  `)
@endif
`, content = @`
@template.operator-tabs(current = "/operators/rules")
@if(!policy.path("replicated").asBoolean())
  <p class="muted">These settings still come from the configuration file of each node. The cluster has not imported them yet.</p>
@endif
<section aria-labelledby="policy">
  <h2 id="policy">Sign-in policy</h2>
  <dl class="facts">
    @template.ui.fact(name = "Sessions end", value = "after " + policy.path("idleMinutes").asText() + " minutes without use, or " + policy.path("absoluteMinutes").asText() + " minutes in total")
    @template.ui.fact(name = "One-time code for", value = Format.joined(policy.path("secondFactorRoles")))
    @template.ui.fact(name = "With a client certificate", value = policy.path("certificateSecondFactor").asText().equals("required") ? "a code is needed too" : "no code is needed")
  </dl>
</section>
<section aria-labelledby="approval-rules">
  <h2 id="approval-rules">Approval rules</h2>
  @if(list.rows().isEmpty())
    @template.ui.empty(title = "No approval rules", text = "Only initialising a token without its SO PIN, and some new operator certificates and role grants, need approval.")
  @else
    <table class="stack" aria-labelledby="approval-rules">
      <thead><tr><th scope="col">Change</th><th scope="col" class="num">Approvals</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode rule : list.rows())
          !{String id = rule.path("operation").asText();}
          <tr>
            <th scope="row">${rule.path("title").asText()} <small class="muted">${id}</small></th>
            <td class="num" data-label="Approvals">${rule.path("approvers").asText()}</td>
            <td class="do">@template.ui.menu(about = id, content = @`
              @if(frame.may(AdminOperation.APPROVAL_RULE_SET))
                @template.ui.dialog(frame = frame, label = "Change rule", about = "for " + id, submit = "Save", action = "/operators/approval-rules", fields = Map.of("operation", id), cli = "craton-admin approval require " + id + " N", content = @`
                  @template.ui.select(label = "Approvals", name = "approvers", options = numbers, value = rule.path("approvers").asText())
                `)
                @template.ui.confirm(frame = frame, label = "Remove rule", about = "for " + id, action = "/operators/approval-rules", loss = "This rule then no longer applies to the change. Removing the rule needs the approvals that it requires.", fields = Map.of("operation", id, "approvers", "0"), cli = "craton-admin approval require " + id + " 0")
              @endif
            `)</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(list = list)
  @endif
</section>
`)
