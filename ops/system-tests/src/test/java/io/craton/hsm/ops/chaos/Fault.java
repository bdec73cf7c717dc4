package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.StuckMethod.Method;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A fault that can be injected into a cluster. */
enum Fault {
    KILL_LEADER("kill -9 of the leader"),
    KILL_FOLLOWER("kill -9 of another node"),
    KILL_BEFORE_COMMIT("a node cut off, and killed before it can commit what it has acknowledged"),
    SECOND_KILL("leader killed, and the next five seconds after it is back"),
    RESTART_ALL("kill -9 of all nodes"),
    PAUSE_LEADER("leader stopped (SIGSTOP) and woken"),
    ISOLATE_LEADER("leader cut off from all others"),
    DEAF_LEADER("leader hears nobody, and is heard"),
    MUTE_LEADER("leader is heard by nobody, and hears"),
    LOSS("a fifth of the packets to every node is lost"),
    DISK_FULL("the leader's disk is full"),
    SYNC_FAILS("fsync fails on the leader"),
    CLOCK_STEP("the leader's clock is an hour ahead, then an hour behind"),
    DISK_LOST("another node killed, its disk wiped, started again"),
    FLIPPED_BIT("a bit flipped in a file of one node"),
    TRUNCATED_FILE("a file of one node truncated"),
    ALL_DISKS_FULL("all disks are full, and the leader pauses meanwhile"),
    ROLLED_BACK("one node started from an earlier copy of its data"),
    HOSTILE_APPLICATION("an application exhausts a resource"),
    SITE_LOSS("the nodes of one site cut off from the others"),
    HANGING_DISK("all writes and syncs of one node block"),
    BLOCKED_ACTOR_PORT("the actor port of one node is blocked"),
    BLOCKED_RAFT_PORT("the Raft port of one node is blocked"),
    NO_INBOUND("one node connects to the others, but they cannot connect to it"),
    LARGE_PACKETS_LOST("large packets from and to one node are lost"),
    STUCK_TOKEN_ACTOR("the token actors of the leader hang"),
    STUCK_ACTOR_NETWORK("the network thread of one node's actors hangs"),
    STUCK_RAFT_NETWORK("the network threads of one node's Raft server hang"),
    FLAPPING_LINK("the link of one node goes down and up"),
    SECOND_CUT("one node cut off, and its successor soon after it is back"),
    BROKEN_LINK("two nodes do not reach each other, the others reach both"),
    WRONG_CLOCK("the clock of one node is 100 days ahead, then 100 days behind"),
    EXCHANGE("one node replaced by a new one while another is cut off");

    /** Longer than an API token or an operator's certificate is valid. */
    private static final Duration CLOCK_ERROR = Duration.ofDays(100);

    /** Longer than the limit, so that the end of the fault cannot hide a slow recovery. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(8);

    private final String words;

    Fault(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** The name in {@code bin/chaos --faults}. */
    String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean needsStuckMethod() {
        return EnumSet.of(STUCK_TOKEN_ACTOR, STUCK_ACTOR_NETWORK, STUCK_RAFT_NETWORK)
                .contains(this);
    }

    /** Whether the fault lasts long enough, and leaves enough nodes, that applications must sign during it. */
    boolean requiresSignatures() {
        return EnumSet.of(FLIPPED_BIT, TRUNCATED_FILE, ROLLED_BACK, HOSTILE_APPLICATION)
                .contains(this);
    }

    boolean damagesAFile() {
        return this == FLIPPED_BIT || this == TRUNCATED_FILE;
    }

