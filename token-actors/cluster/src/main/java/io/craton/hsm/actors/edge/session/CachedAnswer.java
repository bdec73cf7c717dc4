package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The answer to a lookup in the form in which it is cached. It shares the attributes of the cached object that came with
 * it, and therefore has the handle of that object among its marks.
 */
final class CachedAnswer {
    /** The heap for a question, a key, a version and a part without attributes, and for a status with its constraints. */
    private static final int QUESTION_BYTES = 96;

    private static final int KEY_BYTES = 128;
    private static final int VERSION_BYTES = 288;
    private static final int PART_BYTES = 56;
    private static final int STATUS_BYTES = 512;

    /** That of most keys. */
    private static final KeyStatus UNRESTRICTED = new KeyStatus(true, StateRecord.NONE, KeyValidity.UNRESTRICTED);

    /** Keeps the differences between times in range. */
    private static final long MAX_VALID_MILLIS = TimeUnit.DAYS.toMillis(3_650);

    private final Attributes shared;
    private final KeyQuestion.Answer answer;
    private final long[] marks;
    private final long expiresNanos;
    private long bytes = QUESTION_BYTES;

    /** @param askedNanos the time before the request was sent */
    CachedAnswer(TokenReply.LookedUp reply, EdgeObject object, long askedNanos) {
        this.shared = object.attributes();
        this.answer = switch (reply.answer()) {
            case KeyQuestion.Found(Key key) -> new KeyQuestion.Found(compact(key));
            case KeyQuestion.Searched(SearchPage page) -> new KeyQuestion.Searched(compact(page));
            case KeyQuestion.Answer other -> throw new IllegalArgumentException("not the answer to a lookup: " + other);
        };
        this.marks = LongStream.concat(
                        reply.marks().stream().mapToLong(Long::longValue),
                        LongStream.of(reply.object().object().value()))
                .distinct()
                .toArray();
        this.expiresNanos = askedNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(reply.validMillis(), MAX_VALID_MILLIS));
    }

    KeyQuestion.Answer answer() {
        return answer;
    }

    long[] marks() {
        return marks;
    }

    long expiresNanos() {
        return expiresNanos;
    }

    /** An estimate of the heap that it does not share. A name is about as long as the label that it has found. */
    long bytes() {
        return bytes + shared.bytes(AttributeType.LABEL).map(Octets::length).orElse(0);
    }

    private SearchPage compact(SearchPage page) {
        List<SearchPage.Hit> hits = page.hits().stream()
                .map(it -> new SearchPage.Hit(
                        compact(it.key()),
                        compact(it.attributes()),
                        compact(it.status()),
                        it.createdMillis(),
                        it.isFetched()))
                .toList();
        return new SearchPage(hits, page.reached(), page.isLast());
    }

    private Key compact(Key key) {
        bytes += KEY_BYTES;
        List<Key.Version> versions = key.versions().stream().map(this::compact).toList();
        return new Key(key.id(), versions, key.selected(), key.schedule(), key.deletion());
    }

    private Key.Version compact(Key.Version version) {
        bytes += VERSION_BYTES + (long) version.parts().size() * PART_BYTES;
        return new Key.Version(
                version.number(),
                version.stage(),
                version.content(),
                version.sinceMillis(),
                version.parts().stream()
                        .map(part -> part.with(compact(part.attributes())))
                        .toList(),
                version.state(),
                compact(version.status()),
                version.totals(),
                version.hasCopies(),
                version.isInBackup(),
                version.dependencies());
    }

    private KeyStatus compact(KeyStatus status) {
        if (status.equals(UNRESTRICTED)) {
            return UNRESTRICTED;
        }
        bytes += STATUS_BYTES;
        return status;
    }

    private Attributes compact(Attributes attributes) {
        if (attributes.equals(shared)) {
            return shared;
        }
        bytes += Footprint.bytesOf(attributes);
        return attributes;
    }
}
