package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Changes the state of a key.
 *
 * @param reason one line, which the token and the audit log keep
 * @param allVersions false to change only the version that the path selects; default: true, unless the path has the
 *     label of one version, such as {@code web.v1}. Disabling and enabling always cover all versions.
 */
public record StateRequest(String reason, @Nullable Boolean allVersions) implements AuditedRequest {}
