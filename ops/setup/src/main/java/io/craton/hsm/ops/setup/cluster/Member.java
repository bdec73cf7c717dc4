package io.craton.hsm.ops.setup.cluster;

/** An entry of {@code cluster.nodes}. */
public record Member(String name, String host, int raftPort, int actorPort) {}
