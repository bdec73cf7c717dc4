package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;

/**
 * A simulated cluster with clients, network and faults, on one thread in virtual time. The same seed gives the same
 * run. Time is in nanoseconds and independent of the clocks of the nodes.
 */
final class World {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    /** The AES-GCM limit per key, low enough to be reached. */
    static final long ENCRYPTIONS = 3_000;

    static final SlotId TOKEN = new SlotId(0);
    static final SlotId IDLE_TOKEN = new SlotId(1);

    static final Octets RIGHT_PIN = Octets.ofHex("01");
    static final Octets WRONG_PIN = Octets.ofHex("02");
    static final ApplicationId ATTACKER = application(99);

    private record Scheduled(long time, long order, Runnable step) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final RandomGenerator random;
    private final Set<Deviation> deviations;
    private final Workload workload;
    private final List<SlotId> slots;
    private final SearchModel searches = new SearchModel();
    private final PriorityQueue<Scheduled> queue = new PriorityQueue<>();
    private final Invariants invariants = new Invariants();
    private final Network network;
    private final Nemesis nemesis = new Nemesis(this);
    private final KeyOperators operators = new KeyOperators(this);
    private final List<Node> nodes = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<RoamingClient> roamers = new ArrayList<>();
    private final List<ParkingLibrary> parkers = new ArrayList<>();
    private final List<ObjectHandle> keys = new ArrayList<>();
    private long now;
    private long order;
    private long unique;
    private long incarnations;
    private long quietUntil;
    private boolean calm;
    private boolean areTokensLeftAlone;

    /** What applications do. */
    enum Workload {
        /** They change keys, logins and PINs, and use keys at every node. */
        KEYS(List.of(TOKEN)),
        /** As {@link #MOVES}, but they accept receipts. In every third run, one of them is malicious. */
        RECEIPTS(List.of(TOKEN, IDLE_TOKEN)),
        /** Like {@link #KEYS}, and they also search at every node. */
        SEARCHES(List.of(TOKEN)),
        /** Operators suspend, rotate and limit keys, and an application uses them at every node. */
        LIFECYCLE(List.of(TOKEN)),
        /** They open a session for each request, and move. */
        REQUESTS(List.of(TOKEN)),
        /** They work at one node at a time, and move. On the idle token they only have sessions, which they seldom use. */
        MOVES(List.of(TOKEN, IDLE_TOKEN));

        private final List<SlotId> slots;

        Workload(List<SlotId> slots) {
            this.slots = slots;
        }
    }

    World(long seed, Set<Deviation> deviations) {
        this(seed, deviations, Workload.KEYS);
    }

