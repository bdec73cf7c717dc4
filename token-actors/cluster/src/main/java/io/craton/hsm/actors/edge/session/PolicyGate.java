package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.TokenPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Enforces the {@link TokenPolicy} of each token on this node. A call that the default policy allows needs neither the
 * token's policy nor a lease. Any other call is decided under the lease, so a change is in force here before it is
 * acknowledged. The methods that take a slot are for callers that have found their session. Thread-safe.
 */
public final class PolicyGate {
    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final boolean isInApprovedMode;
    private final String self;
    private final String incarnation;

    public PolicyGate(
            TokenClient tokens, SessionRegistry registry, boolean isInApprovedMode, String self, String incarnation) {
        this.tokens = tokens;
        this.registry = registry;
        this.isInApprovedMode = isInApprovedMode;
        this.self = self;
        this.incarnation = incarnation;
    }

    /** Refuses the call if {@code check} finds a violated rule under the token's policy. */
    public Outcome<Outcome.Unit> enforce(Call call, SlotId slot, Function<TokenPolicy, Optional<KeyRule>> check) {
        return check.apply(TokenPolicy.DEFAULT).isEmpty()
                ? Outcome.OK
                : policy(call, slot).flatMap(policy -> Outcome.enforce(check.apply(policy)));
    }

    /** Checks the mechanism, and the type and size of the key. */
    public Outcome<Outcome.Unit> permits(
            Call call, SlotId slot, EdgeObject key, Operation operation, OperationSpec use) {
        return enforce(
                call,
                slot,
                it -> it.checkUse(key.attributes(), use.mechanism(), operation, isInApprovedMode)
                        .or(() -> it.keyPolicy().checkType(key.attributes(), use.mechanism(), use.parameters())));
    }

    /** Checks the input of a signature. Approved mode signs no SHA-1 hash under any policy, and says so itself. */
    public Outcome<Outcome.Unit> maySign(Call call, SlotId slot, OperationSpec use, Slice data) {
        if (isInApprovedMode) {
            return Outcome.OK;
        }
        return enforce(
                call,
                slot,
                it -> it.checkSigned(use.mechanism(), use.parameters(), data.array(), data.offset(), data.length()));
    }

    /**
     * Completes the template of a new key, with the default of CKA_EXTRACTABLE that the token's policy gives it. The
     * default never causes a refusal: if the rules do not allow an extractable key here, the key is unextractable.
     *
     * @param rules completes a template, and must have no side effects
     * @param key selects the secret or private key from the result
     */
    public <T> Outcome<T> completed(
            Call call,
            KeyScope scope,
            Template template,
            Function<Template, Outcome<T>> rules,
            Function<T, Attributes> key) {
        Outcome<T> plain = rules.apply(template);
        if (!(plain instanceof Outcome.Done<T>(T made))
                || !TokenPolicy.decidesExtractable(template.attributes(), key.apply(made))) {
            return plain;
        }
        return registry.require(call, scope)
                .flatMap(_ -> policy(call, scope.slot()))
                .flatMap(policy -> {
                    if (!policy.allows(Exemption.EXTRACTABLE_SESSION_KEYS)) {
                        return plain;
                    }
                    Attributes wanted = template.attributes().toBuilder()
                            .put(AttributeType.EXTRACTABLE, true)
                            .build();
                    Outcome<T> extractable = rules.apply(Template.of(wanted, template.keyMaterial()));
                    return extractable.isDone() ? extractable : plain;
                });
    }

    /** The same for a single key. */
    public Outcome<Attributes> completed(
            Call call, KeyScope scope, Template template, Function<Template, Outcome<Attributes>> rules) {
        return completed(call, scope, template, rules, key -> key);
    }

    /** What the token offers of these mechanisms. Without a majority, it is what every policy allows. */
    public Outcome<List<ServedMechanism>> offered(Call call, SlotId slot, List<ServedMechanism> served) {
        Outcome<TokenPolicy> policy = policy(call, slot);
        return (policy.isRefused(Fault.NO_MAJORITY) ? Outcome.done(TokenPolicy.DEFAULT) : policy)
                .map(it -> offered(it, served));
    }

    public List<ServedMechanism> offered(TokenPolicy policy, List<ServedMechanism> served) {
        return policy.offered(served, isInApprovedMode);
    }

    /** Renews the lease early if this node does not know the policy. */
    private Outcome<TokenPolicy> policy(Call call, SlotId slot) {
        EdgeToken token = registry.token(slot);
        while (true) {
            TokenPolicy known = token.policy();
            if (known != null) {
                return Outcome.done(known);
            }
            if (call.remainingNanos() == 0) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
            long asked = System.nanoTime();
            Outcome<TokenReply.Renewed> reply = tokens.ask(
                    call, slot, replyTo -> new TokenMessage.RenewLease(self, incarnation, token.stamp(), replyTo));
            if (!(reply instanceof Outcome.Done<TokenReply.Renewed>(var renewed))) {
                return reply.asRefusal();
            }
            token.renewed(renewed, asked);
        }
    }
}
