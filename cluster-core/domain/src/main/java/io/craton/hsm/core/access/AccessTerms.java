package io.craton.hsm.core.access;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a temporary right allows with its key. The constructor throws a {@link Refusal} for terms that nobody may request.
 *
 * @param rights some of {@link Right#USE}
 * @param periodMillis counts from the last approval
 * @param digests each a {@link SignedDigest}; empty for any data. With digests, the right allows only signatures.
 * @param mechanism the only one that is allowed; without one, data is encrypted and decrypted only in authenticated modes
 * @param reason the requester's own words, which nobody has checked
 */
public record AccessTerms(
        Set<Right> rights,
        int uses,
        long periodMillis,
        List<String> digests,
        Optional<Mechanism> mechanism,
        String reason) {
    /** The operations that can be approved. All others make or move keys, which would outlive the right. */
    public static final Set<Right> OPERATIONS = Set.of(Right.SIGN, Right.VERIFY, Right.ENCRYPT, Right.DECRYPT);

    private static final String ONLY_OPERATIONS =
            "Only the operations sign, verify, encrypt and decrypt can be approved.";

    public static final int MAX_USES = 10_000;
    public static final int MAX_DIGESTS = 8;
    public static final int MAX_REASON_CHARS = 200;
    public static final Duration DEFAULT_PERIOD = Duration.ofHours(1);
    public static final Duration MAX_PERIOD = Duration.ofHours(24);

    public AccessTerms {
        require(Right.USE.containsAll(rights) && !Collections.disjoint(rights, OPERATIONS), ONLY_OPERATIONS);
        require(uses >= 1 && uses <= MAX_USES, "The number of uses must be between 1 and " + MAX_USES + ".");
        require(
                periodMillis >= 1_000 && periodMillis <= MAX_PERIOD.toMillis(),
                "The period must be between one second and 24 hours.");
        require(
                digests.size() <= MAX_DIGESTS && digests.stream().allMatch(SignedDigest::isValid),
                "Give at most " + MAX_DIGESTS + " digests, each in hexadecimal as sha256sum prints it.");
        require(digests.isEmpty() || rights.contains(Right.SIGN), "Only a right to sign can be limited to digests.");
        require(
                reason.length() <= MAX_REASON_CHARS && Printable.of(reason).equals(reason),
                "The reason must be one line of at most " + MAX_REASON_CHARS + " characters.");
        reason = PastedSecrets.masked(reason);
        rights = Collections.unmodifiableSet(EnumSet.copyOf(rights));
        digests = digests.stream().distinct().sorted().toList();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Refusal.malformed(otherwise);
        }
    }

    /**
     * The terms of a request that is made before the key is used.
     *
     * @param operations their names; empty for {@code sign}
     * @param uses null for one use of each digest, or one in all if there are no digests
     */
    public static AccessTerms inAdvance(
            List<String> operations, @Nullable Integer uses, Duration period, List<String> digests, String reason) {
        require(!reason.isBlank(), "Give a reason, which the approvers will see.");
        require(operations.stream().allMatch(Right.words(OPERATIONS)::contains), ONLY_OPERATIONS);
        return new AccessTerms(
                operations.isEmpty() ? Set.of(Right.SIGN) : Right.parse(String.join(",", operations)),
                Objects.requireNonNullElse(uses, Math.max(1, digests.size())),
                period.toMillis(),
                digests.stream().map(it -> it.toLowerCase(Locale.ROOT)).toList(),
                Optional.empty(),
                reason);
    }

    /** @param name of a mechanism, with or without {@code CKM_}; null or blank to name none */
    public AccessTerms onlyWith(@Nullable String name) {
        if (name == null || name.isBlank()) {
            return this;
        }
        String wanted = name.strip().toUpperCase(Locale.ROOT).replace('-', '_').replaceFirst("^CKM_", "");
        Optional<Mechanism> named = Stream.of(Mechanism.values())
                .filter(it -> it.name().equals(wanted))
                .findFirst();
        require(
                named.isPresent(),
                "The mechanism is not known. Name it as PKCS#11 does, such as AES_CBC_PAD or RSA_PKCS.");
        Set<Right> needed = EnumSet.copyOf(rights);
        // In these modes, either direction does the work of both, so a call needs both rights.
        if (ciphers()
                && named.filter(it -> it.accepts(KeyType.AES) && !it.algorithm().isAuthenticated())
                        .isPresent()) {
            needed.addAll(Set.of(Right.ENCRYPT, Right.DECRYPT));
        }
        return new AccessTerms(needed, uses, periodMillis, digests, named, reason);
    }

    /** The terms that allow exactly one call. A signature in several parts has no digest until it ends. */
    public static AccessTerms ofCall(Set<Right> rights, Mechanism mechanism, Optional<String> digest) {
        return new AccessTerms(
                rights, 1, DEFAULT_PERIOD.toMillis(), digest.stream().toList(), Optional.of(mechanism), "");
    }

    /** Whether these are the terms {@link #ofCall}. */
    public boolean areOfCall() {
        return mechanism.isPresent() && reason.isEmpty();
    }

    /** Whether a right with these terms allows a call, whose terms are {@link #ofCall}. */
    public boolean cover(AccessTerms call) {
        return coverAnyDigestOf(call) && (digests.isEmpty() || !Collections.disjoint(digests, call.digests));
    }

    /** As {@link #cover}, but also true for a signature whose digest is not known yet. */
    public boolean mayCover(AccessTerms call) {
        return call.digests.isEmpty() && call.rights.equals(Set.of(Right.SIGN)) ? coverAnyDigestOf(call) : cover(call);
    }

    private boolean coverAnyDigestOf(AccessTerms call) {
        return rights.containsAll(call.rights)
                && (mechanism.isEmpty() ? call.unauthenticatedMode().isEmpty() : mechanism.equals(call.mechanism));
    }

    /** The named mechanism, if it encrypts or decrypts without authentication. One such call can open many messages. */
    public Optional<Mechanism> unauthenticatedMode() {
        return mechanism.filter(it -> ciphers() && !it.algorithm().isAuthenticated());
    }

    private boolean ciphers() {
        return rights.contains(Right.ENCRYPT) || rights.contains(Right.DECRYPT);
    }
}
