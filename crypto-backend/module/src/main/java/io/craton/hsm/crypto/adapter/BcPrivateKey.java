package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.util.Arrays;

/** A private key that is stored in its original encoding and wiped when destroyed. */
abstract class BcPrivateKey implements OctetKey.Private {
    private static final long serialVersionUID = 1L;

    private final String set;
    final transient byte[] secret;
    private final transient byte[] publicValue;
    private volatile boolean destroyed;

    /** Takes ownership of {@code secret}. */
    BcPrivateKey(String set, byte[] secret, byte[] publicValue) {
        this.set = set;
        this.secret = secret;
        this.publicValue = publicValue;
    }

    @Override
    public final String getAlgorithm() {
        return set;
    }

    @Override
    public final byte[] publicValue() {
        return publicValue.clone();
    }

    @Override
    public byte[] value() {
        return secret.clone();
    }

    @Override
    public void destroy() {
        destroyed = true;
        Arrays.fill(secret, (byte) 0);
    }

    @Override
    public final boolean isDestroyed() {
        return destroyed;
    }

    private void writeObject(ObjectOutputStream target) throws NotSerializableException {
        throw new NotSerializableException("private keys cannot be serialised");
    }
}
