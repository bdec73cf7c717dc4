package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.PlainObjects;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The lifecycle workload: operators change keys, while an application signs with them on every node. */
final class KeyOperators {
    private static final List<ObjectHandle> KEYS = List.of(ObjectHandle.ofToken(1), ObjectHandle.ofToken(2));
    private static final KeyUser OPERATOR = new KeyUser("anne", true);

    private final World world;

    KeyOperators(World world) {
        this.world = world;
    }

    /** The token with the keys that every run begins with. */
    static TokenState withKeys(TokenState token, Cause cause) {
        List<StoredObject> keys = KEYS.stream()
                .map(key -> secretKey(-key.value(), "key" + key.value()).withHandle(key))
                .toList();
        return TokenMachine.evolve(token, new TokenEvent.ObjectsCreated(cause, keys, new UserAndTime(OPERATOR, 0)));
    }

    private static NewObject secretKey(long uid, String label) {
        return PlainObjects.of(
                uid,
                Attributes.builder()
                        .put(ObjectClass.SECRET_KEY)
                        .put(KeyType.GENERIC_SECRET)
                        .put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)))
                        .build());
    }

    static Requester requester(Cause cause, ClientOperation.OnKey operation) {
        return new Requester(
                OPERATOR,
                Requester.grantsOf(AccessPolicy.UNRESTRICTED, World.TOKEN),
                operation.session().map(session -> new Requester.InSession(session, cause)));
    }

    void signRegularly(ApplicationId application) {
        world.network().fromClient(world.anyNode().index(), new Message.Sign(application, anyKey()));
        world.after(world.between(World.MILLI, 30 * World.MILLI), () -> signRegularly(application));
    }

    /** An operator acts on what leaders have answered so far, which may be outdated. */
    private TokenState known() {
        return world.invariants().lifecycle().answered();
    }

    private ObjectHandle anyKey() {
        return KEYS.get(world.pick(KEYS.size()));
    }

    /** Without a session the token records no result, so it decides every retry again. */
    ClientOperation next(SessionHandle open) {
        Optional<SessionHandle> session = Optional.of(open).filter(_ -> world.chance(500));
        ObjectHandle key = anyKey();
        StateRecord state = known().lifecycles().states().of(key);
        if (state.state() == KeyState.SUSPENDED && world.chance(800)) {
            long since = state.last().orElseThrow().atMillis();
            return new ClientOperation.ChangeKey(session, key, new KeyChange.SetState(KeyState.ACTIVE, "", since));
        }
        return new ClientOperation.ChangeKey(session, key, new KeyChange.SetState(KeyState.SUSPENDED, "", 0));
    }
}
