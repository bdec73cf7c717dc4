package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.Collections;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A request that operators must approve: for a change, or for the temporary use of a key.
 *
 * @param requester the operator who requested the change, and on whose behalf it is executed; or an application
 * @param operation the name of the change in the audit logs
 * @param text what approvers see; a {@link ChangeText}
 * @param needed number of required approvals, 1 to {@value ApprovalLimits#MAX_APPROVERS}
 * @param approvals the approvers and the times of their approvals
 */
public record ChangeRequest(
        OperatorId requester,
        String operation,
        String text,
        Subject subject,
        int needed,
        long askedMillis,
        PSortedMap<OperatorId, Long> approvals,
        Progress progress) {

    /** The provider in the {@link #requester} of a request that an application has made. */
    private static final String APPLICATION = "application";

    /** What is to be approved. */
    public sealed interface Subject {
        /** How many requests of this kind the cluster keeps. */
        int maxKept();

        /** How many of them one operator or application may have open. */
        int maxOpen();
    }

    /**
     * An operator's request to the administration API, which is executed once.
     *
     * @param whole verifier of the complete request, including secrets; hashed like a password, because its only
     *     unknown part may be a PIN
     */
    public record Change(PasswordVerifier whole) implements Subject {
        @Override
        public int maxKept() {
            return ApprovalLimits.MAX_REQUESTS;
        }

        @Override
        public int maxOpen() {
            return ApprovalLimits.MAX_OPEN_PER_OPERATOR;
        }
    }

    /** The use of a key. While the request is approved and open, it is the application's temporary right. */
    public record Access(AccessRequest request, int used, RecentUses recent) implements Subject {
        public int usesLeft() {
            return request.terms().uses() - used;
        }

        @Override
        public int maxKept() {
            return ApprovalLimits.MAX_ACCESS_REQUESTS;
        }

        @Override
        public int maxOpen() {
            return ApprovalLimits.MAX_OPEN_PER_APPLICATION;
        }
    }

    /** The status of the request. */
    public sealed interface Progress {
        /** Waiting for approvals or for execution. */
        enum Open implements Progress {
            OPEN
        }

        record Denied(OperatorId by, long atMillis) implements Progress {}

        enum Expired implements Progress {
            EXPIRED
        }

        /**
         * A node has started to execute the change. If this status remains, the node stopped or was disconnected, and
         * the outcome is unknown.
         *
         * @param run identifies this attempt
         */
        record Begun(String run, long atMillis) implements Progress {}

        record CarriedOut(String run, long atMillis) implements Progress {}
    }

    /** A new request without approvals. */
    public static ChangeRequest asked(
            OperatorId requester, String operation, String text, PasswordVerifier whole, int needed, long atMillis) {
        return new ChangeRequest(
                requester, operation, text, new Change(whole), needed, atMillis, TreePMap.empty(), Progress.Open.OPEN);
    }

    /** The same for the use of a key. */
    public static ChangeRequest asked(AccessRequest access, int needed, long atMillis) {
        String[] operator = access.origin().operator().split(":", 2);
        return new ChangeRequest(
                operator.length == 2
                        ? new OperatorId(operator[0], operator[1])
                        : new OperatorId(APPLICATION, access.application()),
                AdminOperation.ACCESS_REQUEST.id(),
                new ChangeText("", "", "", SlotSet.of(access.slot())).joined(),
                new Access(access, 0, RecentUses.NONE),
                needed,
                atMillis,
                TreePMap.empty(),
                Progress.Open.OPEN);
    }

    /** Empty for a change. */
    public Optional<Access> access() {
        return subject instanceof Access it ? Optional.of(it) : Optional.empty();
    }

    /** Whether it is about the use of a key by this application. */
    public boolean isFor(String application) {
        return subject instanceof Access it && it.request().application().equals(application);
    }

    /** Whether it is an application's temporary right at this time. */
    public boolean isRight(long atMillis) {
        return subject instanceof Access && isApproved() && isOpen(atMillis);
    }

    /** Whether a use may repeat a recent one. That needs no use to be left, but ends with the period or a revocation. */
    public boolean mayBeRepeatedBy(UseId use, long atMillis) {
        return subject instanceof Access it
                && (progress == Progress.Open.OPEN || progress instanceof Progress.CarriedOut)
                && atMillis < untilMillis()
                && it.recent().mayBeRepeatedBy(use, atMillis);
    }

    /** The state of a request for access. */
    public AccessStatus.State accessState(long atMillis) {
        return switch (progress) {
            case Progress.Open _ when !isOpen(atMillis) -> AccessStatus.State.EXPIRED;
            case Progress.Open _ -> isApproved() ? AccessStatus.State.ACTIVE : AccessStatus.State.PENDING;
            case Progress.Begun _, Progress.CarriedOut _ -> AccessStatus.State.USED;
            case Progress.Denied _ -> AccessStatus.State.DENIED;
            case Progress.Expired _ -> AccessStatus.State.EXPIRED;
        };
    }

    /** When it expires. The period of a right begins with its last approval. */
    public long untilMillis() {
        return subject instanceof Access it && isApproved()
                ? Collections.max(approvals.values()) + it.request().terms().periodMillis()
                : askedMillis + ApprovalLimits.OPEN_MILLIS;
    }

    public boolean isOpen(long atMillis) {
        return progress == Progress.Open.OPEN && atMillis < untilMillis();
    }

    /** Whether an approval of this operator would count. */
    public boolean awaits(OperatorId operator, long atMillis) {
        return isOpen(atMillis) && !isApproved() && !isRequestedBy(operator) && !isApprovedBy(operator);
    }

    public boolean isApproved() {
        return approvals.size() >= needed;
    }

    /** Whether {@code operator} has approved the request, through any provider. */
    public boolean isApprovedBy(OperatorId operator) {
        return approvals.keySet().stream().anyMatch(approver -> approver.isSamePerson(operator));
    }

    boolean isRequestedBy(OperatorId operator) {
        return requester.isSamePerson(operator);
    }

    ChangeRequest approvedBy(OperatorId operator, long atMillis) {
        return new ChangeRequest(
                requester, operation, text, subject, needed, askedMillis, approvals.plus(operator, atMillis), progress);
    }

    ChangeRequest with(ChangeText next) {
        return new ChangeRequest(
                requester, operation, next.joined(), subject, needed, askedMillis, approvals, progress);
    }

    ChangeRequest with(Progress next) {
        return new ChangeRequest(requester, operation, text, subject, needed, askedMillis, approvals, next);
    }

    ChangeRequest withUses(UnaryOperator<RecentUses> change) {
        Subject next =
                subject instanceof Access it ? new Access(it.request(), it.used(), change.apply(it.recent())) : subject;
        return new ChangeRequest(requester, operation, text, next, needed, askedMillis, approvals, progress);
    }

    ChangeRequest usedOnce() {
        Subject next = subject instanceof Access it ? new Access(it.request(), it.used() + 1, it.recent()) : subject;
        return new ChangeRequest(requester, operation, text, next, needed, askedMillis, approvals, progress);
    }
}
