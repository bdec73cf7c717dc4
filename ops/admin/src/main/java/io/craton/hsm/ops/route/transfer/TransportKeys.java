package io.craton.hsm.ops.route.transfer;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.ops.route.key.NewKeys;
import java.util.List;

/** The attributes of the RSA keys under which other keys are transferred. */
final class TransportKeys {
    static final int BITS = 3_072;

    private static final AttributeValue ONLY_TRANSFERS = AttributeValue.of(List.of(TransferFile.MECHANISM));

    /** The private key can never decrypt, or unwrap the inner AES key on its own, or unwrap to a readable key. */
    static final Attributes PRIVATE_KEY = NewKeys.protectedKey(Attributes.builder()
            .put(AttributeType.UNWRAP, true)
            .put(AttributeType.DECRYPT, false)
            .put(AttributeType.DECAPSULATE, false)
            .put(AttributeType.DERIVE, false)
            .put(AttributeType.SIGN, false)
            .put(AttributeType.SIGN_RECOVER, false)
            .put(AttributeType.MODIFIABLE, false)
            .put(AttributeType.COPYABLE, false)
            .put(AttributeType.ALLOWED_MECHANISMS, ONLY_TRANSFERS)
            .put(
                    AttributeType.UNWRAP_TEMPLATE,
                    AttributeValue.of(Attributes.builder()
                            .put(AttributeType.SENSITIVE, true)
                            .build()))
            .build());

    static final Attributes PUBLIC_KEY = Attributes.builder()
            .put(AttributeType.WRAP, true)
            .put(AttributeType.ENCRYPT, false)
            .put(AttributeType.VERIFY, false)
            .put(AttributeType.MODIFIABLE, false)
            .put(AttributeType.COPYABLE, false)
            .put(AttributeType.ALLOWED_MECHANISMS, ONLY_TRANSFERS)
            .build();

    /** Finds the keys for which {@link #isOwn} can be true. */
    static final Attributes OWN = Attributes.builder()
            .put(ObjectClass.PRIVATE_KEY)
            .put(KeyType.RSA)
            .put(AttributeType.UNWRAP, true)
            .put(AttributeType.LOCAL, true)
            .put(AttributeType.ALWAYS_SENSITIVE, true)
            .put(AttributeType.NEVER_EXTRACTABLE, true)
            .putAll(PRIVATE_KEY)
            .build();

    /** Finds the public keys that the security officer trusts for wrapping. */
    static final Attributes TRUSTED = Attributes.builder()
            .put(ObjectClass.PUBLIC_KEY)
            .put(KeyType.RSA)
            .put(AttributeType.WRAP, true)
            .put(AttributeType.TRUSTED, true)
            .build();

    private TransportKeys() {}

    /** Whether a key was generated with all restrictions of a transport key. */
    static boolean isOwn(Attributes key) {
        return key.matches(OWN);
    }

    static String fingerprint(ObjectSummary key) {
        return fingerprint(key.attributes());
    }

    static String fingerprint(Attributes key) {
        return Sha256.hex(
                key.bytes(AttributeType.PUBLIC_KEY_INFO).orElse(Octets.EMPTY).toByteArray());
    }
}
