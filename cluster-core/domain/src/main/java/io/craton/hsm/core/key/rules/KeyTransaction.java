package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.DeviceDecisions;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides one {@link KeyCommand} in steps. Each step sees what the earlier ones have done, and their events are written
 * together. A refusal drops them all. Pure, but not thread-safe.
 */
final class KeyTransaction {
    private final Requester by;
    private final KeyClock clock;

    /** The counter of objects before the command. */
    private final long newestBefore;

    private final List<TokenEvent> events = new ArrayList<>();
    private final List<KeyReport.Step> steps = new ArrayList<>();
    private final Map<ObjectHandle, KeyReport.Name> names = new LinkedHashMap<>();
    private Optional<ObjectHandle> target = Optional.empty();
    private Optional<KeyReport.Refused> refused = Optional.empty();
    private Optional<RememberedRequest> first = Optional.empty();

    /** Includes this many of the events. Applying them is costly, and most commands have one step. */
    private TokenKeys keys;

    private int applied;

    private KeyTransaction(TokenKeys keys, Requester by, KeyClock clock) {
        this.keys = keys;
        this.by = by;
        this.clock = clock;
        this.newestBefore = keys.state().objectCounter();
    }

    /** A command of the user, or of a request with an ID, also records its result, which a repetition gets. */
    static KeyDecision decide(TokenKeys keys, TokenCommand.ChangeKey change) {
        KeyCommand command = change.command();
        KeyTransaction transaction = new KeyTransaction(keys, command.by(), change.clock());
        if (command instanceof KeyCommand.OfKey it) {
            transaction.target = it.target().handle();
        }
        Decision<TokenEvent> decision =
                DeviceDecisions.admitted(keys.state(), command.objects(), transaction.once(command, change.client()));
        return new KeyDecision(command, change.clock(), decision, transaction.report(decision), transaction.first);
    }

    /** A node repeats a command under its number, and a client repeats a request under its ID. */
    private Decision<TokenEvent> once(KeyCommand command, Optional<ClientChange> client) {
        Decision<TokenEvent> inSession =
                by.session().map(it -> checkSession(command, it)).orElseGet(Decision::unchanged);
        if (inSession instanceof Decision.Refused<TokenEvent>) {
            return inSession;
        }
        List<Repetitions> repetitions = Stream.concat(
                        by.unattended().map(Requester.Unattended::asChange).stream(), client.stream())
                .map(it -> new Repetitions(access(), it, clock))
                .toList();
        for (Repetitions known : repetitions) {
            switch (known.earlier()) {
                case Outcome.Done<Optional<RememberedRequest>>(Optional<RememberedRequest> earlier) -> first = earlier;
                case Outcome.Refused<Optional<RememberedRequest>> it -> {
                    return inSession instanceof Decision.Repeated<TokenEvent> ? inSession : Decision.refused(it);
                }
            }
            if (first.isPresent()) {
                return repeated(command, first.get());
            }
        }
        if (inSession instanceof Decision.Repeated<TokenEvent>) {
            return inSession;
        }
        Decision<TokenEvent> decided =
                access().loginFault().map(Decision::<TokenEvent>refused).orElseGet(() -> decision(command));
        Decision<TokenEvent> recorded =
                by.cause().map(it -> recorded(decided, it)).orElse(decided);
        for (Repetitions known : repetitions) {
            recorded = known.remembered(recorded, target.filter(_ -> !KeyDecision.selectsNew(command)));
        }
        return recorded;
    }

    /** Accepted if the command is new, and the session may make it. */
    private Decision<TokenEvent> checkSession(KeyCommand command, Requester.InSession session) {
        Decision<TokenEvent> earlier = TokenMachine.earlier(keys.state(), session.cause());
        if (!(earlier instanceof Decision.Accepted<TokenEvent>)) {
            return earlier;
        }
        boolean isPrivate = command.objects().stream().anyMatch(NewObject::isPrivate);
        return TokenMachine.mayWrite(keys.state(), session.application(), session.handle(), isPrivate)
                .map(Decision::<TokenEvent>refused)
                .orElse(earlier);
    }

