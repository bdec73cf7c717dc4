package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.crypto.ProcessMemory;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node whose memory and traffic a test can read. The traffic of Raft is missing, because it does not use the TLS of the
 * JDK. It carries the entries that are also in the log on disk.
 */
record ObservedNode(TestCluster cluster, String name, Path capture) {

    private static final Pattern HEX_DUMP = Pattern.compile("(?m)^ +[0-9A-F]{4}: ((?:[0-9A-F]{2} {1,3}){1,16})");

    /** Starts a stopped node. */
    static ObservedNode start(TestCluster cluster, String name, Path capture) {
        Path observer = cluster.compile("observer", "-shared", "-fPIC", "-DCAPTURE=\"" + capture + '"');
        cluster.start(
                name,
                Map.of(
                        "LD_PRELOAD",
                        observer.toString(),
                        "CRATON_NODE_JAVA_OPTS",
                        System.getenv().getOrDefault("CRATON_NODE_JAVA_OPTS", "")
                                + " -Djavax.net.debug=ssl,record,plaintext"));
        return new ObservedNode(cluster, name, capture);
    }

    int copiesInMemory(List<byte[]> secrets) throws IOException {
        assertThat(Path.of("/proc/" + cluster.pid(name) + "/maps")).content().doesNotContain("secretmem");
        try (ProcessMemory memory =
                new ProcessMemory(ProcessHandle.of(cluster.pid(name)).orElseThrow())) {
            return memory.count(secrets.stream()
                    .flatMap(it -> ProcessMemory.Needle.ofNumber(it).stream())
                    .toList());
        }
    }

    /** With its helpers and with local applications, as {@link RawFiles#text}. */
    String localTraffic() throws IOException {
        return RawFiles.text(Files.readAllBytes(capture));
    }

    /** With other nodes, remote helpers, applications and operators. */
    String decryptedTraffic() {
        return HEX_DUMP.matcher(cluster.log(name))
                .results()
                .map(line -> RawFiles.text(HexFormat.of().parseHex(line.group(1).replace(" ", ""))))
                .collect(Collectors.joining());
    }
}
