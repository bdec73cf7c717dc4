package io.craton.hsm.core.azure;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.key.ChangeRule;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Updates the selected version as Key Vault does. Clients send back what they have read. That needs no right, and must
 * not turn other restrictions into constraints, so only what differs is changed.
 *
 * @param notBefore in seconds since the epoch, as is {@code expires}
 * @param others the operations, the tags and the content type
 */
public record VersionUpdate(
        Optional<Long> notBefore, Optional<Long> expires, List<KeyEdit> others, Optional<Boolean> enabled)
        implements ChangeRule {
    private static final long MAX_SECONDS = KeyEdit.MAX_MILLIS / 1_000;

    @Override
    public KeyChange atMost() {
        List<KeyEdit> edits = Stream.concat(
                        Stream.<KeyEdit>concat(
                                notBefore.filter(VersionUpdate::isInRange).stream()
                                        .map(it -> new KeyEdit.NotBefore(TimeUnit.SECONDS.toMillis(it))),
                                expires.filter(VersionUpdate::isInRange).stream()
                                        .map(it -> new KeyEdit.Expires(TimeUnit.SECONDS.toMillis(it)))),
                        others.stream())
                .toList();
        List<KeyChange> steps = new ArrayList<>();
        if (!edits.isEmpty()) {
            steps.add(new KeyChange.Edit(edits, true));
        }
        enabled.ifPresent(it -> steps.add(new KeyChange.SetHold(KeyHold.VERSION, !it)));
        return new KeyChange.All(List.copyOf(steps));
    }

    @Override
    public Outcome<KeyChange> choose(Key key, long nowMillis) {
        Key.Version version = key.selectedVersion();
        if (version.main().is(ObjectClass.DATA)
                && (!version.hasValue() || version.constraints().isDeletedAt(nowMillis))) {
            return Outcome.refused(KeyRefusal.NO_SUCH_KEY);
        }
        VersionDetails present = new VersionDetails(version);
        boolean hasOwnHold = version.holds().contains(KeyHold.VERSION);
        if (enabled.orElse(false) && !hasOwnHold && !present.isEnabled()) {
            return Outcome.refused(ItemRefusal.Plain.DISABLED_ELSEWHERE);
        }
        VersionUpdate rest = new VersionUpdate(
                notBefore.filter(_ -> !notBefore.equals(present.notBeforeSeconds())),
                expires.filter(_ -> !expires.equals(present.expiresSeconds())),
                others.stream().filter(it -> !isShown(it, present)).toList(),
                enabled.filter(it -> it == hasOwnHold && !present.isHeldForCertificate()));
        return Outcome.enforce(rest.problem(present)).map(_ -> rest.atMost());
    }

    private static boolean isShown(KeyEdit edit, VersionDetails present) {
        return edit instanceof KeyEdit.PermittedOperations(List<Operation> operations)
                ? present.operations().equals(Set.copyOf(operations))
                : edit instanceof KeyEdit.OfText
                        && KeyEdits.applied(List.of(edit), present.attributes()).equals(present.attributes());
    }

    private Optional<ItemRefusal> problem(VersionDetails present) {
        if (!Stream.concat(notBefore.stream(), expires.stream()).allMatch(VersionUpdate::isInRange)) {
            return Optional.of(ItemRefusal.Plain.TIME_OUT_OF_RANGE);
        }
        List<Operation> wanted = others.stream()
                .flatMap(it -> it instanceof KeyEdit.PermittedOperations(List<Operation> operations)
                        ? operations.stream()
                        : Stream.empty())
                .toList();
        return ItemRefusal.OtherOperations.of(present.usages(), wanted);
    }

    private static boolean isInRange(long seconds) {
        return seconds >= 0 && seconds <= MAX_SECONDS;
    }
}
