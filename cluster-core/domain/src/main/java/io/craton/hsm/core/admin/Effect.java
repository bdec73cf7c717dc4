package io.craton.hsm.core.admin;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A kind of consequence that an {@link AdminOperation} can have. Approval rules name effects, so they also hold for
 * operations that are added later (ADR 36).
 */
public enum Effect {
    STOP("Revoke, disable, suspend or drain something"),
    CREATION("Create a token, or generate or tag a key"),
    DISCLOSURE("Export a key, read a secret, or sign a certificate request"),
    DESTRUCTION("Destroy a key or a backup, or end the use of a key for good"),
    USE("Use a key on approval (always at least one), or stop requiring approval for it"),
    ACCESS("Widen access to keys: grants, credentials, PINs, imports, limits and policies"),
    OVERRIDE(
            "Delete, reset or back up a token without its PIN, purge a key or token, or replace the cluster key's protection"),
    CLUSTER("Add or remove nodes, upgrade, or replace the cluster's own keys"),
    OPERATORS("Widen what operators can do: roles, certificates, providers and these rules");

    /** For an operation that only reads, or changes nothing that a rule could protect. */
    public static final Set<Effect> NONE = Set.of();

    private final String meaning;

    Effect(String meaning) {
        this.meaning = meaning;
    }

    /** An imperative sentence without a full stop. */
    public String meaning() {
        return meaning;
    }

    /** The name in commands, files and stored rules, such as {@code destruction}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Effect> withLabel(String label) {
        return Arrays.stream(values()).filter(it -> it.label().equals(label)).findFirst();
    }

    /** This effect, and every effect that someone could go on to cause with what it gives them. */
    public Set<Effect> reach() {
        return switch (this) {
            case STOP, CREATION, DISCLOSURE, DESTRUCTION, USE, CLUSTER -> EnumSet.of(this, STOP);
            // An approver who had the credential of an application could approve their own request.
            case ACCESS -> EnumSet.of(ACCESS, USE, STOP, CREATION, DISCLOSURE, DESTRUCTION);
            case OVERRIDE -> EnumSet.of(OVERRIDE, ACCESS, USE, STOP, CREATION, DISCLOSURE, DESTRUCTION);
            case OPERATORS -> EnumSet.allOf(Effect.class);
        };
    }

    /** Whether a rule for this effect can be limited to one token. */
    public boolean occursInTokens() {
        return this != CLUSTER;
    }
}
