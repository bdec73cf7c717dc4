package io.craton.hsm.auth.approval;

import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.UseId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All open and recently ended requests. Immutable; only {@link ApprovalMachine#evolve} creates new states.
 *
 * @param all the requests by id
 * @param witnesses runs of nodes that have seen this state. Rights last only while one of them is running, because data
 *     that was restored or rolled back may lack uses.
 */
public record ChangeRequests(PSortedMap<String, ChangeRequest> all, List<Long> witnesses) {
    public static final ChangeRequests NONE = new ChangeRequests(TreePMap.empty(), List.of());

    public ChangeRequests with(PSortedMap<String, ChangeRequest> changed) {
        return new ChangeRequests(changed, witnesses);
    }

    /**
     * The ID of a right that may cover a call. One for the call's digest is used first, and then the one that ends first.
     *
     * @param needed the approvals that a use needs now
     */
    public Optional<String> rightFor(AccessRequest call, int needed, long atMillis) {
        return about(call, needed, (it, terms) -> it.isRight(atMillis) && terms.mayCover(call.terms()))
                .min(Comparator.comparing((Map.Entry<String, ChangeRequest> it) ->
                                termsOf(it.getValue()).digests().isEmpty())
                        .thenComparingLong(it -> it.getValue().untilMillis()))
                .map(Map.Entry::getKey);
    }

    /** The ID of a right with a recent use that a call may repeat. */
    public Optional<String> repeatedBy(AccessRequest call, UseId use, int needed, long atMillis) {
        return about(call, needed, (it, terms) -> it.mayBeRepeatedBy(use, atMillis) && terms.mayCover(call.terms()))
                .findFirst()
                .map(Map.Entry::getKey);
    }

    /**
     * The ID of the request that takes the place of a new one. For a request in advance, that is an unused one with the
     * same terms. For a call, it is one that may cover the call and is open or was just denied, or else the pending
     * request of another call.
     */
    public Optional<String> insteadOf(AccessRequest wanted, int needed, long atMillis) {
        AccessTerms asked = wanted.terms();
        List<BiPredicate<ChangeRequest, AccessTerms>> choices = asked.areOfCall()
                ? List.of(
                        (it, terms) -> it.isOpen(atMillis) && terms.mayCover(asked),
                        (it, terms) -> wasJustDenied(it, atMillis) && terms.mayCover(asked),
                        (it, terms) -> it.isOpen(atMillis) && !it.isApproved() && terms.areOfCall())
                : List.of((it, terms) -> it.isOpen(atMillis)
                        && terms.equals(asked)
                        && it.access().orElseThrow().used() == 0);
        return choices.stream()
                .flatMap(choice -> about(wanted, needed, choice))
                .findFirst()
                .map(Map.Entry::getKey);
    }

    /** A right that was ended early says nothing about further calls. */
    private static boolean wasJustDenied(ChangeRequest request, long atMillis) {
        return request.progress() instanceof ChangeRequest.Progress.Denied it
                && !request.isApproved()
                && atMillis - it.atMillis() < ApprovalLimits.DENIAL_MILLIS;
    }

    /** A request that was made under a weaker rule no longer counts. */
    private Stream<Map.Entry<String, ChangeRequest>> about(
            AccessRequest subject, int needed, BiPredicate<ChangeRequest, AccessTerms> isWanted) {
        return all.entrySet().stream()
                .filter(it -> it.getValue().subject() instanceof ChangeRequest.Access access
                        && access.request().hasSameSubject(subject)
                        && it.getValue().needed() >= needed
                        && isWanted.test(it.getValue(), access.request().terms()));
    }

    private static AccessTerms termsOf(ChangeRequest request) {
        return request.access().orElseThrow().request().terms();
    }

    public Optional<ChangeRequest> find(String id) {
        return Optional.ofNullable(all.get(id));
    }
}
