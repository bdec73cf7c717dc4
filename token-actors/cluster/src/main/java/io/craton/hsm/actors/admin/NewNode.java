package io.craton.hsm.actors.admin;

/**
 * A node to add.
 *
 * @param host the address that other nodes connect to; its certificate must contain it
 */
public record NewNode(String name, String host, int raftPort, int actorPort) {}
