package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the wire protocol with that of the previous version; docs/internals/wire-protocol.md has the rules. */
class WireCompatibilityTest {
    private static final String SCHEMA = "pkcs11-gateway/src/main/schema/wire.schema";

    @Test
    void theSchemaOnlyAddsToThatOfThePreviousVersion() throws IOException {
        String before = PreviousVersion.pinned().source(SCHEMA);
        String now = Files.readString(Repository.resolve(SCHEMA));

        assertThat(broken(before, now)).isEmpty();
    }

    @Test
    void findsTheChangesThatAnOlderPeerCannotRead() {
        String before = "version 1 1\nlimit A 4\nstruct S\n  a u64\n  b added 1\n";

        assertThat(broken(before, before + "  c added 2\nstruct T\n  d u8\n")).isEmpty();
        assertThat(broken(before, before.replace("1 1", "1 2"))).isEmpty();
        assertThat(broken(before, before.replace("1 1", "2 2"))).containsExactly("version 1");
        assertThat(broken(before, before.replace("A 4", "A 5"))).containsExactly("limit A 4");
        assertThat(broken(before, before + "  c u64\n")).containsExactly("struct S");
        assertThat(broken(before, before.replace("added 1", "added 2"))).containsExactly("struct S");
    }

    /** The earlier definitions that are missing or have changed, other than by added fields. */
    private static List<String> broken(String before, String now) {
        Map<String, List<String>> current = definitions(now);
        List<String> broken = new ArrayList<>();
        definitions(before).forEach((name, fields) -> {
            List<String> kept = current.getOrDefault(name, List.of()).stream()
                    .filter(field -> fields.contains(field) || !field.contains(" added "))
                    .toList();
            if (!current.containsKey(name) || !kept.equals(fields)) {
                broken.add(name);
            }
        });
        return broken;
    }

    /** Maps each line without indentation to the lines below it. The highest protocol version is left out. */
    private static Map<String, List<String>> definitions(String schema) {
        Map<String, List<String>> definitions = new LinkedHashMap<>();
        List<String> fields = new ArrayList<>();
        for (String line : schema.lines()
                .filter(it -> !it.isBlank() && !it.strip().startsWith("#"))
                .toList()) {
            if (line.startsWith(" ")) {
                fields.add(line.strip());
            } else {
                fields = new ArrayList<>();
                definitions.put(line.replaceFirst("^(version \\d+) \\d+", "$1"), fields);
            }
        }
        return definitions;
    }
}
