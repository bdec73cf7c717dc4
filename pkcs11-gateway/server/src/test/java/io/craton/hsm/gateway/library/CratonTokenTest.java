package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.file.SavedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program that initialises a token, against a fake gateway whose slot 1 is blank. */
final class CratonTokenTest {
    @TempDir
    private Path directory;

    private Process gateway;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void startGateway() throws Exception {
        startGateway("absent=0");
    }

    private void startGateway(String option) throws Exception {
        Path socket = directory.resolve("node.sock");
        Files.deleteIfExists(socket);
        gateway = new ProcessBuilder(
                        NativeTests.built("fake_gateway").toString(),
                        socket.toString(),
                        directory.resolve("notes").toString(),
                        "blank=1",
                        option)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("gateway.out").toFile())
                .start();
        await().atMost(Duration.ofSeconds(10)).until(() -> Files.exists(socket));
        Files.writeString(directory.resolve("client.conf"), "socket = " + socket + "\n");
        Files.writeString(directory.resolve("so.pin"), "security-officer\n");
        Files.writeString(directory.resolve("user.pin"), "user-pin-1\n");
    }

    @AfterEach
    void stopGateway() throws InterruptedException {
        gateway.destroyForcibly().waitFor();
    }

    @Test
    void initialisesABlankSlotOnceAndLeavesItAloneAfterwards() throws Exception {
        Outcome first = init("fresh");
        assertThat(first.output()).isEqualTo("token 'fresh' initialised in slot 1\n");
        assertThat(first.code()).isZero();

        Outcome second = init("fresh");
        assertThat(second.output()).isEqualTo("token 'fresh' already exists in slot 1\n");
        assertThat(second.code()).isZero();
    }

    @Test
    void doesNotTouchASlotThatHoldsAnotherToken() throws Exception {
        Outcome outcome = init("fresh", "--slot", "0");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.output()).contains("slot 0 already holds a token with another label");
    }

    @Test
    void doesNotChooseASlotWhileAnotherDoesNotAnswer() throws Exception {
        stopGateway();
        startGateway("absent=1");

        Outcome outcome = init("fresh");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.output()).contains("slots did not answer, and may hold this token already");
        assertThat(init("fresh", "--slot", "1").output()).isEqualTo("token 'fresh' initialised in slot 1\n");
    }

    @Test
    void namesTheFileItCannotRead() throws Exception {
        Files.delete(directory.resolve("user.pin"));
        Outcome outcome = init("fresh");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.output())
                .isEqualTo("craton-token: " + directory.resolve("user.pin") + ": No such file or directory\n");
    }

    /** The longest PIN leaves no room for a mark that is counted as part of it. */
    @Test
    void readsItsConfigurationAndPinsAsNotepadSavesThem() throws Exception {
        Path config = directory.resolve("client.conf");
        SavedText.NOTEPAD.write(config, Files.readString(config));
        SavedText.NOTEPAD.write(directory.resolve("user.pin"), "\u00e4".repeat(128) + "\n");

        assertThat(init("fresh").output()).isEqualTo("token 'fresh' initialised in slot 1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "ISO-8859-1"})
    void refusesAPinInAnotherEncodingUnlessItIsTakenRaw(String charset) throws Exception {
        Path pin = Files.writeString(directory.resolve("user.pin"), "hunter\u00e42\r\n", Charset.forName(charset));

        assertThat(init("fresh").output())
                .contains(pin + ": this is not text in UTF-8")
                .doesNotContain("hunter");
        assertThat(init("fresh", "--user-pin-file", "raw:" + pin).code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
    void saysThatAConfigurationIsNotInUtf8(String charset) throws Exception {
        Path config = directory.resolve("client.conf");
        Files.writeString(config, Files.readString(config), Charset.forName(charset));

        assertThat(init("fresh").output()).contains(config + ":1: this is not text in UTF-8");
    }

    @Test
    void doesNotRepeatAPinThatWasGivenInPlaceOfItsFile() throws Exception {
        assertThat(init("fresh", "--user-pin-file", "hunter/2").output())
                .contains("no such PIN file")
                .doesNotContain("hunter");
    }

    @Test
    void asksWhetherTheNodesRunWhenNoTokenIsPresent() throws Exception {
        stopGateway();
        Outcome outcome = init("fresh");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.output()).contains("no token is present: are the nodes running?");
    }

    private Outcome init(String label, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                NativeTests.NATIVE.resolve("craton-token").toString(),
                "init",
                "--module",
                NativeTests.NATIVE.resolve("libcraton_hsm.so").toString(),
                "--label",
                label,
                "--so-pin-file",
                directory.resolve("so.pin").toString(),
                "--user-pin-file",
                directory.resolve("user.pin").toString()));
        command.addAll(List.of(more));
        Path output = directory.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .put("CRATON_HSM_CONFIG", directory.resolve("client.conf").toString());
        Process process = builder.start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Outcome(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }
}
