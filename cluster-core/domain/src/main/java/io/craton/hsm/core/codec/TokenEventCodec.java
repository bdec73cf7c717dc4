package io.craton.hsm.core.codec;

import static io.craton.hsm.core.codec.SharedRecords.read;
import static io.craton.hsm.core.codec.SharedRecords.write;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.proto.AllSessionsClosedProto;
import io.craton.hsm.core.codec.proto.ApplicationAttachedProto;
import io.craton.hsm.core.codec.proto.ApplicationDetachedProto;
import io.craton.hsm.core.codec.proto.ApplicationEvictedProto;
import io.craton.hsm.core.codec.proto.EncryptionsReservedProto;
import io.craton.hsm.core.codec.proto.LockedOutProto;
import io.craton.hsm.core.codec.proto.LoggedInForUseProto;
import io.craton.hsm.core.codec.proto.LoggedInProto;
import io.craton.hsm.core.codec.proto.LoggedOutProto;
import io.craton.hsm.core.codec.proto.LoginSpentProto;
import io.craton.hsm.core.codec.proto.PinProvedProto;
import io.craton.hsm.core.codec.proto.PinSetProto;
import io.craton.hsm.core.codec.proto.PinTryCountedProto;
import io.craton.hsm.core.codec.proto.PinTryFailedProto;
import io.craton.hsm.core.codec.proto.PinUnlockedProto;
import io.craton.hsm.core.codec.proto.TokenBlankedProto;
import io.craton.hsm.core.codec.proto.TokenConfiguredProto;
import io.craton.hsm.core.codec.proto.TokenEventProto;
import io.craton.hsm.core.codec.proto.TokenInitializedProto;
import io.craton.hsm.core.codec.proto.TokenObjectChangedProto;
import io.craton.hsm.core.codec.proto.TokenObjectDestroyedProto;
import io.craton.hsm.core.codec.proto.TokenObjectsCreatedProto;
import io.craton.hsm.core.codec.proto.TokenResealedProto;
import io.craton.hsm.core.codec.proto.TokenSessionClosedProto;
import io.craton.hsm.core.codec.proto.TokenSessionEvictedProto;
import io.craton.hsm.core.codec.proto.TokenSessionOpenedProto;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.util.Optional;

/**
 * The persisted format of a {@link TokenEvent}: a {@link TokenEventProto} of version {@value #VERSION} with at most
 * {@value RecordLimits#MAX_EVENT_BYTES} bytes. Decoding validates the version, the event type, unknown fields and the
 * bounds of every field, and throws {@link CorruptRecordException}. Encoding an event that could not be decoded is a
 * bug in the caller and throws {@link IllegalArgumentException}. Stateless.
 */
public final class TokenEventCodec {
    static final int VERSION = 1;
    private static final String WHAT = "token event";

    private TokenEventCodec() {}

    public static byte[] encode(TokenEvent event) {
        return Check.readable(toProto(event), TokenEventCodec::fromProto, RecordLimits.MAX_EVENT_BYTES, WHAT);
    }

    public static TokenEvent decode(byte[] bytes) {
        return fromProto(Check.parse(TokenEventProto.parser(), bytes, RecordLimits.MAX_EVENT_BYTES, WHAT));
    }

