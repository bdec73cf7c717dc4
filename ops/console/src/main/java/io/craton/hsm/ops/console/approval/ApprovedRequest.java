package io.craton.hsm.ops.console.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.route.RequestText;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request as it is rebuilt from its {@link RequestText}. The API checks again that it is the approved one.
 *
 * @param path the path variables; a token is named by its label, if it has one
 * @param fields those that the cluster has stored
 * @param inputs the others, which the requester enters again
 */
public record ApprovedRequest(
        AdminOperation operation, Map<String, String> path, ObjectNode fields, List<Input> inputs) {
    private static final ObjectMapper JSON = new ObjectMapper();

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
    public static Optional<ApprovedRequest> of(JsonNode approval, Operator operator) {
        boolean isDue = approval.path("open").asBoolean()
                && approval.path("state").asText().equals("approved")
                && approval.path("operator").asText().equals(operator.id().toString());
        return AdminOperation.named(approval.path("operation").asText())
                .filter(operation -> isDue && !COMMAND_LINE_ONLY.contains(operation))
                .map(operation ->
                        parse(operation, approval.path("request").asText().split(" ", 3)));
    }

    private static ApprovedRequest parse(AdminOperation operation, String[] parts) {
        try {
            ObjectNode fields = JSON.readValue(parts.length > 2 ? parts[2] : "{}", ObjectNode.class);
            List<Input> inputs = new ArrayList<>();
            fields.forEachEntry((name, value) -> {
                if (value.asText().equals(RequestText.SECRET)) {
                    inputs.add(Input.ofSecret(name));
                } else if (value.asText().startsWith(RequestText.CHECKSUM)) {
                    inputs.add(new Input(name, "pem"));
                }
            });
            inputs.forEach(input -> fields.remove(input.name()));
            return new ApprovedRequest(operation, variables(operation, parts[1]), fields, inputs);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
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

    /** The stored fields as those of a form or a query. */
    Map<String, String> texts() {
        return fields.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().asText()));
    }

    /** Joins the stored fields and the entered ones, without leaving a copy of a secret. The caller wipes the result. */
    byte[] body(Form form) {
        byte[] stored = Change.json(fields);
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
