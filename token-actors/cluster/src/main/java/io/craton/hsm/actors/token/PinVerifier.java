package io.craton.hsm.actors.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Verifies PINs for one token. While an application is logged in, a PIN that was correct before is recognised without
 * another derivation, because many processes of one program often log in at once. Only a MAC under the cluster key is
 * cached, never the PIN. Thread-safe.
 */
final class PinVerifier {
    /** @param application empty for the user PIN and the SO PIN */
    private record Name(Role role, Optional<OwnerId> application) {}

    private record Recognized(WrappedSecret wrapped, byte[] tag) {}

    private final PinWrap pinWrap;
    private final ClusterKey clusterKey;
    private final ObjectVault vault;
    private final Map<Name, Recognized> recognized = new ConcurrentHashMap<>();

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
        if (loginKey.isPresent() && isRecognized(name, wrapped, pin)) {
            return loginKey.map(vault.loginKeys()::open);
        }
        Optional<DataKey> key =
                pinWrap.unwrap(new PinWrap.WrappedKey(wrapped.salt(), wrapped.iterations(), wrapped.blob()), pin);
        if (key.isPresent()) {
            recognized.put(
                    name,
                    new Recognized(wrapped, pin.withBytes(bytes -> clusterKey.authenticate(Purpose.LOGIN, bytes))));
        }
        return key;
    }

    /** Clears the cache. Called when the last application has logged out. */
    void forget() {
        recognized.clear();
    }

    private boolean isRecognized(Name name, WrappedSecret wrapped, Secret pin) {
        Recognized before = recognized.get(name);
        return before != null
                && before.wrapped().equals(wrapped)
                && pin.withBytes(bytes -> clusterKey.verify(Purpose.LOGIN, bytes, before.tag()));
    }

    static Optional<WrappedSecret> wrapped(TokenState state, Role role, OwnerId owner) {
        return state.pin(role, owner).map(PinRecord::wrapped);
    }
}
