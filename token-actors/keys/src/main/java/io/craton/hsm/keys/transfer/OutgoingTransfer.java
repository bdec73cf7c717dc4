package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.TokenObject;
import java.util.List;

/**
 * Wraps a key for another token. The token decides whether the key may leave, exactly as for C_WrapKey. Methods block,
 * and throw a {@link Refusal}. Not thread-safe.
 */
public final class OutgoingTransfer {
    private final KeyService keys;
    private final Key.Version version;
    private final TokenObject key;
    private final TokenObject receiver;

    /** @param to the label or fingerprint of a transport key that the token trusts */
    public OutgoingTransfer(KeyService keys, Key key, String to) {
        this.keys = keys;
        this.version = key.selectedVersion();
        this.key = keys.object(key.selected());
        explainObstacle(this.key);
        this.receiver = new TransportKeys(keys).receiver(to);
    }

    /** Only for a clear message. */
    private static void explainObstacle(TokenObject key) {
        if (!key.holdsKeyMaterial()) {
            throw Refusal.conflict("Only private and secret keys are transferred.");
        }
        if (KeyLimits.areOn(key.attributes())) {
            throw Refusal.conflict("This key has a usage limit or is stateful, so it cannot be transferred.");
        }
        if (!key.isExtractable()) {
            throw Refusal.conflict("This key is not extractable, so it cannot be transferred.");
        }
        if (key.attributes().flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            throw Refusal.conflict("This key needs the PIN for each use, so it cannot be transferred.");
        }
    }

    public TokenObject key() {
        return key;
    }

    /** The transport key of the other token. */
    public TokenObject receiver() {
        return receiver;
    }

    /** The wrapped key with its public key and certificates. */
    public TransferFile wrap() {
        List<Attributes> related = version.handles().stream()
                .map(handle -> TransferredObjects.of(keys.object(handle).attributes()))
                .filter(object -> TransferredObjects.belongsTo(object, key.attributes()))
                .toList();
        Attributes sent = TransferredObjects.of(key.attributes(), KeyValidity.of(key.attributes()));
        TransferFile.Restrictions constraints = TransferFile.Restrictions.of(
                version.status().record().constraints().ofKey(),
                version.status().validity().constraints());
        Octets manifest = new TransferFile.Manifest(receiver.publicKey(), sent, related, constraints).encode();
        TransferFile file = new TransferFile(manifest, Octets.wrap(wrapped(manifest)));
        if (file.encode().length > TransferFile.MAX_BYTES) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "The key and its certificates exceed " + TransferFile.MAX_BYTES
                            + " bytes. Destroy old certificates first.");
        }
        return file;
    }

    private byte[] wrapped(Octets manifest) {
        OperationSpec use =
                new OperationSpec(TransferFile.MECHANISM, TransferFile.parameters(manifest), receiver.handle());
        try {
            return keys.token().inSession(session -> new HsmRequest.WrapKey(session, use, key.handle()));
        } catch (Refusal refusal) {
            throw refusal.is(Fault.KEY_NOT_WRAPPABLE) || refusal.is(Fault.KEY_FUNCTION_NOT_PERMITTED)
                    ? Refusal.conflict(
                            "The token does not let this key leave ("
                                    + refusal.fault().orElseThrow()
                                    + "). The key and the transport key must be active, and the operations of the key must not be restricted.")
                    : refusal;
        }
    }
}
