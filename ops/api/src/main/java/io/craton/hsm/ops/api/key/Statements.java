package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.ShownAsDigest;
import org.jspecify.annotations.Nullable;

/** The requests for signed statements about a key. */
public interface Statements {
    /** @param nonce chosen by the verifier: 8 to 256 ASCII characters without spaces */
    record Request(@Nullable String nonce) implements AuditedRequest {}

    /**
     * @param statement PEM: the statement, followed by its chain
     * @param statementSha256 of the statement's DER; the audit record of this request has it too
     */
    record Signed(@ShownAsDigest String statement, String statementSha256) implements AuditedResponse {}
}
