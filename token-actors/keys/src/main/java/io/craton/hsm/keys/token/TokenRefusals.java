package io.craton.hsm.keys.token;

import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyRule;
import java.util.Optional;

/** Tells an application why its grants, its rates or the key rules have refused a call. No text names another object. */
public final class TokenRefusals {
    private TokenRefusals() {}

    /** Empty if the reason is none of these, or if it is concealed. */
    public static Optional<Refusal> of(Outcome.Refused<?> refused) {
        Fault fault = refused.fault();
        if (refused.isRefused(NodeRefusal.QUEUE_FULL)) {
            return Optional.of(new Refusal(ProblemKind.TOO_MANY_REQUESTS, fault, NodeRefusal.QUEUE_FULL.text()));
        }
        Optional<Denial> denial = Denial.of(refused);
        if (denial.isPresent()) {
            return denied(denial.get(), refused);
        }
        return refused.reason(KeyRule.class)
                .map(rule -> Refusal.of(
                        faultOf(rule, fault),
                        "The key rule " + rule.wireName() + " forbids this (docs/concepts/key-policy.md)."
                                + Exemption.from(rule)
                                        .map(it -> " " + it.advice())
                                        .orElse("")));
    }

    /** The faults that PKCS#11 has for these rules would be read as a missing key, or as damaged input. */
    private static Fault faultOf(KeyRule rule, Fault fault) {
        if (rule == KeyRule.SHA1_HASH_SIGNED) {
            return Fault.MECHANISM_INVALID;
        }
        return fault == Fault.KEY_HANDLE_INVALID ? Fault.KEY_NOT_WRAPPABLE : fault;
    }

    /** The same for a refusal that may be about one step of a change. It names all rights that the step needs. */
    static Optional<Refusal> of(Outcome.Refused<?> refused, KeyReport report) {
        Fault fault = refused.fault();
        if (refused.isRefused(new MissingRight(Denial.LIFECYCLE_NOT_GRANTED, Right.DESTROY))) {
            return Optional.of(notGranted(fault, "replace the current version of this secret", "lifecycle,destroy"));
        }
        boolean lacksRight =
                refused.isRefused(Denial.LIFECYCLE_NOT_GRANTED) || refused.isRefused(Denial.CHANGE_NOT_GRANTED);
        return switch (report.refused().map(KeyReport.Refused::change).orElse(null)) {
            case KeyChange.SetHold _
            when refused.isRefused(KeyRefusal.DISABLED_BY_OPERATOR) ->
                Optional.of(new Refusal(ProblemKind.NOT_ALLOWED, fault, KeyRefusal.DISABLED_BY_OPERATOR.text()));
            case KeyChange.Edit edit
            when lacksRight ->
                Optional.of(notGranted(
                        fault,
                        "change this key or secret",
                        String.join(",", Right.words(KeyEdits.rightsFor(edit.edits())))));
            case KeyChange.ScheduleDeletion _
            when lacksRight -> Optional.of(notGranted(fault, "schedule the deletion of this key", "lifecycle,destroy"));
            case null, default -> of(refused);
        };
    }

    private static Optional<Refusal> denied(Denial denial, Outcome.Refused<?> refused) {
        Fault fault = refused.fault();
        return Optional.ofNullable(
                switch (denial) {
                    case SLOT_NOT_GRANTED, OBJECT_NOT_GRANTED -> null;
                    case USE_NOT_GRANTED ->
                        notGranted(
                                fault,
                                "use this key in this way",
                                refused.reason(MissingRight.class)
                                        .map(it -> it.right().text())
                                        .orElse("use"));
                    case EXPORT_NOT_GRANTED -> notGranted(fault, "export or wrap this key", Right.EXPORT.text());
                    case CREATE_NOT_GRANTED ->
                        notGranted(fault, "create a key or secret with this name", Right.CREATE.text());
                    case DESTROY_NOT_GRANTED -> notGranted(fault, "destroy this key or secret", Right.DESTROY.text());
                    case CHANGE_NOT_GRANTED -> notGranted(fault, "change this key or secret", "create,destroy");
                    case LIFECYCLE_NOT_GRANTED ->
                        notGranted(
                                fault,
                                "add a version, or to change states, limits and schedules",
                                Right.LIFECYCLE.text());
                    case SO_NOT_GRANTED -> notGranted(fault, "act as security officer", Right.SO.text());
                    case NAME_IN_USE ->
                        new Refusal(
                                ProblemKind.NOT_ALLOWED,
                                fault,
                                "The application may not use this name or ID. Choose another one.");
                    case APPROVAL_PENDING ->
                        unapproved(refused, "Request %s waits for approval. When it is approved, repeat this call.");
                    case APPROVAL_QUEUED ->
                        unapproved(
                                refused,
                                "An earlier call with this key and other data waits for approval as request %s. It must"
                                        + " be approved or denied first. To sign data that differs each time, request"
                                        + " access in advance.");
                    case APPROVAL_DENIED ->
                        unapproved(
                                refused,
                                "An approver has denied request %s. For five minutes, this call makes no other.");
                    case APPROVAL_LIMIT_REACHED ->
                        new Refusal(
                                ProblemKind.NOT_ALLOWED,
                                fault,
                                "The key needs an approval, but the application or the cluster has too many open"
                                        + " requests. An approver can deny those that are no longer needed.");
                    case SIGNATURE_RATE_EXCEEDED, OPERATION_RATE_EXCEEDED ->
                        tooMany(fault, "The application has exceeded its rate limit.");
                });
    }

    private static Refusal unapproved(Outcome.Refused<?> refused, String text) {
        String request = refused.reason(MissingApproval.class).orElseThrow().request();
        return new Refusal(
                ProblemKind.NOT_ALLOWED, refused.fault(), "The key needs an approval. " + text.replace("%s", request));
    }

    /** @param rights as a grant names them */
    public static Refusal notGranted(Fault fault, String action, String rights) {
        return new Refusal(
                ProblemKind.NOT_ALLOWED,
                fault,
                "The application has no right to " + action + " (needs " + rights
                        + "). An operator can add it with 'craton-admin application grant'.");
    }

    private static Refusal tooMany(Fault fault, String reason) {
        return new Refusal(ProblemKind.TOO_MANY_REQUESTS, fault, reason + " Try again later.");
    }
}
