package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.rules.AttributeTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the PKCS#11 reference page from the code's tables. */
class ReferencePageTest {
    private static final Path FUNCTIONS = Repository.resolve("pkcs11-gateway/src/main/schema/pkcs11-functions.tsv");

    private static final String HEAD = """
            # PKCS#11 3.2, as this token has it

            A test writes this page from the tables that the library and the token are made of; change those, not the page.

            - [Mechanisms](mechanisms.md): %d, with keys, sizes, parameters and backends
            - [Return values](errors.md): every code of the standard, when it comes and what to do
            - [Where we differ from the standard](../deviations.md)

            ## Functions

            The library exports every function. `C_GetFunctionList` hands out those of 2.40, `C_GetInterface` those of 2.40, 3.0 and 3.2.

            """;

    private static final String ATTRIBUTES = """

            ## Attributes

            What a template for `C_CreateObject` and one for `C_GenerateKey` or `C_GenerateKeyPair` needs and takes, how `C_SetAttributeValue` and
            `C_CopyObject` may change it, and the value where nobody gives one ("–": none, or it follows from others). An attribute that is not in the
            table of its object is refused with `CKR_ATTRIBUTE_TYPE_INVALID`.

            """;

    @Test
    void thePageMatchesTheCode() throws IOException {
        Golden.verify(
                Repository.resolve("docs/reference/pkcs11.md"),
                HEAD.formatted(Mechanism.values().length) + functions() + ATTRIBUTES + AttributeTables.markdown());
    }

    private static String functions() throws IOException {
        Map<String, List<String[]>> byVersion = Files.readAllLines(FUNCTIONS).stream()
                .filter(line -> line.startsWith("C_"))
                .map(line -> line.split("\\t"))
                .collect(Collectors.groupingBy(cells -> cells[1], LinkedHashMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder("| Since | Functions |\n|---|---|\n");
        byVersion.forEach((version, functions) -> text.append("| ")
                .append(version)
                .append(" | ")
                .append(functions.stream().map(ReferencePageTest::function).collect(Collectors.joining(", ")))
                .append(" |\n"));
        return text.toString();
    }

    private static String function(String[] cells) {
        return "`" + cells[0] + "`";
    }
}
