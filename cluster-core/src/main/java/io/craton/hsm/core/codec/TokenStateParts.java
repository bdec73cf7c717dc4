package io.craton.hsm.core.codec;

import com.google.protobuf.CodedInputStream;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UsageLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The snapshot format of a {@link TokenState} in parts, so that the bytes of all objects are never in memory at once.
 * Each part is a {@link TokenStateProto} with some of the fields, and their concatenation is the format of {@link
 * TokenStateCodec}. Decoding performs the same checks. Stateless.
 */
public final class TokenStateParts {
    /** Target size of a part. A single object may be larger. */
    static final int PART_BYTES = 1 << 20;

    /** Handle, uid and framing of an object. */
    private static final int OVERHEAD_BYTES = 48;

    private static final String WHAT = "part of a token state";

    private TokenStateParts() {}

    /**
     * Returns at least one part. Parts with objects are encoded on demand.
     *
     * @throws IllegalArgumentException from this method or a supplier if the state could not be decoded again, which is
     *     a bug in the caller
     */
    public static List<Supplier<byte[]>> encode(TokenState state) {
        List<List<StoredObject>> objects = cut(state.objects().values());
        List<List<ObjectHandle>> statistics = cut(state.usage());
        boolean hasManyStatistics = statistics.size() > 1;
        List<byte[]> others = cut(Check.readable(
                TokenStateCodec.withoutObjects(
                                state,
                                hasManyStatistics
                                        ? List.of()
                                        : state.usage().totals().keySet())
                        .build(),
                proto -> TokenStateCodec.fromProto(proto, state.objects()),
                RecordLimits.MAX_STATE_BYTES,
                WHAT));
        if (others.size() == 1 && objects.size() <= 1 && !hasManyStatistics) {
            return List.of(() -> TokenStateCodec.encode(state));
        }
        List<Supplier<byte[]>> parts = new ArrayList<>();
        others.forEach(part -> parts.add(part::clone));
        objects.forEach(some -> parts.add(() -> encode(some)));
        if (hasManyStatistics) {
            statistics.forEach(
                    keys -> parts.add(() -> UsageRecords.writeKeys(state.usage(), keys, TokenStateProto.newBuilder())
                            .build()
                            .toByteArray()));
        }
        return parts;
    }

    private static byte[] encode(List<StoredObject> objects) {
        return Check.readable(
                TokenStateProto.newBuilder()
                        .addAllObjects(SharedRecords.writeObjects(objects))
                        .build(),
                part -> objects(TreePMap.empty(), part),
                RecordLimits.MAX_PART_BYTES,
                WHAT);
    }

    /** Reads each part once, in order. */
    public static TokenState decode(List<Supplier<byte[]>> parts) {
        TokenStateProto.Builder others = TokenStateProto.newBuilder();
        PSortedMap<ObjectHandle, StoredObject> objects = TreePMap.empty();
        for (Supplier<byte[]> part : parts) {
            TokenStateProto proto =
                    Check.parse(TokenStateProto.parser(), part.get(), RecordLimits.MAX_PART_BYTES, WHAT);
            objects = objects(objects, proto);
            others.mergeFrom(proto).clearObjects();
        }
        return TokenStateCodec.fromProto(others.build(), objects);
    }

    private static PSortedMap<ObjectHandle, StoredObject> objects(
            PSortedMap<ObjectHandle, StoredObject> before, TokenStateProto part) {
        return SharedRecords.readObjects(before, part.getObjectsList(), TokenLimits.MAX_OBJECTS);
    }

    private static List<List<StoredObject>> cut(Collection<StoredObject> objects) {
        List<List<StoredObject>> parts = new ArrayList<>();
        int room = 0;
        for (StoredObject object : objects) {
            int bytes = OVERHEAD_BYTES + object.bytes();
            if (bytes > room) {
                parts.add(new ArrayList<>());
                room = PART_BYTES;
            }
            parts.getLast().add(object);
            room -= bytes;
        }
        return parts;
    }

    private static List<List<ObjectHandle>> cut(UsageLedger usage) {
        List<List<ObjectHandle>> parts = new ArrayList<>();
        int room = 0;
        for (ObjectHandle key : usage.totals().keySet()) {
            int bytes = UsageRecords.maxBytes(usage.of(key));
            if (bytes > room) {
                parts.add(new ArrayList<>());
                room = PART_BYTES;
            }
            parts.getLast().add(key);
            room -= bytes;
        }
        return parts;
    }

    /** Splits a message at field boundaries. */
    private static List<byte[]> cut(byte[] message) {
        List<byte[]> parts = new ArrayList<>();
        CodedInputStream fields = CodedInputStream.newInstance(message);
        int begin = 0;
        int end = 0;
        try {
            while (!fields.isAtEnd()) {
                fields.skipField(fields.readTag());
                if (fields.getTotalBytesRead() - begin > PART_BYTES && end > begin) {
                    parts.add(Arrays.copyOfRange(message, begin, end));
                    begin = end;
                }
                end = fields.getTotalBytesRead();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a message that was written here does not parse", e);
        }
        parts.add(Arrays.copyOfRange(message, begin, end));
        return parts;
    }
}
