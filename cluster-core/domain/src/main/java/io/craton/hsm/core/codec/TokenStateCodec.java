package io.craton.hsm.core.codec;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.proto.ApplicationProto;
import io.craton.hsm.core.codec.proto.ContextLoginProto;
import io.craton.hsm.core.codec.proto.IdentityProto;
import io.craton.hsm.core.codec.proto.OpenSessionProto;
import io.craton.hsm.core.codec.proto.OwnerTriesProto;
import io.craton.hsm.core.codec.proto.PinProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.codec.proto.UsedKeyProto;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.ContextLogin;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenState.Identity;
import io.craton.hsm.core.token.TokenState.Initialization;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * A small {@link TokenState} as one message, which is the head of a snapshot or a part of a token backup.
 * It is a {@link TokenStateProto} of version {@value #VERSION}. Equal states
 * have equal bytes. Decoding validates everything and throws {@link CorruptRecordException}. This includes consistency:
 * handles must match the counters and the slot, and the login key must match the logins. Encoding a state that could
 * not be decoded throws {@link IllegalArgumentException}. Stateless.
 */
public final class TokenStateCodec {
    static final int VERSION = 1;
    private static final String WHAT = "token state";

    private TokenStateCodec() {}

    public static byte[] encode(TokenState state) {
        return Check.readable(toProto(state), TokenStateCodec::fromProto, RecordLimits.MAX_STATE_BYTES, WHAT);
    }

    public static TokenState decode(byte[] bytes) {
        return fromProto(Check.parse(TokenStateProto.parser(), bytes, RecordLimits.MAX_STATE_BYTES, WHAT));
    }

    static TokenStateProto toProto(TokenState state) {
        TokenStateProto.Builder proto = TokenStateProto.newBuilder()
                .setVersion(VERSION)
                .setSlot(state.slot().value())
                .addAllObjects(SharedRecords.writeObjects(state.stored().values()))
                .setStamp(state.stamp())
                .setSessionCounter(state.sessionCounter())
                .setObjectCounter(state.objectCounter());
        state.occupant().ifPresent(identity -> proto.setIdentity(write(identity)));
        state.applications().forEach((id, application) -> proto.addApplications(write(id, application)));
        state.loginKey().ifPresent(key -> proto.setLoginKey(key.toByteString()));
        state.initialization()
                .ifPresent(it -> proto.setInitialization(SharedRecords.write(it.request()))
                        .setInitializationContent(SharedRecords.writeContent(it.content())));
        UsageRecords.write(state.usage(), proto);
        KeyStateRecords.write(state.lifecycles().states(), proto);
        LimitRecords.write(state.lifecycles().limits(), proto);
        DeviceRecords.write(state.lifecycles().devices(), proto);
        DuplicateRecords.write(state.lifecycles().duplicates(), proto);
        RotationRecords.write(state.lifecycles().versions(), proto);
        PartRecords.write(state.lifecycles().parts(), proto);
        DeletionRecords.write(state.lifecycles().deleted(), proto);
        if (!state.lifecycles().conversion().equals(ConversionProgress.NOT_BEGUN)) {
            proto.setConversion(ConversionRecords.write(
                    new TokenEvent.Converted(state.lifecycles().conversion(), List.of())));
        }
        if (!state.lifecycles().settings().equals(KeySettings.DEFAULT)) {
            proto.setKeySettings(ConstraintRecords.write(state.lifecycles().settings()));
        }
        proto.setOldestRequestMillis(state.lifecycles().requests().oldestMillis());
        proto.setEncryptionsFloor(state.encryptions().floor());
        state.encryptions()
                .used()
                .forEach((key, used) -> proto.addEncryptions(
                        UsedKeyProto.newBuilder().setKey(key.toByteString()).setUsed(used)));
        return proto.build();
    }

    static IdentityProto write(Identity identity) {
        IdentityProto.Builder proto = IdentityProto.newBuilder()
                .setLabel(identity.label())
                .setSerial(identity.serial())
                .setMinPinBytes(identity.minPinBytes())
                .setPolicy(PolicyRecords.write(identity.policy()))
                .setSoPin(write(identity.soPin()));
        identity.userPin().ifPresent(pin -> proto.setUserPin(write(pin)));
        identity.deletion().ifPresent(it -> proto.setDeletion(DeletionRecords.write(it)));
        identity.unattended().ifPresent(it -> proto.setUnattended(UnattendedRecords.write(it)));
        return proto.build();
    }

    static PinProto write(PinRecord pin) {
        PinProto.Builder proto = PinProto.newBuilder()
                .setWrapped(SharedRecords.write(pin.wrapped()))
                .setTries(pin.tries())
                .setLimit(SharedRecords.writePinLimit(pin.limit()));
        pin.triesByOwner()
                .forEach((owner, tries) -> proto.addTriesByOwner(OwnerTriesProto.newBuilder()
                        .setOwner(owner.value().toByteString())
                        .setTries(tries)));
        return proto.build();
    }

    private static ApplicationProto write(ApplicationId id, ApplicationState application) {
        ApplicationProto.Builder proto = ApplicationProto.newBuilder()
                .setId(SharedRecords.write(id))
                .setWithoutPin(application.isWithoutPin())
                .addAllNodes(application.nodes())
                .addAllResults(SharedRecords.write(application.results()))
                .setForgottenBelow(application.forgottenBelow());
        application.login().ifPresent(role -> proto.setLogin(SharedRecords.write(role)));
        application.sessions().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> OpenSessionProto.newBuilder()
                        .setHandle(entry.getKey().value())
                        .setReadWrite(entry.getValue()))
                .forEach(proto::addSessions);
        application.contextLogins().forEach((use, login) -> proto.addContextLogins(write(use, login)));
        return proto.build();
    }

    private static ContextLoginProto write(long use, ContextLogin login) {
        ContextLoginProto.Builder proto = ContextLoginProto.newBuilder()
                .setUse(use)
                .setSession(login.session().value())
                .setKey(login.key().value())
                .setAtMillis(login.atMillis());
        login.spentOn().ifPresent(input -> proto.setSpentOn(input.toByteString()));
        return proto.build();
    }

    static TokenState fromProto(TokenStateProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        PSortedMap<ObjectHandle, StoredObject> stored =
                SharedRecords.readObjects(proto.getObjectsList(), TokenLimits.MAX_OBJECTS);
        DeletedKeys deleted = DeletionRecords.read(proto, stored.keySet());
        PSortedMap<ObjectHandle, StoredObject> objects =
                stored.minusAll(deleted.objects().keySet());
        TokenState state = TokenState.withoutObjects(
                        new SlotId((int) Check.within(0, SlotId.MAX_SLOTS - 1, proto.getSlot(), "slot")),
                        proto.hasIdentity() ? Optional.of(identity(proto.getIdentity())) : Optional.empty(),
                        applications(proto.getApplicationsList()),
                        loginKey(proto),
                        Check.within(1, Long.MAX_VALUE, proto.getStamp(), "stamp"),
                        Check.within(0, Long.MAX_VALUE, proto.getSessionCounter(), "session counter"),
                        Check.within(0, Long.MAX_VALUE, proto.getObjectCounter(), "object counter"),
                        proto.hasInitialization() ? Optional.of(initialization(proto)) : Optional.empty(),
                        encryptions(proto),
                        UsageRecords.read(proto, objects.keySet()),
                        lifecycles(proto, objects, stored.values()).with(deleted))
                .withObjects(stored.values());
        requireConsistency(state);
        return state;
    }

    private static KeyLifecycles lifecycles(
            TokenStateProto proto, Map<ObjectHandle, StoredObject> objects, Collection<StoredObject> stored) {
        VersionLedger versions = RotationRecords.read(proto, objects.keySet());
        KeyStates states = KeyStateRecords.read(proto, objects.keySet());
        return new KeyLifecycles(
                        PartRecords.read(proto, objects.keySet()),
                        versions,
                        states,
                        LimitRecords.read(proto, objects.keySet()),
                        DuplicateRecords.read(proto, objects.keySet(), states),
                        DeviceRecords.read(proto, stored),
                        RequestRecords.read(proto),
                        DeletedKeys.NONE,
                        ConstraintRecords.read(proto.getKeySettings()),
                        ConversionRecords.read(proto.getConversion()).progress())
                .withVersions(versions.versions().values());
    }

    private static Initialization initialization(TokenStateProto proto) {
        return new Initialization(
                SharedRecords.read(proto.getInitialization()), SharedRecords.content(proto.getInitializationContent()));
    }

    private static Optional<Octets> loginKey(TokenStateProto proto) {
        return proto.hasLoginKey()
                ? Optional.of(Check.octets(proto.getLoginKey(), 1, RecordLimits.MAX_WRAPPED_BYTES, "login key"))
                : Optional.empty();
    }

    private static EncryptionLedger encryptions(TokenStateProto proto) {
        List<UsedKeyProto> protos = proto.getEncryptionsList();
        Check.that(protos.size() <= TokenLimits.MAX_COUNTED_KEYS, "counted keys", "count", protos.size());
        long floor = Check.within(0, TokenLimits.MAX_ENCRYPTIONS, proto.getEncryptionsFloor(), "encryptions used");
        PSortedMap<Octets, Long> used = TreePMap.empty();
        @Nullable Octets previous = null;
        for (UsedKeyProto key : protos) {
            Check.known(key);
            previous = Check.after(
                    previous, SharedRecords.fingerprint(key.getKey()), Comparator.naturalOrder(), "counted keys");
            used = used.plus(
                    previous, Check.within(floor + 1, TokenLimits.MAX_ENCRYPTIONS, key.getUsed(), "encryptions used"));
        }
        return EncryptionLedger.of(used, floor);
    }

    static Identity identity(IdentityProto proto) {
        Check.known(proto);
        return new Identity(
                Check.text(proto.getLabel(), 0, TokenLimits.MAX_LABEL_BYTES, "token label"),
                Check.text(proto.getSerial(), 1, RecordLimits.MAX_SERIAL_BYTES, "token serial"),
                pin(proto.getSoPin()),
                proto.hasUserPin() ? Optional.of(pin(proto.getUserPin())) : Optional.empty(),
                (int) Check.within(0, TokenLimits.MAX_MIN_PIN_BYTES, proto.getMinPinBytes(), "minimum PIN length"),
                PolicyRecords.read(proto.getPolicy()),
                proto.hasUnattended() ? Optional.of(UnattendedRecords.read(proto.getUnattended())) : Optional.empty(),
                proto.hasDeletion() ? Optional.of(DeletionRecords.read(proto.getDeletion())) : Optional.empty());
    }

    static PinRecord pin(PinProto proto) {
        Check.known(proto);
        return new PinRecord(
                SharedRecords.read(proto.getWrapped()),
                (int) Check.within(0, TokenLimits.MAX_UNSETTLED_PIN_TRIES, proto.getTries(), "PIN tries"),
                triesByOwner(proto.getTriesByOwnerList()),
                SharedRecords.readPinLimit(proto.getLimit()));
    }

    private static PSortedMap<OwnerId, Integer> triesByOwner(List<OwnerTriesProto> protos) {
        Check.that(protos.size() <= TokenLimits.MAX_UNSETTLED_PIN_TRIES, "owners", "count", protos.size());
        PSortedMap<OwnerId, Integer> read = TreePMap.empty();
        @Nullable OwnerId previous = null;
        for (OwnerTriesProto proto : protos) {
            Check.known(proto);
            previous = Check.after(
                    previous, UnattendedRecords.owner(proto.getOwner()), Comparator.naturalOrder(), "owners");
            read = read.plus(
                    previous, (int) Check.within(1, PinRecord.MAX_LIMIT, proto.getTries(), "PIN tries of an owner"));
        }
        return read;
    }

    private static PSortedMap<ApplicationId, ApplicationState> applications(List<ApplicationProto> protos) {
        PSortedMap<ApplicationId, ApplicationState> read = TreePMap.empty();
        @Nullable ApplicationId previous = null;
        for (ApplicationProto proto : protos) {
            Check.known(proto);
            previous = Check.after(
                    previous, SharedRecords.application(proto.getId()), Comparator.naturalOrder(), "applications");
            read = read.plus(previous, application(proto));
        }
        return read;
    }

    private static ApplicationState application(ApplicationProto proto) {
        PSortedSet<String> nodes = TreePSet.empty();
        @Nullable String node = null;
        Check.that(proto.getNodesCount() <= RecordLimits.MAX_NODES, "nodes", "count", proto.getNodesCount());
        for (String name : proto.getNodesList()) {
            node = Check.after(node, SharedRecords.node(name), Comparator.naturalOrder(), "nodes");
            nodes = nodes.plus(node);
        }
        return new ApplicationState(
                SharedRecords.readIfAny(proto.getLogin()),
                proto.getWithoutPin(),
                nodes,
                sessions(proto.getSessionsList()),
                SharedRecords.readResults(proto.getResultsList(), TokenLimits.MAX_RESULTS_PER_APPLICATION),
                Check.within(0, Long.MAX_VALUE, proto.getForgottenBelow(), "forgotten results"),
                contextLogins(proto.getContextLoginsList()));
    }

    private static PSortedMap<Long, ContextLogin> contextLogins(List<ContextLoginProto> protos) {
        PSortedMap<Long, ContextLogin> read = TreePMap.empty();
        @Nullable Long previous = null;
        for (ContextLoginProto proto : protos) {
            Check.known(proto);
            previous = Check.after(previous, proto.getUse(), Comparator.naturalOrder(), "logins for one use");
            read = read.plus(
                    previous,
                    new ContextLogin(
                            SharedRecords.sessionHandle(proto.getSession()),
                            SharedRecords.objectHandle(proto.getKey()),
                            proto.getAtMillis(),
                            proto.hasSpentOn()
                                    ? Optional.of(SharedRecords.digest(proto.getSpentOn()))
                                    : Optional.empty()));
        }
        return read;
    }

    private static PSortedMap<SessionHandle, Boolean> sessions(List<OpenSessionProto> protos) {
        PSortedMap<SessionHandle, Boolean> read = TreePMap.empty();
        @Nullable SessionHandle previous = null;
        for (OpenSessionProto proto : protos) {
            Check.known(proto);
            previous = Check.after(
                    previous, SharedRecords.sessionHandle(proto.getHandle()), Comparator.naturalOrder(), "sessions");
            read = read.plus(previous, proto.getReadWrite());
        }
        return read;
    }

    /** Checks that the parts of the state are consistent. */
    private static void requireConsistency(TokenState state) {
        Check.that(state.sessionCount() <= TokenLimits.MAX_SESSIONS, "open sessions", "count", state.sessionCount());
        Check.that(
                state.loginKey().isPresent() == state.somebodyIsLoggedIn(), "the login key does not match the logins");
        for (Map.Entry<ObjectHandle, StoredObject> entry : state.stored().entrySet()) {
            ObjectHandle handle = entry.getKey();
            Check.that(!handle.isSessionObject(), "a session object among token objects");
            Check.that(handle.value() >>> 1 <= state.objectCounter(), "an object beyond the counter");
        }
        for (ApplicationState application : state.applications().values()) {
            for (SessionHandle session : application.sessions().keySet()) {
                Check.that(session.slot().equals(state.slot()), "a session of another slot");
            }
            for (ContextLogin login : application.contextLogins().values()) {
                Check.that(
                        application.sessions().containsKey(login.session()), "a login for one use without a session");
            }
        }
    }
}
