package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys that a list looks at. The token's index finds them, so other keys cost nothing. A group can have more keys
 * than its name says, so the caller still checks each.
 *
 * @param terms a key belongs to the group if one of its objects has one of these {@link SearchDigests}; empty for all keys
 * @param isBrief whether a key is listed with only its oldest, current and newest version
 */
public record KeyGroup(List<Long> terms, boolean isBrief) {
    public static final KeyGroup ALL = new KeyGroup(List.of());

    /** Without secrets and aliases. */
    public static final KeyGroup KEYS = of(ObjectClass.SECRET_KEY, ObjectClass.PRIVATE_KEY, ObjectClass.PUBLIC_KEY);

    /** Also the {@linkplain Key#isVacant vacant} ones. */
    public static final KeyGroup WITH_VACANT = new KeyGroup(
            Stream.concat(KEYS.terms.stream(), Stream.of(SearchDigests.ALIAS)).toList());

    private static final int MAX_LABELS = 64;

    public KeyGroup {
        terms = List.copyOf(terms);
    }

    private KeyGroup(List<Long> terms) {
        this(terms, false);
    }

    public boolean hasVacant() {
        return terms.contains(SearchDigests.ALIAS);
    }

    public KeyGroup brief() {
        return new KeyGroup(terms, true);
    }

    public static KeyGroup of(ObjectClass... classes) {
        return new KeyGroup(Stream.of(classes).map(SearchDigests::ofClass).toList());
    }

    /** The secrets whose names begin with this text. */
    public static KeyGroup secretsIn(String prefix) {
        return new KeyGroup(List.of(SearchDigests.ofPath(Octets.utf8(prefix)).getLast()));
    }

    /** The keys and secrets that these grants may select. */
    public static KeyGroup selectedBy(List<Grant> grants) {
        List<Octets> labels = grants.stream()
                .flatMap(grant -> grant.keys().stream())
                .flatMap(it -> it.type() == AttributeType.LABEL
                                && !it.isPrefix()
                                && it.value() instanceof AttributeValue.Bytes(Octets label)
                        ? Stream.of(label)
                        : Stream.empty())
                .toList();
        return labels.size() < grants.size() || labels.size() > MAX_LABELS
                ? ALL
                : new KeyGroup(labels.stream()
                        .flatMap(label -> Stream.of(NameKind.values())
                                .flatMap(kind -> SearchDigests.ofKeyName(kind, label).stream()))
                        .distinct()
                        .toList());
    }
}
