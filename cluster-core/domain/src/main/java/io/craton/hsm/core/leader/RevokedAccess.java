package io.craton.hsm.core.leader;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects what a batch of events revokes from lease holders, so that it can be sent in one message. */
public final class RevokedAccess {
    /** A larger revocation might not fit into a message, so it revokes everything. */
    private static final int MAX_SIZE = 32_768;

    private final List<ObjectHandle> objects = new ArrayList<>();
    private final List<ApplicationId> applications = new ArrayList<>();
    private final List<ApplicationId> loggedOut = new ArrayList<>();
    private final Set<Long> marks = new HashSet<>();
    private long fromStamp = -1;
    private long toStamp = -1;

    /** Whether a command can revoke access, in which case a retry must wait like the first attempt. */
    public static boolean mayRevoke(TokenCommand command) {
        return switch (command) {
            case TokenCommand.DestroyObject _,
                    TokenCommand.ChangeObject _,
                    TokenCommand.ChangeKey _,
                    TokenCommand.CreateObjects _,
                    TokenCommand.LogOut _,
                    TokenCommand.CloseSession _,
                    TokenCommand.CloseParkedSession _,
                    TokenCommand.CloseAllSessions _,
                    TokenCommand.EvictApplication _,
                    TokenCommand.EvictSession _,
                    TokenCommand.BlankToken _,
                    TokenCommand.OfDeletion _,
                    TokenCommand.ChangeUnattended _,
                    TokenCommand.RestrictUnattended _,
                    TokenCommand.CreateToken _,
                    TokenCommand.ConfigureToken _,
                    TokenCommand.InitializeToken _ -> true;
            case TokenCommand.CountPinTry _,
                    TokenCommand.UnlockPin _,
                    TokenCommand.FailPinTry _,
                    TokenCommand.LogIn _,
                    TokenCommand.LogInWithoutPin _,
                    TokenCommand.LogInForUse _,
                    TokenCommand.SpendLogin _,
                    TokenCommand.SetUserPin _,
                    TokenCommand.ChangePin _,
                    TokenCommand.OpenSession _,
                    TokenCommand.Attach _,
                    TokenCommand.Detach _,
                    TokenCommand.End _,
                    TokenCommand.ReserveEncryptions _,
                    TokenCommand.FindResult _,
                    TokenCommand.ReportUses _,
                    TokenCommand.Duplicate _ -> false;
        };
    }

    /** Adds an event. Returns whether its reply must wait for all lease holders. A login revokes nothing. */
    boolean add(TokenState before, TokenEvent event, TokenState after) {
        if (before.stamp() == after.stamp()) {
            return false;
        }
        fromStamp = fromStamp < 0 ? before.stamp() : fromStamp;
        toStamp = after.stamp();
        int earlier = objects.size();
        switch (event) {
            case TokenEvent.TokenInitialized _,
                    TokenEvent.TokenConfigured _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.TokenDeleted _,
                    TokenEvent.TokenUndeleted _,
                    TokenEvent.Restoring _ -> fromStamp = Revocation.NO_STAMP;
            case TokenEvent.ObjectChanged it -> objects.add(it.object().handle());
            case TokenEvent.ObjectDestroyed it -> objects.add(it.object());
            case TokenEvent.KeysOutdated it -> mark(it.objects(), before, after);
            case TokenEvent.KeyEvent it -> objects.addAll(it.revoked());
            case TokenEvent.LoggedIn it -> applications.add(it.cause().request().application());
            case TokenEvent.LockedOut it -> out(it.cause().request().application());
            case TokenEvent.LoggedOut it -> out(it.cause().request().application());
            case TokenEvent.SessionClosed it -> out(it.cause().request().application());
            case TokenEvent.AllSessionsClosed it -> out(it.cause().request().application());
            case TokenEvent.ApplicationDetached it -> out(it.application());
            case TokenEvent.ApplicationEvicted it -> out(it.application());
            case TokenEvent.SessionEvicted it -> {
                if (after.login(it.application()).isPresent()) {
                    applications.add(it.application());
                } else {
                    out(it.application());
                }
            }
            case TokenEvent.PinTryCounted _,
                    TokenEvent.PinTryFailed _,
                    TokenEvent.PinProved _,
                    TokenEvent.LoggedInForUse _,
                    TokenEvent.LoginSpent _,
                    TokenEvent.PinSet _,
                    TokenEvent.PinUnlocked _,
                    TokenEvent.UnattendedChanged _,
                    TokenEvent.SessionOpened _,
                    TokenEvent.ApplicationAttached _,
                    TokenEvent.ObjectsCreated _,
                    TokenEvent.EncryptionsReserved _,
                    TokenEvent.UsesReported _,
                    TokenEvent.SessionsRenumbered _,
                    TokenEvent.Resealed _ -> {
                // These revoke nothing, but lease holders still get the new stamp.
            }
        }
        objects.addAll(followers(List.copyOf(objects.subList(earlier, objects.size())), event, before.lifecycles()));
        mark(objects.subList(earlier, objects.size()), before, after);
        return !(event instanceof TokenEvent.LoggedIn);
    }

    /** Copies follow their originals, and all parts of a key follow its limits and its deletion. */
    private static List<ObjectHandle> followers(List<ObjectHandle> changed, TokenEvent event, KeyLifecycles keys) {
        boolean isOfWholeKey =
                event instanceof TokenEvent.LimitsChanged || event instanceof TokenEvent.DeletionScheduled;
        return changed.stream()
                .flatMap(it -> isOfWholeKey ? Stream.concat(Stream.of(it), keys.wholeKeyOf(it)) : Stream.of(it))
                .flatMap(it -> Stream.concat(Stream.of(it), keys.duplicates().copiesOf(it)))
                .distinct()
                .filter(Predicate.not(Set.copyOf(changed)::contains))
                .toList();
    }

    private void mark(List<ObjectHandle> changed, TokenState before, TokenState after) {
        for (ObjectHandle object : changed) {
            Stream.of(before, after).flatMap(it -> ReadSet.marksOf(object, it)).forEach(marks::add);
        }
    }

    private void out(ApplicationId application) {
        applications.add(application);
        loggedOut.add(application);
    }

    Optional<Revocation> taken() {
        if (toStamp < 0) {
            return Optional.empty();
        }
        Revocation named = new Revocation(fromStamp, toStamp, objects, applications, loggedOut, List.copyOf(marks));
        return Optional.of(named.size() > MAX_SIZE ? Revocation.everything(toStamp) : named);
    }
}
