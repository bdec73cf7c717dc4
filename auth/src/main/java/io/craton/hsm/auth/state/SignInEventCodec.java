package io.craton.hsm.auth.state;

import static io.craton.hsm.auth.state.SignInRecords.read;
import static io.craton.hsm.auth.state.SignInRecords.sealed;
import static io.craton.hsm.auth.state.SignInRecords.source;
import static io.craton.hsm.auth.state.SignInRecords.step;
import static io.craton.hsm.auth.state.SignInRecords.time;
import static io.craton.hsm.auth.state.SignInRecords.token;
import static io.craton.hsm.auth.state.SignInRecords.write;

import com.google.protobuf.ByteString;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.state.SignInEvent.End;
import io.craton.hsm.auth.state.proto.AttemptCountedProto;
import io.craton.hsm.auth.state.proto.AttemptReturnedProto;
import io.craton.hsm.auth.state.proto.BreakGlassCreatedProto;
import io.craton.hsm.auth.state.proto.BreakGlassDisabledProto;
import io.craton.hsm.auth.state.proto.BreakGlassUsedProto;
import io.craton.hsm.auth.state.proto.EnrolmentPreparedProto;
import io.craton.hsm.auth.state.proto.GroupsConfirmedProto;
import io.craton.hsm.auth.state.proto.PendingDroppedProto;
import io.craton.hsm.auth.state.proto.SecondFactorEnrolledProto;
import io.craton.hsm.auth.state.proto.SecondFactorShownProto;
import io.craton.hsm.auth.state.proto.SessionOpenedProto;
import io.craton.hsm.auth.state.proto.SessionSeenProto;
import io.craton.hsm.auth.state.proto.SessionsEndedProto;
import io.craton.hsm.auth.state.proto.SignInEventProto;
import io.craton.hsm.auth.state.proto.SignInStartedProto;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The persisted format of a {@link SignInEvent}: a {@link SignInEventProto} of version {@value #VERSION} with at most
 * {@value #MAX_BYTES} bytes. Decoding validates everything and throws {@link CorruptRecordException}. Encoding a value
 * that could not be decoded is a bug in the caller and throws {@link IllegalArgumentException}. Stateless.
 */
public final class SignInEventCodec {
    static final int VERSION = 1;

    /** Large enough for an event that ends all sessions. */
    static final int MAX_BYTES = 4 * 1024 * 1024;

    private static final String WHAT = "sign-in event";

    private SignInEventCodec() {}

    public static byte[] encode(SignInEvent event) {
        return Check.readable(toProto(event), SignInEventCodec::fromProto, MAX_BYTES, WHAT);
    }

    public static SignInEvent decode(byte[] bytes) {
        return fromProto(Check.parse(SignInEventProto.parser(), bytes, MAX_BYTES, WHAT));
    }

    private static SignInEventProto toProto(SignInEvent event) {
        SignInEventProto.Builder proto = SignInEventProto.newBuilder().setVersion(VERSION);
        switch (event) {
            case SignInEvent.AttemptCounted it -> {
                AttemptCountedProto.Builder counted =
                        AttemptCountedProto.newBuilder().setAt(it.atMillis()).setSource(it.source());
                it.name().ifPresent(name -> counted.setName(write(name)));
                proto.setAttemptCounted(counted);
            }
            case SignInEvent.AttemptReturned it ->
                proto.setAttemptReturned(AttemptReturnedProto.newBuilder().setSource(it.source()));
            case SignInEvent.SignInStarted it ->
                proto.setSignInStarted(SignInStartedProto.newBuilder()
                        .setPending(it.pending().toByteString())
                        .setSignIn(write(it.signIn())));
            case SignInEvent.EnrolmentPrepared it ->
                proto.setEnrolmentPrepared(EnrolmentPreparedProto.newBuilder()
                        .setPending(it.pending().toByteString())
                        .setSealedSecret(it.sealedSecret().toByteString()));
            case SignInEvent.SecondFactorEnrolled it ->
                proto.setSecondFactorEnrolled(SecondFactorEnrolledProto.newBuilder()
                        .setOperator(write(it.operator()))
                        .setSealedSecret(it.sealedSecret().toByteString())
                        .setStep(it.step()));
            case SignInEvent.SecondFactorShown it ->
                proto.setSecondFactorShown(SecondFactorShownProto.newBuilder()
                        .setOperator(write(it.operator()))
                        .setStep(it.step()));
            case SignInEvent.SecondFactorReset it -> proto.setSecondFactorReset(write(it.operator()));
            case SignInEvent.SessionOpened it -> proto.setSessionOpened(proto(it));
            case SignInEvent.SessionSeen it ->
                proto.setSessionSeen(SessionSeenProto.newBuilder()
                        .setSession(it.session().toByteString())
                        .setAt(it.atMillis()));
            case SignInEvent.SessionsEnded it ->
                proto.setSessionsEnded(SessionsEndedProto.newBuilder()
                        .addAllSessions(bytes(it.sessions()))
                        .setEnd(it.end().id()));
            case SignInEvent.PendingDropped it ->
                proto.setPendingDropped(PendingDroppedProto.newBuilder().addAllPending(bytes(it.pending())));
            case SignInEvent.GroupsConfirmed it -> proto.setGroupsConfirmed(proto(it));
            case SignInEvent.NameUnlocked it -> proto.setNameUnlocked(write(it.name()));
            case SignInEvent.BreakGlassCreated it ->
                proto.setBreakGlassCreated(
                        BreakGlassCreatedProto.newBuilder().setAt(it.atMillis()).setVerifier(write(it.verifier())));
            case SignInEvent.BreakGlassDisabled it ->
                proto.setBreakGlassDisabled(BreakGlassDisabledProto.newBuilder().setAt(it.atMillis()));
            case SignInEvent.BreakGlassUsed it ->
                proto.setBreakGlassUsed(
                        BreakGlassUsedProto.newBuilder().setAt(it.atMillis()).setSource(it.source()));
        }
        return proto.build();
    }

    private static SessionOpenedProto.Builder proto(SignInEvent.SessionOpened it) {
        SessionOpenedProto.Builder proto = SessionOpenedProto.newBuilder()
                .setSession(it.session().toByteString())
                .setSignIn(write(it.signIn()))
                .setForgiven(write(it.forgiven()));
        it.finished().ifPresent(pending -> proto.setFinished(pending.toByteString()));
        return proto;
    }

    private static GroupsConfirmedProto.Builder proto(SignInEvent.GroupsConfirmed it) {
        GroupsConfirmedProto.Builder proto = GroupsConfirmedProto.newBuilder()
                .addAllSessions(bytes(it.sessions()))
                .setAt(it.atMillis());
        write(it.groups()).ifPresent(proto::setGroups);
        return proto;
    }

    private static List<ByteString> bytes(List<Octets> tokens) {
        return tokens.stream().map(Octets::toByteString).toList();
    }

    private static SignInEvent fromProto(SignInEventProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        return switch (proto.getEventCase()) {
            case ATTEMPT_COUNTED -> event(proto.getAttemptCounted());
            case ATTEMPT_RETURNED -> event(proto.getAttemptReturned());
            case SIGN_IN_STARTED -> event(proto.getSignInStarted());
            case ENROLMENT_PREPARED -> event(proto.getEnrolmentPrepared());
            case SECOND_FACTOR_ENROLLED -> event(proto.getSecondFactorEnrolled());
            case SECOND_FACTOR_SHOWN -> event(proto.getSecondFactorShown());
            case SECOND_FACTOR_RESET -> new SignInEvent.SecondFactorReset(read(proto.getSecondFactorReset()));
            case SESSION_OPENED -> event(proto.getSessionOpened());
            case SESSION_SEEN -> event(proto.getSessionSeen());
            case SESSIONS_ENDED -> event(proto.getSessionsEnded());
            case PENDING_DROPPED -> event(proto.getPendingDropped());
            case GROUPS_CONFIRMED -> event(proto.getGroupsConfirmed());
            case NAME_UNLOCKED -> new SignInEvent.NameUnlocked(read(proto.getNameUnlocked()));
            case BREAK_GLASS_CREATED -> event(proto.getBreakGlassCreated());
            case BREAK_GLASS_DISABLED -> event(proto.getBreakGlassDisabled());
            case BREAK_GLASS_USED -> event(proto.getBreakGlassUsed());
            case EVENT_NOT_SET -> throw new CorruptRecordException(WHAT + " without a type");
        };
    }

    private static SignInEvent event(AttemptCountedProto it) {
        Check.known(it);
        Optional<OperatorId> name = it.hasName() ? Optional.of(read(it.getName())) : Optional.empty();
        return new SignInEvent.AttemptCounted(time(it.getAt()), name, source(it.getSource()));
    }

    private static SignInEvent event(AttemptReturnedProto it) {
        Check.known(it);
        return new SignInEvent.AttemptReturned(source(it.getSource()));
    }

    private static SignInEvent event(SignInStartedProto it) {
        Check.known(it);
        return new SignInEvent.SignInStarted(token(it.getPending()), read(it.getSignIn()));
    }

    private static SignInEvent event(EnrolmentPreparedProto it) {
        Check.known(it);
        return new SignInEvent.EnrolmentPrepared(token(it.getPending()), sealed(it.getSealedSecret()));
    }

    private static SignInEvent event(SecondFactorEnrolledProto it) {
        Check.known(it);
        return new SignInEvent.SecondFactorEnrolled(
                read(it.getOperator()), sealed(it.getSealedSecret()), step(it.getStep()));
    }

    private static SignInEvent event(SecondFactorShownProto it) {
        Check.known(it);
        return new SignInEvent.SecondFactorShown(read(it.getOperator()), step(it.getStep()));
    }

    private static SignInEvent event(SessionOpenedProto it) {
        Check.known(it);
        return new SignInEvent.SessionOpened(
                token(it.getSession()),
                read(it.getSignIn()),
                read(it.getForgiven()),
                it.hasFinished() ? Optional.of(token(it.getFinished())) : Optional.empty());
    }

    private static SignInEvent event(SessionSeenProto it) {
        Check.known(it);
        return new SignInEvent.SessionSeen(token(it.getSession()), time(it.getAt()));
    }

    private static SignInEvent event(SessionsEndedProto it) {
        Check.known(it);
        return new SignInEvent.SessionsEnded(tokens(it.getSessionsList()), end(it.getEnd()));
    }

    private static SignInEvent event(PendingDroppedProto it) {
        Check.known(it);
        return new SignInEvent.PendingDropped(tokens(it.getPendingList()));
    }

    private static SignInEvent event(GroupsConfirmedProto it) {
        Check.known(it);
        return new SignInEvent.GroupsConfirmed(
                tokens(it.getSessionsList()),
                time(it.getAt()),
                it.hasGroups() ? read(it.getGroups()) : Membership.UNKNOWN);
    }

    private static SignInEvent event(BreakGlassCreatedProto it) {
        Check.known(it);
        return new SignInEvent.BreakGlassCreated(time(it.getAt()), read(it.getVerifier()));
    }

    private static SignInEvent event(BreakGlassDisabledProto it) {
        Check.known(it);
        return new SignInEvent.BreakGlassDisabled(time(it.getAt()));
    }

    private static SignInEvent event(BreakGlassUsedProto it) {
        Check.known(it);
        return new SignInEvent.BreakGlassUsed(time(it.getAt()), source(it.getSource()));
    }

    private static List<Octets> tokens(List<ByteString> found) {
        return found.stream().map(SignInRecords::token).toList();
    }

    private static End end(int id) {
        return Arrays.stream(End.values())
                .filter(end -> end.id() == id)
                .findFirst()
                .orElseThrow(() -> new CorruptRecordException("end of session " + id));
    }
}