    /** Injects the fault, then undoes it. */
    void inject(Injection run) {
        ChaosCluster cluster = run.cluster();
        Namespaces network = cluster.network();
        Random random = run.random();
        int leader = run.leader();
        int any = run.victim();
        List<Integer> others = cluster.allExcept(leader);
        int other = run.anyOf(others);
        Duration time = Duration.ofMillis(1_000 + random.nextInt(8_000));
        switch (this) {
            case KILL_LEADER -> run.on(leader, () -> killAndStart(cluster, leader, time));
            case KILL_FOLLOWER -> run.on(other, () -> killAndStart(cluster, other, time));
            case KILL_BEFORE_COMMIT -> run.on(any, () -> killEarlyAndStart(cluster, any, time));
            case SECOND_KILL -> killTwice(run, leader, time);
            case RESTART_ALL -> run.during(List.of(), () -> restartAll(cluster));
            case PAUSE_LEADER -> run.on(leader, () -> pause(cluster, leader, time));
            case ISOLATE_LEADER -> run.on(leader, () -> filter(cluster, time, () -> network.isolate(leader)));
            case DEAF_LEADER ->
                run.on(leader, () -> filter(cluster, time, () -> others.forEach(it -> network.cut(it, leader))));
            case MUTE_LEADER ->
                run.on(leader, () -> filter(cluster, time, () -> others.forEach(it -> network.cut(leader, it))));
            case LOSS -> run.during(List.of(), () -> losePackets(cluster, time));
            case DISK_FULL -> run.on(leader, () -> turnOn(cluster.words(leader)::diskIsFull, time));
            case SYNC_FAILS -> run.on(leader, () -> turnOn(cluster.words(leader)::syncFails, time));
            case CLOCK_STEP -> moveClock(run, leader, Duration.ofHours(1), () -> ChaosCluster.sleep(time));
            case DISK_LOST ->
                run.on(other, () -> damage(cluster, other, () -> cluster.disks().wipe(other)));
            case FLIPPED_BIT -> flipBit(run, any, time);
            case TRUNCATED_FILE ->
                run.on(any, () -> damage(cluster, any, () -> cluster.disks().truncate(any, random)));
            case ALL_DISKS_FULL -> run.during(List.of(), () -> fillAllDisks(cluster, leader, time));
            case ROLLED_BACK -> rollBack(run, any, time);
            case HOSTILE_APPLICATION -> run.during(cluster.all(), () -> hoard(cluster, any));
            case SITE_LOSS -> loseSite(run, any);
            case HANGING_DISK ->
                run.sicken(
                        any,
                        () -> cluster.words(any).diskHangs(true),
                        () -> cluster.words(any).diskHangs(false));
            case BLOCKED_ACTOR_PORT -> block(run, any, Namespaces.ACTOR_PORT);
            case BLOCKED_RAFT_PORT -> block(run, any, Namespaces.RAFT_PORT);
            case NO_INBOUND -> block(run, any, Namespaces.RAFT_PORT, Namespaces.ACTOR_PORT);
            case LARGE_PACKETS_LOST -> run.sicken(any, () -> network.loseLargePackets(any), network::heal);
            case STUCK_TOKEN_ACTOR -> stick(run, Injection.Target.TOKEN_LEADER.in(cluster), Method.TOKEN_ACTOR);
            case STUCK_ACTOR_NETWORK -> stick(run, any, Method.ACTOR_NETWORK);
            case STUCK_RAFT_NETWORK -> stick(run, any, Method.RAFT_NETWORK);
            case FLAPPING_LINK -> flap(run, any);
            case SECOND_CUT -> cutTwice(run, any);
            case BROKEN_LINK -> breakLink(run, leader, other);
            case WRONG_CLOCK ->
                moveClock(run, any, CLOCK_ERROR, () -> run.awaitAlerts(cluster.allExcept(any), List.of(any)));
            case EXCHANGE -> run.during(List.of(), () -> exchange(cluster, any, random));
        }
    }

    private static void block(Injection run, int node, int... ports) {
        Namespaces network = run.cluster().network();
        run.sicken(node, () -> IntStream.of(ports).forEach(port -> network.block(node, port)), network::heal);
    }

    private static void stick(Injection run, int node, Method method) {
        StuckMethod stuck = run.cluster().stuck(node);
        run.sicken(node, () -> stuck.hangIn(method), stuck::release);
    }

    /** The link is down for 0.4 to 2.5 seconds, and then up for 0.3 to 1. */
    private static void flap(Injection run, int node) {
        ChaosCluster cluster = run.cluster();
        // The number of flaps differs between runs, and must not change the later faults of a seed.
        Random random = new Random(run.random().nextLong());
        AtomicLong repaired = new AtomicLong();
        run.whileSick(
                node,
                () -> run.cutOff(node, () -> {
                    ChaosCluster.sleep(Duration.ofMillis(random.nextInt(400, 2_500)));
                    cluster.network().heal();
                    repaired.set(System.nanoTime());
                    ChaosCluster.sleep(Duration.ofMillis(random.nextInt(300, 1_000)));
                }));
        run.awaitLinks(repaired.get());
    }

    private static void cutTwice(Injection run, int first) {
        ChaosCluster cluster = run.cluster();
        cut(run, first, () -> ChaosCluster.sleep(Duration.ofSeconds(4)));
        cluster.awaitServing();
        ChaosCluster.sleep(Duration.ofMillis(run.random().nextInt(1_000, 3_000)));
        int second = run.victim();
        cut(run, second, () -> run.whileSick(second, Injection::idle));
    }

    private static void cut(Injection run, int node, Runnable meanwhile) {
        run.cutOff(node, () -> {
            meanwhile.run();
            run.cluster().network().heal();
        });
        run.awaitLinks(System.nanoTime());
    }

    private static void breakLink(Injection run, int one, int other) {
        ChaosCluster cluster = run.cluster();
        run.during(cluster.all(), () -> {
            cluster.network().cut(one, other);
            cluster.network().cut(other, one);
            run.awaitAlerts(cluster.all(), List.of(one, other));
            cluster.network().heal();
        });
    }

    private static void loseSite(Injection run, int node) {
        ChaosCluster cluster = run.cluster();
        Namespaces network = cluster.network();
        Map<Boolean, List<Integer>> isLost =
                cluster.all().stream().collect(Collectors.partitioningBy(it -> network.site(it) == network.site(node)));
        List<Integer> lost = isLost.getOrDefault(true, List.of());
        List<Integer> rest = isLost.getOrDefault(false, List.of());
        // After an exchange, one site can have the majority.
        run.during(
                rest.size() > lost.size() ? rest : List.of(),
                () -> filter(cluster, LONG_ENOUGH, () -> network.isolate(lost)));
    }

