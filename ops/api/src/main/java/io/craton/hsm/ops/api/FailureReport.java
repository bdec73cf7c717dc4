package io.craton.hsm.ops.api;

/** A response that reports a test or several items. If they have failed, its audit record shows a failure. */
public interface FailureReport {
    /** What has failed, for the audit log. Empty if nothing has. */
    String failure();
}
