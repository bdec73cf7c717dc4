package io.craton.hsm.core.catalog;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the objects of a token by their search terms, which have 8 bytes each. Immutable.
 *
 * @param subfolders the folders that have members, by their parents
 */
public record ObjectCatalog(Salt salt, HandleIndex byTerm, Table<Link, Boolean> subfolders) {

    /** Among the terms of an object, those of its folders follow this one, from the root on. */
    private static final long PATH = 0;

    /** The hidden terms of two folders. */
    public record Link(long parent, long child) {

        byte[] encoded() {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(parent)
                    .putLong(child)
                    .array();
        }

        static Link of(byte[] encoded) {
            ByteBuffer both = ByteBuffer.wrap(encoded);
            return new Link(both.getLong(), both.getLong());
        }
    }

    public static ObjectCatalog empty(Salt salt) {
        return new ObjectCatalog(
                salt, TokenTable.TERMS.index(), TokenTable.SUBFOLDERS.keyedBy(Link::encoded, Link::of));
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
        Table<Link, Boolean> links = subfolders;
        List<Link> left = linksOf(before);
        List<Link> entered = linksOf(after);
        for (Link link : left) {
            links = entered.contains(link)
                            || next.members(link.child()).findAny().isPresent()
                    ? links
                    : links.minus(link);
        }
        for (Link link : entered) {
            links = left.contains(link) || links.containsKey(link) ? links : links.plusNew(link, true);
        }
        return new ObjectCatalog(salt, next, links);
    }

    private List<Link> linksOf(Octets terms) {
        long[] path = numbers(terms)
                .dropWhile(it -> it != PATH)
                .skip(1)
                .map(salt::hide)
                .toArray();
        return IntStream.range(1, path.length)
                .mapToObj(i -> new Link(path[i - 1], path[i]))
                .toList();
    }

    /** The first subfolder of these folders from a position on, in an order without meaning. It is its own position. */
    public Optional<Long> subfolder(List<Long> folders, long from) {
        return folders.stream()
                .map(salt::hide)
                .flatMap(parent -> subfolders
                        .range(new Link(parent, from), new Link(parent, -1))
                        .limit(1))
                .map(it -> it.getKey().child())
                .min(Long::compareUnsigned);
    }

    /** The objects after a handle that are anywhere below a {@link #subfolder}, oldest first. */
    public Stream<ObjectHandle> below(long subfolder, ObjectHandle after) {
        return byTerm.members(subfolder, after);
    }

    /** The objects after a handle that have any of the terms, oldest first. Reads only as far as it is consumed. */
    public Stream<ObjectHandle> having(List<Long> terms, ObjectHandle after) {
        if (terms.size() == 1) {
            return byTerm.members(salt.hide(terms.getFirst()), after);
        }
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

    /** The terms of an object as it stores them. */
    public static Octets encode(LongStream terms, LongStream path) {
        long[] folders = path.toArray();
        long[] all = LongStream.concat(
                        terms,
                        folders.length == 0
                                ? LongStream.empty()
                                : LongStream.concat(LongStream.of(PATH), LongStream.of(folders)))
                .toArray();
        ByteBuffer encoded = ByteBuffer.allocate(all.length * Long.BYTES);
        encoded.asLongBuffer().put(all);
        return Octets.wrap(encoded.array());
    }

    /** The distinct terms of an object. */
    public static List<Long> decode(Octets terms) {
        return numbers(terms).filter(it -> it != PATH).boxed().distinct().toList();
    }

    private static LongStream numbers(Octets terms) {
        ByteBuffer all = ByteBuffer.wrap(terms.toByteArray());
        return IntStream.range(0, terms.length() / Long.BYTES).mapToLong(i -> all.getLong(i * Long.BYTES));
    }
}