    private static TokenEventProto toProto(TokenEvent event) {
        TokenEventProto.Builder proto = TokenEventProto.newBuilder().setVersion(VERSION);
        switch (event) {
            case TokenEvent.TokenInitialized it -> proto.setTokenInitialized(proto(it));
            case TokenEvent.PinTryCounted it ->
                proto.setPinTryCounted(PinTryCountedProto.newBuilder()
                        .setLimit(SharedRecords.writePinLimit(it.limit()))
                        .setCause(write(it.cause()))
                        .setRole(write(it.role())));
            case TokenEvent.PinTryFailed it ->
                proto.setPinTryFailed(PinTryFailedProto.newBuilder().setCause(write(it.cause())));
            case TokenEvent.PinProved it ->
                proto.setPinProved(PinProvedProto.newBuilder()
                        .setCause(write(it.cause()))
                        .setRole(write(it.role()))
                        .setRefusal(FaultIds.of(it.refusal())));
            case TokenEvent.LoggedIn it -> proto.setLoggedIn(proto(it));
            case TokenEvent.LoggedInForUse it -> proto.setLoggedInForUse(proto(it));
            case TokenEvent.LoginSpent it ->
                proto.setLoginSpent(LoginSpentProto.newBuilder()
                        .setApplication(write(it.application()))
                        .setUse(it.use())
                        .setInput(it.input().toByteString()));
            case TokenEvent.LockedOut it ->
                proto.setLockedOut(LockedOutProto.newBuilder().setCause(write(it.cause())));
            case TokenEvent.LoggedOut it ->
                proto.setLoggedOut(LoggedOutProto.newBuilder().setCause(write(it.cause())));
            case TokenEvent.PinSet it -> proto.setPinSet(proto(it));
            case TokenEvent.UnattendedChanged it -> proto.setUnattendedChanged(UnattendedRecords.write(it));
            case TokenEvent.PinUnlocked it ->
                proto.setPinUnlocked(
                        PinUnlockedProto.newBuilder().setRole(write(it.role())).setBy(write(it.by())));
            case TokenEvent.TokenBlanked it ->
                proto.setTokenBlanked(TokenBlankedProto.newBuilder().setBy(write(it.by())));
            case TokenEvent.TokenDeleted it -> proto.setTokenDeleted(DeletionRecords.write(it.deletion()));
            case TokenEvent.TokenUndeleted it -> proto.setTokenUndeleted(write(it.by()));
            case TokenEvent.TokenConfigured it ->
                proto.setTokenConfigured(TokenConfiguredProto.newBuilder()
                        .setLabel(it.label())
                        .setMinPinBytes(it.minPinBytes())
                        .setPolicy(PolicyRecords.write(it.policy()))
                        .setBy(write(it.by())));
            case TokenEvent.SessionOpened it -> proto.setSessionOpened(proto(it));
            case TokenEvent.SessionsRenumbered it -> proto.setSessionsRenumbered(it.counter());
            case TokenEvent.SessionClosed it -> proto.setSessionClosed(proto(it));
            case TokenEvent.AllSessionsClosed it ->
                proto.setAllSessionsClosed(AllSessionsClosedProto.newBuilder().setCause(write(it.cause())));
            case TokenEvent.ApplicationAttached it -> proto.setApplicationAttached(proto(it));
            case TokenEvent.ApplicationDetached it -> proto.setApplicationDetached(proto(it));
            case TokenEvent.ApplicationEvicted it ->
                proto.setApplicationEvicted(ApplicationEvictedProto.newBuilder()
                        .setApplication(write(it.application()))
                        .setBy(write(it.by())));
            case TokenEvent.SessionEvicted it ->
                proto.setSessionEvicted(TokenSessionEvictedProto.newBuilder()
                        .setApplication(write(it.application()))
                        .setSession(it.session().value())
                        .setBy(write(it.by())));
            case TokenEvent.ObjectsCreated it -> proto.setObjectsCreated(proto(it));
            case TokenEvent.KeyRotated it -> proto.setKeyRotated(RotationRecords.write(it));
            case TokenEvent.PartsRecorded it -> proto.setPartsRecorded(PartRecords.write(it));
            case TokenEvent.PartsDestroyed it -> proto.setPartsDestroyed(PartRecords.write(it));
            case TokenEvent.ObjectFetched it ->
                proto.setObjectFetched(it.object().value());
            case TokenEvent.ObjectsDeleted it -> proto.setObjectsDeleted(DeletionRecords.write(it.deletion()));
            case TokenEvent.ObjectsUndeleted it -> proto.setObjectsUndeleted(DeletionRecords.write(it));
            case TokenEvent.SettingsChanged it -> proto.setSettingsChanged(ConstraintRecords.write(it.settings()));
            case TokenEvent.DeletionsErased it -> proto.setDeletionsErased(DeletionRecords.write(it));
            case TokenEvent.CopyLinked it -> proto.setCopyLinked(DuplicateRecords.write(it));
            case TokenEvent.OriginalReplaced it ->
                proto.setOriginalReplaced(it.original().value());
            case TokenEvent.AuthorsRecorded it -> proto.setAuthorsRecorded(KeyStateRecords.write(it));
            case TokenEvent.Converted it -> proto.setConverted(ConversionRecords.write(it));
            case TokenEvent.KeysOutdated it -> proto.setKeysOutdated(PartRecords.write(it));
            case TokenEvent.DeletionScheduled it -> proto.setDeletionScheduled(RotationRecords.write(it));
            case TokenEvent.RequestRemembered it -> proto.setRequestRemembered(RequestRecords.write(it));
            case TokenEvent.KeyRequestDone it -> proto.setKeyRequestDone(PartRecords.write(it));
            case TokenEvent.ObjectChanged it ->
                proto.setObjectChanged(TokenObjectChangedProto.newBuilder()
                        .setCause(write(it.cause()))
                        .setObject(write(it.object())));
            case TokenEvent.ObjectDestroyed it ->
                proto.setObjectDestroyed(TokenObjectDestroyedProto.newBuilder()
                        .setCause(write(it.cause()))
                        .setObject(it.object().value()));
            case TokenEvent.DeviceLedgerChanged it -> proto.setDeviceLedgerChanged(DeviceRecords.write(it));
            case TokenEvent.Duplicated it -> proto.setDuplicated(DuplicateRecords.write(it));
            case TokenEvent.Restoring it -> proto.setRestoring(RestoreRecords.write(it));
            case TokenEvent.HoldChanged it -> proto.setHoldChanged(KeyStateRecords.write(it));
            case TokenEvent.ConstraintsChanged it -> proto.setConstraintsChanged(ConstraintRecords.write(it));
            case TokenEvent.AttributesChanged it -> proto.setAttributesChanged(RotationRecords.write(it));
            case TokenEvent.KeyStatesChanged it -> proto.setKeyStatesChanged(KeyStateRecords.write(it));
            case TokenEvent.UsesReported it -> proto.setUsesReported(UsageRecords.write(it.report()));
            case TokenEvent.Resealed it -> proto.setResealed(proto(it));
            case TokenEvent.LimitsChanged it -> proto.setLimitsChanged(LimitRecords.write(it.change()));
            case TokenEvent.EncryptionsReserved it ->
                proto.setEncryptionsReserved(EncryptionsReservedProto.newBuilder()
                        .setKey(it.key().toByteString())
                        .setFirst(it.first())
                        .setCount(it.count()));
        }
        return proto.build();
    }

