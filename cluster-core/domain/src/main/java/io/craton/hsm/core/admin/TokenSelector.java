package io.craton.hsm.core.admin;

/** How a path of the administration API names a token: by its label, or as {@code slot:N}. */
public sealed interface TokenSelector {
    record Labelled(String label) implements TokenSelector {}

    /** For an empty slot, and for a token whose label is not unique or cannot be part of a path. */
    record InSlot(int slot) implements TokenSelector {}

    static TokenSelector parse(String text) {
        return text.matches("slot:\\d{1,9}")
                ? new InSlot(Integer.parseInt(text.substring("slot:".length())))
                : new Labelled(text);
    }

    /** The label if a path can hold it, otherwise the slot. Web servers refuse some characters in a segment. */
    static TokenSelector of(String label, int slot) {
        return label.matches("(?!\\.\\.?$)[^/\\\\%;\\p{C}]+") && parse(label) instanceof Labelled
                ? new Labelled(label)
                : new InSlot(slot);
    }

    /** The form that {@link #parse} reads. */
    default String text() {
        return switch (this) {
            case Labelled(String label) -> label;
            case InSlot(int slot) -> "slot:" + slot;
        };
    }
}
