package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the names that a requester sees. It reads at most one object for each, whatever else the token has. Not thread-safe. */
final class NameLists {

    /** What one page reads, while lease renewals wait. */
    private static final int MAX_READ = 1_024;

    /** Of the objects whose names are cached. */
    private static final int MAX_CACHED = 16 * MAX_READ;

    private static final int MAX_CHARS = 128 * 1024;

    private final KeyAccess access;
    private final TokenKeys keys;
    private final String folder;
    private final Optional<NameCache> cache;
    private final List<String> names = new ArrayList<>();

    private int read;
    private int cached;
    private int chars;

    /** Its group is 0 for the objects directly in the folder, and otherwise the subfolder. */
    private HandleIndex.Entry reached;

    private NameLists(KeyAccess access, KeyQuestion.ListNames asked) {
        this.access = access;
        this.keys = access.keys();
        this.folder = asked.folder();
        this.cache = keys.reader().names().filter(_ -> access.seesAllSharedObjects());
        this.reached = asked.after();
    }

    static NamePage page(KeyAccess access, KeyQuestion.ListNames asked) {
        NameLists list = new NameLists(access, asked);
        boolean isLast = asked.kind() == NameKind.KEY ? list.readKeys() : list.readFolder();
        return new NamePage(List.copyOf(list.names), Optional.of(list.reached).filter(_ -> !isLast));
    }

    private boolean readKeys() {
        return readAll(
                cache.map(it -> it.keys(keys.reader(), reached.member()))
                        .orElseGet(() -> candidates(access.narrowed(List.of(SearchDigests.CURRENT_KEY)))),
                NameKind.KEY);
    }

    private boolean readFolder() {
        Octets name = Octets.utf8(folder);
        List<Long> own = List.of(SearchDigests.ofPath(name).getLast());
        Optional<Long> children = SearchDigests.ofChildren(name);
        if (children.isEmpty()) {
            return readAll(candidates(own), NameKind.SECRET);
        }
        if (reached.group() == 0 && !readAll(candidates(List.of(children.get())), NameKind.SECRET)) {
            return false;
        }
        List<Long> parents = keys.reader().storedForms(own);
        ObjectCatalog catalog = keys.state().catalog();
        for (Optional<Long> next = catalog.subfolder(parents, reached.group());
                next.isPresent();
                next = catalog.subfolder(parents, reached.group())) {
            long subfolder = next.get();
            if (subfolder != reached.group()) {
                reached = new HandleIndex.Entry(subfolder, TokenKeys.START);
            }
            if (!readSubfolder()) {
                return false;
            }
            reached = new HandleIndex.Entry(subfolder + 1, TokenKeys.START);
        }
        return true;
    }

    private Stream<ObjectHandle> candidates(List<Long> terms) {
        return keys.reader().candidates(terms, reached.member());
    }

    /** Returns false if the page is full first. */
    private boolean readAll(Stream<ObjectHandle> objects, NameKind kind) {
        for (Iterator<ObjectHandle> rest = objects.iterator(); rest.hasNext(); ) {
            if (isFull()) {
                return false;
            }
            add(kind == NameKind.KEY ? nextName(rest, kind) : inFolder(nextName(rest, kind)));
        }
        return true;
    }

    /** One secret that the requester sees is enough. Returns false if the page is full first. */
    private boolean readSubfolder() {
        for (Iterator<ObjectHandle> rest = keys.state()
                        .catalog()
                        .below(reached.group(), reached.member())
                        .iterator();
                rest.hasNext(); ) {
            if (isFull()) {
                return false;
            }
            Optional<Part> secret = read(next(rest));
            String name = inFolder(secret.map(this::nameOfSecret).orElse(""));
            if (!name.isEmpty() && secret.filter(access::sees).isPresent()) {
                add(name);
                return true;
            }
            if (!name.isEmpty() && !access.policy().maySelectBelow(keys.state().slot(), Octets.utf8(folder + name))) {
                return true;
            }
        }
        return true;
    }

    private boolean isFull() {
        return read >= MAX_READ || cached >= MAX_CACHED || chars >= MAX_CHARS;
    }

    private ObjectHandle next(Iterator<ObjectHandle> objects) {
        reached = new HandleIndex.Entry(reached.group(), objects.next());
        return reached.member();
    }

    private Optional<Part> read(ObjectHandle object) {
        read++;
        return keys.part(object);
    }

    /** The name that the next object adds to a list of this kind; empty for none. */
    private String nextName(Iterator<ObjectHandle> objects, NameKind kind) {
        ObjectHandle handle = next(objects);
        String known = cache.flatMap(it -> it.nameOf(handle, kind)).orElse(null);
        if (known != null) {
            cached++;
            return known;
        }
        Part object = read(handle).filter(access::sees).orElse(null);
        if (object == null) {
            return "";
        }
        String name = kind == NameKind.KEY ? nameOfKey(object) : nameOfSecret(object);
        // The name of a key without a label is that of a certificate, which can change by itself.
        if (object.kind() == kind
                && Owner.isShared(object.attributes())
                && !object.label().isEmpty()) {
            cache.ifPresent(
                    it -> it.put(handle, kind, name, object.is(ObjectClass.PUBLIC_KEY) ? keys.mainOf(handle) : handle));
        }
        return name;
    }

    private void add(String name) {
        if (!name.isEmpty()) {
            names.add(name);
            chars += name.length();
        }
    }

    /** Empty unless the object is the main part of a key's current version, as far as the requester sees that. */
    private String nameOfKey(Part object) {
        ObjectHandle main = object.is(ObjectClass.PUBLIC_KEY) ? keys.mainOf(object.handle()) : object.handle();
        if (!object.isKey() || !isCurrent(object) || (!main.equals(object.handle()) && access.sees(main))) {
            return "";
        }
        // Only an imported key can lack its value, which saves reading the ledger for the others.
        if (!object.isGenerated() && !keys.hasValue(object.handle())) {
            return "";
        }
        if (!object.label().isEmpty()) {
            return object.attributes().text(AttributeType.LABEL);
        }
        // Java gives only the certificate a label.
        return keys.partsOf(main).stream()
                .flatMap(part -> keys.part(part).stream())
                .filter(part -> !part.label().isEmpty() && access.sees(part))
                .map(part -> part.attributes().text(AttributeType.LABEL))
                .findFirst()
                .orElse("");
    }

    /** Empty unless the object is the current version of a secret. */
    private String nameOfSecret(Part object) {
        return object.kind() == NameKind.SECRET && isCurrent(object)
                ? object.attributes().text(AttributeType.LABEL)
                : "";
    }

    /** The secret or the subfolder that a name has in the folder; empty if it is not below that. */
    private String inFolder(String name) {
        if (!name.startsWith(folder)) {
            return "";
        }
        int slash = name.indexOf('/', folder.length());
        return name.substring(folder.length(), slash < 0 ? name.length() : slash + 1);
    }

    /** A rotation gives a number to all versions, which saves reading the ledger for most keys. */
    private boolean isCurrent(Part object) {
        return !object.attributes().has(AttributeType.VENDOR_KEY_VERSION) || !keys.isOfOtherVersion(object.handle());
    }
}
