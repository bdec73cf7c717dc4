package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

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
    BRIDGE("two nodes do not reach each other, a third reaches both"),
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
    EXCHANGE("one node replaced by a new one while another is cut off");

    private final String words;

    Fault(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Whether the fault lasts long enough, and leaves enough nodes, that applications must sign during it. */
    boolean requiresSignatures() {
        return EnumSet.of(FLIPPED_BIT, TRUNCATED_FILE, ROLLED_BACK, HOSTILE_APPLICATION)
                .contains(this);
    }

    /** Injects the fault, then undoes it. */
    void inject(ChaosCluster cluster, Random random) {
        int leader = cluster.leader();
        List<Integer> others = cluster.allExcept(leader);
        int other = others.get(random.nextInt(others.size()));
        int any = random.nextBoolean() ? leader : other;
        Duration time = Duration.ofMillis(1_000 + random.nextInt(8_000));
        switch (this) {
            case KILL_LEADER -> killAndStart(cluster, leader, time);
            case KILL_FOLLOWER -> killAndStart(cluster, other, time);
            case KILL_BEFORE_COMMIT -> {
                killBeforeCommit(cluster, any);
                ChaosCluster.sleep(time);
                cluster.startNode(any);
            }
            case SECOND_KILL -> {
                killAndStart(cluster, leader, time);
                ChaosCluster.await(
                        Duration.ofSeconds(60), () -> cluster.serves(leader), "a killed node does not serve");
                ChaosCluster.sleep(Duration.ofSeconds(5));
                killAndStart(cluster, cluster.leader(), Duration.ofSeconds(2));
            }
            case RESTART_ALL -> {
                cluster.all().forEach(cluster::kill);
                cluster.all().forEach(cluster::startNode);
            }
            case PAUSE_LEADER -> pause(cluster, leader, time);
            case ISOLATE_LEADER -> {
                cluster.network().isolate(leader);
                healAfter(cluster, time);
            }
            case DEAF_LEADER -> {
                others.forEach(each -> cluster.network().cut(each, leader));
                healAfter(cluster, time);
            }
            case MUTE_LEADER -> {
                others.forEach(each -> cluster.network().cut(leader, each));
                healAfter(cluster, time);
            }
            case BRIDGE -> {
                cluster.network().cut(leader, other);
                cluster.network().cut(other, leader);
                healAfter(cluster, time);
            }
            case LOSS -> {
                cluster.all().forEach(each -> cluster.network().lose(each, 0.2));
                healAfter(cluster, time);
            }
            case DISK_FULL -> {
                cluster.words(leader).diskIsFull(true);
                ChaosCluster.sleep(time);
                cluster.words(leader).diskIsFull(false);
            }
            case SYNC_FAILS -> {
                cluster.words(leader).syncFails(true);
                ChaosCluster.sleep(time);
                cluster.words(leader).syncFails(false);
            }
            case CLOCK_STEP -> {
                cluster.words(leader).clockIsOff(Duration.ofHours(1));
                ChaosCluster.sleep(time);
                cluster.words(leader).clockIsOff(Duration.ofHours(-1));
                ChaosCluster.sleep(time);
                cluster.words(leader).clockIsOff(Duration.ZERO);
            }
            case DISK_LOST -> {
                cluster.kill(other);
                cluster.disks().wipe(other);
                cluster.startNode(other);
            }
            case FLIPPED_BIT -> {
                cluster.pause(any);
                cluster.disks().flipBit(any, random);
                cluster.wake(any);
                ChaosCluster.sleep(time);
                // A start reads every file, which saves the wait for the next scrub.
                killAndStart(cluster, any, Duration.ZERO);
            }
            case TRUNCATED_FILE -> {
                cluster.kill(any);
                cluster.disks().truncate(any, random);
                cluster.startNode(any);
            }
            case ALL_DISKS_FULL -> {
                cluster.all().forEach(each -> cluster.words(each).diskIsFull(true));
                ChaosCluster.sleep(time);
                pause(cluster, leader, Duration.ofSeconds(3));
                cluster.all().forEach(each -> cluster.words(each).diskIsFull(false));
            }
            case ROLLED_BACK -> rollBack(cluster, any, time);
            case HOSTILE_APPLICATION -> {
                cluster.clients().hoard(any);
                assertThat(cluster.all())
                        .as("nodes that survive a hostile application")
                        .allMatch(cluster::runs);
            }
            case EXCHANGE -> {
                int joining = cluster.prepareNode();
                List<Integer> rest = cluster.allExcept(any);
                int leaving = rest.get(random.nextInt(rest.size()));
                int staying = rest.get(rest.indexOf(leaving) == 0 ? 1 : 0);
                cluster.network().isolate(any);
                cluster.replace(leaving, joining, staying);
                cluster.network().heal();
            }
        }
    }

    /** While its lease lasts, the node still acknowledges changes of session objects. Only their receipts remain. */
    static void killBeforeCommit(ChaosCluster cluster, int node) {
        cluster.network().isolate(node);
        ChaosCluster.sleep(Duration.ofMillis(100));
        cluster.kill(node);
        cluster.network().heal();
    }

    /** Like the snapshot of a virtual machine's disk, the copy is taken while the node runs. */
    private static void rollBack(ChaosCluster cluster, int node, Duration age) {
        cluster.pause(node);
        cluster.disks().copy(node);
        cluster.wake(node);
        ChaosCluster.sleep(age);
        cluster.kill(node);
        cluster.disks().restoreCopy(node);
        cluster.startNode(node);
    }

    private static void pause(ChaosCluster cluster, int node, Duration time) {
        cluster.pause(node);
        ChaosCluster.sleep(time);
        cluster.wake(node);
    }

    private static void killAndStart(ChaosCluster cluster, int node, Duration after) {
        cluster.kill(node);
        ChaosCluster.sleep(after);
        cluster.startNode(node);
    }

    private static void healAfter(ChaosCluster cluster, Duration time) {
        ChaosCluster.sleep(time);
        cluster.network().heal();
    }
}
