package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.gateway.wire.Ckf;
import io.craton.hsm.gateway.wire.Reply;
import java.util.Optional;

/** Writes the facts about a key that a client needs to validate C_*Init and to compute output lengths locally. */
final class KeyFactsWriter {
    private KeyFactsWriter() {}

    static Outcome<Reply> write(Attributes facts) {
        Optional<ObjectClass> objectClass = facts.objectClass().filter(ObjectClass::isKey);
        Optional<KeyType> keyType = facts.keyType();
        if (objectClass.isEmpty() || keyType.isEmpty()) {
            return Outcome.refused(Fault.KEY_HANDLE_INVALID);
        }
        return Outcome.done(new Reply.KeyFacts(
                ObjectNumbers.numberOf(objectClass.get()),
                ObjectNumbers.numberOf(keyType.get()),
                usage(facts),
                sizeBytes(keyType.get(), facts),
                facts.flag(AttributeType.ALWAYS_AUTHENTICATE),
                facts.has(AttributeType.ALLOWED_MECHANISMS) ? 1 : 0));
    }

    private static long usage(Attributes facts) {
        return (facts.flag(AttributeType.ENCRYPT) ? Ckf.ENCRYPT : 0)
                | (facts.flag(AttributeType.DECRYPT) ? Ckf.DECRYPT : 0)
                | (facts.flag(AttributeType.SIGN) ? Ckf.SIGN : 0)
                | (facts.flag(AttributeType.VERIFY) ? Ckf.VERIFY : 0)
                | (facts.flag(AttributeType.SIGN_RECOVER) ? Ckf.SIGN_RECOVER : 0)
                | (facts.flag(AttributeType.VERIFY_RECOVER) ? Ckf.VERIFY_RECOVER : 0)
                | (facts.flag(AttributeType.WRAP) ? Ckf.WRAP : 0)
                | (facts.flag(AttributeType.UNWRAP) ? Ckf.UNWRAP : 0)
                | (facts.flag(AttributeType.DERIVE) ? Ckf.DERIVE : 0)
                | (facts.flag(AttributeType.ENCAPSULATE) ? Ckf.ENCAPSULATE : 0)
                | (facts.flag(AttributeType.DECAPSULATE) ? Ckf.DECAPSULATE : 0);
    }

    private static int sizeBytes(KeyType keyType, Attributes facts) {
        return switch (keyType.form()) {
            case RSA -> facts.bytes(AttributeType.MODULUS).map(Octets::length).orElse(0);
            // On every supported curve, the order has as many bytes as a coordinate.
            case EC ->
                facts.bytes(AttributeType.EC_PARAMS)
                        .flatMap(NamedCurve::of)
                        .map(NamedCurve::coordinateBytes)
                        .orElse(0);
            case OCTETS ->
                facts.parameterSet(keyType).map(ParameterSet::outputBytes).orElse(0);
            // An HSS public key does not determine the length of its signatures.
            case STATEFUL ->
                StatefulScheme.of(facts).map(StatefulScheme::signatureBytes).orElse(0);
            case SECRET ->
                facts.number(AttributeType.VALUE_LEN).map(Math::toIntExact).orElse(0);
        };
    }
}
