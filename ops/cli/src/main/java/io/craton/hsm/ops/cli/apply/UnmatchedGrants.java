package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Warns of grants that match no key, which is often a typing error. */
record UnmatchedGrants(AdminClient client, Tokens tokens, DesiredState wanted, Consumer<String> warnings) {
    /** Asks the cluster about the grants that the applications of the file have by now. */
    void inCluster() throws CliException {
        for (ApplicationEntry application : registered()) {
            String name = application.name();
            if (grantsOf(name).isEmpty()) {
                continue;
            }
            ApplicationEntry.GrantedKeys keys = AdminClient.whileLimited(
                            () -> client.call(ApplicationApi.SHOW, new ApplicationApi.ApplicationQuery(true), name))
                    .value()
                    .keys();
            for (String grant : keys == null ? List.<String>of() : keys.unmatchedGrants()) {
                warnings.accept("Warning: no key matches this grant of " + Wording.quote(name) + ": "
                        + Grant.parse(grant).describe(tokens::name) + ".");
            }
        }
    }

    private List<ApplicationEntry> registered() throws CliException {
        return AdminClient.whileLimited(
                        () -> client.call(ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null)))
                .value()
                .applications();
    }

    private List<DesiredState.Access> grantsOf(String name) {
        DesiredState.Application application =
                DesiredState.orEmpty(wanted.applications()).get(name);
        return application == null ? List.of() : Objects.requireNonNullElse(application.grants(), List.of());
    }

    /** Before a grant exists: whether the file lists keys for its token, but none with its label. */
    static boolean isMissingIn(DesiredState file, DesiredState.Access access) {
        DesiredState.Token token = DesiredState.orEmpty(file.tokens()).get(access.token());
        Map<String, DesiredState.Key> keys = token == null ? Map.of() : DesiredState.orEmpty(token.keys());
        return !keys.isEmpty()
                && access.in(0).expectsKey()
                && !access.in(0).namesOwner()
                && access.keys().stream()
                        .filter(it -> it.type() == AttributeType.LABEL)
                        .anyMatch(label -> keys.keySet().stream().noneMatch(name -> matches(label, name)));
    }

    private static boolean matches(KeyCondition label, String name) {
        return label.matches(
                Attributes.builder().putText(AttributeType.LABEL, name).build());
    }
}
