package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An application that calls the installed client library without pause, in one session (p11_loop.c). */
final class Load {
    private final RootFileSystem system;
    private final String name;
    private final Path output;

    /** @param command runs p11_loop, without its last three arguments */
    Load(RootFileSystem system, String command, String mode, String name) {
        this.system = system;
        this.name = name;
        this.output = system.file("/root/" + name + ".out");
        system.shell("cd /root; : >%3$s.out; %1$s %2$s %3$s 86400 >>%3$s.out 2>&1 & echo $! >%3$s.pid"
                        .formatted(command, mode, name))
                .succeeds();
    }

    /** Waits for another successful call, and returns the label of its key. Fails if any call has failed. */
    String awaitProgress() throws IOException {
        int before = labels().size();
        await(name).atMost(Result.DEADLINE).until(() -> labels().size() > before);
        return labels().getLast();
    }

    /** Ends the application, and returns the label of the key of each call. Fails if any call has failed. */
    List<String> stop() throws IOException {
        String pid = " $(cat /root/" + name + ".pid)";
        system.shell("kill -TERM" + pid).succeeds();
        await(name)
                .atMost(Result.DEADLINE)
                .until(() -> system.shell("kill -0" + pid).exitCode() != 0);
        return labels();
    }

    private List<String> labels() throws IOException {
        String text = Files.readString(output);
        List<String> lines =
                text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        assertThat(lines.stream().filter(line -> !line.startsWith("ok ")).limit(10))
                .as("failed calls of %s", name)
                .isEmpty();
        return lines.stream()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }
}
