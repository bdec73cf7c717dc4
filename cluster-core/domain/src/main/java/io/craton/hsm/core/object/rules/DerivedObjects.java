package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule.Occasion;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Additional rules of C_DeriveKey: its output must not reveal the keys that it is computed from, or keys that they are
 * meant to protect.
 */
final class DerivedObjects {
    /** The least difference between two lengths of a secret output. Fewer additional bytes could be guessed. */
    private static final int LENGTH_STEP_BYTES = 8;

    private DerivedObjects() {}

    /** @param sources the base key, and then the keys that the parameters name */
    static Optional<KeyRule> check(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        if (mechanism.algorithm() == Algorithm.HASHED_KEY
                && KeyUse.isRevealedBy(mechanism.hash().orElseThrow(), sources.getFirst())) {
            return Optional.of(KeyRule.HASH_REVEALS_KEY);
        }
        boolean isSecretExport = mechanism.parameters() == Kind.TLS_EXPORT && !KeyUse.isReadable(sources.getFirst());
        if ((isSecretExport && isGuessableByteByByte(derived))
                || sources.stream()
                        .flatMap(source -> templates(mechanism, source))
                        .anyMatch(imposed -> demandsSecrecy(imposed) && evades(imposed, mechanism, derived))) {
            return Optional.of(KeyRule.DERIVED_KEY_LESS_PROTECTED);
        }
        return checkContained(mechanism, sources, derived);
    }

    /** ECDH computes the same secret in a derivation and a decapsulation, and a private key can gain either use. */
    private static Stream<Attributes> templates(Mechanism mechanism, Attributes source) {
        return mechanism.does(Operation.DECAPSULATE)
                ? Stream.of(AttributeType.DERIVE_TEMPLATE, AttributeType.DECAPSULATE_TEMPLATE)
                        .map(source::template)
                : Stream.of(source.template(AttributeType.DERIVE_TEMPLATE));
    }

    private static boolean demandsSecrecy(Attributes imposed) {
        return imposed.flag(AttributeType.SENSITIVE)
                || (imposed.has(AttributeType.EXTRACTABLE) && !imposed.flag(AttributeType.EXTRACTABLE));
    }

    /** A key that contains its source would compute the same outputs, without the template. */
    private static boolean evades(Attributes imposed, Mechanism mechanism, Attributes derived) {
        Optional<Long> bytes = derived.number(AttributeType.VALUE_LEN);
        return mechanism.algorithm().containsBaseKey()
                || isGuessableByteByByte(derived)
                || (bytes.orElse(0L) % LENGTH_STEP_BYTES != 0
                        && !bytes.equals(imposed.number(AttributeType.VALUE_LEN)));
    }

    /** Short keys are the beginning of longer ones, so an attacker could derive and guess one more byte at a time. */
    private static boolean isGuessableByteByByte(Attributes derived) {
        return derived.objectClass().equals(Optional.of(ObjectClass.DATA))
                || KeyUse.isReadable(derived)
                || derived.number(AttributeType.VALUE_LEN)
                        .filter(bytes -> bytes > 0 && bytes < KeyUse.MIN_UNGUESSABLE_BYTES)
                        .isPresent();
    }

    /**
     * PKCS#11 3.2, section 6.43. A key that contains other keys must be as protected as they are. Extracting part of a
     * protected key is refused, because an attacker could recover the key by brute-forcing each part.
     */
    private static Optional<KeyRule> checkContained(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        if (!mechanism.inheritsSensitivity()) {
            return Optional.empty();
        }
        if (sources.stream().anyMatch(KeyLimits::areOn)) {
            return Optional.of(KeyRule.LIMITED_KEY_AS_INPUT);
        }
        boolean sensitive = sources.stream().anyMatch(has(AttributeType.SENSITIVE));
        boolean extractable = sources.stream().allMatch(has(AttributeType.EXTRACTABLE));
        if (mechanism.algorithm() == Algorithm.EXTRACTED_KEY && (sensitive || !extractable)) {
            return Optional.of(KeyRule.DERIVED_KEY_IS_PART_OF_SECRET);
        }
        if ((sensitive && !derived.flag(AttributeType.SENSITIVE))
                || (!extractable && derived.flag(AttributeType.EXTRACTABLE))
                || (sources.stream().anyMatch(has(AttributeType.WRAP_WITH_TRUSTED))
                        && derived.flag(AttributeType.EXTRACTABLE)
                        && !derived.flag(AttributeType.WRAP_WITH_TRUSTED))) {
            return Optional.of(KeyRule.DERIVED_KEY_LESS_PROTECTED);
        }
        return Optional.empty();
    }

    /** CMAC is not one-way: with its key, which may be the attacker's own, the output reveals a block of the input. */
    static Optional<KeyRule> checkInput(MechanismParameters parameters, Attributes key) {
        // Only the base key of a derivation is counted.
        if (KeyLimits.areOn(key)) {
            return Optional.of(KeyRule.LIMITED_KEY_AS_INPUT);
        }
        boolean isCmac = parameters instanceof MechanismParameters.CounterKdf kdf && kdf.hash() == null;
        return isCmac && !KeyUse.isReadable(key) ? Optional.of(KeyRule.SECRET_KEY_AS_CMAC_INPUT) : Optional.empty();
    }

    /** A key that contains other keys inherits the history of all of them. */
    static Attributes holding(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        if (!mechanism.inheritsSensitivity()) {
            return derived;
        }
        return derived.toBuilder()
                .put(AttributeType.ALWAYS_SENSITIVE, sources.stream().allMatch(has(AttributeType.ALWAYS_SENSITIVE)))
                .put(AttributeType.NEVER_EXTRACTABLE, sources.stream().allMatch(has(AttributeType.NEVER_EXTRACTABLE)))
                .build();
    }

    private static Predicate<Attributes> has(AttributeType flag) {
        return key -> key.flag(flag);
    }

    /** CKM_HKDF_DATA. Applications describe the data like a key, with a key type and with the length to derive. */
    static Outcome<Attributes> data(Attributes base, Template template) {
        Attributes.Builder given = Attributes.builder().put(AttributeType.PRIVATE, base.flag(AttributeType.PRIVATE));
        template.attributes().forEach((type, value) -> {
            if (type != AttributeType.KEY_TYPE && type != AttributeType.VALUE_LEN) {
                given.put(type, value);
            }
        });
        Template data = Template.of(given.put(ObjectClass.DATA).build());
        if (template.attributes().objectClass().orElse(ObjectClass.DATA) != ObjectClass.DATA) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        if (template.attributes().has(AttributeType.VALUE)
                || !template.keyMaterial().isEmpty()) {
            return Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
        }
        return ValueRules.refusal(data)
                .<Outcome<Attributes>>map(Outcome::refused)
                .orElseGet(() -> TemplateRules.complete(
                        ObjectSchema.of(ObjectClass.DATA, null).orElseThrow(), data, Occasion.CREATE));
    }
}
