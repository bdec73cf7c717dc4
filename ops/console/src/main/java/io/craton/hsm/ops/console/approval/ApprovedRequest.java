package io.craton.hsm.ops.console.approval;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.RequestText;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An approved request that its requester can repeat. The API checks again that it is the same request.
 *
 * @param path the path variables; a token is named by its label, if it has one
 * @param fields those that the cluster has stored
 * @param inputs the others, which the requester enters again
 */
public record ApprovedRequest(
        AdminOperation operation, Map<String, String> path, Map<String, Object> fields, List<Input> inputs) {

    /** The command line sends further requests with these. */
    private static final Set<AdminOperation> COMMAND_LINE_ONLY =
            Set.of(AdminOperation.MIGRATION_START, AdminOperation.TOKEN_RESTORE);

    /** @param type that of {@code ui.field}, or {@code file} */
    public record Input(String name, String type) {
        static Input ofSecret(String name) {
            return new Input(
                    name,
                    switch (name) {
                        case "file" -> "file";
                        case "pem", "transfer" -> "pem";
                        default -> "password";
                    });
        }

        /** For example "SO PIN" for {@code soPin}. */
        public String label() {
            return KeyWording.capitalized(Stream.of(name.split("(?=[A-Z])", -1))
                    .map(word -> word.matches("(?i)so|pin|pem|jwks")
                            ? word.toUpperCase(Locale.ROOT)
                            : word.toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" ")));
        }
    }

    /** Empty unless this entry of the list of approvals waits for the operator to complete it. */
    public static Optional<ApprovedRequest> of(ApprovalEntry approval, Operator operator) {
        boolean isDue = approval.open()
                && approval.state() == ApprovalEntry.State.APPROVED
                && approval.operator().equals(operator.id().toString());
        return AdminOperation.named(approval.operation())
                .filter(operation -> isDue && !COMMAND_LINE_ONLY.contains(operation))
                .map(operation -> of(operation, approval));
    }

    private static ApprovedRequest of(AdminOperation operation, ApprovalEntry approval) {
        Map<String, Object> stored = new LinkedHashMap<>();
        List<Input> inputs = new ArrayList<>();
        approval.fields().forEach((name, value) -> {
            switch (value) {
                case String text when text.equals(RequestText.SECRET) -> inputs.add(Input.ofSecret(name));
                case String text when text.startsWith(RequestText.CHECKSUM) -> inputs.add(new Input(name, "pem"));
                default -> stored.put(name, value);
            }
        });
        String path = approval.request().split(" ", 3)[1];
        return new ApprovedRequest(operation, variables(operation, path), stored, inputs);
    }

    private static Map<String, String> variables(AdminOperation operation, String path) {
        List<String> template = List.of(operation.path().split("/", -1));
        String[] segments = path.split("/", -1);
        Map<String, String> variables = new HashMap<>();
        for (String name : operation.variables()) {
            variables.put(
                    name, URLDecoder.decode(segments[template.indexOf("{" + name + "}")], StandardCharsets.UTF_8));
        }
        return variables;
    }

    public boolean needsOpenToken() {
        return operation.logsIn();
    }

    /** Joins the stored fields and the entered ones, without leaving a copy of a secret. The caller wipes the result. */
    byte[] body(Form form) {
        byte[] stored = RouteCaller.json(fields);
        List<String> given = inputs.stream().map(Input::name).filter(form::has).toList();
        if (given.isEmpty()) {
            return stored;
        }
        byte[] entered = form.json(given, List.of());
        if (fields.isEmpty()) {
            return entered;
        }
        byte[] body = ByteBuffer.allocate(stored.length + entered.length - 1)
                .put(stored, 0, stored.length - 1)
                .put((byte) ',')
                .put(entered, 1, entered.length - 1)
                .array();
        Arrays.fill(entered, (byte) 0);
        return body;
    }
}
