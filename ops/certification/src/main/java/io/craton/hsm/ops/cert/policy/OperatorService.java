package io.craton.hsm.ops.cert.policy;

import static io.craton.hsm.ops.cert.policy.Ssp.CLUSTER_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.OPERATOR_SECRET;
import static io.craton.hsm.ops.cert.policy.Ssp.PIN;
import static io.craton.hsm.ops.cert.policy.Ssp.PRIVATE_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.PUBLIC_KEY;
import static io.craton.hsm.ops.cert.policy.Ssp.SECRET_KEY;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.mechanism.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services for operators. A test checks that there is one for each permission that an API route requires.
 *
 * @param operations the mechanism operations that the service uses
 * @param access G generate, R read, W write, E execute, Z zeroise
 */
record OperatorService(Permission permission, Set<Operation> operations, Map<Ssp, String> access) {
    static final List<OperatorService> ALL = List.of(
            new OperatorService(Permission.VIEW_STATUS, Map.of()),
            new OperatorService(Permission.OPERATE_NODES, Map.of()),
            new OperatorService(Permission.MAKE_BACKUP, Map.of(CLUSTER_KEY, "E")),
            new OperatorService(Permission.EXPIRE_BACKUPS, Map.of(CLUSTER_KEY, "E")),
            new OperatorService(
                    Permission.CHANGE_CLUSTER_KEY,
                    Map.of(CLUSTER_KEY, "WZ", Ssp.ATTESTATION_KEY, "GEZ", Ssp.RECOVERY_SECRET, "WZ")),
            new OperatorService(
                    Permission.MANAGE_TOKENS,
                    Map.of(
                            PIN,
                            "WZ",
                            SECRET_KEY,
                            "RWZ",
                            PRIVATE_KEY,
                            "RWZ",
                            PUBLIC_KEY,
                            "RWZ",
                            Ssp.RECOVERY_SECRET,
                            "WZ")),
            new OperatorService(
                    Permission.MANAGE_OBJECTS,
                    Stream.concat(
                                    ApplicationService.GENERATE.operations().stream(),
                                    Stream.of(Operation.SIGN, Operation.WRAP, Operation.UNWRAP))
                            .collect(Collectors.toUnmodifiableSet()),
                    Map.of(
                            PIN,
                            "W",
                            SECRET_KEY,
                            "GRWZ",
                            PRIVATE_KEY,
                            "GRWEZ",
                            PUBLIC_KEY,
                            "GRWZ",
                            Ssp.ATTESTATION_KEY,
                            "E")),
            new OperatorService(Permission.MANAGE_APPLICATIONS, Map.of()),
            new OperatorService(Permission.MANAGE_OPERATORS, Map.of(OPERATOR_SECRET, "Z")),
            new OperatorService(Permission.APPROVE_REQUESTS, Map.of()),
            new OperatorService(Permission.READ_AUDIT, Map.of()),
            new OperatorService(Permission.VERIFY_AUDIT, Map.of()),
            new OperatorService(Permission.CHANGE_MEMBERSHIP, Map.of()),
            new OperatorService(Permission.UPGRADE_CLUSTER, Map.of()));

    private OperatorService(Permission permission, Map<Ssp, String> access) {
        this(permission, Set.of(), access);
    }

    String title() {
        String words = permission.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Wording.capitalized(words);
    }

    List<Role> roles() {
        return Arrays.stream(Role.values())
                .filter(role -> PermissionTable.allows(Set.of(role), permission))
                .toList();
    }
}
