package io.craton.hsm.actors.edge.operation;

import static io.craton.hsm.core.audit.AuditAction.detail;

import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.GrantChecks;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.access.SignedDigest;
import io.craton.hsm.core.access.TemporaryRights;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets applications use keys under the temporary rights that approvers have given them (ADR 36). A call is computed
 * first, and its use is committed before the result is returned. A call that fails therefore costs nothing, and no
 * result is returned after a right has ended. Thread-safe.
 */
public final class UseApprovals {
    private final ObjectResolver access;
    private final TokenClient tokens;
    private final Supplier<Optional<TemporaryRights>> rights;
    private final Supplier<Map<String, AccessPolicy>> applications;

    /**
     * @param rights empty while the node starts
     * @param applications the present policies of all applications, by name; must not block
     */
    public UseApprovals(
            ObjectResolver access,
            TokenClient tokens,
            Supplier<Optional<TemporaryRights>> rights,
            Supplier<Map<String, AccessPolicy>> applications) {
        this.access = access;
        this.tokens = tokens;
        this.rights = rights;
        this.applications = applications;
    }

    private record OperatorsUse(AccessTerms terms, Approval approval) {}

    /** The approval that one call needs, if any. Not thread-safe. */
    final class Claim {
        private final DataPlane.Use use;
        private final List<Slice> data;
        private final boolean isInParts;
        private @Nullable UseIds ids;
        private Optional<UseId> id = Optional.empty();
        private @Nullable AccessRequest due;
        private @Nullable OperatorsUse ofOperator;
        private boolean hasComputed;

        private Claim(DataPlane.Use use, List<Slice> data, boolean isInParts) {
            this.use = use;
            this.data = data;
            this.isInParts = isInParts;
        }

        /** Refuses a computation that no right covers. It is called again if the node has to request the key again. */
        Outcome<Outcome.Unit> admit(ObjectResolver.Resolved key, Optional<Slice> input) {
            due = null;
            ofOperator = null;
            hasComputed = false;
            if (key.toApprove().isEmpty()) {
                return Outcome.OK;
            }
            Mechanism mechanism = use.spec().mechanism();
            Optional<String> digest = input.filter(_ -> Right.of(use.operation()) == Right.SIGN)
                    .map(it -> SignedDigest.of(mechanism, it));
            AccessTerms terms = AccessTerms.ofCall(key.toApprove(), mechanism, digest);
            Call call = use.call();
            if (call.principal() instanceof Principal.Operator operator) {
                ofOperator =
                        operator.keyUse().map(it -> new OperatorsUse(terms, it)).orElse(null);
                return ofOperator != null ? Outcome.OK : Outcome.refused(KeyRule.KEY_NEEDS_APPROVAL);
            }
            AccessRequest wanted =
                    request(call, nameOf(call), use.slot(), use.spec().key(), key.object(), terms);
            due = wanted;
            if (ids == null && (isInParts || !data.isEmpty())) {
                ids = isInParts ? UseIds.ofParts(use) : UseIds.ofWhole(use);
                id = Optional.of(isInParts ? ids.withoutInput() : ids.with(data));
            }
            return ask(call, wanted, it -> it.check(wanted, id));
        }

        <T> DataPlane.Computation<T> watching(DataPlane.Computation<T> work) {
            return due == null
                    ? work
                    : (key, parameters) -> {
                        hasComputed = true;
                        return work.apply(key, parameters);
                    };
        }

        /** Returns the result if its use is committed. A refused decryption or verification also tells the caller something. */
        <T> Outcome<T> release(Outcome<T> result) {
            if (ofOperator != null && result.isDone()) {
                noteUse(use.call(), use.spec().key(), ofOperator.terms(), ofOperator.approval());
            }
            Right right = Right.of(use.operation());
            boolean tellsSomething = result.isDone() || right == Right.DECRYPT || right == Right.VERIFY;
            return due != null && hasComputed && tellsSomething ? released(use.call(), due, id, result) : result;
        }

        /** The admitted operation, in a form that can commit its use if it needs a temporary right. */
        PartialOperation tracked(PartialOperation parts) {
            return due == null
                    ? parts
                    : new ApprovedOperation(parts, due, Objects.requireNonNull(ids), Sha256.newDigest());
        }
    }

    /** @param data all that the operation takes besides its parameters; with none, a repetition is counted again */
    Claim claim(DataPlane.Use use, List<Slice> data) {
        return new Claim(use, data, false);
    }

    Claim claimInParts(DataPlane.Use use) {
        return new Claim(use, List.of(), true);
    }

    /** Commits the use that has computed a result, or wipes the result. */
    <T> Outcome<T> released(Call call, AccessRequest due, Optional<UseId> id, Outcome<T> result) {
        Outcome<Approval> used = call.remainingNanos() == 0
                ? Outcome.refused(Fault.DEVICE_ERROR)
                : ask(call, due, it -> it.use(due, id));
        if (used instanceof Outcome.Done<Approval>(Approval approval)) {
            noteUse(call, due.key(), due.terms(), approval);
            return result;
        }
        if (result instanceof Outcome.Done<T>(T value) && value instanceof byte[] bytes) {
            Arrays.fill(bytes, (byte) 0);
        }
        return used.asRefusal();
    }

