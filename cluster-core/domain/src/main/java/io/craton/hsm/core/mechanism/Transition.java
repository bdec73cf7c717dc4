package io.craton.hsm.core.mechanism;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The dates on which algorithms lose their approval, earliest first. The dates are NIST's and may move if their source
 * is a draft. They also apply to decrypting and verifying older data, although NIST allows some of that for longer. A
 * hash that is selected by a parameter is not considered.
 */
public enum Transition {
    SHA_1(
            "SHA-1",
            2030,
            "NIST's announcement of 15 December 2022",
            mechanism -> mechanism.hash().equals(Optional.of(Hash.SHA_1))),
    SHORT_HASHES(
            "224-bit hashes",
            2030,
            "SP 800-131A Rev. 3, draft of October 2024",
            mechanism -> mechanism
                    .hash()
                    .filter(hash -> hash.bytes() == Hash.SHA_224.bytes())
                    .isPresent()),
    QUANTUM_VULNERABLE(
            "RSA and elliptic curves",
            2035,
            "IR 8547, draft of November 2024",
            mechanism -> mechanism.accepts(KeyType.RSA) || mechanism.accepts(KeyType.EC));

    private static final Map<Mechanism, Transition> FIRST = new EnumMap<>(Mechanism.class);

    static {
        for (Mechanism mechanism : Mechanism.values()) {
            Arrays.stream(values())
                    .filter(transition -> transition.affects.test(mechanism))
                    .findFirst()
                    .ifPresent(first -> FIRST.put(mechanism, first));
        }
    }

    private final String description;
    private final LocalDate lastDay;
    private final String source;
    private final Predicate<Mechanism> affects;

    Transition(String description, int lastYear, String source, Predicate<Mechanism> affects) {
        this.description = description;
        this.lastDay = LocalDate.of(lastYear, 12, 31);
        this.source = source;
        this.affects = affects;
    }

    /** The earliest transition that affects the mechanism. */
    public static Optional<Transition> of(Mechanism mechanism) {
        return Optional.ofNullable(FIRST.get(mechanism));
    }

    public String description() {
        return description;
    }

    /** The last day of approval (UTC). */
    public LocalDate lastDay() {
        return lastDay;
    }

    public String source() {
        return source;
    }
}
