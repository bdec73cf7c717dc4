package io.craton.hsm.raft.replica;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.LeadershipListener;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.journal.RecoveryTimes;
import io.craton.hsm.raft.storage.BootstrapMarker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A node process that runs one command per line of standard input, and exits at the end of the input. Its output lines
 * begin with {@value #PREFIX}: {@code ready} when it becomes the leader, and for each command either {@code = } and
 * numbers, or an error.
 */
final class BenchNode {
    static final String PREFIX = "bench: ";
    static final String READY = "ready";
    static final String ANSWER = "= ";

    private final RaftNode node;

    private BenchNode(RaftNode node) {
        this.node = node;
    }

    /** Arguments: a directory with TLS files made by {@link TestAuthority}, the name of this node, and the ports of n1, n2, … */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        String self = arguments[1];
        List<RaftPeer> peers = new ArrayList<>();
        for (String port : Arrays.asList(arguments).subList(2, arguments.length)) {
            peers.add(new RaftPeer("n" + (peers.size() + 1), "127.0.0.1", Integer.parseInt(port), 1));
        }
        RenewableTls tls = TestAuthority.tls(TestAuthority.files(directory, "ca", self));
        if (!Files.exists(directory.resolve(self))) {
            BootstrapMarker.create(directory.resolve(self));
        }
        try (RaftNode node = RaftNode.start(new RaftSettings("bench", self, peers, 1, directory.resolve(self), tls));
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII))) {
            node.addListener(new Announcer());
            BenchNode bench = new BenchNode(node);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                say(bench.answer(line));
            }
        }
    }

    private String answer(String line) {
        String[] words = line.split(" ");
        try {
            return ANSWER
                    + switch (words[0]) {
                        case "applied" ->
                            String.valueOf(node.status(TestCluster.G1).appliedIndex());
                        case "write" -> write(Integer.parseInt(words[1]), Duration.ofSeconds(Long.parseLong(words[2])));
                        case "recover" -> recover(Integer.parseInt(words[1]));
                        case "save" -> save(Integer.parseInt(words[1]));
                        default -> throw new IllegalArgumentException("no such measurement");
                    };
        } catch (RuntimeException e) {
            return "failed: " + e.toString().replace('\n', ' ');
        }
    }

    private String write(int writers, Duration time) {
        WriteLoad.Seen seen = new WriteLoad(node.replica(TestCluster.G1)).run(writers, time);
        return String.format(
                Locale.ROOT,
                "%.0f %d %d",
                seen.perSecond(),
                seen.micros().p50(),
                seen.micros().p99());
    }

    private String recover(int events) {
        try (RecoveryTimes times = new RecoveryTimes(node)) {
            return String.valueOf(times.recover(events).p50());
        }
    }

    private String save(int bytes) {
        try (RecoveryTimes times = new RecoveryTimes(node)) {
            return String.valueOf(times.save(bytes).p50());
        }
    }

    @SuppressWarnings("SystemOut")
    private static void say(String what) {
        System.out.println(PREFIX + what);
        System.out.flush();
    }

    private record Announcer() implements LeadershipListener {
        @Override
        public void leaderReady(GroupId group, long term) {
            if (group.equals(TestCluster.G1)) {
                say(READY);
            }
        }

        @Override
        public void leadershipLost(GroupId group) {
            // The next leader announces itself.
        }

        @Override
        public void leaderChanged(GroupId group, Optional<String> leader) {
            // Only readiness is measured.
        }
    }
}
