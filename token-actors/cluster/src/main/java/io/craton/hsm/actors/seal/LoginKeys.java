package io.craton.hsm.actors.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes and opens the login keys of a token. A login key is the data key, sealed under a {@linkplain LoginSecrets login
 * secret}, and then together with the digest of that secret under the cluster key. Thread-safe.
 */
public final class LoginKeys {
    private final SlotId slot;
    private final Sealer outer;
    private final LoginSecrets secrets;
    private final Consumer<LoginSecrets.Id> share;

    /** The secret of new login keys. One that has been given up is never used again. Guarded by this. */
    private LoginSecrets.@Nullable Id current;

    /** Login keys that were made, and whose login has not been decided yet. Guarded by this. */
    private int undecided;

    /** @param share gives a new secret to the other nodes; may block */
    public LoginKeys(SlotId slot, ClusterKey clusterKey, LoginSecrets secrets, Consumer<LoginSecrets.Id> share) {
        this.slot = slot;
        this.outer = clusterKey.sealer(Purpose.LOGIN);
        this.secrets = secrets;
        this.share = share;
    }

    /** Makes a login key. May block. Call {@link #decided} when the login has been committed or refused. */
    public Octets seal(DataKey key, CryptoModule crypto) {
        boolean isNew;
        LoginSecrets.Id id;
        synchronized (this) {
            LoginSecrets.Id known = current;
            isNew = known == null;
            id = known == null ? generate(crypto) : known;
            current = id;
            undecided++;
        }
        try (DataKey secret = secret(id)) {
            if (isNew) {
                share.accept(id);
            }
            Octets inner = secret.sealer().seal(key.bytes(), context());
            byte[] both = new byte[LoginSecrets.DIGEST_BYTES + inner.length()];
            id.digest().copyTo(both, 0);
            inner.copyTo(both, LoginSecrets.DIGEST_BYTES);
            return outer.seal(both, context());
        } catch (RuntimeException e) {
            decided();
            throw e;
        }
    }

    private LoginSecrets.Id generate(CryptoModule crypto) {
        try (DataKey secret = DataKey.generate(crypto::random)) {
            return secrets.add(slot.value(), secret.bytes());
        }
    }

    public synchronized void decided() {
        undecided--;
    }

    /**
     * The data key, which the caller closes.
     *
     * @throws IllegalStateException if this node lacks the secret
     */
    public DataKey open(Octets loginKey) {
        byte[] both = openOuter(loginKey);
        Octets inner = Octets.copyOf(both, LoginSecrets.DIGEST_BYTES, both.length - LoginSecrets.DIGEST_BYTES);
        try (DataKey secret = secret(secretOf(loginKey))) {
            return DataKey.of(secret.sealer().openSecret(inner, context()).orElseThrow(LoginKeys::forged));
        }
    }

    /** Seals the data key of an unattended token, without a login secret. */
    public Octets sealUnattended(DataKey key) {
        return outer.seal(key.bytes(), SealContext.ofUnattendedKey(slot));
    }

    /** The data key of an unattended token, which the caller closes. */
    public DataKey openUnattended(Octets sealed) {
        return DataKey.of(
                outer.openSecret(sealed, SealContext.ofUnattendedKey(slot)).orElseThrow(LoginKeys::forged));
    }

    public LoginSecrets.Id secretOf(Octets loginKey) {
        return new LoginSecrets.Id(slot.value(), Octets.copyOf(openOuter(loginKey), 0, LoginSecrets.DIGEST_BYTES));
    }

    /** Continues with the secret of the logins in a state, if there are any. */
    public synchronized void continueFrom(TokenState state) {
        current = state.loginKey().map(this::secretOf).orElse(null);
    }

    /** The secret that the token needs. Gives it up if nobody is logged in or about to be. */
    public synchronized Optional<LoginSecrets.Id> needed(TokenState state) {
        if (state.loginKey().isEmpty() && undecided == 0) {
            current = null;
        }
        return Optional.ofNullable(current);
    }

    private DataKey secret(LoginSecrets.Id id) {
        return DataKey.of(
                secrets.get(id).orElseThrow(() -> new IllegalStateException("this node lacks the login secret")));
    }

    private byte[] openOuter(Octets loginKey) {
        return outer.open(loginKey, context()).orElseThrow(LoginKeys::forged);
    }

    private byte[] context() {
        return SealContext.ofLoginKey(slot);
    }

    private static IllegalStateException forged() {
        return new IllegalStateException("the sealed data key fails authentication");
    }
}
