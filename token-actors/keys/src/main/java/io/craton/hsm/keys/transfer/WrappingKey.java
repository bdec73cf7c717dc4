package io.craton.hsm.keys.transfer;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.token.TokenObject;

/** The transport key for which applications wrap the keys that they import. Methods block, and throw a {@link Refusal}. */
public record WrappingKey(KeyService keys) {
    /** The label of the token's wrapping key. Applications need the right to unwrap with it. */
    public static final String LABEL = NameRules.WRAPPING_KEY;

    private static final int RSA_BITS = 4_096;

    /** Imports keys that are wrapped for this key. */
    public WrappedImport imports() {
        return new WrappedImport(keys.namedKeys(), () -> find().handle());
    }

    /** The wrapping key's SubjectPublicKeyInfo. The first call generates it, and needs the right to create it. */
    public Octets publicKey() {
        TransportKeys transport = new TransportKeys(keys);
        try {
            return transport.prepare(LABEL, RSA_BITS, Attributes.NONE).publicKey();
        } catch (Refusal refusal) {
            if (refusal.kind() == ProblemKind.NAME_TAKEN) {
                return find().publicKey();
            }
            throw refusal.is(Fault.ACTION_PROHIBITED) ? missing() : refusal;
        }
    }

    /** A key with this label whose private key someone knows, or can decrypt with, would reveal every import. */
    private TokenObject find() {
        return keys.operations()
                .lookUp(KeySelector.name(LABEL))
                .map(key -> TokenObject.of(key.main()))
                .map(WrappingKey::checked)
                .orElseThrow(WrappingKey::missing);
    }

    private static TokenObject checked(TokenObject key) {
        if (!TransportKeys.isOwn(key.attributes())) {
            throw TransportKeys.notOwn(LABEL);
        }
        return key;
    }

    private static Refusal missing() {
        return Refusal.conflict("The application has no transport key \"" + LABEL + "\". It needs the rights"
                + " create and unwrap on this label, and must then request the wrapping key.");
    }
}
