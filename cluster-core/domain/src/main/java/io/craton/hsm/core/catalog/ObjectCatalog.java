package io.craton.hsm.core.catalog;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the objects of a token by their search terms, which have 8 bytes each. Immutable. */
public record ObjectCatalog(Salt salt, HandleIndex byTerm) {
    public static ObjectCatalog empty(Salt salt) {
        return new ObjectCatalog(salt, TokenTable.TERMS.index());
    }

    /** Replaces the terms of an object. One that does not exist has none. */
    public ObjectCatalog with(ObjectHandle object, Octets before, Octets after) {
        List<Long> had = decode(before);
        List<Long> has = decode(after);
        HandleIndex next = byTerm;
        for (long term : had) {
            next = has.contains(term) ? next : next.minus(salt.hide(term), object);
        }
        for (long term : has) {
            next = had.contains(term) ? next : next.plus(salt.hide(term), object);
        }
        return new ObjectCatalog(salt, next);
    }

    /** The objects after a handle that have any of the terms, oldest first. Reads only as far as it is consumed. */
    public Stream<ObjectHandle> having(List<Long> terms, ObjectHandle after) {
        TreeMap<ObjectHandle, Iterator<ObjectHandle>> heads = new TreeMap<>();
        terms.forEach(term -> advance(byTerm.members(salt.hide(term), after).iterator(), heads));
        return Stream.iterate(heads.pollFirstEntry(), Objects::nonNull, last -> {
                    advance(last.getValue(), heads);
                    return heads.pollFirstEntry();
                })
                .map(Map.Entry::getKey);
    }

    /** Skips the objects that another term has found too. */
    private static void advance(Iterator<ObjectHandle> rest, Map<ObjectHandle, Iterator<ObjectHandle>> heads) {
        while (rest.hasNext()) {
            if (heads.putIfAbsent(rest.next(), rest) == null) {
                return;
            }
        }
    }

    /** The distinct terms of an object. */
    public static List<Long> decode(Octets terms) {
        ByteBuffer all = ByteBuffer.wrap(terms.toByteArray());
        return IntStream.range(0, terms.length() / Long.BYTES)
                .mapToObj(i -> all.getLong(i * Long.BYTES))
                .distinct()
                .toList();
    }
}
