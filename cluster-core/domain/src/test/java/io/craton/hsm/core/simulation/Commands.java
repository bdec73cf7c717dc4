package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;

/** Translates client requests to token commands. */
final class Commands {
    private static final Octets UID = Octets.wrap(new byte[16]);
    private static final Octets LOGIN_KEY = Octets.ofHex("10c1");
    private static final Octets MATERIAL = Octets.ofHex("5ea1ed");

    private Commands() {}

    static TokenCommand first(Cause cause, ClientOperation operation, World world) {
        return switch (operation) {
            case ClientOperation.Open(boolean readWrite) -> new TokenCommand.OpenSession(cause, readWrite, "n0");
            case ClientOperation.OpenAt(boolean readWrite, String residency) ->
                new TokenCommand.OpenSession(cause, readWrite, residency);
            case ClientOperation.Close(var session) -> new TokenCommand.CloseSession(cause, session);
            case ClientOperation.CloseParked(var session) ->
                new TokenCommand.CloseParkedSession(session, cause.request());
            case ClientOperation.CloseAll() -> new TokenCommand.CloseAllSessions(cause);
            case ClientOperation.LogIn(var session, boolean _) ->
                new TokenCommand.CountPinTry(
                        cause,
                        new TokenCommand.PinUse.ForLogin(session, Role.USER),
                        TokenLimits.MAX_PIN_TRIES_OF_OWNER);
            case ClientOperation.LogOut(var session) -> new TokenCommand.LogOut(cause, session);
            case ClientOperation.Create(var session, boolean isPrivate) ->
                new TokenCommand.CreateObjects(
                        cause,
                        session,
                        List.of(new NewObject(
                                UID, isPrivate, version(world), Optional.of(new SealedMaterial(MATERIAL)))),
                        new UserAndTime(new KeyUser("web", false), 0));
            case ClientOperation.Change(var session, ObjectHandle key) ->
                new TokenCommand.ChangeObject(
                        cause,
                        session,
                        new StoredObject(key, UID, false, version(world), Optional.of(new SealedMaterial(MATERIAL))));
            case ClientOperation.Destroy(var session, ObjectHandle key) ->
                new TokenCommand.DestroyObject(cause, session, key, new UserAndTime(new KeyUser("web", false), 1));
            case ClientOperation.OnKey _ -> throw new IllegalArgumentException("decided by the lifecycle handler");
        };
    }

    static TokenCommand afterPinCheck(Cause cause, ClientOperation.LogIn login, boolean right) {
        return right
                ? new TokenCommand.LogIn(cause, login.session(), Role.USER, LOGIN_KEY)
                : new TokenCommand.FailPinTry(cause);
    }

    private static Octets version(World world) {
        return Octets.ofHex("%016x".formatted(world.nextUnique()));
    }
}
