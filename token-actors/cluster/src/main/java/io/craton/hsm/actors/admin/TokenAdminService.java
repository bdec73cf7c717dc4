package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.NewPinSealer;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.UnattendedChange;

/** Sends operators' queries and changes to the tokens' leaders. Thread-safe. */
final class TokenAdminService implements TokenManager {
    private final TokenClient tokens;
    private final int slots;
    private final NewPinSealer newPins;

    TokenAdminService(TokenClient tokens, int slots, NewPinSealer newPins) {
        this.newPins = newPins;
        this.tokens = tokens;
        this.slots = slots;
    }

    TokenSlots slots(long deadlineNanos) {
        return tokens.slots(deadlineNanos);
    }

    Outcome<TokenDescription> describe(SlotId slot, long deadlineNanos) {
        return ask(slot, deadlineNanos, TokenMessage.DescribeToken::new).map(reply -> withMinimum(reply.token()));
    }

    private TokenDescription withMinimum(TokenDescription it) {
        return new TokenDescription(
                newPins.withMinimum(it.view()),
                it.objects(),
                it.privateObjects(),
                it.applications(),
                it.logins(),
                it.userPinFailures(),
                it.soPinFailures(),
                it.blockingSessions(),
                it.refusedRequests(),
                it.isUnattended());
    }

    @Override
    public Outcome<TokenDetails> inspect(SlotId slot, long deadlineNanos) {
        return ask(slot, deadlineNanos, TokenMessage.InspectToken::new)
                .map(TokenReply.Inspected::token)
                .map(it -> new TokenDetails(
                        withMinimum(it.description()),
                        it.keys(),
                        it.userPin(),
                        it.soPin(),
                        it.limits(),
                        it.previousVersions(),
                        it.isUnattended(),
                        it.applicationPins(),
                        it.deleted()));
    }

    @Override
    public Outcome<Outcome.Unit> create(SlotId slot, NewToken token, RequestId by, long deadlineNanos) {
        Cause cause = cause(by);
        return newPins.seal(slot, token.soPin())
                .flatMap(soPin -> newPins.seal(slot, token.userPin())
                        .flatMap(userPin -> send(
                                slot,
                                deadlineNanos,
                                replyTo -> new TokenMessage.CreateToken(
                                        cause,
                                        token.replaces(),
                                        token.label(),
                                        token.minPinBytes(),
                                        soPin,
                                        userPin,
                                        token.isUnattended(),
                                        token.device(),
                                        replyTo))));
    }

    @Override
    public Outcome<Outcome.Unit> configure(SlotId slot, TokenCommand.ConfigureToken settings, long deadlineNanos) {
        return change(slot, deadlineNanos, settings);
    }

    @Override
    public Outcome<Outcome.Unit> changeDeletion(SlotId slot, TokenCommand.OfDeletion command, long deadlineNanos) {
        return change(slot, deadlineNanos, command);
    }

    @Override
    public Outcome<Outcome.Unit> setUnattended(
            SlotId slot, UserPinProof proof, boolean isUnattended, long deadlineNanos) {
        return sealed(slot, proof)
                .flatMap(userPin -> send(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.SetUnattended(
                                cause(proof.by()), proof.serial(), userPin, isUnattended, replyTo)));
    }

    @Override
    public Outcome<Outcome.Unit> setApplicationPin(
            SlotId slot, UserPinProof proof, OwnerId owner, String application, Secret pin, long deadlineNanos) {
        return newPins.seal(slot, pin)
                .flatMap(newPin -> sealed(slot, proof)
                        .flatMap(userPin -> send(
                                slot,
                                deadlineNanos,
                                replyTo -> new TokenMessage.SetApplicationPin(
                                        cause(proof.by()),
                                        proof.serial(),
                                        userPin,
                                        owner,
                                        application,
                                        newPin,
                                        replyTo))));
    }

    @Override
    public Outcome<Outcome.Unit> restrict(
            SlotId slot, UnattendedChange.Restriction change, RequestId by, long deadlineNanos) {
        return send(slot, deadlineNanos, replyTo -> new TokenMessage.RestrictUnattended(cause(by), change, replyTo));
    }

    private Outcome<Octets> sealed(SlotId slot, UserPinProof proof) {
        return proof.userPin().length() > TokenLimits.MAX_PIN_BYTES
                ? Outcome.refused(Fault.PIN_INCORRECT)
                : Outcome.done(newPins.transit().seal(proof.userPin(), SealContext.ofPin(slot)));
    }

    private static Cause cause(RequestId by) {
        return new Cause(by, by.sequence());
    }

    private Outcome<Outcome.Unit> send(
            SlotId slot, long deadlineNanos, TokenMessage.Factory<TokenReply.Answer> message) {
        return ask(slot, deadlineNanos, message).map(_ -> Outcome.Unit.UNIT);
    }

    Outcome<Outcome.Unit> change(SlotId slot, long deadlineNanos, TokenCommand command) {
        return send(slot, deadlineNanos, replyTo -> new TokenMessage.Change(command, replyTo));
    }

    <R extends TokenReply> Outcome<R> ask(SlotId slot, long deadlineNanos, TokenMessage.Factory<R> question) {
        return slot.value() < slots
                ? tokens.ask(slot, deadlineNanos, question)
                : Outcome.refused(Fault.SLOT_ID_INVALID);
    }
}
