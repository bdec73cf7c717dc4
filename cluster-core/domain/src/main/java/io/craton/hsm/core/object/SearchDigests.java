package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.ObjectCatalog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The short digests by which objects are indexed. Different values can have the same term, so a search checks the
 * objects that it finds.
 */
public final class SearchDigests {
    /** The ordinal is part of stored terms. */
    private enum Kind {
        ID,
        LABEL,
        PUBLIC_KEY,
        TRUSTED,
        UNWRAPPING,
        CLASS,
        /** A label without the suffix of a version. */
        STEM,
        /** A unique ID or a term of the metadata. */
        METADATA,
        SUBJECT,
        KEY_UID,
        PERMANENT_NAME,
        ALIAS_TARGET,
        /** A label with capital letters, in lower case. */
        LOWER_CASE,
        /** The fingerprint of the value of a secret key. */
        VALUE,
        /** The start of the name of a secret's current version, up to a slash. */
        FOLDER,
        /** The same, up to its last slash. */
        PARENT,
        /** A part of the current version of a key. */
        CURRENT_KEY,
        ALIAS
    }

    /** The levels of folders that have terms. A list of a deeper folder reads its ancestor. */
    private static final int MAX_FOLDERS = 8;

    /** Of the terms of one object: one of each kind, and those of its folders and its metadata. */
    public static final int MAX_BYTES =
            Long.BYTES * (Kind.values().length + MAX_FOLDERS + 1 + ObjectMetadata.MAX_TERMS);

    public static final long CURRENT_KEY = term(Kind.CURRENT_KEY, 0, Octets.EMPTY);

    public static final long ALIAS = term(Kind.ALIAS, 0, Octets.EMPTY);

    private SearchDigests() {}

    /**
     * The terms that are stored with an object.
     *
     * @param blind a keyed hash for a private object, whose label must not be guessable without the token's data key
     */
    public static Octets of(Attributes object, LongUnaryOperator blind) {
        return of(object, Optional.empty(), blind);
    }

    /** @param fingerprint of the value of a secret key */
    public static Octets of(Attributes object, Optional<Octets> fingerprint, LongUnaryOperator blind) {
        Stream<Long> stem = value(object, AttributeType.LABEL)
                .filter(label -> !VersionLabels.stemOf(label).equals(label))
                .map(label -> ofStem(NameKind.of(object), VersionLabels.stemOf(label)))
                .stream();
        Stream<Long> lowerCase = value(object, AttributeType.LABEL)
                .filter(label -> !label.toLowerCase().equals(label))
                .map(label -> term(Kind.LOWER_CASE, 0, label.toLowerCase()))
                .stream();
        List<Long> path = value(object, AttributeType.LABEL)
                .filter(_ -> NameKind.of(object) == NameKind.SECRET && !VersionLabels.hasSuffix(object))
                .map(SearchDigests::ofPath)
                .orElse(List.of());
        LongStream terms = Stream.of(
                        choices(object, false).stream().flatMap(List::stream),
                        stem,
                        lowerCase,
                        ofLists(object, path),
                        fingerprint.map(SearchDigests::ofValue).stream(),
                        ObjectMetadata.of(object).terms().stream().map(SearchDigests::ofMetadata))
                .flatMap(Function.identity())
                .mapToLong(blind::applyAsLong);
        return ObjectCatalog.encode(terms, path.stream().mapToLong(blind::applyAsLong));
    }

    private static Stream<Long> ofLists(Attributes object, List<Long> path) {
        if (object.has(AttributeType.VENDOR_ALIAS_OF)) {
            return Stream.of(ALIAS);
        }
        if (!path.isEmpty()) {
            return ofChildren(object.bytes(AttributeType.LABEL).orElseThrow()).stream();
        }
        return object.objectClass().filter(ObjectClass::isKey).isPresent() && !VersionLabels.hasSuffix(object)
                ? Stream.of(CURRENT_KEY)
                : Stream.empty();
    }

    /** The ways to search for a template, the most selective first. Every match has a term of each of these lists. */
    public static List<List<Long>> choices(Attributes wanted) {
        return choices(wanted, VersionLabels.namesVersion(wanted));
    }

    /** @param anyVersion whether the label also finds the objects that have it with a suffix */
    private static List<List<Long>> choices(Attributes wanted, boolean anyVersion) {
        List<List<Long>> choices = new ArrayList<>();
        Optional<ObjectClass> objectClass = wanted.objectClass();
        value(wanted, AttributeType.UNIQUE_ID)
                .ifPresent(it -> choices.add(List.of(ofMetadata(ObjectMetadata.term(it)))));
        value(wanted, AttributeType.VENDOR_KEY_UID).ifPresent(it -> choices.add(List.of(term(Kind.KEY_UID, 0, it))));
        value(wanted, AttributeType.VENDOR_PERMANENT_NAME)
                .ifPresent(it -> choices.add(List.of(term(Kind.PERMANENT_NAME, 0, it))));
        value(wanted, AttributeType.VENDOR_ALIAS_OF)
                .ifPresent(it -> choices.add(List.of(term(Kind.ALIAS_TARGET, 0, it))));
        value(wanted, AttributeType.ID).ifPresent(it -> choices.add(List.of(term(Kind.ID, 0, it))));
        value(wanted, AttributeType.LABEL)
                .ifPresent(it -> choices.add(
                        anyVersion
                                ? List.of(term(Kind.LABEL, 0, it), ofStem(NameKind.KEY, it))
                                : List.of(term(Kind.LABEL, 0, it))));
        value(wanted, AttributeType.PUBLIC_KEY_INFO)
                .ifPresent(info -> choices.add(objectClass
                        .map(Stream::of)
                        .orElseGet(() -> Stream.of(ObjectClass.values()))
                        .map(it -> ofPublicKey(it, info))
                        .toList()));
        if (objectClass.equals(Optional.of(ObjectClass.CERTIFICATE))) {
            value(wanted, AttributeType.SUBJECT).ifPresent(it -> choices.add(List.of(term(Kind.SUBJECT, 0, it))));
        }
        if (wanted.flag(AttributeType.TRUSTED)) {
            choices.add(List.of(term(Kind.TRUSTED, 0, Octets.EMPTY)));
        }
        if (wanted.flag(AttributeType.UNWRAP) && objectClass.equals(Optional.of(ObjectClass.PRIVATE_KEY))) {
            choices.add(List.of(term(Kind.UNWRAPPING, 0, Octets.EMPTY)));
        }
        wanted.bytes(AttributeType.LABEL)
                .filter(Octets::isEmpty)
                .ifPresent(it -> choices.add(List.of(term(Kind.LABEL, 0, it))));
        wanted.bytes(AttributeType.ID)
                .filter(Octets::isEmpty)
                .ifPresent(it -> choices.add(List.of(term(Kind.ID, 0, it))));
        objectClass.ifPresent(it -> choices.add(List.of(ofClass(it))));
        return choices;
    }

