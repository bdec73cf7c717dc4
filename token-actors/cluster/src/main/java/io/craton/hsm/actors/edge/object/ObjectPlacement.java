package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Seals new objects and passes them to their token or session, which creates them once per request. Thread-safe. */
public final class ObjectPlacement {
    private final SessionRegistry registry;
    private final SessionService sessions;
    private final KeyCommandSender commands;
    private final ObjectUids uids;
    private final KeyIds ids;
    private final Sealer transit;
    private final Sealer kept;
    private final ClusterTime time;

    /**
     * @param transit seals objects sent to a token actor
     * @param kept seals session objects, which are stored as they are
     */
    public ObjectPlacement(
            SessionRegistry registry,
            SessionService sessions,
            KeyCommandSender commands,
            CryptoModule crypto,
            Sealer transit,
            Sealer kept,
            ClusterTime time) {
        this.time = time;
        this.registry = registry;
        this.sessions = sessions;
        this.commands = commands;
        this.uids = new ObjectUids(crypto);
        this.ids = new KeyIds(crypto);
        this.transit = transit;
        this.kept = kept;
    }

    /** A new object before it is sealed. Its creator closes the material. */
    record Draft(Attributes attributes, Optional<KeyMaterial> material) implements AutoCloseable {
        boolean isOnToken() {
            return attributes.flag(AttributeType.TOKEN);
        }

        boolean isPrivate() {
            return attributes.flag(AttributeType.PRIVATE);
        }

        @Override
        public void close() {
            material.ifPresent(KeyMaterial::close);
        }
    }

    /** Seals and stores the drafts, which must all be token objects or all session objects. */
    Outcome<List<ObjectHandle>> place(Call call, KeyScope scope, List<Draft> given, Optional<KeyCreation> creation) {
        List<Draft> drafts = creation.map(it -> numbered(ids.completed(given), it.firstVersion()))
                .orElse(given);
        if (call.remainingNanos() == 0) {
            // The caller sees a failure, so it must not find the objects later.
            return Outcome.refused(Fault.DEVICE_ERROR);
        }
        boolean onToken = drafts.getFirst().isOnToken();
        if (!onToken && drafts.stream().anyMatch(draft -> KeyLimits.areOn(draft.attributes()))) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        boolean mayListFewer =
                creation.filter(it -> it.hasHistory() || it.basis().isPresent()).isPresent();
        Sealer sealer = onToken ? transit : kept;
        List<NewObject> objects = IntStream.range(0, drafts.size())
                .mapToObj(i -> sealed(
                        scope.slot(),
                        drafts.get(i),
                        sealer,
                        creation.flatMap(KeyCreation::uid).filter(_ -> i == 0).orElseGet(uids::next)))
                .toList();
        Outcome<Result> result = onToken && creation.isPresent()
                ? storeKey(call, scope, objects, creation.get())
                : sessionOf(scope).flatMap(session -> store(call, session, objects, onToken));
        return result.flatMap(made -> made instanceof Result.Objects(List<ObjectHandle> first) && mayListFewer
                        ? Outcome.done(first)
                        : handles(made, drafts.size()))
                .map(handles -> named(call, handles, drafts));
    }

    /** The results share their material with the given drafts. */
    private static List<Draft> numbered(List<Draft> drafts, int number) {
        return number == 1
                ? drafts
                : drafts.stream().map(draft -> numbered(draft, number)).toList();
    }

    private static Draft numbered(Draft draft, int number) {
        if (draft.attributes().keyType().isEmpty()) {
            return draft;
        }
        Attributes attributes = draft.attributes().toBuilder()
                .put(AttributeType.VENDOR_KEY_VERSION, number)
                .build();
        return new Draft(attributes, draft.material());
    }

    private static List<ObjectHandle> named(Call call, List<ObjectHandle> handles, List<Draft> drafts) {
        for (int i = 0; i < handles.size(); i++) {
            call.names().note(handles.get(i), ObjectName.of(drafts.get(i).attributes()));
        }
        return handles;
    }

    private static Outcome<SessionHandle> sessionOf(KeyScope scope) {
        return scope.session().map(Outcome::done).orElseGet(() -> Outcome.refused(Fault.SESSION_HANDLE_INVALID));
    }

    private Outcome<Result> storeKey(Call call, KeyScope scope, List<NewObject> objects, KeyCreation creation) {
        return commands.send(call, scope, new KeyCommand.Create(commands.requester(call, scope), objects, creation))
                .map(created -> new Result.Objects(created.objects()));
    }

    private Outcome<Result> store(Call call, SessionHandle session, List<NewObject> objects, boolean onToken) {
        if (!onToken) {
            return registry.execute(call, session, new SessionCommand.CreateObjects(sessions.request(call), objects));
        }
        UserAndTime by = new UserAndTime(KeyUser.of(call.names().caller()), time.millis());
        List<String> grants = Requester.grantsOf(call.policy(), session.slot());
        return sessions.ask(
                call,
                session.slot(),
                new TokenCommand.CreateObjects(sessions.cause(call), session, objects, by, grants));
    }

    /**
     * The objects that an earlier attempt of this request created, or empty if there was none. The creation of a whole
     * key does not ask: it is rarely repeated, and its answer must describe the key.
     *
     * @param count how many objects the request creates there
     */
    Outcome<List<ObjectHandle>> createdEarlier(
            Call call, KeyScope scope, boolean onToken, int count, Optional<KeyCreation> creation) {
        if (creation.isPresent()) {
            return Outcome.done(List.of());
        }
        Outcome<Result> result = sessionOf(scope)
                .flatMap(session -> onToken
                        ? sessions.ask(call, session.slot(), new TokenCommand.FindResult(sessions.cause(call)))
                        : registry.execute(call, session, new SessionCommand.FindResult(sessions.request(call))));
        return result.flatMap(it -> it.equals(Result.NOTHING) ? Outcome.done(List.of()) : handles(it, count));
    }

    /** Any other result belongs to a different request without a content digest. */
    private static Outcome<List<ObjectHandle>> handles(Result result, int count) {
        return result instanceof Result.Objects(List<ObjectHandle> handles) && handles.size() == count
                ? Outcome.done(handles)
                : Outcome.refused(Fault.REQUEST_NUMBER_REUSED);
    }

    KeyIds ids() {
        return ids;
    }

    /** Seals token objects for their leader. */
    List<NewObject> sealed(SlotId slot, List<Draft> drafts) {
        return drafts.stream().map(draft -> sealed(slot, draft, transit)).toList();
    }

    NewObject sealed(SlotId slot, Draft draft, Sealer sealer) {
        return sealed(slot, draft, sealer, uids.next());
    }

    private static NewObject sealed(SlotId slot, Draft draft, Sealer sealer, Octets uid) {
        byte[] encoded = AttributesCodec.encode(draft.attributes().toBuilder()
                .put(AttributeType.UNIQUE_ID, Octets.copyOf(uid.toHex().getBytes(StandardCharsets.US_ASCII)))
                .build());
        Octets attributes =
                draft.isPrivate() ? sealer.seal(encoded, SealContext.of(slot, uid, false)) : Octets.wrap(encoded);
        return new NewObject(
                uid,
                draft.isPrivate(),
                attributes,
                draft.material().map(material -> material.seal(sealer, SealContext.of(slot, uid, true))));
    }
}
