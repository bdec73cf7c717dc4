package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.NewObject;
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
    /** The first version of the key that is rotated. */
    static final ObjectHandle ROTATED = ObjectHandle.ofToken(1);

    static final String ROTATED_NAME = "rotated";

    /** It never gets a limit, which would stop a disconnected node before its lease ends. */
    private static final ObjectHandle SUSPENDED = ObjectHandle.ofToken(2);

    private static final ObjectHandle LIMITED = ObjectHandle.ofToken(3);
    private static final KeyUser OPERATOR = new KeyUser("anne", true);

    private final World world;

    KeyOperators(World world) {
        this.world = world;
    }

    /** The token with the keys that every run begins with. */
    static TokenState withKeys(TokenState token, Cause cause) {
        List<StoredObject> keys = List.of(
                secretKey(-1, ROTATED_NAME).withHandle(ROTATED),
                secretKey(-2, "suspended").withHandle(SUSPENDED),
                secretKey(-3, "limited").withHandle(LIMITED));
        return TokenMachine.evolve(
                token, new TokenEvent.ObjectsCreated(Optional.of(cause), keys, new UserAndTime(OPERATOR, 0)));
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
        List<VersionRecord> versions = versions(known());
        return switch (world.pick(3)) {
            case 0 -> SUSPENDED;
            case 1 -> LIMITED;
            default ->
                versions.get(Math.max(0, versions.size() - 1 - world.pick(2))).key();
        };
    }

    /** The first version of the key that has this one. */
    static ObjectHandle keyOf(ObjectHandle version) {
        return version.equals(SUSPENDED) || version.equals(LIMITED) ? version : ROTATED;
    }

    /** The versions of the rotated key, oldest first. */
    static List<VersionRecord> versions(TokenState token) {
        return token.lifecycles().versions().seriesOf(VersionRecord.first(ROTATED, 1));
    }

    static VersionRecord current(TokenState token) {
        List<VersionRecord> current = versions(token).stream()
                .filter(version -> version.stage() == Key.Stage.CURRENT)
                .toList();
        Invariants.require(current.size() == 1, "a key has " + current.size() + " current versions");
        return current.getFirst();
    }

    /** Without a session the token records no result, so it decides every retry again. */
    ClientOperation next(SessionHandle open) {
        Optional<SessionHandle> session = Optional.of(open).filter(_ -> world.chance(500));
        if (world.chance(300)) {
            return rotation(session);
        }
        ObjectHandle key = anyKey();
        StateRecord state = known().lifecycles().states().of(key);
        if (state.state() == KeyState.SUSPENDED && world.chance(800)) {
            long since = state.last().orElseThrow().atMillis();
            return new ClientOperation.ChangeKey(session, key, new KeyChange.SetState(KeyState.ACTIVE, "", since));
        }
        if (key.equals(LIMITED) || (!key.equals(SUSPENDED) && world.chance(500))) {
            return new ClientOperation.ChangeKey(session, key, limit(key));
        }
        return new ClientOperation.ChangeKey(session, key, new KeyChange.SetState(KeyState.SUSPENDED, "", 0));
    }

    private ClientOperation rotation(Optional<SessionHandle> session) {
        long overlapMillis = world.chance(300) ? 0 : world.between(1, 20_000);
        VersionRecord newest = versions(known()).getLast();
        if (newest.stage() == Key.Stage.STAGED && world.chance(800)) {
            return new ClientOperation.ChangeKey(
                    session, newest.key(), new KeyChange.CompleteRotation(overlapMillis, true));
        }
        int outdatedBy = world.chance(200) ? 1 : 0;
        VersionOptions terms = new VersionOptions(
                Math.max(1, current(known()).number() - outdatedBy),
                overlapMillis,
                world.chance(300) ? Staging.ALWAYS : Staging.NEVER);
        ClientOperation.Rotate rotation =
                new ClientOperation.Rotate(session, ROTATED, terms, secretKey(world.nextUnique(), "next"));
        world.invariants().lifecycle().requested(rotation);
        return rotation;
    }

    /** A limit that is already used up, one that will be soon, or one that allows large blocks. */
    private KeyChange limit(ObjectHandle key) {
        long used = known().lifecycles()
                .limitsOf(key)
                .counter(LimitedOperation.SIGN)
                .total();
        long total = Math.max(0, used + (world.chance(300) ? 500 : world.between(-5, 20)));
        return new KeyChange.SetLimits(new LimitChange.SetLimits(
                LimitedOperation.SIGN, Optional.of(total), Optional.empty(), Optional.empty(), Optional.empty()));
    }
}
