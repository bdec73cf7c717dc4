package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The initialised engines that one thread caches for one key. Only that thread uses them, but the thread that closes
 * the key clears them, so that no key material remains here.
 */
final class EngineSet {
    /**
     * The number of keys per thread whose engines are cached. Exceeds the usual number of hot keys and costs some tens
     * of kilobytes.
     */
    static final int MAX_KEYS = 64;

    private record CachedEngine(Mechanism mechanism, Operation operation, Engine engine) {
        boolean isFor(Mechanism wanted, Operation use) {
            return mechanism == wanted && operation == use;
        }
    }

    private static final CachedEngine[] NONE = {};

    /** A key has only a few engines, so the array is searched linearly and replaced on every change. */
    private volatile CachedEngine[] engines = NONE;

    private EngineSet() {}

    /** Returns the engine for an operation, creating it on first use. */
    Engine engine(Backends backends, UsableKey key, Mechanism mechanism, Operation operation)
            throws GeneralSecurityException {
        CachedEngine[] present = engines;
        for (CachedEngine cached : present) {
            if (cached.isFor(mechanism, operation)) {
                return cached.engine();
            }
        }
        Engine engine = Engine.create(backends, key, mechanism, operation);
        CachedEngine[] more = Arrays.copyOf(present, present.length + 1);
        more[present.length] = new CachedEngine(mechanism, operation, engine);
        engines = more;
        if (key.isClosed()) {
            clear();
        }
        return engine;
    }

    /** Discards an engine whose state is unknown. */
    void drop(Mechanism mechanism, Operation operation) {
        engines = Arrays.stream(engines)
                .filter(cached -> !cached.isFor(mechanism, operation))
                .toArray(CachedEngine[]::new);
    }

    void clear() {
        engines = NONE;
    }

    /** The set of the calling thread for a key. */
    static EngineSet of(UsableKey key) {
        OfThread sets = OfThread.CURRENT.get();
        EngineSet set = sets.get(key);
        if (set == null) {
            set = new EngineSet();
            sets.put(key, set);
            key.keep(set);
        }
        return set;
    }

    /** Keeps keys that are closed after one use from displacing the engines of the others. */
    static void forgetInThisThread(UsableKey key) {
        OfThread.CURRENT.get().remove(key);
    }

    static int keysCachedByThisThread() {
        return OfThread.CURRENT.get().size();
    }

    /** The sets of one thread, least recently used first. */
    private static final class OfThread extends LinkedHashMap<UsableKey, EngineSet> {
        private static final long serialVersionUID = 1L;

        static final ThreadLocal<OfThread> CURRENT = ThreadLocal.withInitial(OfThread::new);

        OfThread() {
            super(MAX_KEYS, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<UsableKey, EngineSet> eldest) {
            if (size() <= MAX_KEYS) {
                return false;
            }
            eldest.getKey().forget(eldest.getValue());
            return true;
        }
    }
}
