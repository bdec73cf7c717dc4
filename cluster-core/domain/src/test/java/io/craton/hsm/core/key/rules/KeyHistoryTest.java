package io.craton.hsm.core.key.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.usage.KeyUser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the keys of a token with a model, after each step of a random history. The model knows only what users are told:
 * what is done to a key is done to all its versions and copies. A seed always gives the same history.
 */
final class KeyHistoryTest {
    private static final int STEPS = 40;
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final KeyUser OPERATOR = new KeyUser("anne", true);
    private static final KeyUser SHOP = new KeyUser("shop", false);
    private static final KeyUser OTHER = new KeyUser("other", false);

    /** A key with its versions. A copy is a key with one version, which has an original. */
    private static final class ModelKey {
        final List<ModelObject> versions = new ArrayList<>();
        long usesLeft = Long.MAX_VALUE;
        boolean awaitsDeletion;
        boolean needsApproval;
    }

    private static final class ModelObject {
        ObjectHandle handle;
        final ModelKey key;

        @Nullable
        ModelObject original;

        final String value;
        boolean isSuspended;
        boolean isStoppedForGood;
        boolean isCompromised;

        @Nullable
        KeyUser disabledBy;

        boolean isDisabledByOperator;

        ModelObject(ObjectHandle handle, ModelKey key, String value) {
            this.handle = handle;
            this.key = key;
            this.value = value;
        }

        ModelObject root() {
            return original == null ? this : original;
        }

        boolean signs() {
            ModelObject root = root();
            return !(root.isSuspended || root.isStoppedForGood || root.isDisabledByOperator || root.disabledBy != null)
                    && !(key.awaitsDeletion || root.key.awaitsDeletion)
                    && !(original != null && root.key.needsApproval)
                    && root.key.usesLeft > 0;
        }
    }

    private final List<ModelObject> live = new ArrayList<>();
    /** What can be brought back, by the handle that names it. */
    private final Map<ObjectHandle, List<ModelObject>> deleted = new TreeMap<>();

