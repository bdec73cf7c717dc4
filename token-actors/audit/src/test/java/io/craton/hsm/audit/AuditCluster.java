package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeCodec;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.audit.NoteSigner;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.LogReader;
import io.craton.hsm.formats.log.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The audit logs of three nodes that share a tree, with no network and a simulated clock. */
public final class AuditCluster implements AutoCloseable {
    /** A running node. */
    public record Node(AuditLog log, AuditTreeUpdater keeper, NoteSigner signer) {}

    private final Path home;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private Instant now = Instant.parse("2026-12-18T12:00:00Z");
    private AuditTree tree = AuditTree.EMPTY;

    private final Clock clock = new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    };

    public AuditCluster(Path home) throws IOException, AuditLogException {
        this.home = home;
        for (String node : List.of("n1", "n2", "n3")) {
            start(node);
        }
    }

    public Path directory(String node) {
        return home.resolve(node);
    }

    public void start(String node) throws IOException, AuditLogException {
        AuditLog log = AuditLog.open(directory(node), node, clock);
        NoteSigner signer = NodeKeyFile.open(home.resolve(node + ".key"), "craton-hsm/demo", node);
        AuditTreeUpdater keeper = new AuditTreeUpdater(
                node,
                "craton-hsm/demo",
                log,
                new LogReader(directory(node)),
                TreeCopy.open(directory(node)),
                signer,
                clock);
        nodes.put(node, new Node(log, keeper, signer));
    }

    public void stop(String node) throws IOException {
        Node stopped = node(node);
        nodes.remove(node);
        stopped.log().close();
        stopped.keeper().close();
    }

    public Node node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    /** Writes a record. */
    public void write(String node, String what) {
        if (!node(node)
                .log()
                .write(new AuditEntry(now, Actor.Itself.NODE, AuditAction.of(what), AuditEntry.SUCCESS, ""))) {
            throw new IllegalStateException("not on record");
        }
    }

    /** Runs steps on every node, one simulated second apart. */
    public void run(int steps) throws IOException, AuditLogException {
        for (int i = 0; i < steps; i++) {
            for (Node node : nodes.values()) {
                for (AuditTreeEvent event : node.keeper().next(tree)) {
                    tree = tree.after(event);
                }
                tree = AuditTreeCodec.decode(AuditTreeCodec.encode(tree));
            }
            pass(Duration.ofSeconds(1));
        }
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    public void renew(String node) {
        tree = tree.after(new AuditTreeEvent.Renewed(node));
    }

    public Instant now() {
        return now;
    }

    public AuditTree tree() {
        return tree;
    }

    public String broken(String node) {
        return tree.log(node).orElseThrow().broken();
    }

    public List<NoteKey> keys() {
        return tree.logs().values().stream().map(AuditTree.NodeLog::key).toList();
    }

    /** The findings of an offline verification of the nodes' files. */
    public List<String> findings() throws IOException {
        Verification.Result result =
                new Verification(keys(), _ -> {}).check(List.of(directory("n1"), directory("n2"), directory("n3")));
        return result.findings().stream().map(Object::toString).toList();
    }

    @Override
    public void close() throws IOException {
        for (String node : List.copyOf(nodes.keySet())) {
            stop(node);
        }
    }
}
