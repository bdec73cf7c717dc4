package io.craton.hsm.kmip.management;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.State;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Caches, for each application on this node, the attributes of destroyed objects and the digests of values. The
 * standard lets a server keep or drop the former. The oldest entries are evicted first. Thread-safe.
 */
public final class RecentObjectCache {
    private static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 512;

    private record Subject(String application, SlotId slot, String id, Tag what) {
        Subject(KmipCall call, String id, Tag what) {
            this(call.application().peer().name(), call.keys().slot(), id, what);
        }
    }

    private final LinkedHashMap<Subject, byte[]> entries = new LinkedHashMap<>();
    private int bytes;

    /** A digest confirms guesses of a value, so only a caller that can read the value gets it, and the first time is audited. */
    Optional<Ttlv> digest(KmipCall call, KmipObject object) {
        if (!object.stored().isExtractable()
                || object.stored().isSensitive()
                || !object.stored()
                        .status()
                        .validity()
                        .revealsValueAt(call.keys().time().millis())) {
            return Optional.empty();
        }
        Subject subject = new Subject(call, object.stored().uniqueId(), Tag.DIGEST);
        return get(subject).or(() -> {
            try (ObjectValue material = object.material()) {
                Ttlv digest = material.digest(call.keys().operations());
                put(subject, digest);
                return Optional.of(digest);
            } catch (Refusal refusal) {
                if (refusal.kind() == ProblemKind.UNAVAILABLE || refusal.kind() == ProblemKind.TOO_MANY_REQUESTS) {
                    throw refusal;
                }
                return Optional.empty();
            } catch (KmipError _) {
                // KMIP has no format for this type of key.
                return Optional.empty();
            }
        });
    }

    void addDestroyed(KmipCall call, KmipObject object, List<Ttlv> before) {
        Instant now = call.keys().time().instant();
        Stream<Ttlv> after = before.stream().map(it -> switch (it.tag()) {
            case STATE -> (it.is(State.COMPROMISED) ? State.DESTROYED_COMPROMISED : State.DESTROYED).item();
            case LAST_CHANGE_DATE -> Tag.LAST_CHANGE_DATE.of(now);
            case DIGEST ->
                get(new Subject(call, object.stored().uniqueId(), Tag.DIGEST)).orElse(it);
            default -> it;
        });
        put(
                new Subject(call, object.id(), Tag.ATTRIBUTES),
                Tag.ATTRIBUTES.of(Stream.concat(after, Stream.of(Tag.DESTROY_DATE.of(now)))
                        .toList()));
    }

    Optional<List<Ttlv>> destroyed(KmipCall call, String id) {
        return get(new Subject(call, id, Tag.ATTRIBUTES)).map(Ttlv::items);
    }

    /** The attributes of the application's destroyed objects, oldest first. */
    Stream<Ttlv> destroyed(KmipCall call) {
        return subjects().stream()
                .filter(it -> it.equals(new Subject(call, it.id, Tag.ATTRIBUTES)))
                .flatMap(it -> get(it).stream());
    }

    private synchronized List<Subject> subjects() {
        return List.copyOf(entries.keySet());
    }

    /** The error of an operation, with a more exact reason if its object is known to be destroyed. */
    public KmipError explained(KmipCall call, Ttlv payload, KmipError error) {
        return error.reason() == ResultReason.OBJECT_NOT_FOUND
                        && payload.find(Tag.UNIQUE_IDENTIFIER)
                                .flatMap(it -> destroyed(call, it.text()))
                                .isPresent()
                ? ResultReason.OBJECT_DESTROYED.because("The object has been destroyed.")
                : error;
    }

    private synchronized Optional<Ttlv> get(Subject subject) {
        return Optional.ofNullable(entries.get(subject)).map(TtlvCodec::decode);
    }

    private synchronized void put(Subject subject, Ttlv value) {
        byte[] encoded = TtlvCodec.encode(value);
        byte[] before = entries.put(subject, encoded);
        bytes += before == null ? ENTRY_BYTES + encoded.length : encoded.length - before.length;
        while (bytes > MAX_BYTES) {
            bytes -= ENTRY_BYTES + entries.pollFirstEntry().getValue().length;
        }
    }
}