    private static TokenInitializedProto.Builder proto(TokenEvent.TokenInitialized it) {
        return TokenInitializedProto.newBuilder()
                .setCause(write(it.cause()))
                .setLabel(it.label())
                .setSerial(it.serial())
                .setSoPin(write(it.soPin()));
    }

    private static LoggedInProto.Builder proto(TokenEvent.LoggedIn it) {
        return LoggedInProto.newBuilder()
                .setCause(write(it.cause()))
                .setRole(write(it.role()))
                .setLoginKey(it.loginKey().toByteString())
                .setWithoutPin(it.isWithoutPin());
    }

    private static LoggedInForUseProto.Builder proto(TokenEvent.LoggedInForUse it) {
        return LoggedInForUseProto.newBuilder()
                .setCause(write(it.cause()))
                .setSession(it.session().value())
                .setKey(it.key().value())
                .setUse(it.use())
                .setAtMillis(it.atMillis());
    }

    private static PinSetProto.Builder proto(TokenEvent.PinSet it) {
        return PinSetProto.newBuilder()
                .setCause(write(it.cause()))
                .setRole(write(it.role()))
                .setWrapped(write(it.wrapped()));
    }

    private static TokenSessionOpenedProto.Builder proto(TokenEvent.SessionOpened it) {
        return TokenSessionOpenedProto.newBuilder()
                .setCause(write(it.cause()))
                .setSession(it.session().value())
                .setReadWrite(it.readWrite())
                .setNode(it.node());
    }

    private static TokenSessionClosedProto.Builder proto(TokenEvent.SessionClosed it) {
        return TokenSessionClosedProto.newBuilder()
                .setCause(write(it.cause()))
                .setSession(it.session().value());
    }

    private static ApplicationAttachedProto.Builder proto(TokenEvent.ApplicationAttached it) {
        return ApplicationAttachedProto.newBuilder()
                .setApplication(write(it.application()))
                .setNode(it.node());
    }

    private static ApplicationDetachedProto.Builder proto(TokenEvent.ApplicationDetached it) {
        return ApplicationDetachedProto.newBuilder()
                .setApplication(write(it.application()))
                .setNode(it.node());
    }

