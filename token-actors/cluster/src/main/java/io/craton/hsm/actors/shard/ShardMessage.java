package io.craton.hsm.actors.shard;

/** A message to a {@link ShardGuardian}. Only {@link ToSlot} comes from other nodes. */
public sealed interface ShardMessage
        permits ToSlot, ShardGuardian.LeaderReady, ShardGuardian.LeadershipLost, ShardGuardian.TokenStopped {}
