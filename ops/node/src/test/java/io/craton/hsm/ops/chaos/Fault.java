package io.craton.hsm.ops.chaos;

import java.time.Duration;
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
    EXCHANGE("one node replaced by a new one while another is cut off");

    private final String words;

    Fault(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Injects the fault, then undoes it. */
    void inject(ChaosCluster cluster, Random random) {
        int leader = cluster.leader();
        List<Integer> others =
                cluster.all().stream().filter(node -> node != leader).toList();
        int other = others.get(random.nextInt(others.size()));
        Duration time = Duration.ofMillis(1_000 + random.nextInt(8_000));
        switch (this) {
            case KILL_LEADER -> killAndStart(cluster, leader, time);
            case KILL_FOLLOWER -> killAndStart(cluster, other, time);
            case KILL_BEFORE_COMMIT -> {
                int node = random.nextBoolean() ? leader : other;
                killBeforeCommit(cluster, node);
                ChaosCluster.sleep(time);
                cluster.startNode(node);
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
            case PAUSE_LEADER -> {
                cluster.pause(leader);
                ChaosCluster.sleep(time);
                cluster.wake(leader);
            }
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
                cluster.wipe(other);
                cluster.startNode(other);
            }
            case EXCHANGE -> {
                int joining = cluster.prepareNode();
                int cutOff = random.nextBoolean() ? leader : other;
                List<Integer> rest =
                        cluster.all().stream().filter(node -> node != cutOff).toList();
                int leaving = rest.get(random.nextInt(rest.size()));
                int staying = rest.get(rest.indexOf(leaving) == 0 ? 1 : 0);
                cluster.network().isolate(cutOff);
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
