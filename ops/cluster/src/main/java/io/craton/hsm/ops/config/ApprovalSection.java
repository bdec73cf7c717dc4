package io.craton.hsm.ops.config;

import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.SignIn;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@code approvals} section: the number of approvers that each operation requires. */
final class ApprovalSection {

    private ApprovalSection() {}

    static Map<AdminOperation, Integer> read(Section section, Admin admin, SignIn signIn) {
        Map<AdminOperation, Integer> approvers = new EnumMap<>(AdminOperation.class);
        OperatorSettings roles = roles(admin, signIn);
        section.forEachSetting((id, parent, key) -> {
            AdminOperation operation = AdminOperation.named(id)
                    .filter(AdminOperation::supportsApproval)
                    .orElse(null);
            if (operation == null) {
                parent.refuse(key, "unknown key; expected one of " + supportedIds());
            } else {
                int needed = parent.integer(key, 1, ApprovalLimits.MAX_APPROVERS);
                ApiSettings.missingApprovers(roles, operation, needed)
                        .ifPresent(problem -> parent.refuse(key, problem));
                approvers.put(operation, needed);
            }
        });
        return approvers;
    }

    private static String supportedIds() {
        return Stream.of(AdminOperation.values())
                .filter(AdminOperation::supportsApproval)
                .map(AdminOperation::id)
                .sorted()
                .collect(Collectors.joining(", "));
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
