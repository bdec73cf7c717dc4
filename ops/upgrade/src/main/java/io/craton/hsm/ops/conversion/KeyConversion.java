package io.craton.hsm.ops.conversion;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.rules.TokenConversion;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts the keys of a token that version 1.0.0 has stored or backed up (docs/internals/conversion.md). Converting them again
 * changes nothing. Pure.
 */
public final class KeyConversion implements TokenConversion {
    /** What one step reads and writes. */
    private static final int MAX_READ = 2_048;

    private static final int MAX_WRITTEN = TokenLimits.MAX_OBJECTS_AT_ONCE;
    private static final int MAX_WRITTEN_BYTES = 256 * 1024;
    private static final ObjectHandle START = ConversionProgress.NOT_BEGUN.reached();

    /** The ordinals are persisted. */
    private enum Stage {
        PUBLIC_OBJECTS,
        PRIVATE_OBJECTS,
        /** The oldest copy takes the place of an original that was destroyed. */
        ORPHANS,
        /** No copy follows the record of a destroyed key any more. */
        DESTROYED_ORIGINALS
    }

    @Override
    public boolean isDue(TokenState state) {
        ConversionProgress progress = state.lifecycles().conversion();
        return !progress.isDone()
                && state.identity().isPresent()
                && (stageOf(progress) != Stage.PRIVATE_OBJECTS || state.hasDataKey());
    }

    @Override
    public List<TokenEvent> next(TokenKeys keys) {
        TokenState state = keys.state();
        ConversionProgress progress = state.lifecycles().conversion();
        DuplicatedKeys duplicates = state.lifecycles().duplicates();
        return switch (stageOf(progress)) {
            case PUBLIC_OBJECTS -> objects(keys, progress, false);
            case PRIVATE_OBJECTS -> objects(keys, progress, true);
            case ORPHANS -> replaced(state, progress, duplicates.originals().after(progress.reached()));
            case DESTROYED_ORIGINALS ->
                replaced(
                        state,
                        progress,
                        duplicates.copied().after(progress.reached()).map(it -> Map.entry(it.getKey(), it.getKey())));
        };
    }

    private static Stage stageOf(ConversionProgress progress) {
        return List.of(Stage.values()).get(progress.stage());
    }

    private static List<TokenEvent> objects(TokenKeys keys, ConversionProgress progress, boolean arePrivate) {
        TokenState state = keys.state();
        int count = arePrivate
                ? state.counts().privateObjects()
                : state.objects().size() - state.counts().privateObjects();
        Iterator<StoredObject> rest = state.objects()
                .after(progress.reached())
                .map(Map.Entry::getValue)
                .limit(count == 0 ? 0 : Long.MAX_VALUE)
                .iterator();
        List<TokenEvent> events = new ArrayList<>();
        List<StoredObject> written = new ArrayList<>();
        StandInConversion standIns = new StandInConversion(keys);
        ObjectHandle reached = progress.reached();
        long bytes = 0;
        for (int read = 0;
                rest.hasNext()
                        && read < MAX_READ
                        && events.size() + standIns.events().size() + written.size() < MAX_WRITTEN
                        && bytes < MAX_WRITTEN_BYTES;
                read++) {
            StoredObject object = rest.next();
            reached = object.handle();
            if (object.isPrivate() == arePrivate) {
                Attributes attributes = keys.reader().read(object).orElseThrow();
                Optional<TokenEvent> link = link(reached, attributes);
                Optional<StoredObject> converted = standIns.convert(
                                reached, link.isPresent() ? KeyCopies.unlinked(attributes) : attributes)
                        .map(it -> it.equals(attributes)
                                ? keys.reader().indexed(object)
                                : keys.reader().withAttributes(object, it))
                        .filter(it -> !it.attributes().equals(object.attributes())
                                || !it.terms().equals(object.terms()));
                converted.ifPresent(written::add);
                bytes += converted.map(StoredObject::bytes).orElse(0);
                link.ifPresent(events::add);
                authoredSchedule(state, reached).ifPresent(events::add);
                indexedExpiry(state, reached).ifPresent(events::add);
            }
        }
        events.addAll(standIns.events());
        events.add(new TokenEvent.Converted(advanced(progress, reached, rest.hasNext()), List.copyOf(written)));
        return events;
    }

    /** A copy of version 1.0.0 lists the handles of all its ancestors, the oldest first. */
    private static Optional<TokenEvent> link(ObjectHandle copy, Attributes attributes) {
        LongBuffer listed = ByteBuffer.wrap(attributes
                        .bytes(AttributeType.VENDOR_COPY_OF)
                        .orElse(Octets.EMPTY)
                        .toByteArray())
                .asLongBuffer();
        List<ObjectHandle> ancestors = IntStream.range(0, listed.limit())
                .mapToObj(i -> new ObjectHandle(listed.get(i)))
                .filter(it -> it.value() > 0 && it.compareTo(copy) < 0)
                .toList();
        return ancestors.stream()
                .findFirst()
                .map(original -> new TokenEvent.CopyLinked(copy, original, ancestors.subList(1, ancestors.size())));
    }

    /** Applications could set only schedules with the longest overlap. One of seven days counts as not chosen. */
    private static Optional<TokenEvent> authoredSchedule(TokenState state, ObjectHandle key) {
        return state.lifecycles()
                .versions()
                .of(key)
                .flatMap(version -> version.schedule()
                        .filter(it -> it.author().isEmpty() && it.overlapMillis() != RotationSchedule.MAX_MILLIS)
                        .map(it -> new RotationSchedule(
                                it.everyMillis(),
                                it.overlapMillis(),
                                it.overlapMillis() != Overlap.DEFAULT.millis(),
                                it.isStaged(),
                                it.dueMillis(),
                                Optional.of(new KeyUser("", true))))
                        .map(it -> new TokenEvent.KeyRotated(
                                List.of(), List.of(version.with(Optional.of(it))), Optional.empty())));
    }

    /** Version 1.0.0 kept expired values, and had no index of them. */
    private static Optional<TokenEvent> indexedExpiry(TokenState state, ObjectHandle key) {
        Constraints constraints = state.lifecycles().states().of(key).constraints();
        return constraints
                .valueExpiry()
                .map(_ -> new TokenEvent.ConstraintsChanged(
                        List.of(new TokenEvent.ConstraintsChanged.Entry(key, constraints)), false));
    }

    /** @param originals by the position of the stage */
    private static List<TokenEvent> replaced(
            TokenState state, ConversionProgress progress, Stream<Map.Entry<ObjectHandle, ObjectHandle>> originals) {
        List<Map.Entry<ObjectHandle, ObjectHandle>> some =
                originals.limit(MAX_WRITTEN).toList();
        ObjectHandle reached = some.isEmpty() ? START : some.getLast().getKey();
        return Stream.<TokenEvent>concat(
                        some.stream()
                                .map(Map.Entry::getValue)
                                .distinct()
                                .filter(it -> !state.objects().containsKey(it))
                                .map(TokenEvent.OriginalReplaced::new),
                        Stream.of(new TokenEvent.Converted(
                                advanced(progress, reached, some.size() == MAX_WRITTEN), List.of())))
                .toList();
    }

    private static ConversionProgress advanced(ConversionProgress progress, ObjectHandle reached, boolean hasMore) {
        if (hasMore) {
            return new ConversionProgress(progress.stage(), reached);
        }
        return progress.stage() + 1 == Stage.values().length
                ? ConversionProgress.DONE
                : new ConversionProgress(progress.stage() + 1, START);
    }
}
