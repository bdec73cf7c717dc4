package io.craton.hsm.actors.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.Purpose;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies PINs for one token. While an application is logged in, a PIN that was correct before is recognised without
 * another derivation, because many processes of one program often log in at once. Only a MAC under the cluster key is
 * cached, never the PIN.
 *
 * <p>An operator logs in and out for each request. So that a command pays for one derivation, the data key that an
 * operator's user PIN has opened stays in this process's secret memory for a while. It is never stored, and each
 * attempt still needs the PIN and is counted. Thread-safe.
 */
final class PinVerifier {
    /** @param application empty for the user PIN and the SO PIN */
    private record Name(Role role, Optional<OwnerId> application) {}

    private record Recognized(WrappedSecret wrapped, byte[] tag) {}

    /** Counted from the derivation, and not extended by use. */
    static final Duration REMEMBERED = Duration.ofMinutes(1);

    private record Remembered(Recognized pin, DataKey key, long sinceNanos) {}

    private final PinWrap pinWrap;
    private final ClusterKey clusterKey;
    private final ObjectVault vault;
    private final Map<Name, Recognized> recognized = new ConcurrentHashMap<>();

    /** Guarded by this, as is the next field. */
    private @Nullable Remembered remembered;

    private boolean isClosed;

    PinVerifier(PinWrap pinWrap, ClusterKey clusterKey, ObjectVault vault) {
        this.pinWrap = pinWrap;
        this.clusterKey = clusterKey;
        this.vault = vault;
    }

    /** Returns the token's data key, which the caller closes, or empty if the PIN is wrong. Slow. */
    Optional<DataKey> open(TokenState state, Role role, OwnerId owner, Secret pin) {
        WrappedSecret wrapped = wrapped(state, role, owner).orElseThrow();
        Name name = new Name(
                role, state.applicationPin(owner).filter(_ -> role == Role.USER).map(_ -> owner));
        Optional<Octets> loginKey = state.loginKey();
        if (loginKey.isPresent() && isRecognized(recognized.get(name), wrapped, pin)) {
            return loginKey.map(vault.loginKeys()::open);
        }
        Optional<DataKey> key =
                pinWrap.unwrap(new PinWrap.WrappedKey(wrapped.salt(), wrapped.iterations(), wrapped.blob()), pin);
        if (key.isPresent()) {
            recognized.put(name, recognition(wrapped, pin));
        }
        return key;
    }

    /** As {@link #open}, for an operator's login with the user PIN. The caller must call {@link #expire} later. */
    Optional<DataKey> openForOperator(TokenState state, OwnerId owner, Secret pin, long nowNanos) {
        WrappedSecret wrapped = wrapped(state, Role.USER, owner).orElseThrow();
        return recall(wrapped, pin, nowNanos).or(() -> {
            Optional<DataKey> key = open(state, Role.USER, owner, pin);
            key.ifPresent(it -> remember(new Remembered(recognition(wrapped, pin), copy(it), nowNanos)));
            return key;
        });
    }

    private synchronized Optional<DataKey> recall(WrappedSecret wrapped, Secret pin, long nowNanos) {
        var _ = expire(nowNanos);
        return Optional.ofNullable(remembered)
                .filter(it -> isRecognized(it.pin(), wrapped, pin))
                .map(it -> copy(it.key()));
    }

    private synchronized void remember(Remembered next) {
        wipe();
        remembered = next;
        if (isClosed) {
            wipe();
        }
    }

    /** Wipes the remembered key if its time is up. Returns the time that it has left; empty if there is none. */
    synchronized Optional<Duration> expire(long nowNanos) {
        Optional<Duration> left = Optional.ofNullable(remembered)
                .map(it -> REMEMBERED.minusNanos(nowNanos - it.sinceNanos()))
                .filter(Duration::isPositive);
        if (left.isEmpty()) {
            wipe();
        }
        return left;
    }

    synchronized void close() {
        isClosed = true;
        wipe();
    }

    private synchronized void wipe() {
        if (remembered != null) {
            remembered.key().close();
            remembered = null;
        }
    }

    private static DataKey copy(DataKey key) {
        return DataKey.of(
                key.bytes().withBytes(bytes -> SecretMemory.ofProcess().take(bytes.clone())));
    }

    private Recognized recognition(WrappedSecret wrapped, Secret pin) {
        return new Recognized(wrapped, pin.withBytes(bytes -> clusterKey.authenticate(Purpose.LOGIN, bytes)));
    }

    /** Clears the cache. Called when the last application has logged out. */
    void forget() {
        recognized.clear();
    }

    private boolean isRecognized(@Nullable Recognized before, WrappedSecret wrapped, Secret pin) {
        return before != null
                && before.wrapped().equals(wrapped)
                && pin.withBytes(bytes -> clusterKey.verify(Purpose.LOGIN, bytes, before.tag()));
    }

    static Optional<WrappedSecret> wrapped(TokenState state, Role role, OwnerId owner) {
        return state.pin(role, owner).map(PinRecord::wrapped);
    }
}
