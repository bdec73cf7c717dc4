package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The operator pages. Thread-safe. */
final class OperatorPages implements Area {
    private static final Map<Permission, Set<Role>> TABLE = table();

    private final RouteCaller api;
    private final PageWriter writer;

    OperatorPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/operators", this::operators);
        routes.change(Change.of(
                "/providers/{provider}/test", AdminOperation.PROVIDER_TEST, "/operators", "The provider works."));
        for (AdminOperation operation : List.of(
                AdminOperation.OPERATOR_UNLOCK,
                AdminOperation.OPERATOR_ALLOW_ENROLMENT,
                AdminOperation.OPERATOR_RESET_SECOND_FACTOR,
                AdminOperation.OPERATOR_END_SESSIONS)) {
            routes.change(Change.of(operation.path().replace("/api/v1", ""), operation, "/operators", "")
                    .with(List.of("provider", "name", "hours"), List.of("hours")));
        }
    }

    private static Map<Permission, Set<Role>> table() {
        Map<Permission, Set<Role>> table = new LinkedHashMap<>();
        for (Permission permission : Permission.values()) {
            table.put(
                    permission,
                    EnumSet.allOf(Role.class).stream()
                            .filter(role -> PermissionTable.allows(Set.of(role), permission))
                            .collect(Collectors.toCollection(() -> EnumSet.noneOf(Role.class))));
        }
        return table;
    }

    /** Sign-ins are shown only to operators who may end them. */
    Page operators(SignedInRequest request, PageRequest parameters) {
        Frame frame = writer.frame(request, Section.OPERATORS, "Operators", CommandLines.OPERATORS);
        Reply providers = api.get(request.caller(), AdminOperation.PROVIDER_LIST, Map.of(), Map.of());
        if (!request.operator().may(Permission.MANAGE_OPERATORS)) {
            return writer.answered(providers, frame, found -> page(frame, found, MissingNode.getInstance()));
        }
        Map<String, String> query = new HashMap<>(Map.of("limit", TokenPages.LIMIT));
        parameters.queryParam("cursor").ifPresent(cursor -> query.put("cursor", cursor));
        return writer.answered(
                providers,
                frame,
                found -> writer.answered(
                        api.get(request.caller(), AdminOperation.OPERATOR_LIST, Map.of(), query),
                        frame,
                        operators -> page(frame, found, operators)));
    }

    private Page page(Frame frame, JsonNode providers, JsonNode operators) {
        return writer.page(
                "operators.jte",
                frame,
                Map.of("table", TABLE, "providers", providers.path("providers"), "operators", operators));
    }
}
