package io.craton.hsm.kmip.object;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps the index of an instance when others are deleted (KMIP 1.4, section 2.1.1). An attribute has a note with the indexes of its
 * instances only if they have a gap. Later instances continue after the last one.
 */
final class AttributeIndexes {
    private static final Tag NOTE = Tag.ATTRIBUTE_INDEX;

    private AttributeIndexes() {}

    static List<Integer> of(List<Ttlv> recorded, AttributeName name, int count) {
        List<Integer> indexes = new ArrayList<>(recorded.stream()
                .filter(it -> isOf(it, name))
                .findFirst()
                .map(AttributeIndexes::parse)
                .orElse(List.of()));
        while (indexes.size() < count) {
            indexes.add(indexes.isEmpty() ? 0 : indexes.getLast() + 1);
        }
        return indexes.subList(0, count);
    }

    /** Updates the note after one instance of an attribute was removed. */
    static void remove(List<Ttlv> recorded, AttributeName name, int count, int position) {
        List<Integer> indexes = of(recorded, name, count);
        indexes.remove(position);
        recorded.removeIf(it -> isOf(it, name));
        if (!indexes.isEmpty() && indexes.getLast() >= indexes.size()) {
            ByteBuffer bytes = ByteBuffer.allocate(indexes.size() * Integer.BYTES);
            indexes.forEach(bytes::putInt);
            recorded.add(NOTE.of(name.write(ProtocolVersion.V2_1), Tag.ATTRIBUTE_VALUE.of(bytes.array())));
        }
    }

    /** @throws KmipError if the note is malformed */
    static List<Integer> parse(Ttlv note) {
        AttributeName.read(note.get(Tag.ATTRIBUTE_REFERENCE));
        IntBuffer indexes =
                ByteBuffer.wrap(note.get(Tag.ATTRIBUTE_VALUE).bytes()).asIntBuffer();
        return IntStream.range(0, indexes.limit()).mapToObj(indexes::get).toList();
    }

    private static boolean isOf(Ttlv item, AttributeName name) {
        return item.is(NOTE)
                && AttributeName.read(item.get(Tag.ATTRIBUTE_REFERENCE)).equals(name);
    }
}
