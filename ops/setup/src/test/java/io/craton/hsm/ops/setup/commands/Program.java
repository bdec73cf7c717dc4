package io.craton.hsm.ops.setup.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.setup.SetupMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the setup program in this JVM, on the cluster in {@code home}. */
record Program(Path home) {

    /** Returns the output. */
    String run(String... arguments) {
        return expect(0, arguments);
    }

    String expect(int exitCode, String... arguments) {
        String[] all = Stream.concat(Stream.of(arguments), Stream.of("--home", home.toString()))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        int actual = SetupMain.commandLine(all)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(all);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    String home(String step, String value) {
        return run("home", "--module", "/usr/lib/module.so", step, value);
    }

    String init() {
        return run("init", "192.0.2.11", "b.example.org", "3com.example");
    }

    Path file(String name) {
        return home.resolve(name);
    }
}
