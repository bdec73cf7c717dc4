package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.session.EdgeToken;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Executes {@link KeyRequest}s. It generates or imports new objects on this node, and leaves every decision, including
 * that about grants, to the token's leader. Thread-safe.
 */
public final class KeyRequestHandler {
    /** The longest name, ID or search text. No attribute is longer. */
    private static final int MAX_TEXT = ObjectLimits.MAX_VALUE_BYTES;

    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final KeyCommandSender commands;
    private final ObjectFactory factory;
    private final ObjectPlacement placement;
    private final SuccessorFactory successors;
    private final UnwrappedKeys unwrapped;
    private final VersionFactory versions;

    public KeyRequestHandler(
            TokenClient tokens,
            SessionRegistry registry,
            SessionService sessions,
            ObjectFactory factory,
            ObjectPlacement placement,
            SuccessorFactory successors,
            UnwrappedKeys unwrapped) {
        this.tokens = tokens;
        this.registry = registry;
        this.commands = new KeyCommandSender(tokens, sessions);
        this.factory = factory;
        this.placement = placement;
        this.successors = successors;
        this.unwrapped = unwrapped;
        this.versions = new VersionFactory(commands, factory, placement, successors, unwrapped);
    }

    /** The result has the type that the request names. */
    public Outcome<?> execute(Call call, KeyRequest<?> request) {
        KeyScope scope = request.scope();
        if (!isAllowed(call.principal(), request)) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED);
        }
        Outcome<?> opened = registry.require(call, scope);
        return opened.isDone() ? dispatch(call, scope, request) : opened;
    }

    /** An application needs a session, which proves the PIN. {@link KeyCommandSender} has the rules for changes. */
    private static boolean isAllowed(Principal principal, KeyRequest<?> request) {
        boolean isApplication = principal instanceof Principal.Application;
        return switch (request) {
            case KeyRequest.Adopt _ -> !isApplication;
            case KeyRequest.RotateIfDue _ -> principal.equals(Principal.NODE);
            case KeyRequest<?> _ -> request.scope().session().isPresent() || !isApplication;
        };
    }

    private Outcome<?> dispatch(Call call, KeyScope scope, KeyRequest<?> request) {
        return switch (request) {
            case KeyRequest.Find it -> find(call, it);
            case KeyRequest.ListPage it -> list(call, it);
            case KeyRequest.ListNames it -> names(call, it);
            case KeyRequest.ListObjects it -> objects(call, scope, it.query());
            case KeyRequest.Search it -> search(call, scope, new KeyQuestion.Search(it.term(), it.after()), false);
            case KeyRequest.LookUp it ->
                search(call, scope, new KeyQuestion.Search(it.term(), FoundObjects.START), true);
            case KeyRequest.ListDeleted it ->
                ask(call, scope, new KeyQuestion.ListDeleted(it.name(), it.after()), KeyQuestion.DeletedListed.class)
                        .map(KeyQuestion.DeletedListed::page);
            case KeyRequest.ReadState it -> state(call, scope, it.key());
            case KeyRequest.ReadLimits it -> limits(call, scope, it.part());
            case KeyRequest.ReadSettings _ ->
                ask(call, scope, new KeyQuestion.ReadSettings(), KeyQuestion.SettingsRead.class)
                        .map(KeyQuestion.SettingsRead::settings);
            case KeyRequest.Configure it ->
                commands.send(call, scope, new KeyCommand.Configure(requester(call, scope), it.change()));
            case KeyRequest.ListDue it ->
                ask(call, scope, new KeyQuestion.ListDue(it.after()), KeyQuestion.DueListed.class)
                        .map(KeyQuestion.DueListed::due);
            case KeyRequest.StatefulSigning it -> statefulSigning(call, it);
            case KeyRequest.Changing it
            when isTooLong(it.target().selector()) -> Outcome.refused(KeyRefusal.NO_SUCH_KEY);
            case KeyRequest.Change it when isOperatorsSchedule(call, it) -> schedule(call, it);
            case KeyRequest.Change it -> apply(call, it);
            case KeyRequest.ChangeSecret it -> changeSecret(call, it);
            case KeyRequest.Rotate it -> versions.generate(call, it);
            case KeyRequest.RotateIfDue it -> versions.generate(call, it);
            case KeyRequest.AddVersion it -> versions.store(call, it);
            case KeyRequest.Unwrap it -> unwrap(call, it);
            case KeyRequest.Adopt it -> adopt(call, it);
            case KeyRequest.ReplaceCertificates it -> replaceCertificates(call, it);
        };
    }

    private Outcome<KeyPage> list(Call call, KeyRequest.ListPage request) {
        if (request.labelPart().length() > MAX_TEXT) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        KeyQuestion question =
                new KeyQuestion.ListPage(request.group(), request.labelPart(), request.after(), request.limit());
        return ask(call, request.scope(), question, KeyQuestion.Listed.class).map(KeyQuestion.Listed::page);
    }

    private Outcome<NamePage> names(Call call, KeyRequest.ListNames request) {
        if (request.folder().length() > MAX_TEXT) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        KeyQuestion question = new KeyQuestion.ListNames(request.kind(), request.folder(), request.after());
        return ask(call, request.scope(), question, KeyQuestion.NamesListed.class)
                .map(KeyQuestion.NamesListed::page);
    }

    private Outcome<LimitStatus> limits(Call call, KeyScope scope, ObjectHandle part) {
        return state(call, scope, part)
                .flatMap(_ -> tokens.ask(call, scope.slot(), to -> new TokenMessage.ReadLimits(part, to)))
                .map(TokenReply.Limits::status);
    }

    private Outcome<Boolean> statefulSigning(Call call, KeyRequest.StatefulSigning request) {
        return tokens.ask(call, request.scope().slot(), to -> new TokenMessage.StatefulSigning(request.change(), to))
                .map(TokenReply.StatefulSigningIs::isOn);
    }

    /** An operator can schedule any key, so this node checks that it could generate a successor. */
    private static boolean isOperatorsSchedule(Call call, KeyRequest.Change request) {
        return request.change() instanceof KeyChange.SetSchedule
                || (call.principal() instanceof Principal.Operator
                        && request.change().steps().anyMatch(KeyChange.SetSchedule.class::isInstance));
    }

    private Outcome<KeyChangeResult> schedule(Call call, KeyRequest.Change request) {
        return find(call, request)
                .map(key -> key.selectedVersion().main().attributes())
                .flatMap(main -> successors.check(request.scope(), main))
                .flatMap(_ -> apply(call, request));
    }

    private Outcome<List<ObjectHandle>> adopt(Call call, KeyRequest.Adopt request) {
        DeviceBinding device = registry.token(request.scope().slot()).device().orElse(null);
        if (device == null) {
            return Outcome.refused(KeyRefusal.NO_DEVICE);
        }
        return unwrapped.adopt(
                call, request, device, drafts -> placement.place(call, request.scope(), drafts, request.creation()));
    }

    private static boolean isTooLong(KeySelector selector) {
        int length = switch (selector) {
            case KeySelector.Named it -> it.name().length();
            case KeySelector.WithId it -> it.id().length();
            case KeySelector.WithUid it -> it.uid().length();
            case KeySelector.WithPermanentName it -> it.name().length();
            case KeySelector.WithHandle _ -> 0;
        };
        return length > MAX_TEXT;
    }

    private Outcome<Key> find(Call call, KeyRequest.Find request) {
        if (isTooLong(request.selector())) {
            return Outcome.refused(KeyRefusal.NO_SUCH_KEY);
        }
        KeyQuestion question = new KeyQuestion.Find(request.selector());
        boolean isForUse = request.freshness() == KeyRequest.Freshness.FOR_USE;
        return as(KeyQuestion.Found.class, lookUp(call, request.scope(), question, isForUse))
                .map(found -> KeyCommandSender.noteNames(call, found.key()));
    }

    private Outcome<Key> find(Call call, KeyRequest.Changing request) {
        return find(call, new KeyRequest.Find(request.scope(), request.target().selector()));
    }

    private Outcome<SearchPage> search(Call call, KeyScope scope, KeyQuestion.Search question, boolean isForUse) {
        return question.term().length() > MAX_TEXT
                ? Outcome.refused(Fault.ARGUMENTS_BAD)
                : as(KeyQuestion.Searched.class, lookUp(call, scope, question, isForUse))
                        .map(KeyQuestion.Searched::page);
    }

    /** Under a lease, a key that is about to be used needs no leadership check, and comes with its object. */
    private Outcome<KeyQuestion.Answer> lookUp(Call call, KeyScope scope, KeyQuestion question, boolean isForUse) {
        EdgeToken token = registry.token(scope.slot());
        if (!isForUse || !token.isLeased()) {
            return ask(call, scope, question);
        }
        Requester by = requester(call, scope);
        long asked = System.nanoTime();
        // A reply without a leadership check is valid only if this node's lease covers it.
        return tokens.ask(call, scope.slot(), to -> new TokenMessage.LookUp(by, question, to))
                .flatMap(reply -> {
                    boolean isUncovered =
                            reply instanceof TokenReply.LookedUp it && !token.storeIfLeased(call, question, it, asked);
                    return isUncovered ? ask(call, scope, question) : Outcome.done(reply.answer());
                });
    }

    private Outcome<ObjectPage> objects(Call call, KeyScope scope, ObjectQuery query) {
        return query.length() > MAX_TEXT
                ? Outcome.refused(Fault.ARGUMENTS_BAD)
                : ask(call, scope, new KeyQuestion.ListObjects(query), KeyQuestion.ObjectsListed.class)
                        .map(KeyQuestion.ObjectsListed::page);
    }

    private Outcome<KeyStatus> state(Call call, KeyScope scope, ObjectHandle key) {
        return ask(call, scope, new KeyQuestion.ReadState(key), KeyQuestion.StateRead.class)
                .map(KeyQuestion.StateRead::status);
    }

    private Outcome<KeyChangeResult> apply(Call call, KeyRequest.Change request) {
        KeyScope scope = request.scope();
        return commands.send(
                call, scope, new KeyCommand.Apply(requester(call, scope), request.target(), request.change()));
    }

    /** Only a write is sure to need its object, so the other changes go on without it if the caller may not create it. */
    private Outcome<KeyChangeResult> changeSecret(Call call, KeyRequest.ChangeSecret request) {
        KeyScope scope = request.scope();
        Outcome<List<NewObject>> shared = sealed(call, scope, request.object());
        Outcome<List<NewObject>> object = call.policy()
                .ownerOfNewObjects(scope.slot())
                .filter(_ -> Denial.of(shared).isPresent())
                .map(owner -> request.object().toBuilder()
                        .put(AttributeType.VENDOR_OWNER, owner)
                        .build())
                .map(owned -> sealed(call, scope, owned))
                .orElse(shared);
        boolean isOptional = Denial.of(object).isPresent() && !(request.change() instanceof SecretChange.Write);
        Outcome<KeyChangeResult> changed = (isOptional ? Outcome.done(List.<NewObject>of()) : object)
                .map(objects -> new KeyCommand.ChangeSecret(
                        requester(call, scope), request.target(), request.change(), objects))
                .flatMap(command -> commands.send(call, scope, command));
        boolean lackedObject = Denial.of(changed).equals(Optional.of(Denial.CREATE_NOT_GRANTED));
        return isOptional && lackedObject ? object.asRefusal() : changed;
    }

    private Outcome<List<NewObject>> sealed(Call call, KeyScope scope, Attributes object) {
        return factory.withDrafts(
                call,
                scope,
                List.of(Template.of(object)),
                drafts -> Outcome.done(placement.sealed(scope.slot(), drafts)));
    }

    private Outcome<List<ObjectHandle>> unwrap(Call call, KeyRequest.Unwrap request) {
        KeyRequest.Predecessor after = request.predecessor().orElse(null);
        if (after == null) {
            return unwrapped.withDrafts(
                    call, request, drafts -> placement.place(call, request.scope(), drafts, request.creation()));
        }
        return isTooLong(after.target().selector())
                ? Outcome.refused(KeyRefusal.NO_SUCH_KEY)
                : versions.unwrap(call, request, after).map(KeyChangeResult::objects);
    }

    private Outcome<KeyChangeResult> replaceCertificates(Call call, KeyRequest.ReplaceCertificates request) {
        Outcome<Key> found = find(call, request);
        if (!(found instanceof Outcome.Done<Key>(Key key))) {
            return found.asRefusal();
        }
        KeyScope scope = request.scope();
        List<Template> templates = request.certificates().stream()
                .map(it -> certificateOf(key.selectedVersion(), it))
                .toList();
        return factory.withDrafts(call, scope, templates, drafts -> {
            KeyCommand command = new KeyCommand.ReplaceCertificates(
                    requester(call, scope), request.target(), placement.sealed(scope.slot(), drafts), request.then());
            return commands.send(call, scope, command);
        });
    }

    private static Template certificateOf(Key.Version version, Template template) {
        Attributes given = template.attributes();
        Attributes.Builder complete = given.toBuilder().put(AttributeType.TOKEN, true);
        if (given.bytes(AttributeType.PUBLIC_KEY_INFO)
                .filter(info -> !info.isEmpty() && info.equals(version.main().bytes(AttributeType.PUBLIC_KEY_INFO)))
                .isPresent()) {
            for (AttributeType name : List.of(AttributeType.LABEL, AttributeType.ID)) {
                Stream<Key.Part> stored = Stream.concat(version.certificates().stream(), Stream.of(version.main()));
                Stream.concat(given.bytes(name).stream(), stored.map(part -> part.bytes(name)))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .ifPresent(value -> complete.put(name, value));
            }
        }
        return Template.of(complete.build(), template.keyMaterial());
    }

    private Requester requester(Call call, KeyScope scope) {
        return commands.requester(call, scope);
    }

    private <A extends KeyQuestion.Answer> Outcome<A> ask(
            Call call, KeyScope scope, KeyQuestion query, Class<A> expected) {
        return as(expected, ask(call, scope, query));
    }

    private static <A extends KeyQuestion.Answer> Outcome<A> as(Class<A> expected, Outcome<KeyQuestion.Answer> asked) {
        return asked.flatMap(
                answer -> expected.isInstance(answer) ? Outcome.done(expected.cast(answer)) : refused(answer));
    }

    private static <T> Outcome<T> refused(KeyQuestion.Answer answer) {
        KeyQuestion.Refused refusal = (KeyQuestion.Refused) answer;
        return new Outcome.Refused<>(refusal.fault(), refusal.reason());
    }

    private Outcome<KeyQuestion.Answer> ask(Call call, KeyScope scope, KeyQuestion query) {
        Requester by = requester(call, scope);
        return tokens.ask(call, scope.slot(), to -> new TokenMessage.AskAboutKeys(by, query, to))
                .map(TokenReply.KeysRead::answer);
    }
}