    private static TokenObjectsCreatedProto.Builder proto(TokenEvent.ObjectsCreated it) {
        TokenObjectsCreatedProto.Builder proto = TokenObjectsCreatedProto.newBuilder()
                .setBy(UsageRecords.write(it.by()))
                .addAllObjects(it.objects().stream().map(SharedRecords::write).toList());
        it.cause().ifPresent(cause -> proto.setCause(write(cause)));
        return proto;
    }

    private static TokenResealedProto.Builder proto(TokenEvent.Resealed it) {
        TokenResealedProto.Builder proto = TokenResealedProto.newBuilder()
                .addAllObjects(it.objects().stream().map(SharedRecords::write).toList());
        it.loginKey().ifPresent(key -> proto.setLoginKey(key.toByteString()));
        it.unattendedKey().ifPresent(key -> proto.setUnattendedKey(key.toByteString()));
        return proto;
    }

    private static TokenEvent fromProto(TokenEventProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        return switch (proto.getEventCase()) {
            case TOKEN_INITIALIZED -> event(proto.getTokenInitialized());
            case PIN_TRY_COUNTED -> event(proto.getPinTryCounted());
            case PIN_TRY_FAILED -> event(proto.getPinTryFailed());
            case PIN_PROVED -> event(proto.getPinProved());
            case LOGGED_IN -> event(proto.getLoggedIn());
            case LOGGED_IN_FOR_USE -> event(proto.getLoggedInForUse());
            case LOGIN_SPENT -> event(proto.getLoginSpent());
            case LOCKED_OUT -> event(proto.getLockedOut());
            case LOGGED_OUT -> event(proto.getLoggedOut());
            case PIN_SET -> event(proto.getPinSet());
            case UNATTENDED_CHANGED -> UnattendedRecords.read(proto.getUnattendedChanged());
            case PIN_UNLOCKED -> event(proto.getPinUnlocked());
            case TOKEN_BLANKED -> event(proto.getTokenBlanked());
            case TOKEN_DELETED -> new TokenEvent.TokenDeleted(DeletionRecords.read(proto.getTokenDeleted()));
            case TOKEN_UNDELETED -> new TokenEvent.TokenUndeleted(read(proto.getTokenUndeleted()));
            case TOKEN_CONFIGURED -> event(proto.getTokenConfigured());
            case SESSION_OPENED -> event(proto.getSessionOpened());
            case SESSIONS_RENUMBERED ->
                new TokenEvent.SessionsRenumbered(
                        Check.within(0, SessionHandle.MAX_COUNTER, proto.getSessionsRenumbered(), "session counter"));
            case SESSION_CLOSED -> event(proto.getSessionClosed());
            case ALL_SESSIONS_CLOSED -> event(proto.getAllSessionsClosed());
            case APPLICATION_ATTACHED -> event(proto.getApplicationAttached());
            case APPLICATION_DETACHED -> event(proto.getApplicationDetached());
            case OBJECTS_CREATED -> event(proto.getObjectsCreated());
            case KEY_ROTATED -> RotationRecords.read(proto.getKeyRotated());
            case PARTS_RECORDED -> PartRecords.read(proto.getPartsRecorded());
            case PARTS_DESTROYED -> PartRecords.read(proto.getPartsDestroyed());
            case OBJECT_FETCHED -> UsageRecords.readFetched(proto.getObjectFetched());
            case OBJECTS_DELETED -> new TokenEvent.ObjectsDeleted(DeletionRecords.read(proto.getObjectsDeleted()));
            case OBJECTS_UNDELETED -> DeletionRecords.read(proto.getObjectsUndeleted());
            case SETTINGS_CHANGED -> new TokenEvent.SettingsChanged(ConstraintRecords.read(proto.getSettingsChanged()));
            case DELETIONS_ERASED -> DeletionRecords.read(proto.getDeletionsErased());
            case COPY_LINKED -> DuplicateRecords.read(proto.getCopyLinked());
            case ORIGINAL_REPLACED ->
                new TokenEvent.OriginalReplaced(DuplicateRecords.handle(proto.getOriginalReplaced()));
            case AUTHORS_RECORDED -> KeyStateRecords.read(proto.getAuthorsRecorded());
            case CONVERTED -> ConversionRecords.read(proto.getConverted());
            case KEYS_OUTDATED -> PartRecords.readOutdated(proto.getKeysOutdated());
            case DELETION_SCHEDULED -> RotationRecords.read(proto.getDeletionScheduled());
            case REQUEST_REMEMBERED -> RequestRecords.read(proto.getRequestRemembered());
            case KEY_REQUEST_DONE -> PartRecords.read(proto.getKeyRequestDone());
            case OBJECT_CHANGED -> event(proto.getObjectChanged());
            case OBJECT_DESTROYED -> event(proto.getObjectDestroyed());
            case APPLICATION_EVICTED -> event(proto.getApplicationEvicted());
            case SESSION_EVICTED -> event(proto.getSessionEvicted());
            case DEVICE_LEDGER_CHANGED -> DeviceRecords.read(proto.getDeviceLedgerChanged());
            case DUPLICATED -> DuplicateRecords.read(proto.getDuplicated());
            case RESTORING -> RestoreRecords.read(proto.getRestoring());
            case CONSTRAINTS_CHANGED -> ConstraintRecords.read(proto.getConstraintsChanged());
            case ATTRIBUTES_CHANGED -> RotationRecords.read(proto.getAttributesChanged());
            case HOLD_CHANGED -> KeyStateRecords.read(proto.getHoldChanged());
            case KEY_STATES_CHANGED -> KeyStateRecords.read(proto.getKeyStatesChanged());
            case USES_REPORTED -> UsageRecords.read(proto.getUsesReported());
            case RESEALED -> event(proto.getResealed());
            case LIMITS_CHANGED -> new TokenEvent.LimitsChanged(LimitRecords.read(proto.getLimitsChanged()));
            case ENCRYPTIONS_RESERVED -> event(proto.getEncryptionsReserved());
            case EVENT_NOT_SET -> throw new CorruptRecordException("token event without a type");
        };
    }

