package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that move a wrapped key from one token to another. */
public interface Transfers {
    record Prepare(String label) implements AuditedRequest {}

    /**
     * @param label the name of the receiver in this token
     * @param publicKey PEM
     * @param fingerprint of the public key, as its owner has confirmed it
     */
    record Trust(Pin soPin, String label, @ShownAsDigest String publicKey, String fingerprint)
            implements AuditedRequest {}

    /**
     * @param fingerprint the SHA-256 of the public key
     * @param publicKey PEM
     */
    record TransportKey(String key, String label, String fingerprint, String publicKey) {}

    /**
     * @param token its label
     * @param own the keys with which this token receives; empty without the user PIN
     * @param trusted the keys to which this token may send
     */
    record TransportKeyList(String token, List<TransportKey> own, List<TransportKey> trusted) {}

    /** @param to the label or fingerprint of a transport key that the token trusts */
    record Export(String to) implements AuditedRequest {}

    /**
     * @param transfer the transfer file, followed by a statement about it if the cluster has an attestation key
     * @param transportKey its fingerprint
     */
    record Exported(@ShownAsDigest String transfer, String transportKey, boolean signed) implements AuditedResponse {}

    /**
     * @param transfer the text of the transfer file
     * @param authority PEM of the CAs of the source's attestation key; without it, the source is not checked
     * @param extractable false to make the key non-extractable in this token
     */
    record Import(
            Pin transfer,
            @ShownAsDigest @Nullable String authority,
            @Nullable Boolean extractable) implements AuditedRequest {}

    /** @param key the handle of the private or secret key */
    record Imported(String key, String words) implements AuditedResponse, HasMessage {}
}
