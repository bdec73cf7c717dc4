package io.craton.hsm.core.simulation;

import java.util.function.Consumer;

/**
 * One process. It runs one step at a time, and can be paused or crash between any two steps. A crash discards its
 * pending steps. Messages that arrive during a pause are processed afterwards, in order.
 */
final class Node {
    private final World world;
    private final int index;
    private final MonotonicClock clock;
    private final RaftDisk disk = new RaftDisk();
    private long incarnation;
    private boolean running;
    private long pausedUntil;

    /** While the node is paused, its connections last until this time. */
    private long heedsUntil;

    private Edge edge;
    private TokenHosts tokens;
    private RaftPeer raft;
    private ApplicationHost host;

    Node(World world, int index) {
        this.world = world;
        this.index = index;
        this.clock = new MonotonicClock(world);
        this.edge = new Edge(world, this);
        this.tokens = new TokenHosts(world, this);
        this.raft = new RaftPeer(world, this, disk, tokens);
        this.host = new ApplicationHost(world, this);
    }

    void start() {
        running = true;
        raft.start();
        edge.start();
        host.start();
    }

    void crash() {
        running = false;
        incarnation++;
        pausedUntil = 0;
        disk.loseUnsynced();
        world.invariants().tally().crashes++;
    }

    void restart() {
        edge = new Edge(world, this);
        tokens = new TokenHosts(world, this);
        raft = new RaftPeer(world, this, disk, tokens);
        host = new ApplicationHost(world, this);
        start();
    }

    /** Pauses at once, before its next step. */
    void pause(long duration) {
        if (running && world.now() >= pausedUntil) {
            pausedUntil = world.now() + duration;
            heedsUntil = world.now() + world.between(0, 5 * World.SECOND);
            world.invariants().tally().pauses++;
        }
    }

    /** Runs {@code step} after {@code delay}, unless the node crashes first. */
    void after(long delay, Consumer<Node> step) {
        long mine = incarnation;
        world.after(delay, () -> take(mine, step));
    }

    /** A step before which a pause does the most harm. */
    void delicately(long delay, Consumer<Node> step) {
        after(delay, _ -> {
            if (!world.isCalm() && world.chance(3)) {
                pause(world.between(0, 20 * World.SECOND));
            }
            after(0, step);
        });
    }

    private void take(long mine, Consumer<Node> step) {
        if (!running || mine != incarnation) {
            return;
        }
        if (world.now() < pausedUntil) {
            world.at(pausedUntil, () -> take(mine, step));
            return;
        }
        step.accept(this);
    }

    void receive(Message message) {
        switch (message) {
            case Message.ForRaft it -> raft.receive(it);
            case Message.ForEdge it -> edge.receive(it);
            case Message.Request request -> route(request);
            case Message.ForToken it -> tokens.receive(it);
            case Message.ForHost it -> host.receive(it);
            case Message.Forwarded it -> propose(it);
            case Message.Answer _, Message.CallAnswer _ -> throw new IllegalStateException("an answer is for a client");
        }
    }

    /** Routes a client's request to the leader. */
    private void route(Message.Request request) {
        if (raft.isLeader() || tokens.isServing()) {
            tokens.receive(request);
        } else if (request.hops() > 0 && raft.leaderHint().isPresent()) {
            send(
                    raft.leaderHint().getAsInt(),
                    new Message.Request(request.cause(), request.operation(), request.hops() - 1));
        }
    }

    private void propose(Message.Forwarded it) {
        if (raft.isLeader()) {
            raft.write(it.write(), accepted -> send(it.node(), new Message.Written(it.ask(), accepted)));
        }
    }

    void send(int to, Message message) {
        world.network().send(index, to, message);
    }

    int index() {
        return index;
    }

    /** Whether a message sent now will ever be processed. */
    boolean isReachable() {
        return world.now() >= pausedUntil || world.now() < heedsUntil;
    }

    boolean isRunning() {
        return running;
    }

    MonotonicClock clock() {
        return clock;
    }

    TokenHosts tokens() {
        return tokens;
    }

    ApplicationHost host() {
        return host;
    }

    RaftPeer raft() {
        return raft;
    }
}