    World(long seed, Set<Deviation> deviations, Workload workload) {
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        this.deviations = deviations;
        this.workload = workload;
        this.slots = workload.slots;
        this.network = new Network(this, seed % 5 == 2);
        int size = seed % 4 == 0 ? 5 : 3;
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(this, i));
        }
        switch (workload) {
            case KEYS -> useKeys(seed);
            case SEARCHES -> {
                useKeys(seed);
                clients.forEach(Client::searchRegularly);
            }
            case LIFECYCLE -> {
                nodes.forEach(Node::start);
                clients.add(new Client(this, application(0)));
                clients.add(new Client(this, application(1)));
                clients.forEach(Client::startAsOperator);
                operators.signRegularly(application(2));
            }
            case REQUESTS -> {
                nodes.forEach(Node::start);
                parkers.add(new ParkingLibrary(this, application(0)));
                parkers.forEach(library -> new ParkingClient(this, library).start());
            }
            case MOVES, RECEIPTS -> {
                for (int i = 0; i < 2; i++) {
                    Optional<ReceiptHolder> receipts = workload == Workload.RECEIPTS
                            ? Optional.of(new ReceiptHolder(this, i == 1 && seed % 3 == 0))
                            : Optional.empty();
                    roamers.add(new RoamingClient(this, application(i), seed % 5 == i, receipts));
                }
                nodes.forEach(Node::start);
                roamers.forEach(RoamingClient::start);
            }
        }
        nemesis.start();
    }

    private void useKeys(long seed) {
        for (int i = 0; i < 2; i++) {
            clients.add(new Client(this, application(i)));
        }
        if (seed % 3 == 0) {
            clients.add(new Client(this, ATTACKER));
        }
        nodes.forEach(Node::start);
        clients.forEach(Client::start);
        if (seed % 8 == 3) {
            clients.forEach(Client::encryptRegularly);
        }
    }

    private static ApplicationId application(int number) {
        byte[] id = new byte[ApplicationId.BYTES];
        id[0] = (byte) number;
        return new ApplicationId(Octets.wrap(id));
    }

    /** The token every run begins with: initialised, with a user PIN. */
    TokenState initial(SlotId slot) {
        WrappedSecret pin = new WrappedSecret(Octets.ofHex("00"), 1, RIGHT_PIN);
        Cause cause = new Cause(new RequestId(application(98), 1), 0);
        TokenState blank = TokenState.blank(slot);
        TokenState initialized = TokenMachine.evolve(
                blank, new TokenEvent.TokenInitialized(cause, "simulated", "0123456789abcdef", pin));
        TokenState ready = TokenMachine.evolve(initialized, new TokenEvent.PinSet(cause, Role.USER, pin));
        return workload == Workload.LIFECYCLE ? KeyOperators.withKeys(ready, cause) : ready;
    }

    /** Runs until the virtual time, or throws {@link InvariantBroken}. */
    void runUntil(long end) {
        while (!queue.isEmpty() && queue.element().time() <= end) {
            Scheduled next = queue.remove();
            now = next.time();
            invariants.tally().steps++;
            next.step().run();
        }
    }

    void at(long time, Runnable step) {
        queue.add(new Scheduled(Math.max(time, now), order++, step));
    }

    void after(long delay, Runnable step) {
        at(now + delay, step);
    }

    /** From now on only the network fails, and clients send no new requests. */
    void calmDown() {
        calm = true;
        quietUntil = Long.MAX_VALUE;
    }

    /** Lets no further request reach a token, and checks that every admitted request then leaves its queue. */
    void requireQueuesToEmpty() {
        areTokensLeftAlone = true;
        runUntil(now + 20 * SECOND);
        Invariants.require(
                nodes.stream().allMatch(node -> node.tokens().areIdle()), "a request stays in the queue of a token");
    }

    boolean areTokensLeftAlone() {
        return areTokensLeftAlone;
    }

    boolean isCalm() {
        return calm;
    }

    /** Requests that some client still waits for. */
    int pending() {
        return clients.stream().mapToInt(client -> client.pending().size()).sum()
                + roamers.stream().mapToInt(RoamingClient::pending).sum();
    }

    /** Clients only sign until this time, so only the expiry of its lease stops a node from using a key. */
    void beQuietUntil(long time) {
        quietUntil = Math.max(quietUntil, time);
    }

    long quietUntil() {
        return quietUntil;
    }

    long now() {
        return now;
    }

    /** The time on which the nodes agree. */
    long clusterMillis() {
        return now / MILLI;
    }

    /** A number in {@code from..to}. */
    long between(long from, long to) {
        return random.nextLong(from, to + 1);
    }

    boolean chance(int inThousand) {
        return random.nextInt(1_000) < inThousand;
    }

    int pick(int size) {
        return random.nextInt(size);
    }

    long randomLong() {
        return random.nextLong();
    }

    long nextUnique() {
        return ++unique;
    }

    /** A new id for a node's process. */
    long nextIncarnation() {
        return ++incarnations;
    }

    boolean deviates(Deviation deviation) {
        return deviations.contains(deviation);
    }

    Invariants invariants() {
        return invariants;
    }

    Workload workload() {
        return workload;
    }

    SearchModel searches() {
        return searches;
    }

    KeyOperators operators() {
        return operators;
    }

    Nemesis nemesis() {
        return nemesis;
    }

    Network network() {
        return network;
    }

    List<Node> nodes() {
        return nodes;
    }

    Node anyNode() {
        return nodes.get(pick(nodes.size()));
    }

    int majority() {
        return nodes.size() / 2 + 1;
    }

    /** Every key some client heard of, destroyed ones included. */
    List<ObjectHandle> keys() {
        return keys;
    }

    /**
     * After all applications have ended, the token may keep only those that were on a crashed node, which might come
     * back.
     */
    void requireNothingLeft() {
        Set<String> alive =
                nodes.stream().map(node -> node.host().incarnation()).collect(Collectors.toSet());
        for (SlotId slot : slots) {
            TokenState token = nodes.stream()
                    .map(node -> node.raft().journal().token(slot))
                    .max(Comparator.comparingLong(Journal.TokenRecord::head))
                    .orElseThrow()
                    .chronicle()
                    .state();
            for (ApplicationState application : token.applications().values()) {
                Invariants.require(
                        application.nodes().stream().noneMatch(name -> alive.contains(incarnationOf(name))),
                        "an application is gone, and the token does not know: " + application.nodes());
            }
        }
    }

    private static String incarnationOf(String residency) {
        String[] parts = residency.split("/", -1);
        return parts[0] + "/" + parts[1];
    }

    List<SlotId> slots() {
        return slots;
    }

    List<RoamingClient> roamers() {
        return roamers;
    }

    void tell(Message.CallAnswer answer) {
        parkers.forEach(library -> network.toParker(library, answer));
        for (RoamingClient roamer : roamers) {
            answer.receipt().ifPresent(roamer::overhear);
            if (roamer.id().equals(answer.call().application())) {
                network.toRoamer(roamer, answer);
            }
        }
    }

    void tell(ApplicationId application, Message.Answer answer) {
        for (Client client : clients) {
            if (client.id().equals(application)) {
                network.toClient(client, answer);
            }
        }
    }
}
