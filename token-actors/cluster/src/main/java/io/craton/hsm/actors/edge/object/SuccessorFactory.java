package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.crypto.custody.CheckedKey;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Generates the objects of a successor on this node, as for an application, and seals them for the leader. Thread-safe. */
public final class SuccessorFactory {

    private final ObjectFactory factory;
    private final ObjectPlacement placement;
    private final Custodians custodians;
    private final KeyMaterialFactory maker;
    private final Sealer transit;

    public SuccessorFactory(
            ObjectFactory factory,
            ObjectPlacement placement,
            Custodians custodians,
            KeyMaterialFactory maker,
            Sealer transit) {
        this.factory = factory;
        this.placement = placement;
        this.custodians = custodians;
        this.maker = maker;
        this.transit = transit;
    }

    /**
     * The private or secret key comes first.
     *
     * @param size which the caller has chosen, and the plan already has; otherwise empty
     */
    Outcome<List<NewObject>> generate(Call call, KeyScope scope, Successor plan, Attributes size) {
        Outcome<?> allowed = size.equals(Attributes.NONE) ? Outcome.OK : checkResized(call, scope, plan, size);
        if (!allowed.isDone()) {
            return allowed.asRefusal();
        }
        return plan.isPair() ? pair(call, scope, plan) : secret(call, scope, plan);
    }

    /** Refuses a key whose successors the token's custodian does not generate. */
    Outcome<?> check(KeyScope scope, Attributes key) {
        Successor plan = Successor.of(key, Optional.empty(), Octets.EMPTY)
                .filter(Successor::isValid)
                .orElse(null);
        if (plan == null) {
            // The leader refuses, and knows the reason.
            return Outcome.OK;
        }
        return check(scope, plan);
    }

    /** Refuses a chosen size that the caller could not give a new key. */
    private Outcome<?> checkResized(Call call, KeyScope scope, Successor plan, Attributes size) {
        if (!Successor.withoutSize(size).equals(Attributes.NONE)) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        if (!call.policy()
                .permits(
                        Right.CREATE,
                        scope.slot(),
                        plan.key().toBuilder().putAll(size).build())) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.CREATE_NOT_GRANTED);
        }
        return plan.isValid() ? check(scope, plan) : Outcome.refused(Fault.KEY_SIZE_RANGE);
    }

    private Outcome<?> check(KeyScope scope, Successor plan) {
        return custodians
                .of(scope)
                .flatMap(custodian -> custodian.serves(plan.mechanism(), plan.operation())
                        ? plan.check(custodian.isInApprovedMode() ? MechanismPolicy.APPROVED : MechanismPolicy.STANDARD)
                        : Outcome.refused(Fault.MECHANISM_INVALID));
    }

    private Outcome<List<NewObject>> pair(Call call, KeyScope scope, Successor plan) {
        Mechanism mechanism = plan.mechanism();
        Outcome<KeyPairAttributes> wanted =
                ObjectRules.generatedKeyPair(mechanism, Template.of(plan.publicKey()), Template.of(plan.key()));
        if (!(wanted instanceof Outcome.Done<KeyPairAttributes>(KeyPairAttributes pair))) {
            return wanted.asRefusal();
        }
        Outcome<CheckedKey> generated = maker.make(
                call,
                scope,
                pair.privateKey(),
                mechanism.pace(plan.operation()),
                custodian -> custodian.generateKeyPair(mechanism, pair.wanted()));
        if (!(generated instanceof Outcome.Done<CheckedKey>(CheckedKey made))) {
            return generated.asRefusal();
        }
        UnaryOperator<Attributes> complete =
                key -> ObjectRules.withFacts(factory.marked(key, mechanism, Operation.GENERATE_KEY_PAIR), made.facts());
        return Outcome.done(List.of(
                sealed(scope.slot(), new Draft(complete.apply(pair.privateKey()), made.material())),
                sealed(scope.slot(), new Draft(complete.apply(pair.publicKey()), Optional.empty()))));
    }

    private Outcome<List<NewObject>> secret(Call call, KeyScope scope, Successor plan) {
        return ObjectRules.generatedSecretKey(plan.mechanism(), Template.of(plan.key()))
                .map(key -> factory.marked(key, plan.mechanism(), Operation.GENERATE))
                .flatMap(key -> factory.secretKey(call, scope, plan.mechanism(), key))
                .map(draft -> List.of(sealed(scope.slot(), draft)));
    }

    private NewObject sealed(SlotId slot, Draft draft) {
        try (draft) {
            return placement.sealed(slot, draft, transit);
        }
    }
}