    private static TokenEvent event(TokenInitializedProto it) {
        Check.known(it);
        return new TokenEvent.TokenInitialized(
                read(it.getCause()),
                Check.text(it.getLabel(), 0, TokenLimits.MAX_LABEL_BYTES, "token label"),
                Check.text(it.getSerial(), 1, RecordLimits.MAX_SERIAL_BYTES, "token serial"),
                read(it.getSoPin()));
    }

    private static TokenEvent event(PinTryCountedProto it) {
        Check.known(it);
        return new TokenEvent.PinTryCounted(
                read(it.getCause()), read(it.getRole()), SharedRecords.readPinLimit(it.getLimit()));
    }

    private static TokenEvent event(PinTryFailedProto it) {
        Check.known(it);
        return new TokenEvent.PinTryFailed(read(it.getCause()));
    }

    private static TokenEvent event(PinProvedProto it) {
        Check.known(it);
        return new TokenEvent.PinProved(read(it.getCause()), read(it.getRole()), FaultIds.withId(it.getRefusal()));
    }

    private static TokenEvent event(LoggedInProto it) {
        Check.known(it);
        return new TokenEvent.LoggedIn(
                read(it.getCause()), read(it.getRole()), loginKey(it.getLoginKey()), it.getWithoutPin());
    }

    private static Octets loginKey(ByteString found) {
        return Check.octets(found, 1, RecordLimits.MAX_WRAPPED_BYTES, "login key");
    }

    private static TokenEvent event(LoggedInForUseProto it) {
        Check.known(it);
        return new TokenEvent.LoggedInForUse(
                read(it.getCause()),
                SharedRecords.sessionHandle(it.getSession()),
                SharedRecords.objectHandle(it.getKey()),
                it.getUse(),
                it.getAtMillis());
    }

    private static TokenEvent event(LoginSpentProto it) {
        Check.known(it);
        return new TokenEvent.LoginSpent(
                SharedRecords.application(it.getApplication()), it.getUse(), SharedRecords.digest(it.getInput()));
    }

    private static TokenEvent event(LockedOutProto it) {
        Check.known(it);
        return new TokenEvent.LockedOut(read(it.getCause()));
    }

    private static TokenEvent event(LoggedOutProto it) {
        Check.known(it);
        return new TokenEvent.LoggedOut(read(it.getCause()));
    }