    private final List<String> history = new ArrayList<>();
    private final KeyDriver token = new KeyDriver();
    private final Random random = new Random();
    private int names;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("craton.histories", 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyObjectSignsExactlyWhenTheModelSaysSo(int seed) {
        random.setSeed(seed * 7_919L);
        for (int i = 0; i < STEPS; i++) {
            token.advance(1_000);
            if (live.isEmpty() || random.nextInt(12) == 0) {
                create("value " + names, null);
            } else {
                step(live.get(random.nextInt(live.size())));
            }
            assertThat(token.state().objects().keySet())
                    .as(() -> "objects after " + history)
                    .containsExactlyInAnyOrderElementsOf(
                            live.stream().map(it -> it.handle).toList());
            for (ModelObject object : live) {
                assertThat(token.availability(object.handle).isEnabled())
                        .as(() -> "whether " + object.handle + " signs after " + history)
                        .isEqualTo(object.signs());
            }
        }
    }

    private void step(ModelObject it) {
        switch (random.nextInt(23)) {
            case 0, 1 -> create(it.value, it);
            case 2 -> importAgain(it.root());
            case 3, 4 -> rotate(it.root().key, random.nextBoolean() ? OPERATOR : SHOP);
            case 5 -> change(OPERATOR, it, new KeyChange.Rename("name " + names++));
            case 6 -> suspendOrActivate(it);
            case 7 -> compromise(it);
            case 8 -> disableOrEnable(it);
            case 9 -> disableOrEnable(it.root().key, random.nextBoolean() ? SHOP : OTHER);
            case 10 -> limit(it);
            case 11, 12 -> use(it);
            case 13 -> scheduleOrCancelDeletion(it.key);
            case 14 -> end(it.root());
            case 15 -> requireApproval(it.root().key);
            case 16 -> destroyKey(it);
            case 17 -> destroyObject(it);
            case 18 -> backUpAndRestore();
            case 19, 20, 21 -> undelete();
            default -> token.restart();
        }
    }

    private boolean change(KeyUser by, ModelObject object, KeyChange change) {
        boolean isDone = token.change(by, object.handle, change) instanceof Result;
        history.add(by.name() + " " + change + " of " + object.handle + (isDone ? "" : " (refused)"));
        return isDone;
    }

    private void require(ModelObject object, KeyChange change) {
        assertThat(change(OPERATOR, object, change))
                .as(() -> "the last of " + history)
                .isTrue();
    }

    private void create(String value, @Nullable ModelObject source) {
        String name = "name " + names++;
        ObjectHandle handle = source == null ? token.create(SHOP, name, value) : token.copy(SHOP, source.handle, name);
        history.add(handle + " has " + value + (source == null ? "" : " as a copy of " + source.handle));
        add(handle, new ModelKey(), value).original = source == null ? null : source.root();
    }

    private ModelObject add(ObjectHandle handle, ModelKey key, String value) {
        ModelObject object = new ModelObject(handle, key, value);
        key.versions.add(object);
        live.add(object);
        return object;
    }

    private void importAgain(ModelObject first) {
        if (live.stream().noneMatch(it -> it.isSuspended)) {
            create(first.value, null);
        }
    }

    private void rotate(ModelKey key, KeyUser by) {
        String value = "value " + names++;
        Object result = token.addVersion(by, key.versions.getLast().handle, value);
        history.add(by.name() + " rotates " + key.versions.getLast().handle + ": " + result);
        if (result instanceof Result.Objects(List<ObjectHandle> created)) {
            assertThat(key.needsApproval && !by.isOperator())
                    .as(() -> "the last of " + history)
                    .isFalse();
            add(created.getFirst(), key, value);
        }
    }

    private static List<ModelObject> rootsOf(ModelKey key) {
        return key.versions.stream().map(ModelObject::root).toList();
    }

    private Stream<ModelObject> withValuesOf(ModelKey key) {
        return live.stream().filter(it -> key.versions.stream().anyMatch(version -> version.value.equals(it.value)));
    }

    private void suspendOrActivate(ModelObject it) {
        if (withValuesOf(it.key).anyMatch(other -> !rootsOf(it.key).contains(other.root()))) {
            return;
        }
        boolean suspends = !it.root().isSuspended;
        KeyState to = suspends ? KeyState.SUSPENDED : KeyState.ACTIVE;
        if (change(OPERATOR, it, new KeyChange.SetState(to, "", token.changedMillis(it.handle), false, true))) {
            rootsOf(it.key).forEach(root -> root.isSuspended = suspends);
        }
    }

    private void compromise(ModelObject it) {
        require(it, new KeyChange.SetState(KeyState.COMPROMISED, "", 0, false, true));
        withValuesOf(it.key).forEach(other -> {
            other.root().isStoppedForGood = true;
            other.isCompromised = true;
        });
    }

    private void disableOrEnable(ModelObject it) {
        boolean disables = !it.root().isDisabledByOperator && random.nextBoolean();
        require(it, new KeyChange.SetHold(KeyHold.OPERATOR, disables));
        for (ModelObject root : rootsOf(it.key)) {
            root.isDisabledByOperator = disables;
            root.disabledBy = disables ? root.disabledBy : null;
        }
    }

    private void disableOrEnable(ModelKey key, KeyUser by) {
        boolean disables = key.versions.stream().allMatch(it -> it.disabledBy == null);
        boolean mayLift = key.versions.stream().allMatch(it -> it.disabledBy == null || it.disabledBy.equals(by));
        if (change(by, key.versions.getLast(), new KeyChange.SetHold(KeyHold.APPLICATION, disables))) {
            assertThat(disables || mayLift).as(() -> "the last of " + history).isTrue();
            key.versions.forEach(it -> it.disabledBy = disables ? by : null);
        }
    }

    private void limit(ModelObject it) {
        ModelKey key = it.root().key;
        if (key.usesLeft == Long.MAX_VALUE) {
            key.usesLeft = 1L + random.nextInt(2);
            require(it, KeyDriver.limit(key.usesLeft, 0));
        }
    }

    private void use(ModelObject it) {
        ModelKey key = it.root().key;
        if (key.usesLeft != Long.MAX_VALUE && !key.needsApproval) {
            boolean isCounted = change(SHOP, it, new KeyChange.AllocateUses(LimitedOperation.SIGN, 1));
            assertThat(isCounted).as(() -> "the last of " + history).isEqualTo(it.signs());
            key.usesLeft -= isCounted ? 1 : 0;
        }
    }

    private void scheduleOrCancelDeletion(ModelKey key) {
        key.awaitsDeletion = !key.awaitsDeletion;
        require(
                key.versions.getLast(),
                key.awaitsDeletion ? new KeyChange.ScheduleDeletion(DAY, false) : new KeyChange.CancelDeletion());
    }

    private void end(ModelObject root) {
        Attributes ended = Attributes.builder()
                .put(AttributeType.VENDOR_END_TIME, token.nowMillis())
                .build();
        root.isStoppedForGood |= change(SHOP, root, new KeyChange.SetAttributes(ended, false));
    }

    private void requireApproval(ModelKey key) {
        key.needsApproval = !key.needsApproval;
        require(
                key.versions.getLast(),
                new KeyChange.Edit(List.of(new KeyEdit.ApprovalRequired(key.needsApproval)), false));
    }

    private void destroyKey(ModelObject it) {
        require(it, new KeyChange.Destroy(true));
        remove(it.key.versions.getLast(), other -> other.key == it.key || other.root().key == it.key);
    }

    /** The oldest copy of a key with one version takes its place. */
    private void destroyObject(ModelObject it) {
        if (!change(SHOP, it, new KeyChange.DestroyObject())) {
            return;
        }
        assertThat(it.original == null && it.key.needsApproval)
                .as(() -> "the last of " + history)
                .isFalse();
        List<ModelObject> copies =
                live.stream().filter(other -> other.original == it).toList();
        if (copies.isEmpty() || it.key.versions.size() > 1) {
            boolean isWholeKey = it.key.versions.size() == 1;
            remove(it, other -> other == it || other.original == it);
            if (!isWholeKey) {
                it.key.versions.remove(it);
                // UndeletionTest has the rules for single versions.
                deleted.remove(it.handle);
            }
            return;
        }
        ModelObject heir = copies.getFirst();
        copies.forEach(copy -> copy.original = copy == heir ? null : heir);
        heir.isSuspended = it.isSuspended;
        heir.isStoppedForGood = it.isStoppedForGood;
        heir.disabledBy = it.disabledBy;
        heir.key.usesLeft = it.key.usesLeft;
        live.remove(it);
    }

    private void remove(ModelObject main, Predicate<ModelObject> isGone) {
        deleted.put(main.handle, live.stream().filter(isGone).toList());
        live.removeIf(isGone);
    }

    /** A key comes back as it was, with its versions and copies. A copy needs its original. */
    private void undelete() {
        if (deleted.isEmpty()) {
            return;
        }
        ObjectHandle id = List.copyOf(deleted.keySet()).get(random.nextInt(deleted.size()));
        List<ModelObject> objects = Objects.requireNonNull(deleted.get(id));
        boolean hasOriginals = objects.stream().allMatch(it -> objects.contains(it.root()) || live.contains(it.root()));
        // The model does not know the restrictions that a lone copy keeps, or the times of suspensions.
        if (objects.stream().anyMatch(it -> it.original != null && !objects.contains(it.original) && hasOriginals)
                || objects.stream().anyMatch(it -> it.isSuspended)) {
            deleted.remove(id);
            return;
        }
        boolean isBack = token.change(OPERATOR, id, new KeyChange.Undelete(Optional.empty())) instanceof Result;
        history.add("undelete " + id + (isBack ? "" : " (refused)"));
        assertThat(isBack).as(() -> "the last of " + history).isEqualTo(hasOriginals);
        if (isBack) {
            objects.forEach(it -> it.key.awaitsDeletion = false);
            objects.stream()
                    .filter(it -> live.stream().anyMatch(other -> other.isCompromised && other.value.equals(it.value)))
                    .forEach(it -> {
                        it.isCompromised = true;
                        it.isStoppedForGood = true;
                    });
            live.addAll(deleted.remove(id));
            live.sort(Comparator.comparing(it -> it.handle));
        }
    }

    /** An operator confirms the counts, which a restore makes unknown. */
    private void backUpAndRestore() {
        UnaryOperator<ObjectHandle> renumbered = token.backUpAndRestore();
        live.forEach(it -> it.handle = renumbered.apply(it.handle));
        deleted.clear();
        history.add("restore");
        live.stream()
                .map(it -> it.key)
                .distinct()
                .filter(key -> key.usesLeft != Long.MAX_VALUE)
                .forEach(key -> require(key.versions.getLast(), KeyDriver.limit(1_000 + key.usesLeft, 1_000)));
    }
}
