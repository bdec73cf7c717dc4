package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.ClusterMessage;
import java.util.Optional;

/**
 * The reply of a guardian that is not serving its group.
 *
 * @param leader the current leader, if the replying node knows it
 */
public record NotLeader(int group, Optional<String> leader) implements ClusterMessage {}
