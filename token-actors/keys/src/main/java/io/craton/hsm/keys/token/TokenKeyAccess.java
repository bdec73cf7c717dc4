package io.craton.hsm.keys.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyRequest.Freshness;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.time.ClusterTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds and changes the keys of one token. The parts of the key service build on it. Adapters use the methods of the
 * same names in {@code KeyService}, which describes them. Not thread-safe.
 */
public record TokenKeyAccess(TokenAccess token, ClusterTime time) {

    public static final int MAX_LISTED = 10_000;

    public static final int KEYS_PER_READ = 250;

    /** Bounds a list of keys with very long labels, IDs or public keys. */
    private static final long MAX_LISTED_BYTES = 32L << 20;

    /** The keys that the refusal of an ambiguous name lists. */
    private static final int MAX_NAMED = 5;

    public Key find(KeySelector selector) {
        return lookUp(selector).orElseThrow(() -> missing(selector));
    }

    private Refusal missing(KeySelector selector) {
        return Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        "Token " + token.name() + " has no " + KeyWording.noun(selector) + " "
                                + KeyWording.selection(selector) + ".")
                .because(KeyRefusal.NO_SUCH_KEY);
    }

    public Key find(ObjectHandle part) {
        return find(new KeySelector.WithHandle(part));
    }

    public Optional<Key> lookUp(KeySelector selector) {
        return askFor(selector, Freshness.LATEST);
    }

    /** The whole key or secret with this name. The label of a single version, such as NAME.v1, is no name. */
    public Optional<Key> lookUpWhole(KeySelector.Named name) {
        return lookUp(name).filter(name::isNameOf);
    }

    /** Uses the caller's cache if it has one. See also {@link KeyRequest.Find}. */
    public Optional<Key> lookUpForUse(KeySelector selector) {
        return token.key(selector, () -> askFor(selector, Freshness.FOR_USE));
    }

    /** The audit record of the request does not name this key. */
    public Optional<Key> targetOfAlias(String uid) {
        try {
            return Optional.of(token.ask(new KeyRequest.Find(token.scope(), new KeySelector.WithUid(uid))));
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.NO_SUCH_KEY)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    private Optional<Key> askFor(KeySelector selector, Freshness freshness) {
        try {
            return token.noted(
                    selector, Optional.of(token.ask(new KeyRequest.Find(token.scope(), selector, freshness))));
        } catch (Refusal refusal) {
            if (refusal.kind() == ProblemKind.AMBIGUOUS_NAME) {
                throw ambiguous(selector);
            }
            // The session and the slot can be missing too.
            if (refusal.is(KeyRefusal.NO_SUCH_KEY.fault())) {
                return token.noted(selector, Optional.empty());
            }
            throw refusal;
        }
    }

    /** The refusal of a name or ID that several keys have, with the first of them. */
    private Refusal ambiguous(KeySelector selector) {
        String several = "Token " + token.name() + " has several " + KeyWording.noun(selector) + "s "
                + KeyWording.selection(selector);
        if (token.ignoresCase()) {
            return new Refusal(
                    ProblemKind.AMBIGUOUS_NAME,
                    several + " if case is ignored. An operator can rename or destroy one.");
        }
        Attributes.Builder wanted = switch (selector) {
            case KeySelector.Named it -> Attributes.builder().put(AttributeType.LABEL, it.label());
            case KeySelector.WithId(Octets id) -> Attributes.builder().put(AttributeType.ID, id);
            case KeySelector.WithUid(String uid) ->
                Attributes.builder().put(AttributeType.VENDOR_KEY_UID, Octets.utf8(uid));
            case KeySelector.WithPermanentName(String name) ->
                Attributes.builder().put(AttributeType.VENDOR_PERMANENT_NAME, Octets.utf8(name));
            case KeySelector.WithHandle _ -> throw new IllegalStateException("a handle names one key");
        };
        List<String> matches =
                objects(new ObjectQuery(wanted.build(), "", FoundObjects.START, KEYS_PER_READ)).objects().stream()
                        .filter(part -> !(selector instanceof KeySelector.Named it) || part.kind() == it.kind())
                        .flatMap(part -> lookUp(new KeySelector.WithHandle(part.handle())).stream())
                        .map(Key::selectedVersion)
                        .map(it -> KeyWording.handle(it.handle()) + " for "
                                + TokenObject.of(it.main()).inWords())
                        .distinct()
                        .limit(MAX_NAMED)
                        .toList();
        return new Refusal(
                ProblemKind.AMBIGUOUS_NAME,
                several + ". Select one by its handle"
                        + (matches.isEmpty() ? "" : ": " + String.join(", ", matches))
                        + ".");
    }

    /** @throws Refusal NOT_FOUND if the key has no version with this number */
    public Key.Version version(Key key, int number) {
        return key.version(number)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        KeyWording.capitalized(inWords(key)) + " has no version " + number + "."));
    }

    public String inWords(Key key) {
        return KeyWording.of(key.selectedVersion()) + " in token " + token.name();
    }

    public KeyPage page(KeyGroup group, String search, ObjectHandle after, int limit) {
        return token.ask(new KeyRequest.ListPage(token.scope(), group, search, after, limit));
    }

    public void forEach(KeyGroup group, Consumer<Key> each) {
        KeyPage last = token.scan(FoundObjects.START, after -> page(group, "", after, KEYS_PER_READ), page -> {
            page.keys().forEach(each);
            return true;
        });
        if (!last.isLast()) {
            throw tooManyToList();
        }
    }

    public void forEachName(NameKind kind, String folder, Consumer<String> each) {
        long endNanos = token.scanEndNanos();
        Optional<HandleIndex.Entry> next = Optional.of(HandleIndex.Entry.START);
        while (next.isPresent()) {
            NamePage page = token.ask(new KeyRequest.ListNames(token.scope(), kind, folder, next.get()));
            page.names().forEach(each);
            next = page.next();
            if (next.isPresent() && endNanos - System.nanoTime() <= 0) {
                throw tooManyToList();
            }
        }
    }

    private static Refusal tooManyToList() {
        return Refusal.conflict(
                "There are too many keys or secrets to list them in one request. List a longer path, or use the native API, which has pages.");
    }

    /** Returns whether the list is complete. */
    public boolean list(String search, Consumer<Key> each) {
        int[] count = {0};
        long[] bytes = {0};
        return token.scan(
                        FoundObjects.START,
                        after -> page(KeyGroup.ALL, search, after, Math.min(KEYS_PER_READ, MAX_LISTED - count[0])),
                        page -> {
                            page.keys().forEach(each);
                            count[0] += page.keys().size();
                            bytes[0] += page.keys().stream()
                                    .mapToLong(TokenKeyAccess::valueBytes)
                                    .sum();
                            return count[0] < MAX_LISTED && bytes[0] < MAX_LISTED_BYTES;
                        })
                .isLast();
    }

    public ObjectPage objects(ObjectQuery query) {
        List<Key.Part> found = new ArrayList<>();
        ObjectPage last = token.scan(
                query.after(),
                after -> token.ask(new KeyRequest.ListObjects(
                        token.scope(),
                        new ObjectQuery(query.wanted(), query.labelPart(), after, query.limit() - found.size()))),
                page -> {
                    found.addAll(page.objects());
                    return found.size() < query.limit();
                });
        return new ObjectPage(found, last.reached(), last.isLast());
    }

    /** The size of the attribute values of all parts, to limit the memory of lists and caches. */
    public static long valueBytes(Key key) {
        return key.versions().stream()
                .flatMap(version -> version.parts().stream())
                .mapToLong(part -> valueBytes(part.attributes()))
                .sum();
    }

    public static long valueBytes(Attributes object) {
        return object.asMap().values().stream()
                .mapToLong(value -> value instanceof AttributeValue.Bytes(Octets it) ? it.length() : Long.BYTES)
                .sum();
    }

    /** Returns the key as the change has left it. */
    public Key change(KeyTarget key, KeyChange change) {
        return keyOf(send(key, change));
    }

    public Key change(ObjectHandle key, KeyChange change) {
        return change(KeyTarget.of(key), change);
    }

    /** For a change that may leave no key, or whose caller needs the changed objects. */
    public KeyChangeResult send(KeyTarget key, KeyChange change) {
        return send(new KeyRequest.Change(token.scope(), key, change));
    }

    public KeyChangeResult send(ObjectHandle key, KeyChange change) {
        return send(KeyTarget.of(key), change);
    }

    /** A selector that finds no key or several is refused as in {@link #find}. */
    public KeyChangeResult send(KeyRequest.Changing request) {
        return sent(request.target().selector(), () -> token.ask(request));
    }

    /** The same for a version that is unwrapped. */
    public KeyChangeResult send(KeyTarget key, KeyRequest.Unwrap request) {
        return sent(key.selector(), () -> token.change(request));
    }

    private KeyChangeResult sent(KeySelector selector, Supplier<KeyChangeResult> change) {
        if (selector instanceof KeySelector.WithHandle) {
            return change.get();
        }
        try {
            KeyChangeResult changed = change.get();
            token.note(selector, changed.key(), true);
            return changed;
        } catch (Refusal refusal) {
            token.note(selector, Optional.empty(), !refusal.is(KeyRefusal.NO_SUCH_KEY));
            if (refusal.is(KeyRefusal.AMBIGUOUS)) {
                throw ambiguous(selector);
            }
            throw refusal.is(KeyRefusal.NO_SUCH_KEY) ? missing(selector) : refusal;
        }
    }

    /** The same for a protocol in which changing a missing key succeeds. Empty if there is none. */
    public Optional<KeyChangeResult> sendIfPresent(KeyRequest.Changing request) {
        try {
            return Optional.of(send(request));
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.NO_SUCH_KEY)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Those that apply to the caller. */
    public KeySettings settings() {
        return token.ask(new KeyRequest.ReadSettings(token.scope()));
    }

    public void configure(KeySettings.Change change) {
        try {
            token.ask(new KeyRequest.Configure(token.asUser(), change));
        } catch (Refusal refusal) {
            KeySettings.Name name = change.name();
            throw refusal.is(Denial.CHANGE_NOT_GRANTED)
                    ? TokenRefusals.notGranted(
                            Fault.ACTION_PROHIBITED,
                            "change the setting " + name.text(),
                            name.rights().stream().map(Right::text).collect(Collectors.joining(",")))
                    : refusal;
        }
    }

    /** The key of a repeated request may have been destroyed since. */
    public static Key keyOf(KeyChangeResult change) {
        return change.key().orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NO_SUCH_KEY));
    }

    public Key edit(Key key, List<KeyEdit> edits) {
        return edits.isEmpty() ? key : change(key.selected(), new KeyChange.Edit(edits, false));
    }
}