    /** The terms of the objects that have a label, with or without the suffix of a version, or as their permanent name. */
    public static List<Long> ofKeyName(NameKind kind, Octets name) {
        return List.of(term(Kind.LABEL, 0, name), ofStem(kind, name), term(Kind.PERMANENT_NAME, 0, name));
    }

    public static long ofClass(ObjectClass objectClass) {
        return term(Kind.CLASS, objectClass.id(), Octets.EMPTY);
    }

    /** The terms of the folders of a secret with this name, from the root on. */
    public static List<Long> ofPath(Octets name) {
        return folderEnds(name)
                .limit(MAX_FOLDERS + 1L)
                .mapToObj(end -> ofStart(Kind.FOLDER, name, end))
                .toList();
    }

    /** The term of the secrets that are directly in the folder of this name. Empty if that is too deep for the index. */
    public static Optional<Long> ofChildren(Octets name) {
        int[] ends = folderEnds(name).toArray();
        return ends.length > MAX_FOLDERS
                ? Optional.empty()
                : Optional.of(ofStart(Kind.PARENT, name, ends[ends.length - 1]));
    }

    private static IntStream folderEnds(Octets name) {
        return IntStream.rangeClosed(0, name.length()).filter(end -> end == 0 || name.at(end - 1) == '/');
    }

    private static long ofStart(Kind kind, Octets name, int end) {
        return term(kind, 0, Octets.copyOf(name.toByteArray(), 0, end));
    }

    public static long ofValue(Octets fingerprint) {
        return term(Kind.VALUE, 0, fingerprint);
    }

    /** The terms of the objects that have a label in any case. */
    public static List<Long> ofAnyCase(Octets label) {
        return List.of(term(Kind.LABEL, 0, label.toLowerCase()), term(Kind.LOWER_CASE, 0, label.toLowerCase()));
    }

    /** Includes the kind, so that the many versions of a secret do not hide a key with its name. */
    private static long ofStem(NameKind kind, Octets stem) {
        return term(Kind.STEM, kind.ordinal(), stem);
    }

    /** The terms of a value that may be a label, a unique ID or a name in the metadata. */
    public static List<Long> ofName(Octets name) {
        return List.of(term(Kind.LABEL, 0, name), ofMetadata(ObjectMetadata.term(name)));
    }

    /** The terms by which a lookup that would find this object has found other objects so far. */
    public static Stream<Long> ofNamesakes(Attributes object) {
        return Stream.of(
                        value(object, AttributeType.LABEL).map(SearchDigests::ofName),
                        value(object, AttributeType.LABEL).map(SearchDigests::ofAnyCase),
                        value(object, AttributeType.ID).map(it -> List.of(term(Kind.ID, 0, it))),
                        value(object, AttributeType.VENDOR_KEY_UID)
                                .map(it -> List.of(term(Kind.KEY_UID, 0, it), ofMetadata(ObjectMetadata.term(it)))),
                        value(object, AttributeType.VENDOR_PERMANENT_NAME)
                                .map(it -> List.of(term(Kind.PERMANENT_NAME, 0, it), term(Kind.LABEL, 0, it))),
                        Optional.of(ObjectMetadata.of(object).terms().stream()
                                .map(SearchDigests::ofMetadata)
                                .toList()))
                .flatMap(Optional::stream)
                .flatMap(List::stream);
    }

    /** Includes the class, because anyone can create many public keys with the value of one private key. */
    public static long ofPublicKey(ObjectClass objectClass, Octets info) {
        return term(Kind.PUBLIC_KEY, objectClass.id(), info);
    }

    /** Applications choose these numbers, so they must not pass for terms of another kind. */
    private static long ofMetadata(long chosen) {
        return term(Kind.METADATA, chosen, Octets.EMPTY);
    }

    private static Optional<Octets> value(Attributes attributes, AttributeType type) {
        return attributes.bytes(type).filter(it -> !it.isEmpty());
    }

    private static long term(Kind kind, long number, Octets value) {
        return ObjectMetadata.term(Octets.wrap(ByteBuffer.allocate(1 + Long.BYTES + value.length())
                .put((byte) kind.ordinal())
                .putLong(number)
                .put(value.toByteArray())
                .array()));
    }
}
