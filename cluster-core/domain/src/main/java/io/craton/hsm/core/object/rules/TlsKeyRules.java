package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.List;

/** Templates of the keys of TLS 1.2 (PKCS#11 3.2, section 6.40). */
final class TlsKeyRules {
    private static final int MASTER_BYTES = 48;

    /** Any other use of the master secret, such as HMAC, would allow computing the keys of its connections. */
    private static final List<Mechanism> USES_OF_MASTER = List.of(
            Mechanism.TLS12_KEY_AND_MAC_DERIVE,
            Mechanism.TLS12_KEY_SAFE_DERIVE,
            Mechanism.TLS_KDF,
            Mechanism.TLS12_KDF,
            Mechanism.TLS_MAC,
            Mechanism.TLS12_MAC);

    private TlsKeyRules() {}

    /** Section 6.40.4. CKA_DERIVE defaults to true, because derivation is the purpose of a master secret. */
    static Outcome<Attributes> master(Attributes premaster, Template given) {
        Attributes added = Attributes.builder()
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.VALUE_LEN, MASTER_BYTES)
                .put(AttributeType.ALLOWED_MECHANISMS, new AttributeValue.MechanismNames(USES_OF_MASTER))
                .build();
        Attributes wanted = given.attributes().has(AttributeType.DERIVE)
                ? added
                : added.toBuilder().put(AttributeType.DERIVE, true).build();
        return ReceivedKeyRules.completed(given, wanted)
                .flatMap(template -> ReceivedKeyRules.derived(premaster, template));
    }

    /**
     * Section 6.40.6: the client and server MAC keys, if any, and the encryption keys, which the template describes.
     * All are as protected as the master secret.
     */
    static Outcome<List<Attributes>> ofConnection(
            Attributes master, Template given, MechanismParameters.TlsKeys parameters) {
        Attributes inherited = Attributes.builder()
                .put(AttributeType.SENSITIVE, master.flag(AttributeType.SENSITIVE))
                .put(AttributeType.EXTRACTABLE, master.flag(AttributeType.EXTRACTABLE))
                .build();
        return derived(master, given, inherited, parameters.keyBytes()).flatMap(key -> {
            if (parameters.macBytes() == 0) {
                return Outcome.done(List.of(key, key));
            }
            Attributes forMacs = Attributes.builder()
                    .put(AttributeType.TOKEN, key.flag(AttributeType.TOKEN))
                    .put(AttributeType.PRIVATE, key.flag(AttributeType.PRIVATE))
                    .build();
            return derived(master, Template.of(forMacs), inherited, parameters.macBytes())
                    .map(mac -> List.of(mac, mac, key, key));
        });
    }

    private static Outcome<Attributes> derived(Attributes master, Template given, Attributes inherited, int bytes) {
        return ReceivedKeyRules.completed(
                        given,
                        inherited.toBuilder()
                                .put(AttributeType.VALUE_LEN, bytes)
                                .build())
                .flatMap(template -> ReceivedKeyRules.derived(master, template));
    }
}
