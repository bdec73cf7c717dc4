package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.use.KeyEstablishment;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The import of keys that their owner has wrapped for this token ("bring your own key"). The
 * token unwraps them, so they are never readable. Methods block, and throw a {@link Refusal}.
 *
 * @param wrappingKey finds the private key that unwraps
 */
public record WrappedImport(NamedKeys named, Supplier<ObjectHandle> wrappingKey) {
    private static final int AES_BITS = 256;

    /** They get one message, which says nothing about the content of a wrapped key. */
    private static final Set<Fault> BAD_INPUT = Set.of(
            Fault.WRAPPED_KEY_INVALID,
            Fault.WRAPPED_KEY_LEN_RANGE,
            Fault.KEY_SIZE_RANGE,
            Fault.ATTRIBUTE_VALUE_INVALID,
            Fault.TEMPLATE_INCONSISTENT);

    /**
     * @param hash of RSA-OAEP
     * @param value for CKM_RSA_AES_KEY_WRAP, an AES-256 key under RSA-OAEP, followed by the secret key or PKCS#8 under
     *     AES-KWP; for CKM_RSA_PKCS_OAEP, the secret key under RSA-OAEP
     */
    public record Wrapped(Mechanism mechanism, Hash hash, Octets value) {
        public Wrapped(Hash hash, Octets value) {
            this(Mechanism.RSA_AES_KEY_WRAP, hash, value);
        }

        public OperationSpec use(ObjectHandle wrappingKey) {
            if (value.length() > KeyEstablishment.MAX_INPUT_BYTES) {
                throw Refusal.malformed("The wrapped key is too long.");
            }
            MechanismParameters.Oaep oaep = new MechanismParameters.Oaep(hash, hash, Octets.EMPTY);
            return new OperationSpec(
                    mechanism,
                    mechanism == Mechanism.RSA_PKCS_OAEP ? oaep : new MechanismParameters.RsaAes(AES_BITS, oaep),
                    wrappingKey);
        }
    }

    /**
     * @param period of the rotation schedule; zero for none
     * @throws Refusal NAME_TAKEN if another key has the name
     */
    public Key importKey(KeyEstablishment.NewKey key, Duration period, Wrapped wrapped) {
        // An HMAC key may have any length.
        String kind =
                key.spec().type() == KeyType.GENERIC_SECRET ? "" : key.spec().toString();
        return importKey(
                key,
                kind,
                wrapped,
                NamedKeys.scheduled(key.properties(), period).creation());
    }

    /** @param kind the type and size that the key must have, as {@link KeySpec#describe} has them; empty for any size */
    public Key importKey(KeyEstablishment.NewKey key, String kind, Wrapped wrapped, KeyCreation creation) {
        NameRules.check(key.name());
        OperationSpec use = wrapped.use(wrappingKey.get());
        return explained(
                kind,
                () -> named.keys()
                        .token()
                        .createKey(
                                key.name(),
                                creation,
                                key.unwrapped(named.keys().token().session(), use, wrapped.value(), kind)));
    }

    /** As {@link KeyRotation#addVersion}. The value must have the size of the current version. */
    public Key addVersion(KeyTarget key, VersionOptions options, Wrapped wrapped) {
        return added(key, options, Optional.empty(), wrapped);
    }

    /** @param kind as in {@link #importKey} */
    public Key addVersion(KeyTarget key, VersionOptions options, String kind, Wrapped wrapped) {
        return added(key, options, Optional.of(kind), wrapped);
    }

    private Key added(KeyTarget key, VersionOptions options, Optional<String> chosenKind, Wrapped wrapped) {
        KeyRequest.Predecessor after = new KeyRequest.Predecessor(
                key.provided(KeyOrigin.SENSITIVE), named.rotation().keepingUsers(options), chosenKind.isEmpty());
        String kind = chosenKind.orElse("");
        KeyRequest.Unwrap request = new KeyRequest.Unwrap(
                named.keys().token().session(),
                wrapped.use(wrappingKey.get()),
                wrapped.value(),
                Attributes.NONE,
                Attributes.NONE,
                kind,
                Optional.of(after));
        return explained(kind, () -> TokenKeyAccess.keyOf(named.keys().send(key, request)));
    }

    /** Gives all faults of the wrapped key one refusal, with WRAPPED_KEY_INVALID. */
    public static <T> T explained(String kind, Supplier<T> unwrap) {
        try {
            return unwrap.get();
        } catch (Refusal refusal) {
            if (refusal.fault().filter(BAD_INPUT::contains).isEmpty()) {
                throw refusal;
            }
            throw new Refusal(
                    ProblemKind.MALFORMED_REQUEST,
                    Fault.WRAPPED_KEY_INVALID,
                    "The wrapped key is damaged, or was made with another wrapping key or hash"
                            + (kind.isEmpty()
                                    ? ", or has another type or size."
                                    : ", or is not of the type " + kind + "."));
        }
    }
}
