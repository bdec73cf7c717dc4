package io.craton.hsm.kms.restriction;

import static io.craton.hsm.kms.restriction.Restriction.AWS_DELETION;
import static io.craton.hsm.kms.restriction.Restriction.AWS_DISABLE;
import static io.craton.hsm.kms.restriction.Restriction.AZURE_DELETION;
import static io.craton.hsm.kms.restriction.Restriction.KEY_DISABLE;
import static io.craton.hsm.kms.restriction.Restriction.VAULT_MIN_DECRYPTION;
import static io.craton.hsm.kms.restriction.Restriction.VAULT_PROTECTION;

import io.craton.hsm.kms.restriction.Restriction.Scope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The reference model of one key. It knows no interfaces and no names. Immutable.
 *
 * @param oldest the first version that is not destroyed; greater than {@code current} once the key is destroyed
 * @param ciphertexts the version that has made each acknowledged ciphertext
 */
record KeyModel(
        int oldest,
        int current,
        Set<Placed> restrictions,
        Map<Integer, Integer> ciphertexts,
        Map<String, String> tags) {
    static final KeyModel NEW = new KeyModel(1, 1, Set.of(), Map.of(), Map.of());

    /** @param version 0 for a restriction of the whole key */
    record Placed(Restriction restriction, int version) {
        boolean stops(Use use, int used) {
            return restriction.stopped.contains(use)
                    && switch (restriction.scope) {
                        case KEY -> true;
                        case VERSION -> used == version;
                        case OLDER_VERSIONS -> used <= version;
                    };
        }

        /** A key has one minimum version of each kind. */
        boolean isSameSettingAs(Placed other) {
            return restriction == other.restriction && (restriction.scope != Scope.VERSION || version == other.version);
        }
    }

    sealed interface Step {
        /** @param version {@link KeyClient#CURRENT} to name none */
        record Encrypt(int ciphertext, int version) implements Step {}

        record Decrypt(int ciphertext) implements Step {}

        record Rotate() implements Step {}

        record Place(Placed placed) implements Step {}

        record Lift(Placed placed) implements Step {}

        record Rename(String newName) implements Step {}

        record Tag(String tag, String value) implements Step {}

        /** Another creation with the key's name, which is refused or returns the key. */
        record CreateAgain() implements Step {}

        record DestroyOldest(int version, boolean isByOperator) implements Step {}

        record Destroy(boolean isByOperator) implements Step {}
    }

    boolean exists() {
        return oldest <= current;
    }

    /** Whether the step may be acknowledged. */
    boolean allows(Step step) {
        return exists()
                && switch (step) {
                    case Step.Encrypt it -> works(Use.ENCRYPT, versionOf(it));
                    case Step.Decrypt(int ciphertext) -> works(Use.DECRYPT, ciphertexts.getOrDefault(ciphertext, 0));
                    case Step.Rotate _ -> works(Use.ROTATE, current);
                    case Step.DestroyOldest(int version, boolean isByOperator) ->
                        version < current && mayDestroy(version, isByOperator);
                    case Step.Destroy(boolean isByOperator) -> mayDestroy(current, isByOperator);
                    case Step.Place _, Step.Lift _, Step.Rename _, Step.Tag _, Step.CreateAgain _ -> true;
                };
    }

    /**
     * Whether the step must be acknowledged. Uses must, unless something stops them. A change may also be refused if the
     * key is restricted in any way, or if another call is in progress.
     */
    boolean requires(Step step, boolean isAlone) {
        return allows(step)
                && switch (step) {
                    case Step.Encrypt _, Step.Decrypt _ -> true;
                    case Step.Lift(Placed placed) ->
                        isAlone && restrictions.contains(placed) && !isLockedAgainst(placed);
                    case Step.CreateAgain _ -> false;
                    case Step.Rotate _, Step.Place _, Step.Rename _, Step.Tag _, Step.DestroyOldest _, Step.Destroy _ ->
                        isAlone && restrictions.isEmpty();
                };
    }

    /** The state after an acknowledged step. */
    KeyModel after(Step step) {
        return switch (step) {
            case Step.Encrypt it ->
                new KeyModel(oldest, current, restrictions, with(ciphertexts, it.ciphertext, versionOf(it)), tags);
            case Step.Rotate _ -> new KeyModel(oldest, current + 1, restrictions, ciphertexts, tags);
            case Step.Place(Placed placed) -> without(placed::isSameSettingAs).with(placed);
            case Step.Lift(Placed placed) -> lifted(placed);
            case Step.Tag(String tag, String value) ->
                new KeyModel(oldest, current, restrictions, ciphertexts, with(tags, tag, value));
            case Step.DestroyOldest(int version, boolean _) ->
                new KeyModel(version + 1, current, restrictions, ciphertexts, tags)
                        .without(it -> it.restriction.scope == Scope.VERSION && it.version == version);
            case Step.Destroy _ -> new KeyModel(current + 1, current, Set.of(), ciphertexts, Map.of());
            case Step.Decrypt _, Step.Rename _, Step.CreateAgain _ -> this;
        };
    }

    private int versionOf(Step.Encrypt step) {
        return step.version == KeyClient.CURRENT ? current : step.version;
    }

    private boolean works(Use use, int version) {
        return version >= oldest && restrictions.stream().noneMatch(it -> it.stops(use, version));
    }

    /** Deletion protection ends below the minimum version, so that Transit can trim a key. */
    private boolean mayDestroy(int version, boolean isByOperator) {
        boolean isRetired =
                restrictions.stream().anyMatch(it -> it.restriction == VAULT_MIN_DECRYPTION && version <= it.version);
        return (isRetired || !has(VAULT_PROTECTION))
                && (isByOperator || !(has(KEY_DISABLE) || has(AWS_DELETION) || has(AZURE_DELETION)));
    }

    private boolean has(Restriction restriction) {
        return restrictions.contains(new Placed(restriction, 0));
    }

    /** A deleted key has to be recovered first. Applications wait for an operator who has disabled or suspended it. */
    private boolean isLockedAgainst(Placed lifted) {
        boolean isSuspended = restrictions.contains(new Placed(Restriction.KEY_SUSPEND, lifted.version));
        return (isSuspended && lifted.restriction.group == Restriction.Group.DATES)
                || restrictions.stream()
                        .anyMatch(it -> !it.equals(lifted)
                                && Set.of(KEY_DISABLE, AWS_DELETION, AZURE_DELETION)
                                        .contains(it.restriction));
    }

    private KeyModel lifted(Placed placed) {
        KeyModel rest = without(placed::isSameSettingAs);
        if (placed.restriction == KEY_DISABLE) {
            // An operator also enables what applications have disabled.
            return rest.without(it -> it.restriction.group == Restriction.Group.DISABLING);
        }
        // CancelKeyDeletion leaves the key disabled.
        return placed.restriction == AWS_DELETION ? rest.with(new Placed(AWS_DISABLE, 0)) : rest;
    }

    private KeyModel with(Placed placed) {
        Set<Placed> more = new HashSet<>(restrictions);
        more.add(placed);
        return new KeyModel(oldest, current, Set.copyOf(more), ciphertexts, tags);
    }

    private KeyModel without(Predicate<Placed> gone) {
        Set<Placed> rest = restrictions.stream().filter(gone.negate()).collect(Collectors.toUnmodifiableSet());
        return new KeyModel(oldest, current, rest, ciphertexts, tags);
    }

    private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Map<K, V> changed = new HashMap<>(map);
        changed.put(key, value);
        return Map.copyOf(changed);
    }
}
