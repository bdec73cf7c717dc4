package io.craton.hsm.core.token;

import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.PartLedger;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.repeat.RequestLedger;
import io.craton.hsm.core.usage.KeyTotals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Some objects of a token, with what the token records about them. A token backup consists of such parts, and a restore
 * commits them one by one. Immutable.
 *
 * @param objects in ascending order of their handles
 * @param lifecycles of these objects; the states may also be those of destroyed keys
 * @param totals who created these objects, and their last uses
 * @param encryptions some of the token's counts
 */
public record TokenPart(
        List<StoredObject> objects,
        KeyLifecycles lifecycles,
        PSortedMap<ObjectHandle, KeyTotals> totals,
        EncryptionLedger encryptions) {
    /** With these limits, a part fits in one message between nodes. A single object may be larger. */
    static final int MAX_OBJECTS = 128;

    static final int MAX_BYTES = 256 * 1024;
    static final int MAX_COUNTS = 4_096;

    public TokenPart {
        objects = List.copyOf(objects);
        lifecycles = lifecycles.withVersions(lifecycles.versions().versions().values());
    }

    /**
     * Splits a token without its sessions, PINs and daily statistics. There is at least one part. The stream reads the
     * token as it is consumed.
     */
    public static Stream<TokenPart> of(TokenState whole, Set<ObjectHandle> omitted) {
        TokenState token = withoutRecordsOf(whole, omitted);
        Stream<TokenPart> objects = token.objects().values().stream()
                .filter(object -> !omitted.contains(object.handle()))
                .gather(batches())
                .map(some -> select(token, some, List.of()));
        Stream<TokenPart> destroyed = token.lifecycles().states().records().keySet().stream()
                .filter(key -> !token.objects().containsKey(key))
                .gather(Gatherers.windowFixed(MAX_OBJECTS))
                .map(keys -> select(token, List.of(), keys));
        Stream<TokenPart> encryptions = token.encryptions().used().entrySet().stream()
                .gather(Gatherers.windowFixed(MAX_COUNTS))
                .map(counts -> new TokenPart(
                        List.of(),
                        KeyLifecycles.EMPTY,
                        TreePMap.empty(),
                        EncryptionLedger.of(
                                TreePMap.from(counts.stream()
                                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))),
                                token.encryptions().floor())));
        return Stream.concat(objects, Stream.concat(destroyed, encryptions));
    }

    private static Gatherer<StoredObject, ?, List<StoredObject>> batches() {
        final class Batch {
            List<StoredObject> objects = new ArrayList<>();
            int bytes;
        }
        return Gatherer.ofSequential(
                Batch::new,
                (batch, object, next) -> {
                    boolean wantsMore = true;
                    if (batch.objects.size() == MAX_OBJECTS
                            || (batch.bytes + object.bytes() > MAX_BYTES && !batch.objects.isEmpty())) {
                        wantsMore = next.push(batch.objects);
                        batch.objects = new ArrayList<>();
                        batch.bytes = 0;
                    }
                    batch.objects.add(object);
                    batch.bytes += object.bytes();
                    return wantsMore;
                },
                (batch, next) -> next.push(batch.objects));
    }

    /** No record may name a main part that the backup lacks. */
    private static TokenState withoutRecordsOf(TokenState token, Set<ObjectHandle> omitted) {
        PartLedger parts = token.lifecycles().parts();
        for (ObjectHandle object : omitted) {
            parts = parts.without(object);
        }
        return token.withLifecycles(token.lifecycles().with(parts));
    }

    /** The versions with other handles, and with the deletions of their keys on hold. */
    private static VersionLedger versions(
            Collection<VersionRecord> versions, VersionLedger all, UnaryOperator<ObjectHandle> number) {
        VersionLedger some = VersionLedger.EMPTY.with(
                versions.stream().map(version -> renumbered(version, number)).toList());
        for (VersionRecord version : versions) {
            some = some.withDeletion(
                    number.apply(version.series()),
                    all.deletionOf(version.series()).map(it -> it.inEpoch(ScheduledDeletion.HELD)));
        }
        return some;
    }

    private static TokenPart select(TokenState token, List<StoredObject> objects, List<ObjectHandle> destroyed) {
        List<ObjectHandle> keys = Stream.concat(objects.stream().map(StoredObject::handle), destroyed.stream())
                .toList();
        KeyLifecycles all = token.lifecycles();
        return new TokenPart(
                objects,
                new KeyLifecycles(
                        PartLedger.EMPTY.with(only(keys, all.parts().records()).values()),
                        versions(
                                only(keys, all.versions().versions()).values(),
                                all.versions(),
                                UnaryOperator.identity()),
                        KeyStates.EMPTY.plus(
                                only(keys, all.states().records()),
                                only(destroyed, all.states().destroyed()).keySet()),
                        LimitLedger.EMPTY.plus(only(keys, all.limits().keys())),
                        DuplicatedKeys.NONE
                                .withCopied(
                                        only(keys, all.duplicates().copied()).keySet())
                                .linked(only(keys, all.duplicates().originals())),
                        DeviceLedger.EMPTY,
                        RequestLedger.EMPTY,
                        DeletedKeys.NONE,
                        all.settings(),
                        ConversionProgress.NOT_BEGUN),
                only(keys, token.usage().totals()),
                EncryptionLedger.of(TreePMap.empty(), token.encryptions().floor()));
    }

    private static <V> PSortedMap<ObjectHandle, V> only(List<ObjectHandle> keys, Map<ObjectHandle, V> all) {
        PSortedMap<ObjectHandle, V> found = TreePMap.empty();
        for (ObjectHandle key : all.isEmpty() ? List.<ObjectHandle>of() : keys) {
            V value = all.get(key);
            found = value == null ? found : found.plus(key, value);
        }
        return found;
    }

    /** Every handle in this part outside of attributes, with repetitions. Some are those of destroyed objects. */
    public Stream<ObjectHandle> handles() {
        Stream.Builder<ObjectHandle> found = Stream.builder();
        var _ = renumbered(handle -> {
            found.add(handle);
            return handle;
        });
        return found.build();
    }

    /** @param number must keep the order of handles */
    public TokenPart renumbered(UnaryOperator<ObjectHandle> number) {
        KeyStates states = lifecycles.states();
        return new TokenPart(
                objects.stream()
                        .map(it -> it.withHandle(number.apply(it.handle())))
                        .toList(),
                new KeyLifecycles(
                        PartLedger.EMPTY.with(lifecycles.parts().records().values().stream()
                                .map(it -> new PartRecord(
                                        number.apply(it.part()), number.apply(it.main()), it.isCertificate()))
                                .toList()),
                        versions(lifecycles.versions().versions().values(), lifecycles.versions(), number),
                        KeyStates.EMPTY.plus(
                                renumbered(states.records(), number),
                                states.destroyed().keySet().stream().map(number).toList()),
                        LimitLedger.EMPTY.plus(renumbered(lifecycles.limits().keys(), number)),
                        DuplicatedKeys.NONE
                                .withCopied(renumbered(lifecycles.duplicates().copied(), number)
                                        .keySet())
                                .linked(lifecycles.duplicates().originals().stream()
                                        .collect(Collectors.toMap(
                                                it -> number.apply(it.getKey()), it -> number.apply(it.getValue())))),
                        DeviceLedger.EMPTY,
                        RequestLedger.EMPTY,
                        DeletedKeys.NONE,
                        lifecycles.settings(),
                        ConversionProgress.NOT_BEGUN),
                renumbered(totals, number),
                encryptions);
    }

    private static <V> PSortedMap<ObjectHandle, V> renumbered(
            Map<ObjectHandle, V> values, UnaryOperator<ObjectHandle> number) {
        return TreePMap.from(values.entrySet().stream()
                .collect(Collectors.toMap(entry -> number.apply(entry.getKey()), Map.Entry::getValue)));
    }

    private static VersionRecord renumbered(VersionRecord it, UnaryOperator<ObjectHandle> number) {
        return new VersionRecord(
                number.apply(it.key()),
                number.apply(it.series()),
                it.number(),
                it.stage(),
                it.content(),
                it.sinceMillis(),
                it.schedule(),
                it.lastNumber());
    }

    /** The same objects in another sealed form. */
    public TokenPart withObjects(UnaryOperator<StoredObject> resealed) {
        return new TokenPart(objects.stream().map(resealed).toList(), lifecycles, totals, encryptions);
    }

    /**
     * The token with this part added. Adding it again changes nothing. Limited operations are blocked, because their
     * uses since the backup are unknown, and no count of encryptions decreases.
     */
    public TokenState addedTo(TokenState token) {
        KeyLifecycles keys = token.lifecycles()
                .withParts(lifecycles.parts().records().values())
                .withVersions(lifecycles.versions().versions().values());
        // A repeated object keeps its creator, to whom it is charged.
        List<ObjectHandle> known =
                totals.keySet().stream().filter(token.objects()::containsKey).toList();
        return token.withUsage(token.usage().withTotals(totals.minusAll(known)))
                .withObjects(objects)
                .withEncryptions(token.encryptions().atLeast(encryptions))
                .withLifecycles(keys.with(
                                lifecycles.settings().equals(KeySettings.DEFAULT)
                                        ? keys.settings()
                                        : lifecycles.settings())
                        .with(keys.versions().withDeletionsOf(lifecycles.versions()))
                        .with(keys.states()
                                .plus(
                                        lifecycles.states().records(),
                                        lifecycles.states().destroyed().keySet()))
                        .with(keys.duplicates()
                                .withCopied(lifecycles.duplicates().copied().keySet())
                                .linked(lifecycles.duplicates().originals()))
                        .with(keys.limits().plus(lifecycles.limits().restored().keys())));
    }
}
