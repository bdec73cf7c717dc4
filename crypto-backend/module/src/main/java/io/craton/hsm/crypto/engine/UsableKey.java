package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.backend.OctetKey;
import java.security.Key;
import java.util.Set;
import javax.security.auth.DestroyFailedException;
import javax.security.auth.Destroyable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key that is loaded into one backend. Thread-safe. {@link #close} wipes the key as far as the provider allows. After
 * that, every operation returns {@code KEY_HANDLE_INVALID}, including those in progress.
 */
public final class UsableKey implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UsableKey.class);

    private final ObjectClass objectClass;
    private final KeyType type;
    private final Backend backend;
    private final Key key;
    private final int bits;
    private final Set<UsableKey> open;

    private volatile boolean closed;

    /** {@code open} is the owner's set of open keys. */
    UsableKey(ObjectClass objectClass, KeyType type, Backend backend, Key key, int bits, Set<UsableKey> open) {
        this.objectClass = objectClass;
        this.type = type;
        this.backend = backend;
        this.key = key;
        this.bits = bits;
        this.open = open;
    }

    public ObjectClass objectClass() {
        return objectClass;
    }

    public KeyType type() {
        return type;
    }

    /** The bit length of the modulus, the curve order or the key value. */
    public int bits() {
        return bits;
    }

    /** The name of the backend that holds it. */
    public String backendName() {
        return backend.name();
    }

    public boolean isClosed() {
        return closed;
    }

    boolean isExternal() {
        return key instanceof ExternalKey;
    }

    public Backend backend() {
        return backend;
    }

    /** The provider key. Package-private, because it exposes the key material. */
    Key key() {
        return key;
    }

    /** The public value of a private key that is a byte string. */
    public byte[] publicValue() {
        return ((OctetKey.Private) key).publicValue();
    }

    /** {@link #bits}, rounded up to bytes. */
    public int bytes() {
        return (bits + 7) / 8;
    }

    @Override
    public void close() {
        closed = true;
        open.remove(this);
        IdleEngines.forget(this);
        destroy(key);
    }

    /** Wipes a provider key, if the provider supports it. */
    public static void destroy(Key key) {
        if (key instanceof Destroyable destroyable && !destroyable.isDestroyed()) {
            try {
                destroyable.destroy();
            } catch (DestroyFailedException e) {
                // The JDK's private keys cannot be wiped; they just become unreachable.
                LOG.trace("a key of {} cannot be destroyed", key.getClass().getName());
            }
        }
    }

    @Override
    public String toString() {
        return "UsableKey[" + objectClass + ", " + type + ", " + bits + " bits, " + backend.name()
                + (closed ? ", closed]" : "]");
    }
}
