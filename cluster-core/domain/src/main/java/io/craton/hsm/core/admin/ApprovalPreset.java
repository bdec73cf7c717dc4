package io.craton.hsm.core.admin;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A ready-made set of approval rules. Each of its effects needs one approval, and all others need none. */
public enum ApprovalPreset {
    NONE("Nothing needs approval", EnumSet.noneOf(Effect.class)),
    /** The rules of a new cluster. */
    STANDARD("Only purging keys, and going around a PIN or passphrase, need approval", EnumSet.of(Effect.OVERRIDE)),
    TWO_PERSON(
            "Everything needs approval, except stopping things and creating keys",
            EnumSet.complementOf(EnumSet.of(Effect.STOP, Effect.CREATION)));

    private final String meaning;
    private final Set<Effect> guarded;

    ApprovalPreset(String meaning, Set<Effect> guarded) {
        this.meaning = meaning;
        this.guarded = Set.copyOf(guarded);
    }

    /** A sentence without a full stop. */
    public String meaning() {
        return meaning;
    }

    public int approvers(Effect effect) {
        return guarded.contains(effect) ? 1 : 0;
    }

    /** The name in commands and files, such as {@code two-person}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<ApprovalPreset> withLabel(String label) {
        return Arrays.stream(values()).filter(it -> it.label().equals(label)).findFirst();
    }
}
