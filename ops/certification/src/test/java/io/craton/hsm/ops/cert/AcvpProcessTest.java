package io.craton.hsm.ops.cert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that need a separate process: the runner's memory use and the wrapper's standard output. */
@Tag("full")
class AcvpProcessTest {
    private static final int TESTS = 1_600;
    private static final int MESSAGE_BYTES = 32 * 1024;

    @TempDir
    private Path directory;

    @Test
    void answersVectorsThatAreLargerThanItsMemory() throws IOException {
        Path vectors = vectors();
        Path responses = directory.resolve("responses.json");
        assertThat(vectors).satisfies(file -> assertThat(Files.size(file)).isGreaterThan(100_000_000));

        CertProcess.run(
                Map.of(),
                List.of("-Xmx64m", "-XX:+UseSerialGC"),
                "acvp",
                "run",
                "--backend",
                "jdk",
                vectors.toString(),
                "--out",
                responses.toString());

        assertThat(digests(responses)).isEqualTo(TESTS);
    }

    private Path vectors() throws IOException {
        Path file = directory.resolve("vectors.json");
        String message = "5a".repeat(MESSAGE_BYTES);
        try (JsonGenerator json = new JsonFactory().createGenerator(Files.newOutputStream(file))) {
            json.writeStartObject();
            json.writeNumberField("vsId", 1);
            json.writeStringField("algorithm", "SHA2-256");
            json.writeStringField("revision", "1.0");
            json.writeArrayFieldStart("testGroups");
            json.writeStartObject();
            json.writeNumberField("tgId", 1);
            json.writeStringField("testType", "AFT");
            json.writeArrayFieldStart("tests");
            for (int i = 1; i <= TESTS; i++) {
                json.writeStartObject();
                json.writeNumberField("tcId", i);
                json.writeStringField("msg", message);
                json.writeNumberField("len", MESSAGE_BYTES * Byte.SIZE);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndArray();
            json.writeEndObject();
        }
        return file;
    }

    private static int digests(Path responses) throws IOException {
        int found = 0;
        try (JsonParser json = new JsonFactory().createParser(responses.toFile())) {
            for (JsonToken next = json.nextToken(); next != null; next = json.nextToken()) {
                if (next == JsonToken.FIELD_NAME && json.currentName().equals("md")) {
                    found++;
                }
            }
        }
        return found;
    }

    @Test
    void writesNothingButResponsesToStandardOutput() throws Exception {
        Path output = directory.resolve("output");
        Path noise = Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
                  <root level="TRACE"><appender-ref ref="out"/></root>
                </configuration>
                """);
        Process process = new ProcessBuilder(CertProcess.command(
                        List.of("-Dlogback.configurationFile=" + noise), "acvp", "wrapper", "--backend", "jdk"))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile())
                .start();
        try (OutputStream requests = process.getOutputStream()) {
            requests.write(new byte[] {2, 0, 0, 0, 8, 0, 0, 0, 3, 0, 0, 0});
            requests.write("SHA2-256abc".getBytes(StandardCharsets.US_ASCII));
        }
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();

        // The string count, the length of the single string, and the digest.
        assertThat(output).hasSize(4 + 4 + 32);
    }
}