    /** Answers {@link HsmRequest.RequestAccess}. */
    public Outcome<AccessStatus> request(Call call, HsmRequest.RequestAccess request) {
        boolean isOperator = call.principal() instanceof Principal.Operator;
        if (isOperator != request.application().isPresent()) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        String application = request.application().orElseGet(() -> nameOf(call));
        AccessPolicy policy =
                isOperator ? applications.get().getOrDefault(application, AccessPolicy.NONE) : call.policy();
        SlotId slot = request.session().slot();
        return access.open(call, request.session(), request.key()).flatMap(key -> {
            if (!ObjectResolver.needsGrant(request.key())
                    || !GrantChecks.mayAsk(policy, slot, request.terms().rights(), key.object())) {
                return Outcome.refused(
                        Fault.KEY_FUNCTION_NOT_PERMITTED, new MissingRight(Denial.USE_NOT_GRANTED, Right.ON_APPROVAL));
            }
            AccessRequest wanted = request(call, application, slot, request.key(), key.object(), request.terms());
            return ask(call, wanted, it -> it.request(wanted)).map(status -> {
                noteRequest(call, wanted, status.id());
                return status;
            });
        });
    }

    /** Answers {@link HsmRequest.GetAccessStatus}. */
    public Outcome<Optional<AccessStatus>> status(Call call, HsmRequest.GetAccessStatus request) {
        Duration wait = Duration.ofNanos(request.waits() ? call.remainingNanos() / 2 : 0);
        return call.principal() instanceof Principal.Application
                ? rights().flatMap(it -> it.status(nameOf(call), request.id(), wait))
                : Outcome.done(Optional.empty());
    }

    private Outcome<TemporaryRights> rights() {
        return rights.get().map(Outcome::done).orElseGet(() -> Outcome.refused(Fault.NO_MAJORITY));
    }

    private <T> Outcome<T> ask(Call call, AccessRequest wanted, Function<TemporaryRights, Outcome<T>> question) {
        Outcome<T> answer = rights().flatMap(question);
        answer.reason(MissingApproval.class)
                .filter(MissingApproval::isNew)
                .ifPresent(it -> noteRequest(call, wanted, it.request()));
        return answer;
    }

    private static String nameOf(Call call) {
        return call.principal().caller().name();
    }

    private AccessRequest request(
            Call call, String application, SlotId slot, ObjectHandle handle, EdgeObject key, AccessTerms terms) {
        ObjectName name = key.name();
        String words = "key " + Wording.key(name.label(), name.id(), Long.toUnsignedString(handle.value()), false)
                + " in " + tokens.name(call, slot);
        return new AccessRequest(application, slot, handle, words, terms, origin(call.principal()));
    }

    /** A request at the KMS listener has its credential in its trace, and not in its calls. */
    private static AccessRequest.Origin origin(Principal principal) {
        Authentication shown = RequestTrace.current()
                .map(RequestTrace::authentication)
                .orElse(principal instanceof Principal.Application it ? it.authentication() : Authentication.UNKNOWN);
        return principal instanceof Principal.Operator it
                ? new AccessRequest.Origin(
                        it.person().operator(),
                        shown.interfaceName(),
                        "",
                        it.person().source())
                : new AccessRequest.Origin(
                        "",
                        shown.interfaceName(),
                        (shown.credential() + " " + shown.subject()).strip(),
                        principal.caller().source());
    }

    private static void noteUse(Call call, ObjectHandle key, AccessTerms terms, Approval approval) {
        AuditAction.Detail approvers = detail("approvedBy", approval.approvers());
        note(
                call,
                key,
                terms,
                approval.id(),
                approval.isRepeated() ? List.of(approvers, detail("retry", true)) : List.of(approvers));
    }

    private static void noteRequest(Call call, AccessRequest request, String id) {
        AccessTerms terms = request.terms();
        note(
                call,
                request.key(),
                terms,
                id,
                List.of(
                        detail("requested", String.join(",", Right.words(terms.rights()))),
                        detail("for_application", request.application()),
                        detail("uses", terms.uses()),
                        detail("period_millis", terms.periodMillis()),
                        detail("requester_text", terms.reason())));
    }

    private static void note(Call call, ObjectHandle key, AccessTerms terms, String id, List<AuditAction.Detail> more) {
        List<AuditAction.Detail> details = new ArrayList<>(List.of(detail("key", key), detail("approval", id)));
        details.addAll(more);
        if (!terms.digests().isEmpty()) {
            details.add(detail("digest", String.join(" ", terms.digests())));
        }
        call.names().noteApproval(details);
    }
}
