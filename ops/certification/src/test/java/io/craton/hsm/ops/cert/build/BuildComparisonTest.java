package io.craton.hsm.ops.cert.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cert.build.BuildComparison.Artefact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildComparisonTest {
    private static final long NOON = 1_767_268_800_000L;
    private static final String JAR = "ops/node/target/ops.jar";

    @TempDir
    private Path first;

    @TempDir
    private Path second;

    private record Entry(String name, String content, long time) {
        Entry(String name, String content) {
            this(name, content, NOON);
        }
    }

    private static void jar(Path build, Entry... entries) throws IOException {
        Path file = build.resolve(JAR);
        Files.createDirectories(file.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Entry entry : entries) {
                ZipEntry header = new ZipEntry(entry.name());
                header.setTime(entry.time());
                out.putNextEntry(header);
                out.write(entry.content().getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    private static void write(Path build, String name, String content) throws IOException {
        Path file = build.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private List<String> differences() throws IOException {
        return BuildComparison.of(first, second).stream()
                .flatMap(artefact -> artefact.differences().stream())
                .toList();
    }

    @Test
    void findsNothingInEqualBuilds() throws IOException {
        for (Path build : List.of(first, second)) {
            jar(build, new Entry("a", "1"));
            write(build, "pkcs11-gateway/client/target/native/libcraton_hsm.so", "abc");
        }
        write(first, "ops/node/target/classes/a", "no artefact");
        assertThat(BuildComparison.of(first, second))
                .allMatch(Artefact::isSame)
                .satisfiesExactly(
                        jar -> assertThat(jar.path()).isEqualTo(JAR),
                        library -> assertThat(library.sha256())
                                .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"));
    }

    @Test
    void namesTheEntryAndTheByteThatDiffer() throws IOException {
        jar(first, new Entry("a", "same"), new Entry("b/c.class", "built in /one"), new Entry("d", ""));
        jar(second, new Entry("a", "same"), new Entry("b/c.class", "built in /two"), new Entry("e", ""));
        assertThat(differences())
                .containsExactly(
                        "b/c.class: from byte 10 on, 6f6e65 \"one\" and 74776f \"two\"",
                        "d: only in the first",
                        "e: only in the second");
    }

    @Test
    void seesTimesAndTheOrderOfEntries() throws IOException {
        jar(first, new Entry("a", "1"));
        jar(second, new Entry("a", "1", NOON + 3_600_000));
        assertThat(differences()).singleElement().asString().startsWith("a: modified at 2026-01-01T");

        jar(first, new Entry("a", "1"), new Entry("b", "2"));
        jar(second, new Entry("b", "2"), new Entry("a", "1"));
        assertThat(differences())
                .singleElement()
                .asString()
                .startsWith("the entries are equal, but the archives differ: from byte ");
    }

    @Test
    void comparesOtherFilesByteByByte() throws IOException {
        write(first, "pkcs11-gateway/client/target/native/craton-token", "abc");
        write(second, "pkcs11-gateway/client/target/native/craton-token", "ab");
        write(first, "ops/node/target/classpath", "lib/a.jar");
        assertThat(differences()).containsExactly("only in the first build", "from byte 2 on, 63 \"c\" and the end");
    }
}
