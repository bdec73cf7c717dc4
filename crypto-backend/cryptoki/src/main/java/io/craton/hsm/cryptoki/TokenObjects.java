package io.craton.hsm.cryptoki;

import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.Octets;
import io.craton.hsm.cryptoki.DeviceProfile.Quirk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds, creates and destroys the objects of an {@link OpenToken} by name, and caches their handles. Thread-safe. */
final class TokenObjects {
    private static final int MAX_CACHED_HANDLES = 50_000;

    /** Another user of the device may destroy a key, and the device may then give its handle to a new one. */
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int PAGE_BYTES = 64 * 1024;
    private static final long PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int LABEL_LOCKS = 1024;
    private static final long CKA_VALUE_BITS = 0x160;
    private static final long CKR_DEVICE_MEMORY = Pkcs11Names.returnValue("DEVICE_MEMORY");
    private static final long CKR_BUFFER_TOO_SMALL = Pkcs11Names.returnValue("BUFFER_TOO_SMALL");

    interface Creation {
        long create(Pkcs11Template template) throws Pkcs11Exception;
    }

    private record Cached(long handle, long checkedNanos) {}

    private final DeviceProfile profile;
    private final List<KeySlots> keySlots;

    /** Differs between helpers and between initialisations, and is never 0. */
    private final long epoch = System.nanoTime() | 1;

    private final FifoCache<DeviceKey, Cached> handles = new FifoCache<>(MAX_CACHED_HANDLES);

    /** A repeated creation, a search or a destruction waits for a creation with the same label. */
    private final Object[] locks =
            Stream.generate(Object::new).limit(LABEL_LOCKS).toArray();

    TokenObjects(DeviceProfile profile, List<KeySlots> keySlots) {
        this.profile = profile;
        this.keySlots = keySlots;
    }

    /** Does not ask the device if the handle was right a moment ago. */
    long recentHandle(Pkcs11Session session, DeviceKey key) throws Pkcs11Exception {
        Cached cached = handles.get(key);
        return cached != null && System.nanoTime() - cached.checkedNanos < RECHECK_NANOS
                ? cached.handle
                : handle(session, key);
    }

    long handle(Pkcs11Session session, DeviceKey key) throws Pkcs11Exception {
        Cached cached = handles.get(key);
        List<Long> found = cached != null && matches(session, cached.handle, template(key))
                ? List.of(cached.handle)
                : search(session, key);
        if (found.isEmpty() && key.objectClass() == Cryptoki.CKO_PUBLIC_KEY && profile.has(Quirk.PAIR_IS_ONE_OBJECT)) {
            return handle(session, DeviceKey.named(Cryptoki.CKO_PRIVATE_KEY, key.label(), key.id()));
        }
        if (found.size() != 1) {
            handles.remove(key);
            throw found.isEmpty()
                    ? Pkcs11Exception.missingKey()
                    : new Pkcs11Exception("the device has " + found.size() + " keys with this label and ID");
        }
        if (key.epoch() == 0) {
            handles.put(key, new Cached(found.getFirst(), System.nanoTime()));
        }
        return found.getFirst();
    }

    private List<Long> search(Pkcs11Session session, DeviceKey key) throws Pkcs11Exception {
        if (key.epoch() != 0) {
            return List.of(validHandle(key));
        }
        Pkcs11Template template = template(key);
        List<Long> found = new ArrayList<>();
        synchronized (lock(key)) {
            for (long handle : session.find(template)) {
                if (matches(session, handle, template)) {
                    found.add(handle);
                }
            }
        }
        return found;
    }

    private long validHandle(DeviceKey key) throws Pkcs11Exception {
        if (key.epoch() != epoch) {
            throw Pkcs11Exception.unavailable("the device was reconnected during the operation");
        }
        return key.handle();
    }

    private static Pkcs11Template template(DeviceKey key) throws Pkcs11Exception {
        Pkcs11Template template = new Pkcs11Template()
                .bytes(Cryptoki.CKA_LABEL, key.label().toByteArray())
                .bytes(Cryptoki.CKA_ID, key.id().toByteArray());
        template.values().values().removeIf(value -> value.length == 0);
        if (template.size() == 0) {
            throw new Pkcs11Exception("a key needs a label or an ID");
        }
        return template.number(Cryptoki.CKA_CLASS, key.objectClass());
    }

    /** Some modules ignore parts of a search template, which must never select another key. */
    private static boolean matches(Pkcs11Session session, long handle, Pkcs11Template template) throws Pkcs11Exception {
        try {
            for (long type : List.of(Cryptoki.CKA_LABEL, Cryptoki.CKA_ID, Cryptoki.CKA_CLASS)) {
                byte[] wanted = template.values().get(type);
                if (wanted != null
                        && !Arrays.equals(
                                wanted, session.attribute(handle, type).orElse(null))) {
                    return false;
                }
            }
            return true;
        } catch (Pkcs11Exception e) {
            requireStale(e);
            return false;
        }
    }

    /** An object may disappear at any time after a search. */
    private static void requireStale(Pkcs11Exception failure) throws Pkcs11Exception {
        if (!failure.isStaleHandle()) {
            throw failure;
        }
    }

