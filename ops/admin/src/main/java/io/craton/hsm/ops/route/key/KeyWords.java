package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.ops.route.ChangeSummary;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Describes keys in sentences, for the console and the command line alike. */
final class KeyWords {
    private KeyWords() {}

    static List<String> protection(Attributes key) {
        if (key.objectClass().filter(ObjectClass::holdsKeyMaterial).isEmpty()) {
            return List.of(key.flag(AttributeType.PRIVATE) ? "Readable with the user PIN." : "Readable without a PIN.");
        }
        List<String> sentences = new ArrayList<>();
        sentences.add(key.flag(AttributeType.LOCAL) ? "Generated in the HSM." : "Imported, unwrapped or derived.");
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            sentences.add(
                    key.flag(AttributeType.NEVER_EXTRACTABLE) ? "Has never been exportable." : "Cannot be exported.");
        } else {
            sentences.add(
                    key.flag(AttributeType.SENSITIVE)
                            ? "Can be exported, wrapped with another key."
                            : "Can be exported in plain text.");
        }
        StatefulScheme.of(key)
                .ifPresent(scheme -> sentences.add(String.format(
                        Locale.ROOT,
                        "Stateful: can sign %,d times in total, and never after a restore or recovery.",
                        scheme.signatures())));
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            sentences.add("Needs the user PIN for each use.");
        } else if (!key.flag(AttributeType.PRIVATE)) {
            sentences.add("Can be used without a PIN.");
        }
        List<Mechanism> allowed = key.mechanisms(AttributeType.ALLOWED_MECHANISMS);
        if (!allowed.isEmpty()) {
            sentences.add(
                    "Limited to " + list(allowed.stream().map(Mechanism::name).toList()) + ".");
        }
        return sentences;
    }

    static String loss(KeyGroup group, KeyEntry key, List<KeyDetails.RecentUser> users) {
        List<String> sentences = new ArrayList<>();
        sentences.add("This destroys "
                + list(group.objects().stream()
                        .map(object -> ObjectView.of(object).inWords())
                        .toList()) + " on all nodes. It cannot be undone.");
        Attributes main = group.main().attributes();
        if (Stream.of(AttributeType.DECRYPT, AttributeType.UNWRAP, AttributeType.DECAPSULATE, AttributeType.DERIVE)
                .anyMatch(main::flag)) {
            sentences.add("Anything that only this key can decrypt, unwrap or derive is lost too.");
        }
        if (main.objectClass().filter(ObjectClass::isKey).isPresent()) {
            sentences.add(use(key, users));
        }
        return String.join(" ", sentences);
    }

    private static String use(KeyEntry key, List<KeyDetails.RecentUser> users) {
        if (key.lastUsedAt() == null) {
            return "No use of it has been recorded.";
        }
        List<String> names = users.stream()
                .map(user ->
                        user.kind() + " " + ChangeSummary.quote(user.name()) + " (" + minute(user.lastUsedAt()) + ")")
                .toList();
        return "It has " + ChangeSummary.count(key.uses(), "recorded use") + ", most recently by "
                + (names.isEmpty()
                        ? ChangeSummary.quote(String.valueOf(key.lastUsedBy())) + " (" + minute(key.lastUsedAt()) + ")"
                        : list(names))
                + ".";
    }

    private static String minute(String instant) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT)
                .format(Instant.parse(instant).atOffset(ZoneOffset.UTC));
    }

    /** For example "a, b and c". */
    static String list(List<String> parts) {
        return parts.size() == 1
                ? parts.getFirst()
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
    }
}
