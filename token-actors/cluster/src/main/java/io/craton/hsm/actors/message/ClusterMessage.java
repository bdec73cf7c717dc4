package io.craton.hsm.actors.message;

/**
 * A message that may be sent between nodes. It must be a record, and its class and all classes in it must be listed in
 * {@code MessageRegistry}. Components may be null only if annotated as nullable. It must not contain secrets in the
 * clear.
 */
public interface ClusterMessage {}
