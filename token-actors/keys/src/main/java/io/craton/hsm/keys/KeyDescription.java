package io.craton.hsm.keys;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts about one version of a key that follow from the attributes of its parts. */
public record KeyDescription(Key.Version version) {
    private static final List<AttributeType> RECOVERS_DATA =
            List.of(AttributeType.DECRYPT, AttributeType.UNWRAP, AttributeType.DECAPSULATE, AttributeType.DERIVE);

    public TokenObject main() {
        return TokenObject.of(version.main());
    }

    private Attributes attributes() {
        return version.main().attributes();
    }

    /** {@code key-pair}, or the class of the main object. */
    public String kind() {
        if (version.main().aliasOf().isPresent()) {
            return "alias";
        }
        if (version.main().isKey() && !version.hasValue()) {
            return "pending-import";
        }
        return main().is(ObjectClass.PRIVATE_KEY)
                        && version.first(ObjectClass.PUBLIC_KEY).isPresent()
                ? "key-pair"
                : attributes().objectClass().map(KeyWording::word).orElse("data");
    }

    public Optional<KeyType> type() {
        return attributes().keyType();
    }

    /** For example {@code RSA 3072}; empty for an object that is not a key. */
    public String algorithm() {
        return KeySpec.describe(attributes());
    }

    /** What any of its parts may be used for. */
    public List<String> usages() {
        return KeyPurpose.USAGES.stream()
                .filter(usage ->
                        version.parts().stream().anyMatch(it -> it.attributes().flag(usage)))
                .map(KeyWording::word)
                .toList();
    }

    /** The names of the only mechanisms that it allows. Empty if it allows all. */
    public List<String> mechanisms() {
        return attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS).stream()
                .map(Mechanism::name)
                .toList();
    }

    public Optional<LocalDate> validFrom() {
        return days(AttributeType.START_DATE, AttributeType.VENDOR_START_TIME).max(Comparator.naturalOrder());
    }

    public Optional<LocalDate> validUntil() {
        return days(AttributeType.END_DATE, AttributeType.VENDOR_END_TIME).min(Comparator.naturalOrder());
    }

    /** The last day of its longest-lived certificate. Known only for the current and the selected version. */
    public Optional<LocalDate> certifiedUntil() {
        return version.certificates().stream()
                .flatMap(it -> KeyDates.date(it.attributes(), AttributeType.END_DATE).stream())
                .max(Comparator.naturalOrder());
    }

    /** PKCS#11 sets dates, and KMIP sets times. */
    private Stream<LocalDate> days(AttributeType date, AttributeType time) {
        return Stream.concat(
                KeyDates.date(attributes(), date).stream(),
                attributes()
                        .number(time)
                        .filter(it -> it != KeyDates.NEVER)
                        .map(it -> LocalDate.ofInstant(Instant.ofEpochMilli(it), ZoneOffset.UTC))
                        .stream());
    }

    /** Whether data may exist that only this version can decrypt, unwrap or derive. */
    public boolean recoversData() {
        return main().holdsKeyMaterial() && RECOVERS_DATA.stream().anyMatch(attributes()::flag);
    }

    /** How its value can leave the token: {@code plain} or {@code wrapped}. Empty if it cannot, or is not a secret or private key. */
    public Optional<String> extractable() {
        return main().holdsKeyMaterial() && main().isExtractable()
                ? Optional.of(main().isSensitive() ? "wrapped" : "plain")
                : Optional.empty();
    }

    /**
     * Sentences on its origin, and on whether it can leave the token.
     *
     * @param isInDevice whether its token keeps keys in a hardware HSM or TPM
     */
    public List<String> protection(boolean isInDevice) {
        Attributes key = attributes();
        if (!main().holdsKeyMaterial()) {
            return List.of(main().isPrivate() ? "Readable with the user PIN." : "Readable without a PIN.");
        }
        List<String> sentences = new ArrayList<>();
        String generated = isInDevice ? "Generated in the device." : "Generated in software by the cluster.";
        sentences.add(key.flag(AttributeType.LOCAL) ? generated : "Imported, unwrapped or derived.");
        if (main().isExtractable()) {
            sentences.add(
                    main().isSensitive()
                            ? "Can be exported, wrapped with another key."
                            : "Can be exported in plain text.");
        } else {
            sentences.add(
                    key.flag(AttributeType.NEVER_EXTRACTABLE) ? "Has never been exportable." : "Cannot be exported.");
        }
        StatefulScheme.of(key)
                .ifPresent(scheme -> sentences.add(String.format(
                        Locale.ROOT,
                        "Stateful: can sign %,d times in total, and never after a restore or recovery.",
                        scheme.signatures())));
        derivation().ifPresent(sentences::add);
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            sentences.add("Needs the user PIN for each use.");
        } else if (!main().isPrivate()) {
            sentences.add("Can be used without a PIN.");
        }
        List<String> allowed = mechanisms();
        if (!allowed.isEmpty()) {
            sentences.add("Allows only the " + (allowed.size() == 1 ? "mechanism " : "mechanisms ")
                    + KeyWording.list(allowed) + ".");
        } else {
            sentences.add("Allows every mechanism of its type and usages.");
        }
        return sentences;
    }

    private Optional<String> derivation() {
        String use = "works only with a context, and not through PKCS#11.";
        return switch (KeyDerivation.of(attributes())) {
            case NONE -> Optional.empty();
            case CONTEXT -> Optional.of("Derived: " + use);
            case CONVERGENT ->
                Optional.of(
                        "Derived and convergent: " + use + " Equal plaintexts in a context have equal ciphertexts.");
        };
    }
}