    /** Writes the number of candidates with a greater handle than {@code after}, and the first ones that match. */
    void writePage(Pkcs11Session session, Pkcs11Template match, DeviceKey after, List<Long> types, MessageWriter out)
            throws Pkcs11Exception {
        NavigableSet<Long> found = new TreeSet<>(session.find(match));
        Set<Long> remaining = after.epoch() == 0 ? found : found.tailSet(validHandle(after), false);
        int emptySize = out.number(remaining.size()).size();
        long began = System.nanoTime();
        for (long handle : remaining) {
            try {
                if (matches(session, handle, match)) {
                    write(session, handle, types, out);
                }
            } catch (Pkcs11Exception e) {
                // An attribute grows between two calls if another process is still creating the object.
                if (!e.is(CKR_BUFFER_TOO_SMALL)) {
                    requireStale(e);
                }
            }
            if (out.size() > PAGE_BYTES || (out.size() > emptySize && System.nanoTime() - began > PAGE_NANOS)) {
                return;
            }
        }
    }

    /** Writes a {@link DeviceObject}. Attributes are read one by one, because some modules fail all for an unknown one. */
    void write(Pkcs11Session session, long handle, List<Long> types, MessageWriter out) throws Pkcs11Exception {
        Pkcs11Template attributes = new Pkcs11Template();
        try {
            for (long type : types) {
                session.attribute(handle, type).ifPresent(value -> attributes.bytes(type, value));
            }
            attributes.write(out.number(epoch).number(handle));
        } finally {
            attributes.wipe();
        }
    }

    long createOnce(Pkcs11Session session, Pkcs11Template template, Creation creation) throws Pkcs11Exception {
        DeviceKey name = name(template, Cryptoki.CKO_SECRET_KEY);
        synchronized (lock(name)) {
            return exists(session, name) ? handle(session, name) : creation.create(adapt(session, template));
        }
    }

    /** Returns the handle of the public key. */
    long generatePair(
            Pkcs11Session session, Pkcs11Mechanism mechanism, Pkcs11Template publicKey, Pkcs11Template privateKey)
            throws Pkcs11Exception {
        DeviceKey name = name(privateKey, Cryptoki.CKO_PRIVATE_KEY);
        DeviceKey publicName = name(publicKey, Cryptoki.CKO_PUBLIC_KEY);
        synchronized (lock(name)) {
            if (exists(session, name)) {
                return handle(session, publicName);
            }
            if (!publicName.label().isEmpty()) {
                // An interrupted attempt may have left one half.
                destroy(session, publicName);
            }
            return session.generatePair(mechanism, adapt(session, publicKey), adapt(session, privateKey));
        }
    }

    void destroy(Pkcs11Session session, DeviceKey key) throws Pkcs11Exception {
        synchronized (lock(key)) {
            for (long handle : search(session, key)) {
                try {
                    session.destroy(handle);
                } catch (Pkcs11Exception e) {
                    requireStale(e);
                } finally {
                    handles.removeIf(cached -> cached.handle == handle);
                }
            }
        }
    }

    private boolean exists(Pkcs11Session session, DeviceKey name) throws Pkcs11Exception {
        return !name.label().isEmpty() && !search(session, name).isEmpty();
    }

    private static DeviceKey name(Pkcs11Template template, long defaultClass) {
        return DeviceKey.named(
                template.number(Cryptoki.CKA_CLASS).orElse(defaultClass),
                template.bytes(Cryptoki.CKA_LABEL).map(Octets::copyOf).orElse(Octets.EMPTY),
                Octets.EMPTY);
    }

    Object lock(DeviceKey key) {
        return locks[
                profile.has(Quirk.UNSAFE_OBJECT_INDEX)
                        ? 0
                        : Math.floorMod(key.label().hashCode(), locks.length)];
    }

    private Pkcs11Template adapt(Pkcs11Session session, Pkcs11Template template) throws Pkcs11Exception {
        if (profile.has(Quirk.ONLY_PRIVATE_OBJECTS)) {
            template.flag(Cryptoki.CKA_PRIVATE, true);
        }
        if (profile.has(Quirk.ASSIGNS_IDS)) {
            template.values().remove(Cryptoki.CKA_ID);
        }
        if (profile.has(Quirk.LENGTH_IN_BITS)) {
            template.number(Cryptoki.CKA_VALUE_LEN).ifPresent(bytes -> template.number(CKA_VALUE_BITS, 8 * bytes));
        }
        if (profile.has(Quirk.ID_SELECTS_SLOT)) {
            long keyType = template.number(Cryptoki.CKA_KEY_TYPE)
                    .orElseThrow(() -> new Pkcs11Exception("the template has no key type"));
            template.bytes(Cryptoki.CKA_ID, freeSlot(session, keyType).toByteArray());
        }
        return template;
    }

    private Octets freeSlot(Pkcs11Session session, long keyType) throws Pkcs11Exception {
        Set<Octets> used = new HashSet<>();
        for (long handle : session.find(new Pkcs11Template())) {
            used.add(Octets.wrap(session.attribute(handle, Cryptoki.CKA_ID)
                    .orElseThrow(() -> new Pkcs11Exception("the device does not tell which slots are in use"))));
        }
        return keySlots.stream()
                .flatMap(slots -> slots.ids(keyType))
                .filter(id -> !used.contains(id))
                .findFirst()
                .orElseThrow(() ->
                        new Pkcs11Exception(CKR_DEVICE_MEMORY, "key-slots has no free slot for this type of key"));
    }
}