    private Decision<TokenEvent> repeated(KeyCommand command, RememberedRequest request) {
        request.key().filter(_ -> command instanceof KeyCommand.OfKey).ifPresent(it -> {
            target = Optional.of(it.selected());
            name(keys, it.selected());
        });
        return new Decision.Repeated<>(new Result.Objects(request.objects()), true);
    }

    /** A creation records its result itself. */
    private static Decision<TokenEvent> recorded(Decision<TokenEvent> decision, TokenEvent.Cause cause) {
        if (!(decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> all, Result result))
                || (!all.isEmpty() && all.getFirst() instanceof TokenEvent.ObjectsCreated)) {
            return decision;
        }
        List<ObjectHandle> objects = objectsOf(result);
        TokenEvent done = new TokenEvent.KeyRequestDone(
                cause, objects.stream().limit(TokenLimits.MAX_OBJECTS_AT_ONCE).toList());
        return new Decision.Accepted<>(
                Stream.concat(all.stream(), Stream.of(done)).toList(), new Result.Objects(objects));
    }

    private Decision<TokenEvent> decision(KeyCommand command) {
        return switch (run(command)) {
            case Outcome.Done<Result>(Result result) -> new Decision.Accepted<>(List.copyOf(events), result);
            case Outcome.Refused<Result> it -> Decision.refused(it);
        };
    }

    private Outcome<Result> run(KeyCommand command) {
        return switch (command) {
            case KeyCommand.Create it
            when it.creation().basis().isPresent() ->
                switch (it.creation().basis().get()) {
                    case CreationBasis.AliasOf(KeyTarget key) ->
                        find(key).flatMap(found -> AliasDecisions.create(this, it, found));
                    case CreationBasis.Announced(Attributes key) -> new ImportDecisions(this, it).announce(key);
                    case CreationBasis.ValueOf(KeyTarget version) ->
                        find(version).flatMap(new ImportDecisions(this, it)::fill);
                };
            case KeyCommand.Configure it -> add(new SettingDecisions(access()).change(it.change()));
            case KeyCommand.Create it -> new VersionSequence(this).create(it);
            // The object may be gone, or be one that only a later backup has.
            case KeyCommand.Apply it
            when it.change() instanceof KeyChange.RepeatState && target.isPresent() -> apply(target.get(), it.change());
            case KeyCommand.Apply it
            when it.change() instanceof KeyChange.OfDeleted change && target.isPresent() ->
                new Undeletion(this).decide(target.get(), change);
            case KeyCommand.Apply it -> findTarget(it.target()).flatMap(key -> apply(key, it.change()));
            case KeyCommand.AddVersion it ->
                findTarget(it.target()).flatMap(key -> new VersionSequence(this).add(key, it));
            case KeyCommand.ReplaceCertificates it ->
                findTarget(it.target()).flatMap(key -> replaceCertificates(key, it));
            case KeyCommand.ChangeSecret it -> new SecretDecisions(this, it).decide();
        };
    }

    private KeyReport report(Decision<TokenEvent> decision) {
        boolean isDone = decision instanceof Decision.Accepted<TokenEvent>;
        return new KeyReport(target, List.copyOf(names.values()), isDone ? List.copyOf(steps) : List.of(), refused);
    }

    /** The token as the steps so far leave it. */
    KeyAccess access() {
        for (; applied < events.size(); applied++) {
            keys = keys.after(events.get(applied));
        }
        return new KeyAccess(keys, by);
    }

    KeyClock clock() {
        return clock;
    }

    /** Finds the key that the command is about, and reports it. */
    Outcome<ObjectHandle> findTarget(KeyTarget wanted) {
        return find(wanted, true);
    }

    /** The part that a command with this target would select now. */
    static Outcome<ObjectHandle> resolve(TokenKeys keys, Requester by, KeyClock clock, KeyTarget wanted) {
        return new KeyTransaction(keys, by, clock).find(wanted);
    }

    /** Returns the selected part. */
    Outcome<ObjectHandle> find(KeyTarget wanted) {
        return find(wanted, false);
    }

    private Outcome<ObjectHandle> find(KeyTarget wanted, boolean isTarget) {
        KeyAccess now = access();
        if (now.keys().state().identity().isEmpty()) {
            return Outcome.refused(KeyRefusal.NO_SUCH_KEY);
        }
        if (wanted.preconditions().isEmpty() && wanted.handle().isPresent()) {
            ObjectHandle part = wanted.handle().get();
            return now.sees(part) ? Outcome.done(part) : Outcome.refused(KeyRefusal.NO_SUCH_KEY);
        }
        KeyViews views = new KeyViews(now.keys(), by, clock);
        boolean needsAll = wanted.version().isPresent()
                || wanted.preconditions().stream().anyMatch(Precondition::needsAllVersions);
        KeyQuestion.Answer answer = views.find(wanted.selector(), needsAll ? views::whole : views::brief);
        if (answer instanceof KeyQuestion.Refused(Fault fault, var reason)) {
            return new Outcome.Refused<>(fault, reason);
        }
        Key whole = ((KeyQuestion.Found) answer).key();
        Key key = wanted.version().isEmpty()
                ? whole
                : wanted.version()
                        .flatMap(whole::version)
                        .flatMap(it -> views.key(it.handle()))
                        .orElse(null);
        if (key == null) {
            return Outcome.refused(KeyRefusal.NO_SUCH_KEY);
        }
        Outcome<ObjectHandle> found = wanted.selector() instanceof KeySelector.Named name && !name.isNameOf(key)
                ? Outcome.refused(KeyRefusal.NO_SUCH_KEY)
                : Outcome.enforce(wanted.preconditions().stream()
                                .flatMap(it -> it.refusal(key).stream())
                                .findFirst())
                        .map(_ -> key.selected());
        if (isTarget && !found.isRefused(KeyRefusal.NO_SUCH_KEY)) {
            target = Optional.of(key.selected());
            name(now.keys(), key.selected());
        }
        return found;
    }

    /** The result lists the new objects, whatever the changes that follow cover. */
    Outcome<Result> create(List<NewObject> objects, KeyCreation creation) {
        if (!by.canBeUser() || objects.isEmpty() || creation.before().size() > KeyChange.All.MAX_CHANGES) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        PartDecisions.Creator creator =
                new PartDecisions.Creator(new UserAndTime(by.user(), clock.millis()), by.grants(), by.cause());
        return each(creation.before(), this::apply)
                .flatMap(_ -> add(authored(
                        access(), PartDecisions.create(access().keys(), creator, objects, Optional.of(creation)))))
                .flatMap(created -> followedBy(created, creation.then()));
    }

    /** Stores the one object of a command with other attributes, under the rules of every creation. */
    Outcome<Result> createAs(KeyCommand.Create command, UnaryOperator<Attributes> completion) {
        TokenKeys now = access().keys();
        List<StoredObject> given = now.numbered(command.objects());
        List<Key.Part> parts = now.read(given);
        if (given.size() != 1 || parts.isEmpty()) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        Attributes completed = completion.apply(parts.getFirst().attributes());
        if (!access().policy().permits(Right.CREATE, now.state().slot(), completed)) {
            return Outcome.refused(KeyRefusal.CREATION_NOT_GRANTED);
        }
        StoredObject stored = now.reader().withAttributes(given.getFirst(), completed);
        return create(
                List.of(new NewObject(stored.uid(), stored.isPrivate(), stored.attributes(), stored.material())),
                command.creation());
    }

    /** Records that the version which a step has just stored has no value. */
    Outcome<Result> withoutValue(Result stored, Key.Content content) {
        ObjectHandle main = objectsOf(stored).getFirst();
        return add(new ValueDecisions(access().keys()).marked(main, content)).map(_ -> stored);
    }

    /** The result lists the new objects. */
    Outcome<Result> addVersion(ObjectHandle key, KeyCommand.AddVersion command) {
        return step(key, now -> authored(now, new RotationDecisions(now, clock).add(key, command)))
                .flatMap(added -> followedBy(
                        added, command.options().map(VersionOptions::then).orElse(List.of())));
    }

    /** The result lists the new certificates. The part that the target has selected may be among the old ones. */
    private Outcome<Result> replaceCertificates(ObjectHandle key, KeyCommand.ReplaceCertificates command) {
        ObjectHandle main = access().keys().mainOf(key);
        return step(key, now -> new KeyDecisions(now, key, clock).replaceCertificates(command))
                .flatMap(
                        stored -> apply(main, new KeyChange.All(command.then())).map(_ -> stored));
    }

    /** Applies changes to the version that the objects of a result belong to. */
    Outcome<Result> followedBy(Result created, List<KeyChange> changes) {
        if (changes.isEmpty()) {
            return Outcome.done(created);
        }
        // A new public key or certificate may have joined an older key.
        List<ObjectHandle> objects = objectsOf(created);
        ObjectHandle main = access().keys().mainOf(objects.getFirst());
        return apply(objects.contains(main) ? main : objects.getFirst(), new KeyChange.All(changes))
                .map(_ -> created);
    }

    /** Changes the key of an object that the requester sees. */
    Outcome<Result> apply(ObjectHandle key, KeyChange change) {
        return switch (change) {
            case KeyChange.All(List<KeyChange> changes) ->
                changes.size() > KeyChange.All.MAX_CHANGES
                        ? Outcome.refused(Fault.ARGUMENTS_BAD)
                        : each(changes, it -> find(KeyTarget.of(key)).flatMap(_ -> apply(key, it)));
            case KeyChange.OfVersions it -> each(versions(key, it.numbers()), main -> apply(main, it.change()));
            case KeyChange.Either it ->
                apply(key, find(KeyTarget.of(key).provided(it.condition())).isDone() ? it.ifMet() : it.otherwise());
            case KeyChange.OfOlderVersions it ->
                each(olderVersions(key, it.number()), main -> apply(main, it.change()));
            case KeyChange.RequireAbsent it -> absent(it.other());
            case KeyChange.RequireUpsert _ ->
                new SettingDecisions(access()).applying().forbidsUpsert()
                        ? Outcome.refused(KeyRefusal.OTHER_EXISTS)
                        : Outcome.done(Result.NOTHING);
            case KeyChange.Independent it -> apply(it);
            case KeyChange.Promote it ->
                new PromotionDecisions(access(), clock)
                        .promotion(key, it)
                        .flatMap(step -> applyOne(step.key(), step.change()));
            case KeyChange.SetAttributes it -> setAttributes(key, it);
            case KeyChange.ByRule it ->
                new KeyViews(access().keys(), by, clock)
                        .key(key)
                        .map(now -> it.rule().choose(now, clock.millis()))
                        .orElseGet(() -> Outcome.refused(KeyRefusal.NO_SUCH_KEY))
                        .flatMap(chosen -> apply(key, chosen));
            case KeyChange.Single it -> applyOne(key, it);
        };
    }

    private Outcome<Result> apply(KeyChange.Independent change) {
        return switch (change) {
            case KeyChange.OfOther it -> find(it.target()).flatMap(other -> apply(other, it.change()));
            case KeyChange.RequireUnused it -> {
                KeyAccess now = access();
                yield new ObjectDecisions(now.keys(), clock.millis()).requireUnused(now, it, newestBefore);
            }
        };
    }

    /** Each such step writes a whole object again, and all of them must fit one write. */
    private Outcome<Result> setAttributes(ObjectHandle object, KeyChange.SetAttributes change) {
        long bytes = access().keys().state().outline(object).orElseThrow().bytes()
                + events.stream()
                        .flatMap(it -> it instanceof TokenEvent.KeyEvent key ? key.written().stream() : Stream.empty())
                        .mapToLong(StoredObject::bytes)
                        .sum();
        Outcome<Result> outcome = bytes > RotationRules.MAX_ATTRIBUTE_BYTES
                ? Outcome.refused(Fault.DEVICE_MEMORY)
                : applyOne(object, change);
        if (outcome.isDone() || !change.isOptional() || outcome.isRefused(ObjectRefusal.OUTDATED)) {
            return outcome;
        }
        refused = Optional.empty();
        return Outcome.done(Result.NOTHING);
    }

    private Outcome<Result> absent(KeyTarget other) {
        return find(other).isRefused(KeyRefusal.NO_SUCH_KEY)
                ? Outcome.done(Result.NOTHING)
                : Outcome.refused(KeyRefusal.OTHER_EXISTS);
    }

    private List<ObjectHandle> olderVersions(ObjectHandle key, int number) {
        return versions(
                key,
                access().keys().seriesOf(key).stream()
                        .map(it -> it.number())
                        .filter(it -> it < number)
                        .toList());
    }

    private Outcome<Result> applyOne(ObjectHandle key, KeyChange.Single change) {
        Outcome<Result> outcome = step(key, now -> {
            Decision<TokenEvent> decision = new KeyDecisions(now, key, clock).apply(change);
            // A restore repeats an edit without knowing its author.
            return change instanceof KeyChange.RepeatEdit ? decision : authored(now, decision);
        });
        switch (outcome) {
            case Outcome.Done<Result>(Result result) -> report(new KeyReport.Changed(key, change, objectsOf(result)));
            case Outcome.Refused<Result> it ->
                refused = Optional.of(new KeyReport.Refused(key, change, it.fault(), it.reason()));
        }
        return outcome;
    }

    /** The main parts of those among these versions that the requester sees, oldest first. A secret needs a value. */
    List<ObjectHandle> versions(ObjectHandle key, List<Integer> numbers) {
        KeyAccess now = access();
        return now.keys().seriesOf(key).stream()
                .filter(it -> numbers.contains(it.number())
                        || (it.stage() == Key.Stage.CURRENT && numbers.contains(KeyChange.OfVersions.CURRENT)))
                .filter(it -> it.hasValue()
                        || now.keys().part(it.key()).filter(Key.Part::isKey).isPresent())
                .map(it -> it.key())
                .filter(now::sees)
                .toList();
    }

    /** Stops at the first refusal. The result lists the objects of all steps. */
    static <T> Outcome<Result> each(List<T> items, Function<T, Outcome<Result>> step) {
        List<ObjectHandle> objects = new ArrayList<>();
        for (T item : items) {
            Outcome<Result> outcome = step.apply(item);
            if (!(outcome instanceof Outcome.Done<Result>(Result result))) {
                return outcome;
            }
            objects.addAll(objectsOf(result));
        }
        return Outcome.done(new Result.Objects(objects.stream().distinct().toList()));
    }

    /** Decides a step about an existing object, and keeps the names that it may take away. */
    Outcome<Result> step(ObjectHandle key, Function<KeyAccess, Decision<TokenEvent>> decide) {
        KeyAccess now = access();
        name(now.keys(), key);
        Outcome<Result> outcome = add(decide.apply(now));
        if (outcome instanceof Outcome.Done<Result>(Result result)) {
            objectsOf(result).forEach(object -> name(now.keys(), object));
        }
        return outcome;
    }

    static Decision<TokenEvent> authored(KeyAccess now, Decision<TokenEvent> decision) {
        return new Authorship(now.keys(), now.by().user()).checked(decision);
    }

    private Outcome<Result> add(Decision<TokenEvent> decision) {
        return switch (decision) {
            case Decision.Accepted<TokenEvent>(List<TokenEvent> more, Result result) -> {
                events.addAll(more);
                yield Outcome.done(result);
            }
            case Decision.Refused<TokenEvent> it -> it.outcome();
            case Decision.Repeated<TokenEvent> _ -> throw new IllegalStateException("a step has no request of its own");
        };
    }

    void report(KeyReport.Step step) {
        steps.add(step);
    }

    private void name(TokenKeys now, ObjectHandle object) {
        if (names.size() < ObjectName.MAX_PER_REQUEST && !names.containsKey(object)) {
            now.part(object).ifPresent(this::name);
        }
    }

    void name(Key.Part object) {
        if (names.size() < ObjectName.MAX_PER_REQUEST && object.attributes().size() > 0) {
            names.putIfAbsent(object.handle(), new KeyReport.Name(object.handle(), ObjectName.of(object.attributes())));
        }
    }

    static List<ObjectHandle> objectsOf(Result result) {
        return result instanceof Result.Objects(List<ObjectHandle> handles) ? handles : List.of();
    }
}
