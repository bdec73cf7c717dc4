package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.key.Issuers;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyQuestion.Planned;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds versions to keys. It asks the token's leader for a plan, makes the objects on this node, and sends one command.
 * Only the answer to the command counts, because the plan can be out of date. Thread-safe.
 */
record VersionFactory(
        KeyCommandSender commands,
        ObjectFactory factory,
        ObjectPlacement placement,
        SuccessorFactory successors,
        UnwrappedKeys unwrapped) {
    /** Another rotation rarely outdates a plan: only if it changes the attributes that versions inherit. */
    private static final int MAX_ATTEMPTS = 4;

    /** The fields of a {@link KeyCommand.AddVersion} that do not depend on the plan. */
    private record Order(
            KeyScope scope, KeyTarget target, Optional<VersionOptions> options, boolean isSupplied, boolean isStaged) {}

    Outcome<KeyChangeResult> generate(Call call, KeyRequest.Rotate request) {
        KeyScope scope = request.scope();
        Attributes size = request.options().size();
        return add(
                call,
                new Order(scope, request.target(), Optional.of(request.options()), false, false),
                planned -> adjusted(call, request, planned.plan().orElseThrow())
                        .flatMap(plan -> successors.generate(call, scope, plan, size)));
    }

    Outcome<KeyChangeResult> generate(Call call, KeyRequest.RotateIfDue request) {
        KeyScope scope = request.scope();
        return add(
                call,
                new Order(scope, request.target(), Optional.empty(), false, request.isStaged()),
                planned -> successors.generate(call, scope, planned.plan().orElseThrow(), Attributes.NONE));
    }

    Outcome<KeyChangeResult> store(Call call, KeyRequest.AddVersion request) {
        if (request.templates().isEmpty()) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return add(
                call,
                new Order(request.scope(), request.target(), Optional.of(request.options()), true, false),
                planned -> supplied(call, request, planned));
    }

    Outcome<KeyChangeResult> unwrap(Call call, KeyRequest.Unwrap request, KeyRequest.Predecessor after) {
        return add(
                call,
                new Order(request.scope(), after.target(), Optional.of(after.options()), true, false),
                planned -> unwrap(call, request, after.keepsSize(), planned));
    }

    private Outcome<List<NewObject>> unwrap(Call call, KeyRequest.Unwrap request, boolean keepsSize, Planned planned) {
        return planOf(planned).flatMap(plan -> {
            KeyRequest.Unwrap completed = new KeyRequest.Unwrap(
                    request.session(),
                    request.use(),
                    request.wrapped(),
                    Successor.withoutSize(plan.key()),
                    Successor.withoutSize(plan.publicKey()),
                    keepsSize ? KeySpec.describe(planned.current().main().attributes()) : request.kind(),
                    Optional.empty());
            return unwrapped.withDrafts(call, completed, drafts -> sealed(request.scope(), drafts));
        });
    }

    private Outcome<KeyChangeResult> add(Call call, Order order, Function<Planned, Outcome<List<NewObject>>> make) {
        KeyScope scope = order.scope();
        Requester by = commands.requester(call, scope);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            KeyQuestion question = new KeyQuestion.PlanSuccessor(
                    order.target(), order.options(), placement.ids().next(), order.isSupplied());
            Outcome<KeyQuestion.Answer> asked = commands.tokens()
                    .ask(call, scope.slot(), to -> new TokenMessage.AskAboutKeys(by, question, to))
                    .map(reply -> reply.answer());
            if (!(asked instanceof Outcome.Done<KeyQuestion.Answer>(KeyQuestion.Answer answer))) {
                return asked.asRefusal();
            }
            Optional<Planned> planned = answer instanceof Planned it ? Optional.of(it) : Optional.empty();
            Outcome<List<NewObject>> made = planned.map(make).orElseGet(() -> Outcome.done(List.of()));
            KeyCommand command = new KeyCommand.AddVersion(
                    by,
                    order.target(),
                    order.options(),
                    planned.flatMap(Planned::plan),
                    made instanceof Outcome.Done<List<NewObject>>(List<NewObject> objects) ? objects : List.of(),
                    order.isSupplied(),
                    order.isStaged());
            Outcome<KeyChangeResult> changed = commands.send(call, scope, command);
            if (!changed.isRefused(KeyRefusal.NO_NEW_VALUE) && !changed.isRefused(KeyRefusal.CHANGED)) {
                return changed;
            }
            if (changed.isRefused(KeyRefusal.NO_NEW_VALUE) && !made.isDone()) {
                return made.asRefusal();
            }
        }
        return Outcome.refused(KeyRefusal.CHANGED);
    }

    /** Attributes of its own need the same rights as a later change of the new version. */
    private static Outcome<Successor> adjusted(Call call, KeyRequest.Rotate request, Successor plan) {
        boolean isPlain = request.ofKey().size() + request.ofPublicKey().size() == 0;
        Predicate<Right> isGranted =
                it -> call.policy().permits(it, request.scope().slot(), plan.key());
        if (!isPlain && !(isGranted.test(Right.CREATE) && isGranted.test(Right.DESTROY))) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.CHANGE_NOT_GRANTED);
        }
        return plan.with(request.ofKey(), request.ofPublicKey())
                .map(Outcome::done)
                .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_READ_ONLY));
    }

    private static Outcome<Successor> planOf(Planned planned) {
        return planned.plan().map(Outcome::done).orElseGet(() -> Outcome.refused(KeyRefusal.NOT_ROTATABLE));
    }

    /** The templates get the labels of the current version first, because the grant to create them depends on these. */
    private Outcome<List<NewObject>> supplied(Call call, KeyRequest.AddVersion request, Planned planned) {
        Key.Version current = planned.current();
        boolean isOneVersion = request.templates().stream()
                .skip(1)
                .allMatch(it -> it.keyMaterial().isEmpty());
        List<Attributes> all =
                request.templates().stream().map(Template::attributes).toList();
        List<Template> given = request.templates().stream()
                .map(it -> isOneVersion && Issuers.isIssuer(it.attributes(), all) ? it : labelled(it, current))
                .toList();
        if (!given.getFirst()
                .attributes()
                .keyType()
                .equals(current.main().attributes().keyType())) {
            return Outcome.refused(KeyRefusal.OTHER_KIND);
        }
        if (!current.main().isKey()) {
            return factory.withDrafts(call, request.scope(), given, drafts -> sealed(request.scope(), drafts));
        }
        return planOf(planned).flatMap(plan -> {
            List<Template> templates = given.stream()
                    .map(it -> it.keyMaterial().isEmpty() ? it : inheriting(it, plan))
                    .toList();
            return factory.withDrafts(
                    call, request.scope(), templates, drafts -> withPublicKeys(call, request, plan, List.of(), drafts));
        });
    }

    private static Template inheriting(Template given, Successor plan) {
        return Template.of(inherited(plan.key()).putAll(given.attributes()).build(), given.keyMaterial());
    }

    /** Seals the drafts, with its public key after each private key. */
    private Outcome<List<NewObject>> withPublicKeys(
            Call call, KeyRequest.AddVersion request, Successor plan, List<Draft> done, List<Draft> rest) {
        if (rest.isEmpty()) {
            return sealed(request.scope(), done);
        }
        Function<List<Draft>, Outcome<List<NewObject>>> next = more -> withPublicKeys(
                call,
                request,
                plan,
                Stream.concat(done.stream(), more.stream()).toList(),
                rest.subList(1, rest.size()));
        Draft draft = rest.getFirst();
        return draft.material().isEmpty()
                ? next.apply(List.of(draft))
                : unwrapped.withPublicKey(
                        call, request.scope(), inherited(plan.publicKey()).build(), draft, next);
    }

    /** The size follows from the value, and each version gets an ID of its own. */
    private static Attributes.Builder inherited(Attributes planned) {
        return Successor.withoutSize(planned).toBuilder().remove(AttributeType.ID);
    }

    private static Template labelled(Template template, Key.Version current) {
        Key.Part counterpart =
                template.attributes().objectClass().flatMap(current::first).orElseGet(current::main);
        Attributes.Builder next = template.attributes().toBuilder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, counterpart.label());
        counterpart
                .attributes()
                .get(AttributeType.VENDOR_OWNER)
                .ifPresent(it -> next.put(AttributeType.VENDOR_OWNER, it));
        return Template.of(next.build(), template.keyMaterial());
    }

    private Outcome<List<NewObject>> sealed(KeyScope scope, List<Draft> drafts) {
        return Outcome.done(placement.sealed(scope.slot(), placement.ids().completed(drafts)));
    }
}