    private static TokenEvent event(PinSetProto it) {
        Check.known(it);
        return new TokenEvent.PinSet(read(it.getCause()), read(it.getRole()), read(it.getWrapped()));
    }

    private static TokenEvent event(PinUnlockedProto it) {
        Check.known(it);
        return new TokenEvent.PinUnlocked(read(it.getRole()), read(it.getBy()));
    }

    private static TokenEvent event(TokenConfiguredProto it) {
        Check.known(it);
        return new TokenEvent.TokenConfigured(
                Check.text(it.getLabel(), 0, TokenLimits.MAX_LABEL_BYTES, "token label"),
                (int) Check.within(0, TokenLimits.MAX_MIN_PIN_BYTES, it.getMinPinBytes(), "minimum PIN length"),
                PolicyRecords.read(it.getPolicy()),
                read(it.getBy()));
    }

    private static TokenEvent event(TokenBlankedProto it) {
        Check.known(it);
        return new TokenEvent.TokenBlanked(read(it.getBy()));
    }

    private static TokenEvent event(TokenSessionOpenedProto it) {
        Check.known(it);
        return new TokenEvent.SessionOpened(
                read(it.getCause()),
                SharedRecords.sessionHandle(it.getSession()),
                it.getReadWrite(),
                SharedRecords.node(it.getNode()));
    }

    private static TokenEvent event(TokenSessionClosedProto it) {
        Check.known(it);
        return new TokenEvent.SessionClosed(read(it.getCause()), SharedRecords.sessionHandle(it.getSession()));
    }

    private static TokenEvent event(AllSessionsClosedProto it) {
        Check.known(it);
        return new TokenEvent.AllSessionsClosed(read(it.getCause()));
    }

    private static TokenEvent event(ApplicationAttachedProto it) {
        Check.known(it);
        return new TokenEvent.ApplicationAttached(
                SharedRecords.application(it.getApplication()), SharedRecords.node(it.getNode()));
    }

    private static TokenEvent event(ApplicationDetachedProto it) {
        Check.known(it);
        return new TokenEvent.ApplicationDetached(
                SharedRecords.application(it.getApplication()), SharedRecords.node(it.getNode()));
    }

    private static TokenEvent event(ApplicationEvictedProto it) {
        Check.known(it);
        return new TokenEvent.ApplicationEvicted(SharedRecords.application(it.getApplication()), read(it.getBy()));
    }

    private static TokenEvent event(TokenSessionEvictedProto it) {
        Check.known(it);
        return new TokenEvent.SessionEvicted(
                SharedRecords.application(it.getApplication()),
                SharedRecords.sessionHandle(it.getSession()),
                read(it.getBy()));
    }

    private static TokenEvent event(TokenObjectsCreatedProto it) {
        Check.known(it);
        return new TokenEvent.ObjectsCreated(
                it.hasCause() ? Optional.of(read(it.getCause())) : Optional.empty(),
                SharedRecords.readAll(it.getObjectsList()),
                UsageRecords.read(it.getBy()));
    }

    private static TokenEvent event(TokenObjectChangedProto it) {
        Check.known(it);
        return new TokenEvent.ObjectChanged(read(it.getCause()), read(it.getObject()));
    }

    private static TokenEvent event(TokenObjectDestroyedProto it) {
        Check.known(it);
        return new TokenEvent.ObjectDestroyed(read(it.getCause()), SharedRecords.objectHandle(it.getObject()));
    }

    private static TokenEvent event(TokenResealedProto it) {
        Check.known(it);
        return new TokenEvent.Resealed(
                SharedRecords.readAll(it.getObjectsList()),
                it.hasLoginKey() ? Optional.of(loginKey(it.getLoginKey())) : Optional.empty(),
                it.hasUnattendedKey()
                        ? Optional.of(UnattendedRecords.dataKey(it.getUnattendedKey()))
                        : Optional.empty());
    }

    private static TokenEvent event(EncryptionsReservedProto it) {
        Check.known(it);
        long first = Check.within(0, TokenLimits.MAX_ENCRYPTIONS - 1, it.getFirst(), "encryptions used");
        return new TokenEvent.EncryptionsReserved(
                SharedRecords.fingerprint(it.getKey()),
                first,
                Check.within(1, TokenLimits.MAX_ENCRYPTIONS - first, it.getCount(), "encryptions reserved"));
    }
}
