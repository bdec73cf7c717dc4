package io.craton.hsm.ops.cli.apply;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the settings that differ, for one request and its description. */
final class Differences {
    private final List<String> texts = new ArrayList<>();

    /**
     * @param present null if there is none yet
     * @return the wanted value, or null if it needs no change
     */
    <T> @Nullable T of(String setting, @Nullable T present, @Nullable T wanted) {
        if (wanted == null || wanted.equals(present)) {
            return null;
        }
        texts.add(setting + " " + (present == null ? "" : text(present) + " -> ") + text(wanted));
        return wanted;
    }

    boolean exist() {
        return !texts.isEmpty();
    }

    /** For example {@code create with sessions 5}. */
    String after(String action) {
        return exist() ? action + " with " + this : action;
    }

    private static String text(Object value) {
        return value instanceof String text ? '"' + text + '"' : value.toString();
    }

    @Override
    public String toString() {
        return String.join(", ", texts);
    }
}
