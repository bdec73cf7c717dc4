package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.mechanism.LegacyUses;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.ModeRestriction;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AwsPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The policy of one token, which only operators change. Every policy allows all that {@link #DEFAULT} allows, so a
 * node needs to know a token's policy only for the calls that the default refuses. Approved mode is enforced by the
 * cryptographic module, whatever the policy allows.
 *
 * @param exemptions sorted, without duplicates
 * @param keepDeletedDays for how long operators can bring back what is deleted; 0 to erase it at once
 */
public record TokenPolicy(KeyPolicy keyPolicy, List<Exemption> exemptions, int keepDeletedDays) {
    public static final int DEFAULT_KEEP_DELETED_DAYS = 7;
    public static final int MAX_KEEP_DELETED_DAYS = 90;

    /** The policy of a new token. */
    public static final TokenPolicy DEFAULT = new TokenPolicy(KeyPolicy.STRICT, List.of());

    public TokenPolicy {
        exemptions = exemptions.stream().distinct().sorted().toList();
    }

    public TokenPolicy(KeyPolicy keyPolicy, List<Exemption> exemptions) {
        this(keyPolicy, exemptions, DEFAULT_KEEP_DELETED_DAYS);
    }

    /**
     * Changes the named parts of a policy, so that concurrent changes of other parts are kept.
     *
     * @param forbid takes precedence over {@code allow}
     */
    public record Change(
            Optional<KeyPolicy> keyPolicy,
            List<Exemption> allow,
            List<Exemption> forbid,
            Optional<Integer> keepDeletedDays) {
        public static final Change NONE = new Change(Optional.empty(), List.of(), List.of());

        public Change {
            allow = List.copyOf(allow);
            forbid = List.copyOf(forbid);
        }

        public Change(Optional<KeyPolicy> keyPolicy, List<Exemption> allow, List<Exemption> forbid) {
            this(keyPolicy, allow, forbid, Optional.empty());
        }

        /** The change that turns every policy into this one. */
        public static Change to(TokenPolicy policy) {
            return new Change(
                    Optional.of(policy.keyPolicy),
                    policy.exemptions,
                    Stream.of(Exemption.values())
                            .filter(it -> !policy.allows(it))
                            .toList(),
                    Optional.of(policy.keepDeletedDays));
        }
    }

    /** Reads a stored policy. Empty if it has an unknown word. */
    public static Optional<TokenPolicy> named(String keyPolicy, List<String> exemptions) {
        List<Exemption> known =
                exemptions.stream().flatMap(it -> Exemption.named(it).stream()).toList();
        return KeyPolicy.named(keyPolicy)
                .filter(_ -> known.size() == exemptions.size())
                .map(it -> new TokenPolicy(it, known));
    }

    public List<String> exemptionWords() {
        return exemptions.stream().map(Exemption::word).toList();
    }

    /** For people, such as {@code strict, allows sha1-signing and weak-rsa}. */
    public String words() {
        return keyPolicy.word() + (exemptions.isEmpty() ? "" : ", allows " + String.join(" and ", exemptionWords()));
    }

    public boolean allows(Exemption exemption) {
        return exemptions.contains(exemption);
    }

    public TokenPolicy after(Change change) {
        return new TokenPolicy(
                change.keyPolicy.orElse(keyPolicy),
                Stream.concat(exemptions.stream(), change.allow.stream())
                        .filter(it -> !change.forbid.contains(it))
                        .toList(),
                change.keepDeletedDays.orElse(keepDeletedDays));
    }

    /** Checks the use of a key with a mechanism that the node serves. */
    public Optional<KeyRule> checkUse(
            Attributes key, Mechanism mechanism, Operation operation, boolean isInApprovedMode) {
        boolean verifies = operation == Operation.VERIFY || operation == Operation.VERIFY_RECOVER;
        // Approved mode refuses weak keys itself, and no exemption would help.
        if (verifies && !isInApprovedMode && !allows(Exemption.WEAK_RSA) && isWeakRsa(key)) {
            return Optional.of(KeyRule.WEAK_RSA_KEY);
        }
        return checkMechanism(mechanism, operation, isInApprovedMode);
    }

    private static boolean isWeakRsa(Attributes key) {
        return key.bytes(AttributeType.MODULUS)
                .filter(modulus -> LegacyUses.isWeakRsa(UnsignedIntegers.bitLength(modulus)))
                .isPresent();
    }

    private Optional<KeyRule> checkMechanism(Mechanism mechanism, Operation operation, boolean isInApprovedMode) {
        if (LegacyUses.signsWithSha1(mechanism, operation) && !allows(Exemption.SHA1_SIGNING)) {
            return Optional.of(KeyRule.SHA1_SIGNATURE);
        }
        return isInApprovedMode
                        && !allows(Exemption.PREHASHED_SIGNING)
                        && MechanismPolicy.blockedInApprovedMode(mechanism, operation)
                                .equals(Optional.of(ModeRestriction.HASHED_OUTSIDE))
                ? Optional.of(KeyRule.SUPPLIED_HASH)
                : Optional.empty();
    }

    /** Checks the whole input of a signature. */
    public Optional<KeyRule> checkSigned(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return !allows(Exemption.SHA1_SIGNING) && LegacyUses.isSha1Hash(mechanism, parameters, data, offset, length)
                ? Optional.of(KeyRule.SHA1_HASH_SIGNED)
                : Optional.empty();
    }

    /** Checks the attributes that an object is given. An AWS policy that is not enforced only seems to protect its key. */
    public Optional<KeyRule> checkStored(Attributes given) {
        return AwsPolicy.of(given)
                .filter(it -> it.isUnenforced() && !allows(Exemption.UNENFORCED_AWS_POLICIES))
                .map(_ -> KeyRule.UNENFORCED_AWS_POLICY);
    }

    /** What remains of a node's mechanisms under this policy. */
    public List<ServedMechanism> offered(List<ServedMechanism> served, boolean isInApprovedMode) {
        return served.stream()
                .map(it -> new ServedMechanism(
                        it.mechanism(),
                        it.operations().stream()
                                .filter(operation -> checkMechanism(it.mechanism(), operation, isInApprovedMode)
                                        .isEmpty())
                                .collect(Collectors.toSet()),
                        allows(Exemption.WEAK_RSA)
                                ? it.keySizes()
                                : LegacyUses.withoutWeakRsa(it.mechanism(), it.keySizes())))
                .filter(it -> !it.operations().isEmpty())
                .toList();
    }

    /**
     * Whether the policy decides CKA_EXTRACTABLE of a new object: it is a secret or private key of a session that can
     * be extractable, and its template does not set the attribute.
     *
     * @param unextractable the object as the rules complete it without a policy
     */
    public static boolean decidesExtractable(Attributes template, Attributes unextractable) {
        return !template.has(AttributeType.EXTRACTABLE)
                && unextractable.has(AttributeType.EXTRACTABLE)
                && !unextractable.flag(AttributeType.EXTRACTABLE)
                && !unextractable.flag(AttributeType.TOKEN);
    }
}
