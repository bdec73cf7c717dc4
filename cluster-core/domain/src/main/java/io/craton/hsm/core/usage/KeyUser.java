package io.craton.hsm.core.usage;

import io.craton.hsm.core.id.Caller;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;

/** An application or an operator that has created or used a key. */
public record KeyUser(String name, boolean isOperator) implements Comparable<KeyUser> {
    private static final Comparator<KeyUser> ORDER =
            Comparator.comparing(KeyUser::name).thenComparing(KeyUser::isOperator);

    /** Names are interned, because a token repeats a few of them for every key. */
    public KeyUser {
        if (name.codePointCount(0, name.length()) > UsageLimits.MAX_NAME_CHARACTERS) {
            name = name.substring(0, name.offsetByCodePoints(0, UsageLimits.MAX_NAME_CHARACTERS));
        }
        // Half a surrogate pair would be stored as another character, and change the order of a snapshot's users.
        name = new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).intern();
    }

    public static KeyUser of(Caller caller) {
        return new KeyUser(caller.name(), caller.kind() == Caller.Kind.OPERATOR);
    }

    @Override
    public int compareTo(KeyUser other) {
        return ORDER.compare(this, other);
    }
}
