package io.craton.hsm.ops.conversion;

import static io.craton.hsm.ops.conversion.Conversion.OLD_VERSION;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.NodeProfile;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.storage.RecordedVoters;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLSocket;

/**
 * Finds the members that still run version 1.0.0, by the chain that they present in a TLS handshake. Changes nothing,
 * here or there. It only spares an operator a mistake: {@link NodeProfile} keeps the versions apart in any case.
 */
public final class OldNodes {
    /** A machine that is off must not prolong the pause. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** Nodes that start together are slow. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    private enum Answer {
        OLD,
        CURRENT,
        /** Its port is open, but the handshake hangs. */
        SILENT,
        /** No node of this cluster listens there. */
        ABSENT
    }

    private OldNodes() {}

    /**
     * Refuses while a member runs version 1.0.0, unless this node completes a majority that does not: a forgotten node
     * must not keep the others down. Blocks for some seconds at most.
     */
    public static void requireStopped(RaftSettings settings) throws IOException, ConversionException {
        requireStopped(settings, HANDSHAKE_TIMEOUT);
    }

    static void requireStopped(RaftSettings settings, Duration timeout) throws IOException, ConversionException {
        List<RaftPeer> others = RecordedVoters.read(settings).stream()
                .filter(peer -> !peer.name().equals(settings.self()))
                .toList();
        Map<String, Answer> answers = new ConcurrentHashMap<>();
        try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
            others.forEach(peer -> calls.execute(
                    () -> answers.put(peer.name(), ask(peer, Objects.requireNonNull(settings.tls()), timeout))));
        }
        if (2 * (named(Answer.CURRENT, answers).size() + 1) > others.size() + 1) {
            return;
        }
        List<String> old = named(Answer.OLD, answers);
        if (!old.isEmpty()) {
            throw ConversionException.permanent(
                    String.join(", ", old) + (old.size() == 1 ? " still runs" : " still run") + " version "
                            + OLD_VERSION + ", which cannot work together with this version. Nothing was changed."
                            + " Stop all nodes before you start the new version, or install " + OLD_VERSION
                            + " on this node again; see docs/operate/upgrading.md",
                    null);
        }
        List<String> silent = named(Answer.SILENT, answers);
        if (!silent.isEmpty() && Conversion.isDue(settings.dataDirectory())) {
            throw ConversionException.temporary(
                    "the data is not converted yet, because these nodes do not answer and may still run version "
                            + OLD_VERSION + ": " + String.join(", ", silent),
                    null);
        }
    }

    private static List<String> named(Answer wanted, Map<String, Answer> answers) {
        return answers.keySet().stream()
                .filter(name -> answers.get(name) == wanted)
                .sorted()
                .toList();
    }

    /** A sealed node listens only on its actor port. */
    private static Answer ask(RaftPeer peer, RenewableTls tls, Duration timeout) {
        Answer answer = ask(peer.host(), peer.raftPort(), tls, timeout);
        return answer == Answer.ABSENT ? ask(peer.host(), peer.actorPort(), tls, timeout) : answer;
    }

    private static Answer ask(String host, int port, RenewableTls tls, Duration timeout) {
        try (Socket socket = Deadline.within(CONNECT_TIMEOUT, it -> it.connect(host, port))) {
            return handshake(socket, tls, timeout);
        } catch (IOException _) {
            return Answer.ABSENT;
        }
    }

    private static Answer handshake(Socket socket, RenewableTls tls, Duration timeout) {
        try (Deadline deadline = Deadline.after(timeout)) {
            try (SSLSocket secured = (SSLSocket) tls.context()
                    .getSocketFactory()
                    .createSocket(deadline.guard(socket), null, socket.getPort(), true)) {
                secured.startHandshake();
                return Answer.CURRENT;
            } catch (IOException e) {
                if (e.getCause() instanceof NodeProfile.OldVersionException) {
                    return Answer.OLD;
                }
                return deadline.hasPassed() ? Answer.SILENT : Answer.ABSENT;
            }
        }
    }
}