    /** Every node must serve meanwhile, also the one with the wrong clock. */
    private static void moveClock(Injection run, int node, Duration error, Runnable meanwhile) {
        FaultDescriptions words = run.cluster().words(node);
        run.during(run.cluster().all(), () -> {
            words.clockIsOff(error);
            meanwhile.run();
            words.clockIsOff(error.negated());
            meanwhile.run();
            words.clockIsOff(Duration.ZERO);
        });
    }

    private static void killTwice(Injection run, int first, Duration time) {
        ChaosCluster cluster = run.cluster();
        run.on(first, () -> killAndStart(cluster, first, time));
        ChaosCluster.sleep(Duration.ofSeconds(5));
        int second = run.leader();
        run.during(cluster.allExcept(second), () -> killAndStart(cluster, second, Duration.ofSeconds(2)));
    }

    private static void killEarlyAndStart(ChaosCluster cluster, int node, Duration after) {
        killBeforeCommit(cluster, node);
        ChaosCluster.sleep(after);
        cluster.startNode(node);
    }

    private static void restartAll(ChaosCluster cluster) {
        cluster.all().forEach(cluster::kill);
        cluster.all().forEach(cluster::startNode);
    }

    private static void losePackets(ChaosCluster cluster, Duration time) {
        filter(
                cluster,
                time,
                () -> cluster.all().forEach(node -> cluster.network().lose(node, 0.2)));
    }

    private static void turnOn(Consumer<Boolean> fault, Duration time) {
        fault.accept(true);
        ChaosCluster.sleep(time);
        fault.accept(false);
    }

    private static void damage(ChaosCluster cluster, int node, Runnable damage) {
        cluster.kill(node);
        damage.run();
        cluster.startNode(node);
    }

    private static void flipBit(Injection run, int node, Duration time) {
        ChaosCluster cluster = run.cluster();
        whilePaused(run, node, () -> cluster.disks().flipBit(node, run.random()), time);
        // A start reads every file, which saves the wait for the next scrub.
        run.on(node, () -> killAndStart(cluster, node, Duration.ZERO));
    }

    /** An outage of its own, so that the limit for the kill that follows counts from that kill. */
    private static void whilePaused(Injection run, int node, Runnable action, Duration thenWait) {
        ChaosCluster cluster = run.cluster();
        run.outage(cluster.allExcept(node), Injection.RECOVERY, () -> {
            cluster.pause(node);
            action.run();
            cluster.wake(node);
            ChaosCluster.sleep(thenWait);
        });
    }

    private static void fillAllDisks(ChaosCluster cluster, int leader, Duration time) {
        cluster.all().forEach(each -> cluster.words(each).diskIsFull(true));
        ChaosCluster.sleep(time);
        pause(cluster, leader, Duration.ofSeconds(3));
        cluster.all().forEach(each -> cluster.words(each).diskIsFull(false));
    }

    private static void hoard(ChaosCluster cluster, int node) {
        cluster.clients().hoard(node);
        assertThat(cluster.all()).as("nodes that survive a hostile application").allMatch(cluster::runs);
    }

    private static void exchange(ChaosCluster cluster, int cutOff, Random random) {
        int joining = cluster.prepareNode();
        List<Integer> rest = cluster.allExcept(cutOff);
        int leaving = rest.get(random.nextInt(rest.size()));
        int staying = rest.get(rest.indexOf(leaving) == 0 ? 1 : 0);
        cluster.network().isolate(cutOff);
        cluster.replace(leaving, joining, staying);
        cluster.network().heal();
    }

    /** While its lease lasts, the node still acknowledges changes of session objects. Only their receipts remain. */
    static void killBeforeCommit(ChaosCluster cluster, int node) {
        cluster.network().isolate(node);
        ChaosCluster.sleep(Duration.ofMillis(100));
        cluster.kill(node);
        cluster.network().heal();
    }

    /** Like the snapshot of a virtual machine's disk, the copy is taken while the node runs. */
    private static void rollBack(Injection run, int node, Duration age) {
        ChaosCluster cluster = run.cluster();
        whilePaused(run, node, () -> cluster.disks().copy(node), age);
        run.on(node, () -> damage(cluster, node, () -> cluster.disks().restoreCopy(node)));
    }

    private static void pause(ChaosCluster cluster, int node, Duration time) {
        cluster.pause(node);
        ChaosCluster.sleep(time);
        cluster.wake(node);
    }

    static void killAndStart(ChaosCluster cluster, int node, Duration after) {
        cluster.kill(node);
        ChaosCluster.sleep(after);
        cluster.startNode(node);
    }

    private static void filter(ChaosCluster cluster, Duration time, Runnable rules) {
        rules.run();
        ChaosCluster.sleep(time);
        cluster.network().heal();
    }
}
