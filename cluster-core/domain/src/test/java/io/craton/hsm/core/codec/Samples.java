package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.Restriction;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.session.ReceiptState;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionRequest;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.ContextLogin;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Fixed records whose encodings are in the golden files. */
final class Samples {
    static final SlotId SLOT = new SlotId(3);
    static final ApplicationId APPLICATION = new ApplicationId(Octets.ofHex("000102030405060708090a0b0c0d0eff"));
    static final ApplicationId OTHER = new ApplicationId(Octets.ofHex("ff0102030405060708090a0b0c0d0eff"));
    static final Cause CAUSE = new Cause(new RequestId(APPLICATION, 41), 39);
    static final SessionHandle SESSION = SessionHandle.of(SLOT, 7);
    static final WrappedSecret WRAPPED = new WrappedSecret(Octets.ofHex("5a17"), 600_000, Octets.ofHex("b10b"));
    static final StoredObject OBJECT = object(ObjectHandle.ofToken(5), true);

    static final Octets DIGEST = Octets.wrap(new byte[32]);

    static final Octets FINGERPRINT = Octets.wrap(new byte[16]);

    static final UserAndTime BY = new UserAndTime(new KeyUser("alice", true), 1_000);

    static final List<TokenEvent> TOKEN_EVENTS = List.of(
            new TokenEvent.TokenInitialized(CAUSE, "täst", "0123456789abcdef", WRAPPED),
            new TokenEvent.PinTryCounted(CAUSE, Role.SECURITY_OFFICER, TokenLimits.MAX_PIN_TRIES_OF_OWNER),
            new TokenEvent.PinTryFailed(CAUSE),
            new TokenEvent.LoggedIn(CAUSE, Role.USER, Octets.ofHex("10c1"), false),
            new TokenEvent.LoggedOut(CAUSE),
            new TokenEvent.PinSet(CAUSE, Role.USER, WRAPPED),
            new TokenEvent.SessionOpened(CAUSE, SESSION, true, "node1"),
            new TokenEvent.SessionClosed(CAUSE, SESSION),
            new TokenEvent.AllSessionsClosed(CAUSE),
            new TokenEvent.ApplicationAttached(APPLICATION, "node2"),
            new TokenEvent.ApplicationDetached(APPLICATION, "node2"),
            new TokenEvent.ObjectsCreated(Optional.empty(), List.of(OBJECT), BY),
            new TokenEvent.ObjectsCreated(
                    Optional.of(CAUSE), List.of(OBJECT, object(ObjectHandle.ofToken(6), false)), BY),
            new TokenEvent.ObjectChanged(CAUSE, OBJECT),
            new TokenEvent.ObjectDestroyed(CAUSE, OBJECT.handle()),
            new TokenEvent.ApplicationEvicted(APPLICATION, CAUSE.request()),
            new TokenEvent.SessionEvicted(APPLICATION, SESSION, CAUSE.request()),
            new TokenEvent.Resealed(List.of(OBJECT), Optional.of(Octets.ofHex("10c1")), Optional.empty()),
            new TokenEvent.Resealed(List.of(), Optional.empty(), Optional.empty()),
            new TokenEvent.Resealed(List.of(), Optional.empty(), Optional.of(Octets.ofHex("da7a"))),
            new TokenEvent.LoggedIn(CAUSE, Role.USER, Octets.ofHex("10c1"), true),
            new TokenEvent.UnattendedChanged(CAUSE, new UnattendedChange.Enabled(Octets.ofHex("da7a")), true),
            new TokenEvent.UnattendedChanged(CAUSE, new UnattendedChange.Disabled(), false),
            new TokenEvent.UnattendedChanged(CAUSE, new UnattendedChange.PinSet(OTHER.owner(), "web", WRAPPED), true),
            new TokenEvent.UnattendedChanged(CAUSE, new UnattendedChange.PinRevoked(OTHER.owner(), "web"), false),
            new TokenEvent.UnattendedChanged(CAUSE, new UnattendedChange.PinRemoved(OTHER.owner()), false),
            new TokenEvent.LoggedInForUse(CAUSE, SESSION, OBJECT.handle(), 3, 1_000),
            new TokenEvent.LoginSpent(APPLICATION, 3, DIGEST),
            new TokenEvent.LockedOut(CAUSE),
            new TokenEvent.PinProved(CAUSE, Role.USER, Fault.SESSION_HANDLE_INVALID),
            new TokenEvent.EncryptionsReserved(FINGERPRINT, 256, 512),
            new TokenEvent.ObjectDestroyed(new Cause(CAUSE.request(), 39, Optional.of(FINGERPRINT)), OBJECT.handle()),
            new TokenEvent.PinUnlocked(Role.SECURITY_OFFICER, CAUSE.request()),
            new TokenEvent.TokenConfigured(
                    "täst", 12, new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.values())), CAUSE.request()),
            new TokenEvent.TokenBlanked(CAUSE.request()),
            new TokenEvent.TokenDeleted(new TokenDeletion(
                    CAUSE.request(),
                    new UserAndTime(new KeyUser("anne", true), 5),
                    7,
                    List.of(new TokenDeletion.FormerGrant(
                            CAUSE.request().application().owner(), "slot=1 keys=all allow=use")),
                    List.of(new TokenDeletion.FormerRule("access", 2)))),
            new TokenEvent.TokenUndeleted(CAUSE.request()),
            new TokenEvent.Restoring(CAUSE.request(), new RestoreStep.Begin(3)),
            new TokenEvent.Restoring(
                    CAUSE.request(),
                    new RestoreStep.Add(new TokenPart(
                            List.of(OBJECT), KeyLifecycles.EMPTY, TreePMap.empty(), EncryptionLedger.EMPTY))),
            new TokenEvent.Restoring(
                    CAUSE.request(),
                    new RestoreStep.Finish(new TokenState.Identity(
                            "täst", "0011", PinRecord.fresh(WRAPPED), Optional.empty(), 8, TokenPolicy.DEFAULT))),
            new TokenEvent.Restoring(CAUSE.request(), new RestoreStep.Cancel()),
            new TokenEvent.KeyStatesChanged(
                    List.of(OBJECT.handle(), ObjectHandle.ofToken(1)),
                    new StateChange(KeyState.SUSPENDED, "prüfen", new UserAndTime(new KeyUser("alice", true), 1_000)),
                    StateChange.Effect.IMMEDIATE),
            new TokenEvent.KeyRotated(
                    List.of(OBJECT),
                    List.of(new VersionRecord(
                            OBJECT.handle(),
                            ObjectHandle.ofToken(1),
                            2,
                            Key.Stage.CURRENT,
                            Key.Content.VALUE,
                            1_000,
                            Optional.of(new RotationSchedule(2_000, 500, true, true, 3_000, Optional.empty())),
                            3)),
                    Optional.of(BY)),
            new TokenEvent.Duplicated(ObjectHandle.ofToken(1), true),
            new TokenEvent.DeviceLedgerChanged(
                    Optional.of(new DeviceBinding("luna", Arrangement.SHARED)),
                    List.of(PendingKey.tombstone("a", new DeviceBinding("tpm", Arrangement.SINGLE))
                            .sweptUntil(7)),
                    List.of("b")),
            new TokenEvent.UsesReported(new UsageReport(
                    "node1/0011",
                    3,
                    List.of(new UsageReport.Entry(
                            OBJECT.handle(),
                            new UseTally(7, new UserAndTime(new KeyUser("web", false), 200_000_000)))))),
            new TokenEvent.LimitsChanged(new LimitEvent.EpochBegan(2)),
            new TokenEvent.LimitsChanged(new LimitEvent.StatefulSigningSet(true)),
            new TokenEvent.LimitsChanged(new LimitEvent.KeyUpdated(
                    OBJECT.handle(),
                    LimitedKey.UNLIMITED
                            .with(KeyLimits.parse("sign=100,sign=50/day,one-time-keys=32")
                                    .orElseThrow())
                            .after(
                                    new BlockRequest(OBJECT.handle(), LimitedOperation.SIGN, "node1/0011", 3, 0, 16),
                                    20_000),
                    false)),
            new TokenEvent.LimitsChanged(new LimitEvent.KeyUpdated(
                    OBJECT.handle(),
                    LimitedKey.UNLIMITED
                            .with(KeyLimits.parse("wrap=1,one-time-keys=32").orElseThrow())
                            .restored(),
                    true)),
            new TokenEvent.PartsRecorded(List.of(new PartRecord(ObjectHandle.ofToken(6), OBJECT.handle(), true)), true),
            new TokenEvent.PartsDestroyed(List.of(OBJECT.handle(), ObjectHandle.ofToken(6))),
            new TokenEvent.DeletionScheduled(OBJECT.handle(), Optional.of(new ScheduledDeletion(3_000, BY, 2, true))),
            new TokenEvent.DeletionScheduled(OBJECT.handle(), Optional.empty()),
            new TokenEvent.ObjectFetched(OBJECT.handle()),
            new TokenEvent.ObjectsDeleted(new Deletion(
                    List.of(OBJECT.handle()), new UserAndTime(new KeyUser("web", false), 1_000), 2_000, 30, 1)),
            new TokenEvent.ObjectsUndeleted(List.of(OBJECT.handle()), 2),
            new TokenEvent.DeletionsErased(List.of(OBJECT.handle()), true),
            new TokenEvent.SettingsChanged(new KeySettings(3, true, 5, true)),
            new TokenEvent.CopyLinked(ObjectHandle.ofToken(7), OBJECT.handle(), List.of(ObjectHandle.ofToken(6))),
            new TokenEvent.OriginalReplaced(OBJECT.handle()),
            new TokenEvent.AuthorsRecorded(
                    List.of(OBJECT.handle()),
                    List.of(new Restriction.Author(Restriction.EXPIRY, new KeyUser("web", false)))),
            new TokenEvent.Converted(new ConversionProgress(1, OBJECT.handle()), List.of(OBJECT)),
            new TokenEvent.LimitsChanged(new LimitEvent.Moved(OBJECT.handle(), ObjectHandle.ofToken(6))),
            new TokenEvent.KeysOutdated(List.of(OBJECT.handle(), ObjectHandle.ofToken(6))),
            new TokenEvent.HoldChanged(List.of(OBJECT.handle()), KeyHold.ARCHIVE, true),
            new TokenEvent.ConstraintsChanged(
                    List.of(new TokenEvent.ConstraintsChanged.Entry(
                            OBJECT.handle(),
                            new Constraints(
                                    new KeyConstraints(2, 3, true, true, true, 4, true, 5, 6, true),
                                    new VersionConstraints(
                                            6,
                                            7,
                                            8,
                                            9,
                                            true,
                                            List.of(Operation.SIGN, Operation.DERIVE),
                                            VersionConstraints.Minimum.BELOW_ENCRYPTION,
                                            true)))),
                    true),
            new TokenEvent.AttributesChanged(List.of(OBJECT)),
            new TokenEvent.KeyRequestDone(CAUSE, List.of(OBJECT.handle())),
            new TokenEvent.SessionsRenumbered(1L << 33),
            new TokenEvent.RequestRemembered(
                    Octets.ofHex("01".repeat(16)),
                    Octets.ofHex("02".repeat(16)),
                    new ClientChange.Signature(Octets.ofHex("03".repeat(16)), Octets.ofHex("04".repeat(16)), -5),
                    3_000,
                    2_000,
                    Optional.of(OBJECT.handle()),
                    List.of(OBJECT.handle())));

    static final TokenState TOKEN_STATE = TokenState.withoutObjects(
                    SLOT,
                    Optional.of(new TokenState.Identity(
                            "täst",
                            "0123456789abcdef",
                            PinRecord.fresh(WRAPPED),
                            Optional.of(new PinRecord(
                                    WRAPPED,
                                    10,
                                    TreePMap.singleton(OTHER.owner(), 4),
                                    TokenLimits.MAX_PIN_TRIES_OF_OWNER)),
                            0,
                            new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.WEAK_RSA)))),
                    TreePMap.<ApplicationId, ApplicationState>empty()
                            .plus(
                                    OTHER,
                                    new ApplicationState(
                                            Optional.empty(),
                                            false,
                                            TreePSet.empty(),
                                            TreePMap.empty(),
                                            results(),
                                            0,
                                            TreePMap.empty()))
                            .plus(
                                    APPLICATION,
                                    new ApplicationState(
                                            Optional.of(Role.USER),
                                            false,
                                            TreePSet.of("node1", "node2"),
                                            TreePMap.<SessionHandle, Boolean>empty()
                                                    .plus(SESSION, true)
                                                    .plus(SessionHandle.of(SLOT, 2), false),
                                            results(),
                                            40,
                                            TreePMap.<Long, ContextLogin>empty()
                                                    .plus(
                                                            3L,
                                                            new ContextLogin(
                                                                    SESSION, OBJECT.handle(), 1_000, Optional.empty()))
                                                    .plus(
                                                            4L,
                                                            new ContextLogin(
                                                                    SESSION,
                                                                    OBJECT.handle(),
                                                                    2_000,
                                                                    Optional.of(DIGEST))))),
                    Optional.of(Octets.ofHex("10c1")),
                    12,
                    7,
                    6,
                    Optional.of(new TokenState.Initialization(new RequestId(OTHER, 1), Optional.empty())),
                    EncryptionLedger.of(TreePMap.<Octets, Long>empty().plus(FINGERPRINT, 768L), 256),
                    UsageLedger.EMPTY,
                    KeyLifecycles.EMPTY)
            .withObjects(List.of(OBJECT, object(ObjectHandle.ofToken(6), false)));

    static final StoredObject SESSION_OBJECT = object(ObjectHandle.ofSession(SESSION, 2), true);

    static final List<SessionEvent> SESSION_EVENTS = List.of(
            new SessionEvent.TakenOver("node2"),
            new SessionEvent.ObjectsCreated(
                    new SessionRequest(41), List.of(SESSION_OBJECT, object(ObjectHandle.ofSession(SESSION, 3), false))),
            new SessionEvent.ObjectChanged(new SessionRequest(42), SESSION_OBJECT),
            new SessionEvent.ObjectDestroyed(new SessionRequest(43), SESSION_OBJECT.handle()),
            new SessionEvent.PrivateObjectsDestroyed(),
            new SessionEvent.Ended(),
            new SessionEvent.Resealed(List.of(SESSION_OBJECT)),
            new SessionEvent.ObjectDestroyed(new SessionRequest(44, Optional.of(FINGERPRINT)), SESSION_OBJECT.handle()),
            new SessionEvent.ChangesMerged(
                    Optional.of("node2"),
                    2_051,
                    List.of(SESSION_OBJECT),
                    List.of(ObjectHandle.ofSession(SESSION, 3)),
                    results(),
                    new ReceiptState(FINGERPRINT, 2, true, 7, 2_055, 5)));

    static final SessionState SESSION_STATE = new SessionState(
            SESSION, Optional.of("node2"), objects(SESSION_OBJECT), 3, results(), false, Optional.empty());

    private Samples() {}

    private static StoredObject object(ObjectHandle handle, boolean isPrivate) {
        return new StoredObject(
                handle,
                Octets.ofHex("a0a1a2a3a4a5a6a7a8a9aaabacadaeaf"),
                isPrivate,
                Octets.ofHex("c0ffee"),
                isPrivate ? Optional.of(new SealedMaterial(Octets.ofHex("5ea1ed"))) : Optional.empty());
    }

    private static PSortedMap<ObjectHandle, StoredObject> objects(StoredObject... all) {
        PSortedMap<ObjectHandle, StoredObject> objects = TreePMap.empty();
        for (StoredObject object : all) {
            objects = objects.plus(object.handle(), object);
        }
        return objects;
    }

    /** One of each kind. */
    private static PSortedMap<Long, RecordedResult> results() {
        return TreePMap.<Long, RecordedResult>empty()
                .plus(40L, recorded(Result.NOTHING))
                .plus(41L, recorded(new Result.Session(SESSION)))
                .plus(42L, recorded(new Result.Objects(List.of(ObjectHandle.ofToken(5), ObjectHandle.ofToken(6)))))
                .plus(43L, recorded(new Result.TryCounted()))
                .plus(44L, recorded(new Result.Failed(Fault.PIN_INCORRECT)));
    }

    private static RecordedResult recorded(Result result) {
        return new RecordedResult(result, Optional.empty());
    }

    /** Flips bits; {@code reader} may only accept the result or refuse it as corrupt. A tenth of the rounds run without {@code craton.long}. */
    static void damage(byte[] good, int rounds, Consumer<byte[]> reader) {
        int tried = Boolean.getBoolean("craton.long") ? rounds : rounds / 10;
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(20261121);
        for (int round = 0; round < tried; round++) {
            byte[] bad = good.clone();
            for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
                bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                reader.accept(bad);
            } catch (CorruptRecordException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }
}
