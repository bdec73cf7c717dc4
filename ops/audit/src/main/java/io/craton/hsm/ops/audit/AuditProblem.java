package io.craton.hsm.ops.audit;

/**
 * A problem with a node's audit log.
 *
 * @param message describes the problem and what to do about it
 */
public record AuditProblem(String node, String message) {}
