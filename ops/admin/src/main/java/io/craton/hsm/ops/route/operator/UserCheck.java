package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.UserDirectory;
import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.operator.ProviderApi.GroupRoles;
import io.craton.hsm.ops.api.operator.ProviderApi.TestResult;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Tests a directory with one person: which groups it reports for them, and which roles a sign-in would give them. */
final class UserCheck {
    private UserCheck() {}

    static TestResult of(UserDirectory directory, RoleMapping mapping, String name) {
        return switch (directory.lookUp(name)) {
            case Identification.Refused(SignInRefusal why) ->
                new TestResult(
                        false,
                        "This user cannot sign in ("
                                + why.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ') + "): " + why.detail(),
                        List.of());
            case Identification.Identified(Identity identity) -> of(identity, mapping);
        };
    }

    private static TestResult of(Identity identity, RoleMapping mapping) {
        List<String> roles = SettingsRoutes.labels(mapping.rolesOf(identity));
        List<GroupRoles> groups = identity.groups().stream()
                .sorted()
                .map(it ->
                        new GroupRoles(SignInRefusal.printable(it), SettingsRoutes.labels(mapping.rolesOf(Set.of(it)))))
                .toList();
        String words = identity.id().name() + " is in " + Wording.count(groups.size(), "group")
                + (roles.isEmpty()
                        ? " and has no role, so cannot sign in."
                        : " and has these roles: " + String.join(", ", roles) + ".");
        return new TestResult(!roles.isEmpty(), words, groups);
    }
}
