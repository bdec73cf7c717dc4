package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.OnRecord;

/**
 * Changes the state of a key.
 *
 * @param reason one line, which the token and the audit log keep
 */
public record StateRequest(String reason) implements OnRecord {}
