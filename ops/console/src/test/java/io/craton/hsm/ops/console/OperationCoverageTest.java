package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every operation of the API is used by the console's code, or is listed here with the reason. */
class OperationCoverageTest {
    /** By regular expression of the IDs. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "sign-in\\..*", "The console has its own sign-in, with cookies.",
            "health\\.(?!sealed).*|api.describe|audit.follow", "For programs.",
            "node.show|object.show|key.(set|show-state|destroy|import-check)",
                    "The pages use other operations for the same task.",
            "ceremony\\..*|operator-certificate.renew", "The secrets are generated on the operator's machine.",
            "application.create", "The console calls it through Onboarding.",
            "audit.confirm-export", "Needs a verified copy on the operator's machine.",
            "migration\\..*", "Done once, to take over the keys of another HSM.",
            "token.restore|token-backup.(upload|progress)", "Recovery, with an upload of up to 8 GiB.");

    @Test
    void everyOperationIsInTheConsoleOrIsAnException() throws Exception {
        Set<AdminOperation> used = used();

        assertThat(AdminOperation.values())
                .filteredOn(
                        it -> used.contains(it) == EXCEPTIONS.keySet().stream().anyMatch(it.id()::matches))
                .as("operations that need a page, or whose exception is out of date")
                .isEmpty();
    }

    /** Those that the code names, itself or as an endpoint. Templates only hide actions, so they do not count. */
    private static Set<AdminOperation> used() throws IOException, ReflectiveOperationException {
        Set<AdminOperation> used = EnumSet.noneOf(AdminOperation.class);
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(it -> !it.endsWith("ApprovedRequest.java"))
                    .toList()) {
                String source = Files.readString(file);
                Matcher imported = Pattern.compile("import (io\\.craton[\\w.]+(Api|AdminOperation));")
                        .matcher(source);
                while (imported.find()) {
                    addConstants(Class.forName(imported.group(1)), source, used);
                }
            }
        }
        return used;
    }

    private static void addConstants(Class<?> type, String source, Set<AdminOperation> used)
            throws IllegalAccessException {
        for (var field : type.getFields()) {
            if (Pattern.compile(type.getSimpleName() + "\\." + field.getName() + "\\b")
                    .matcher(source)
                    .find()) {
                if (field.get(null) instanceof Endpoint<?, ?> endpoint) {
                    used.add(endpoint.operation());
                } else if (field.get(null) instanceof AdminOperation operation) {
                    used.add(operation);
                }
            }
        }
    }
}
