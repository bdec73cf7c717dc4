package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;

/** Sends each change of a key to the token's leader, as one message, if this kind of caller may ask for it. Thread-safe. */
public record KeyCommandSender(TokenClient tokens, SessionService sessions) {
    Requester requester(Call call, KeyScope scope) {
        return new Requester(
                KeyUser.of(call.principal().caller()),
                Requester.grantsOf(call.policy(), scope.slot()),
                scope.session().map(session -> new Requester.InSession(session, sessions.cause(call))),
                scope.unattended().map(serial -> new Requester.Unattended(serial, call.request())));
    }

    /** Notes the leader's answer in the call, also if it is a refusal. */
    Outcome<KeyChangeResult> send(Call call, KeyScope scope, KeyCommand command) {
        boolean isUser = scope.canBeUser();
        if (!command.changes().flatMap(KeyChange::steps).allMatch(it -> isAllowed(call.principal(), isUser, it))) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED);
        }
        if (call.remainingNanos() == 0) {
            // The caller sees a failure, so it must not find the change later.
            return Outcome.refused(Fault.DEVICE_ERROR);
        }
        Optional<ClientChange> client = ClientChanges.of(call, command);
        return tokens.ask(call, scope.slot(), to -> new TokenMessage.ChangeKey(command, client, to))
                .flatMap(done -> {
                    call.names().noteChange(done.change());
                    if (client.isPresent() && done.refusal().isEmpty()) {
                        call.client().orElseThrow().noteChange();
                    }
                    done.change().key().ifPresent(key -> noteNames(call, key));
                    return done.refusal()
                            .map(it -> refused(it, command, done.change().report()))
                            .orElseGet(() -> Outcome.done(done.change()));
                });
    }

    /** Without being the token's user, operators can stop a key, and nodes follow schedules. */
    private static boolean isAllowed(Principal principal, boolean isUser, KeyChange.Single step) {
        boolean isApplication = principal instanceof Principal.Application;
        boolean mayAsk = isUser || !isApplication;
        return switch (step) {
            case KeyChange.DestroyIfDue _, KeyChange.RepeatState _, KeyChange.RepeatEdit _ ->
                principal.equals(Principal.NODE);
            case KeyChange.SetState _, KeyChange.SetLimits _ -> mayAsk;
            case KeyChange.OfDeleted _ -> principal instanceof Principal.Operator;
            case KeyChange.Destroy change -> isUser && !change.erases();
            case KeyChange.SetHold change -> change.hold() == KeyHold.OPERATOR ? !isApplication : mayAsk;
            case KeyChange.Edit change when concernsApproval(change) -> mayChangeApproval(principal, change);
            case KeyChange.Edit change ->
                change.edits().stream().anyMatch(KeyEdit.OfText.class::isInstance) ? isUser : mayAsk;
            case KeyChange.Single _ -> isUser;
        };
    }

    private static boolean concernsApproval(KeyChange.Edit change) {
        return change.edits().stream().anyMatch(KeyEdit.ApprovalRequired.class::isInstance);
    }

    /** Any operator may demand approval. Lifting that needs the approvals of a use. */
    private static boolean mayChangeApproval(Principal principal, KeyChange.Edit change) {
        return principal instanceof Principal.Operator operator
                && change.edits().size() == 1
                && (operator.keyUse().isPresent() || change.edits().contains(new KeyEdit.ApprovalRequired(true)));
    }

    /** A missing right becomes a denial, which is what the audit log and the metrics count. */
    private static Outcome<KeyChangeResult> refused(TokenReply.Refusal refusal, KeyCommand command, KeyReport report) {
        Outcome<KeyChangeResult> refused = new Outcome.Refused<>(refusal.fault(), refusal.reason());
        return switch (refusal.reason().orElse(null)) {
            case KeyRefusal.CREATION_NOT_GRANTED ->
                Outcome.refused(Fault.ACTION_PROHIBITED, new MissingRight(Denial.CREATE_NOT_GRANTED, Right.CREATE));
            case KeyRefusal.REPLACEMENT_NOT_GRANTED ->
                Outcome.refused(Fault.ACTION_PROHIBITED, new MissingRight(Denial.LIFECYCLE_NOT_GRANTED, Right.DESTROY));
            case ObjectRefusal.CHANGE_NOT_GRANTED ->
                Outcome.refused(Fault.ACTION_PROHIBITED, Denial.CHANGE_NOT_GRANTED);
            case KeyRefusal.NOT_GRANTED -> {
                Reason ofCommand = command instanceof KeyCommand.ReplaceCertificates
                        ? Denial.CHANGE_NOT_GRANTED
                        : Denial.LIFECYCLE_NOT_GRANTED;
                yield Outcome.refused(
                        Fault.ACTION_PROHIBITED,
                        report.refused().map(it -> denialOf(it.change())).orElse(ofCommand));
            }
            case null, default -> refused;
        };
    }

    private static Reason denialOf(KeyChange.Single step) {
        return switch (step) {
            case KeyChange.UseCopy use -> new MissingRight(Denial.USE_NOT_GRANTED, Right.of(use.operation()));
            case KeyChange.Edit it
            when !KeyEdits.rightsFor(it.edits()).contains(Right.LIFECYCLE) -> Denial.CHANGE_NOT_GRANTED;
            case KeyChange.AssignAlias _ -> Denial.CHANGE_NOT_GRANTED;
            case KeyChange.Single it -> it.destroys() ? Denial.DESTROY_NOT_GRANTED : Denial.LIFECYCLE_NOT_GRANTED;
        };
    }

    /** Notes the names of a key for the audit log. */
    static Key noteNames(Call call, Key key) {
        for (Key.Version version : List.of(key.selectedVersion(), key.versions().getLast())) {
            version.parts().stream()
                    .filter(part -> part.attributes().has(AttributeType.LABEL))
                    .forEach(part -> call.names().note(part.handle(), ObjectName.of(part.attributes())));
        }
        return key;
    }
}
