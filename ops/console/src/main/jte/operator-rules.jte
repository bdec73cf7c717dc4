@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.admin.ApprovalPreset
@import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleEntry
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param JsonNode policy
@param List<RuleEntry> rules
!{List<String> numbers = List.of("0", "None", "1", "1", "2", "2", "3", "3", "4", "4", "5", "5", "6", "6", "7", "7", "8", "8");}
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
  @template.ui.dialog(frame = frame, label = "Use a preset", submit = "Save", action = "/operators/approval-rules", cli = "craton-admin approval require PRESET", content = @`
    @template.ui.select(label = "Preset", name = "preset", value = ApprovalPreset.TWO_PERSON.label(),
      options = Stream.of(ApprovalPreset.values()).flatMap(it -> Stream.of(it.label(), it.label() + ": " + it.meaning())).toList())
    @template.ui.field(label = "Only in token", name = "token", hint = "The label of a token. Leave it empty for the whole cluster.")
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
  <p class="muted">A change needs the approvals of the strictest rule for anything that it could lead to.</p>
  <table class="stack" aria-labelledby="approval-rules">
    <thead><tr>
      <th scope="col">Effect</th><th scope="col">Token</th><th scope="col" class="num">Rule</th><th scope="col" class="num">Approvals needed</th>
      <th scope="col"><span class="unseen">Actions</span></th>
    </tr></thead>
    <tbody>
      @for(RuleEntry rule : rules)
        !{String token = rule.token() == null ? "" : rule.token();}
        !{String about = rule.effect() + (token.isEmpty() ? "" : " in " + token);}
        <tr>
          <th scope="row">${rule.effect()} <small class="muted">${rule.meaning()}</small></th>
          <td data-label="Token">${token.isEmpty() ? "All" : token}</td>
          <td class="num" data-label="Rule">${rule.approvers()}</td>
          <td class="num" data-label="Approvals needed">${rule.needed()}</td>
          <td class="do">@template.ui.menu(about = about, content = @`
            @if(frame.may(AdminOperation.APPROVAL_RULE_SET))
              @template.ui.dialog(frame = frame, label = "Change rule", about = "for " + about, submit = "Save", action = "/operators/approval-rules",
                fields = Map.of("effect", rule.effect(), "token", token), cli = "craton-admin approval require --help", content = @`
                @template.ui.select(label = "Approvals", name = "approvers", options = numbers, value = String.valueOf(rule.approvers()),
                  hint = "Weakening this rule later needs as many approvals.")
              `)
            @endif
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
</section>
`)
