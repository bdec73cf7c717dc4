package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyStateView;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.route.Periods;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns keys and objects into the records of the API. */
final class KeyRecords {
    private KeyRecords() {}

    static KeyEntry entry(KeyService keys, Key key, Key.Version version) {
        return entry(keys, key, version, List.of(version));
    }

    /** @param counted the versions whose uses the entry has */
    static KeyEntry entry(KeyService keys, Key key, Key.Version version, List<Key.Version> counted) {
        KeyDescription facts = new KeyDescription(version);
        Optional<UserAndTime> created = version.totals().created();
        Optional<UseTally> used =
                counted.stream().flatMap(it -> it.totals().used().stream()).reduce(UseTally::plus);
        return new KeyEntry(
                KeyWording.handle(version.handle()),
                facts.kind(),
                key.name(),
                version.number(),
                key.versions().size(),
                version.label(),
                version.id().toHex(),
                facts.type().map(KeyWording::word).orElse(null),
                facts.algorithm(),
                facts.usages(),
                facts.extractable().orElse(null),
                facts.main().isKey() || version.state() != KeyState.ACTIVE ? version.state() : null,
                availability(keys, key, version),
                facts.validFrom().map(LocalDate::toString).orElse(null),
                facts.validUntil().map(LocalDate::toString).orElse(null),
                key.deletion().map(it -> Periods.instant(it.dueMillis())).orElse(null),
                key.tags(),
                version.certificates().size(),
                facts.certifiedUntil().map(LocalDate::toString).orElse(null),
                created.map(KeyRecords::time).orElse(null),
                created.map(it -> it.user().name())
                        // A node has no name, and adds versions only when a rotation is due.
                        .map(name -> name.isEmpty() && version.number() > 1 ? "the schedule" : name)
                        .orElse(null),
                used.map(it -> time(it.last())).orElse(null),
                used.map(it -> it.last().user().name()).orElse(null),
                used.map(UseTally::uses).orElse(0L));
    }

    /** That of the version alone. */
    static AvailabilityView availability(KeyService keys, Key.Version version) {
        return availability(version, keys.availability(version), List.of());
    }

    /** The current version has the name of the key, so it also tells which other versions can do more. */
    static AvailabilityView availability(KeyService keys, Key key, Key.Version version) {
        Availability now = keys.availability(version);
        List<Integer> working =
                now.isEnabled() || version.number() != key.current().number()
                        ? List.of()
                        : key.versions().stream()
                                .filter(it -> keys.availability(it).level().compareTo(now.level()) < 0)
                                .map(Key.Version::number)
                                .toList();
        return availability(version, now, working);
    }

    private static AvailabilityView availability(Key.Version version, Availability now, List<Integer> working) {
        return new AvailabilityView(
                version.isLocked() && now.isEnabled()
                        ? AvailabilityView.UNKNOWN
                        : now.level().word(),
                now.reasonWords(),
                now.refused().stream().map(LimitedOperation::label).toList(),
                working);
    }

    static String kind(KeyUser user) {
        return user.isOperator() ? "operator" : "application";
    }

    static Instant time(UserAndTime it) {
        return Periods.instant(it.atMillis());
    }

    static ObjectView brief(TokenObject object) {
        return view(object, null);
    }

    static ObjectView whole(TokenObject object) {
        return view(
                object,
                object.attributesAsText().entrySet().stream()
                        .map(it -> new ObjectView.Attribute(it.getKey(), it.getValue()))
                        .toList());
    }

    private static ObjectView view(TokenObject object, @Nullable List<ObjectView.Attribute> all) {
        return new ObjectView(
                KeyWording.handle(object.handle()),
                object.attributes().objectClass().map(KeyWording::word).orElse(null),
                object.label(),
                object.id().map(Octets::toHex).orElse(null),
                object.attributes().keyType().map(KeyWording::word).orElse(null),
                object.bits().orElse(null),
                object.isPrivate(),
                object.isSensitive(),
                object.isExtractable(),
                object.usages(),
                all);
    }

    static String partsInWords(List<TokenObject> objects) {
        return KeyWording.list(objects.stream().map(TokenObject::inWords).toList());
    }

    static KeyStateView state(
            ObjectHandle key,
            KeyStatus status,
            @Nullable AvailabilityView availability,
            long nowMillis,
            @Nullable String name) {
        Optional<StateChange> last = status.record().last();
        Optional<StateChange> end = status.record().scheduledEnd();
        return new KeyStateView(
                KeyWording.handle(key),
                status.stateAt(nowMillis),
                availability,
                last.map(it -> it.to().word()).orElse(null),
                last.map(it -> time(it.by())).orElse(null),
                last.map(it -> it.by().user().name()).orElse(null),
                last.map(StateChange::reason).orElse(null),
                end.map(it -> time(it.by())).orElse(null),
                end.map(StateChange::reason).orElse(null),
                status.record().holds().stream().map(KeyHold::word).toList(),
                name);
    }

    /** Who has used a version, the most recent first. */
    static List<UseTally> users(List<RecentKeyUse> histories) {
        Map<KeyUser, UseTally> users = new TreeMap<>();
        histories.forEach(history ->
                history.users().forEach(count -> users.merge(count.last().user(), count, UseTally::plus)));
        return users.values().stream()
                .sorted(Comparator.comparingLong(count -> -count.last().atMillis()))
                .limit(UsageLimits.MAX_USERS_OF_KEY)
                .toList();
    }

    /** @param words what was done, to which this adds the warnings */
    static KeyChanged changed(Key key, String words, List<Warning> warnings) {
        Key.Version version = key.selectedVersion();
        return new KeyChanged(
                KeyWording.handle(version.handle()),
                key.name(),
                version.number(),
                version.state(),
                key.tags(),
                key.deletion().map(it -> Periods.instant(it.dueMillis())).orElse(null),
                warnings,
                words + Warning.text(warnings));
    }

    static KeyChanged changed(Key key, String words) {
        return changed(key, words, List.of());
    }

    /** For a change that covers only the selected version. */
    static List<Warning> otherActiveVersions(Key key) {
        List<String> others = key.versions().stream()
                .filter(it -> it.state() == KeyState.ACTIVE
                        && it.number() != key.selectedVersion().number())
                .map(it -> Integer.toString(it.number()))
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of(new Warning(
                        Warning.Code.OTHER_VERSIONS_ACTIVE,
                        "This does not cover its other active versions: " + KeyWording.list(others) + "."));
    }
}
