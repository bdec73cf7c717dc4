@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.admin.ApprovalPreset
@import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleEntry
@import io.craton.hsm.ops.api.operator.OperatorApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Objects
@import java.util.stream.Stream
@param Frame frame
@param OperatorApi.PolicyView policy
@param List<RuleEntry> rules
@template.layout(frame = frame, actions = @`
@template.ui.dialog(frame = frame, requires = AdminOperation.SIGN_IN_POLICY_SET, label = "Change sign-in policy", submit = "Save",
    action = "/operators/sign-in-policy", cli = "craton-admin operator policy --help", content = @`
  <div class="fields">
    @template.ui.field(label = "Minutes without use", name = "idleMinutes", type = "number", value = String.valueOf(policy.idleMinutes()),
        required = true, hint = "2 to 720")
    @template.ui.field(label = "Minutes in total", name = "absoluteMinutes", type = "number", value = String.valueOf(policy.absoluteMinutes()), required = true,
        hint = "At most 1440")
  </div>
  <fieldset>
    <legend>Roles that need a one-time code</legend>
    @for(Role role : Role.values())
      @template.ui.check(label = role.label(), name = "roles[]", value = role.label(), checked = policy.secondFactorRoles().contains(role.label()))
    @endfor
  </fieldset>
  @template.ui.select(label = "With a client certificate", name = "certificateSecondFactor",
      options = List.of("exempt", "No code is needed", "required", "A code is needed too"), value = policy.certificateSecondFactor(),
      hint = "Sessions that lack a required code end at once.")
`)
@template.ui.dialog(frame = frame, requires = AdminOperation.APPROVAL_RULE_SET, label = "Use a preset", submit = "Save", action = "/operators/approval-rules",
    cli = "craton-admin approval require PRESET", content = @`
  @template.ui.select(label = "Preset", name = "preset", value = ApprovalPreset.TWO_PERSON.label(),
    options = Stream.of(ApprovalPreset.values()).flatMap(it -> Stream.of(it.label(), it.label() + ": " + it.meaning())).toList())
  @template.ui.field(label = "Only in token", name = "token", hint = "The label of a token. Leave it empty for the whole cluster.")
`)
`, content = @`
@template.operator-tabs(current = "/operators/rules")
@if(!policy.replicated())
  <p class="muted">These settings still come from the configuration file of each node. The cluster has not imported them yet.</p>
@endif
@template.ui.section(id = "policy", title = "Sign-in policy", content = @`
  <dl class="facts">
    @template.ui.fact(name = "Sessions end",
        value = "after " + policy.idleMinutes() + " minutes without use, or " + policy.absoluteMinutes() + " minutes in total")
    @template.ui.fact(name = "One-time code for", value = Format.joined(policy.secondFactorRoles()))
    @template.ui.fact(name = "With a client certificate",
        value = policy.certificateSecondFactor().equals("required") ? "a code is needed too" : "no code is needed")
  </dl>
`)
@template.ui.section(id = "approval-rules", title = "Approval rules", content = @`
  <p class="muted">A change can need more approvals than its own rule says. For example, giving access to a key needs as many as using the key.</p>
  @template.approval-rules(frame = frame, rules = rules, token = "")
  @for(String token : rules.stream().map(RuleEntry::token).filter(Objects::nonNull).distinct().toList())
    <details><summary>Rules for token ${token}</summary>@template.approval-rules(frame = frame, rules = rules, token = token)</details>
  @endfor
`)
`)
