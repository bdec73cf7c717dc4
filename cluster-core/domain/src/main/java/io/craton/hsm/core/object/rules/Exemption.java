package io.craton.hsm.core.object.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A behaviour that is normally forbidden, and that a {@link TokenPolicy} can allow for programs that need it. */
public enum Exemption {
    /** Has no effect in approved mode. */
    SHA1_SIGNING("sha1-signing", "signatures with SHA-1"),
    /** Has no effect in approved mode. */
    WEAK_RSA("weak-rsa", "verifying with RSA keys below 2048 bits"),
    UNENFORCED_AWS_POLICIES(
            "unenforced-aws-policies", "key policies and grants of AWS that are stored and not enforced"),
    /** Standard mode always does this. */
    PREHASHED_SIGNING("prehashed-signing", "signatures over a supplied hash in approved mode"),
    EXTRACTABLE_SESSION_KEYS("extractable-session-keys", "session keys that are extractable by default");

    private final String word;
    private final String description;

    Exemption(String word, String description) {
        this.word = word;
        this.description = description;
    }

    /** The name in commands, files and stored data. It never changes. */
    public String word() {
        return word;
    }

    /** What it allows, to follow "The token allows". */
    public String description() {
        return description;
    }

    public static Optional<Exemption> named(String word) {
        return Stream.of(values()).filter(it -> it.word.equals(word)).findFirst();
    }

    public static List<String> words() {
        return Stream.of(values()).map(Exemption::word).toList();
    }

    /** The exemption under which the rule does not apply. */
    public static Optional<Exemption> from(KeyRule rule) {
        return Optional.ofNullable(
                switch (rule) {
                    case SHA1_SIGNATURE, SHA1_HASH_SIGNED -> SHA1_SIGNING;
                    case WEAK_RSA_KEY -> WEAK_RSA;
                    case SUPPLIED_HASH -> PREHASHED_SIGNING;
                    case UNENFORCED_AWS_POLICY -> UNENFORCED_AWS_POLICIES;
                    default -> null;
                });
    }

    /** A sentence for a caller whose request needs this exemption. */
    public String advice() {
        return "An operator can allow " + description + " by adding the exemption " + word
                + " with 'craton-admin token policy'.";
    }
}
