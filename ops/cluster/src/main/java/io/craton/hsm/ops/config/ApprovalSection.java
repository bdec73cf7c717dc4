package io.craton.hsm.ops.config;

import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.SignIn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the {@code approvals} section: the number of approvals for each effect, where it differs from the default. */
final class ApprovalSection {

    private ApprovalSection() {}

    static ApprovalRules read(Section section, Admin admin, SignIn signIn) {
        ApprovalRules rules = ApprovalRules.STANDARD;
        OperatorSettings roles = roles(admin, signIn);
        for (Effect effect : Effect.values()) {
            if (section.has(effect.label())) {
                int needed = section.integer(effect.label(), 0, ApprovalLimits.MAX_APPROVERS);
                ApiSettings.missingApprovers(roles, needed)
                        .ifPresent(problem -> section.refuse(effect.label(), problem));
                rules = rules.with(effect, needed);
            }
        }
        section.refuseUnknownKeys();
        return rules;
    }

    /** Only who has which roles matters here, so groups keep their spelling. Invalid entries are reported elsewhere. */
    private static OperatorSettings roles(Admin admin, SignIn signIn) {
        List<Map<String, Set<Role>>> providers =
                new ArrayList<>(List.of(admin.operators().roles()));
        signIn.directories().forEach(directory -> providers.add(directory.roles()));
        signIn.openId().forEach(provider -> providers.add(provider.roles()));
        OperatorSettings settings = OperatorSettings.BLANK;
        for (int i = 0; i < providers.size(); i++) {
            for (Map.Entry<String, Set<Role>> group : providers.get(i).entrySet()) {
                if (Assignee.isGroup(group.getKey())) {
                    settings = settings.withRoles(settings.group("p" + i, group.getKey()), group.getValue());
                }
            }
        }
        return settings;
    }
}
