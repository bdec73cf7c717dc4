package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Cks;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import io.craton.hsm.ops.cluster.GatewayConnection;
import io.craton.hsm.ops.cluster.GatewayConnection.Identity;
import io.craton.hsm.ops.cluster.GatewayConnection.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/**
 * An application that uses one session on all nodes in turn, which the client library does only on failover. This
 * creates several copies of the session's actor. A stale copy is refreshed when the application returns to it, but a
 * late request still finds it stale, and only the journal's fencing prevents it from writing. Runs on its own thread.
 */
final class RoamingClient implements AutoCloseable {
    private static final Duration END = Duration.ofSeconds(60);
    private static final String OBJECTS = "roaming-made";
    private static final String LOGIN = "roaming-login";
    /** The percentage of first requests after a move that are sent as if they predated it. */
    private static final int LATE = 30;
    /** Mask for the low bits of a session object's number. The other bits identify the session. */
    private static final long NUMBER = (1 << 24) - 1;

    private final ChaosCluster cluster;
    private final byte[] pin;
    private final Random random;
    private final Duration pause;
    private final List<Observation> seen = new ArrayList<>();
    private final Map<Integer, GatewayConnection> connections = new HashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final Thread thread = new Thread(this::work, "roaming");
    private Identity identity = Identity.NEW;
    private long session;
    private OptionalInt here = OptionalInt.empty();
    private long moves;
    private volatile boolean over;

    private RoamingClient(ChaosCluster cluster, byte[] pin, long seed, Duration pause) {
        this.cluster = cluster;
        this.pin = pin;
        this.random = new Random(seed);
        this.pause = pause;
    }

    static RoamingClient start(ChaosCluster cluster, long seed, Duration pause) {
        try {
            byte[] pin = Files.readAllBytes(cluster.clients().pinFile());
            RoamingClient client = new RoamingClient(cluster, pin, seed, pause);
            client.thread.start();
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the client and returns its observations. */
    List<Observation> finish() {
        over = true;
        try {
            if (!thread.join(END)) {
                throw new AssertionError("the roaming client hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
        return seen;
    }

    /** Stops the client immediately. */
    @Override
    public void close() {
        over = true;
        thread.interrupt();
    }

    private void work() {
        while (!over) {
            LockSupport.parkNanos(pause.toNanos());
            List<Integer> nodes = cluster.all();
            int node = nodes.get(random.nextInt(nodes.size()));
            try {
                act(connection(node));
            } catch (IOException e) {
                drop(node);
            }
        }
        List.copyOf(connections.keySet()).forEach(this::drop);
    }

    /**
     * Opens a connection that reports the application's move count. The previous connection to that node, and its copy
     * of the session, stay alive until then. The reply to a late request counts as a move.
     */
    private GatewayConnection connection(int node) throws IOException {
        GatewayConnection known = connections.get(node);
        boolean isHere = here.equals(OptionalInt.of(node));
        if (known != null && (isHere || random.nextInt(100) < LATE)) {
            here = isHere ? here : OptionalInt.empty();
            return known;
        }
        moves++;
        GatewayConnection made = GatewayConnection.greeted(cluster.socket(node), identity, requests, moves);
        drop(node);
        identity = made.identity();
        connections.put(node, made);
        here = OptionalInt.of(node);
        return made;
    }

    private void drop(int node) {
        GatewayConnection lost = connections.remove(node);
        try {
            if (lost != null) {
                lost.close();
            }
        } catch (IOException e) {
            System.out.println("closing a connection: " + e);
        }
    }

    private void act(GatewayConnection node) throws IOException {
        if (session == 0) {
            session = node.ask(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
        }
        int act = random.nextInt(100);
        if (act < 60) {
            create(node);
        } else if (act < 70) {
            Request request = new Request.Login(session, Cku.USER, Slice.of(pin.clone()));
            ask(node, request, Reply.Login.class, Act.LOGIN, LOGIN, _ -> 0);
        } else if (act < 80) {
            ask(node, new Request.Logout(session), Reply.Logout.class, Act.LOGOUT, LOGIN, _ -> 0);
        } else {
            Request request = new Request.SessionInfo(session);
            ask(
                    node,
                    request,
                    Reply.SessionInfo.class,
                    Act.STATE,
                    LOGIN,
                    info -> info.state() == Cks.RW_USER_FUNCTIONS ? 1 : 0);
        }
    }

    private void create(GatewayConnection node) throws IOException {
        Request request = new Request.CreateObject(
                session,
                List.of(
                        new Wire.Attribute(Cka.CLASS, Slice.of(new byte[8])),
                        new Wire.Attribute(Cka.LABEL, Slice.of(new byte[] {'r'}))));
        ask(node, request, Reply.CreateObject.class, Act.NUMBER, OBJECTS, made -> made.object() >>> 1 & NUMBER);
    }

    /** Sends a request and records the value in the reply. */
    private <T extends Reply> void ask(
            GatewayConnection node, Request request, Class<T> type, Act act, String label, ToLongFunction<T> value)
            throws IOException {
        long start = System.nanoTime();
        try {
            note(start, act, label, value.applyAsLong(node.ask(request, type)), Result.OK);
        } catch (RefusedException e) {
            refused(start, act, label, e.code());
        } catch (IOException e) {
            note(start, act, label, 0, Result.UNKNOWN);
            throw e;
        }
    }

    /** A refusal that reveals the state is recorded as an observation of that state. */
    private void refused(long start, Act act, String label, long code) {
        if (code == Ckr.OBJECT_HANDLE_INVALID) {
            note(start, act, label, 0, Result.ABSENT);
        } else if (code == Ckr.USER_ALREADY_LOGGED_IN) {
            note(start, Act.STATE, LOGIN, 1, Result.OK);
        } else if (code == Ckr.USER_NOT_LOGGED_IN) {
            note(start, Act.STATE, LOGIN, 0, Result.OK);
        } else if (code == Ckr.SESSION_HANDLE_INVALID) {
            note(start, Act.STATE, LOGIN, 2, Result.OK);
            session = 0;
        } else {
            note(start, act, label, 0, Result.UNKNOWN);
        }
    }

    private void note(long start, Act act, String label, long value, Result result) {
        seen.add(new Observation(start, System.nanoTime(), act, label, value, result));
    }
}
