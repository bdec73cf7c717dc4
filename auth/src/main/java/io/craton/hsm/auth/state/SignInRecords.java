package io.craton.hsm.auth.state;

import com.google.protobuf.ByteString;
import io.craton.hsm.auth.Identity.ProviderSession;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.state.proto.MembershipProto;
import io.craton.hsm.auth.state.proto.OperatorIdProto;
import io.craton.hsm.auth.state.proto.PasswordVerifierProto;
import io.craton.hsm.auth.state.proto.PendingSignInProto;
import io.craton.hsm.auth.state.proto.ProviderSessionProto;
import io.craton.hsm.auth.state.proto.SignInSessionProto;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the records that events and snapshots share. */
final class SignInRecords {
    static final int MAX_SEALED_BYTES = 1_024;
    private static final int MAX_CLAIM_BYTES = 1_024;
    private static final int MAX_ITERATIONS = 100_000_000;

    private SignInRecords() {}

    static OperatorIdProto write(OperatorId id) {
        return OperatorIdProto.newBuilder()
                .setProvider(id.provider())
                .setName(id.name())
                .build();
    }

    static OperatorId read(OperatorIdProto proto) {
        Check.known(proto);
        try {
            return new OperatorId(proto.getProvider(), proto.getName());
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException("invalid operator id", e);
        }
    }

    static Octets token(ByteString found) {
        return Check.octets(found, SessionToken.BYTES, SessionToken.BYTES, "token hash");
    }

    static Octets sealed(ByteString found) {
        return Check.octets(found, 1, MAX_SEALED_BYTES, "sealed secret");
    }

    static long time(long found) {
        return Check.within(0, Long.MAX_VALUE / 4, found, "time");
    }

    static long step(long found) {
        return Check.within(0, Long.MAX_VALUE / 4, found, "step");
    }

    static String source(String found) {
        return Check.text(found, 1, SignInLimits.MAX_SOURCE_BYTES, "source");
    }

    static List<Integer> write(Set<Role> roles) {
        return roles.stream().map(Role::id).sorted().toList();
    }

    private static Set<Role> roles(List<Integer> ids) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        @Nullable Integer previous = null;
        for (Integer id : ids) {
            previous = Check.after(previous, id, Comparator.naturalOrder(), "roles");
            roles.add(Role.withId(id).orElseThrow(() -> new CorruptRecordException("role " + id)));
        }
        return roles;
    }

    private static ProviderSessionProto write(ProviderSession session) {
        ProviderSessionProto.Builder proto =
                ProviderSessionProto.newBuilder().setIssuer(session.issuer()).setSubject(session.subject());
        session.sessionId().ifPresent(proto::setSessionId);
        return proto.build();
    }

    private static ProviderSession read(ProviderSessionProto proto) {
        Check.known(proto);
        return new ProviderSession(
                Check.text(proto.getIssuer(), 1, MAX_CLAIM_BYTES, "issuer"),
                Check.text(proto.getSubject(), 1, MAX_CLAIM_BYTES, "subject"),
                proto.hasSessionId()
                        ? Optional.of(Check.text(proto.getSessionId(), 1, MAX_CLAIM_BYTES, "session id"))
                        : Optional.empty());
    }

    static Optional<MembershipProto> write(Membership groups) {
        return groups.revision() == 0
                ? Optional.empty()
                : Optional.of(MembershipProto.newBuilder()
                        .setRevision(groups.revision())
                        .addAllDigests(groups.digests().stream()
                                .sorted()
                                .map(Octets::toByteString)
                                .toList())
                        .setComplete(groups.complete())
                        .build());
    }

    static Membership read(MembershipProto proto) {
        Check.known(proto);
        Check.within(0, Membership.MAX_GROUPS, proto.getDigestsCount(), "groups");
        return new Membership(
                Check.within(1, Long.MAX_VALUE, proto.getRevision(), "revision"),
                proto.getDigestsList().stream()
                        .map(digest -> Check.octets(digest, Membership.DIGEST_BYTES, Membership.DIGEST_BYTES, "group"))
                        .collect(Collectors.toSet()),
                proto.getComplete());
    }

    static PendingSignInProto write(PendingSignIn pending) {
        PendingSignInProto.Builder proto = PendingSignInProto.newBuilder()
                .setOperator(write(pending.operator()))
                .addAllRoles(write(pending.roles()))
                .setSource(pending.source())
                .setStarted(pending.startedMillis());
        pending.provider().ifPresent(session -> proto.setProvider(write(session)));
        write(pending.groups()).ifPresent(proto::setGroups);
        pending.enrolment().ifPresent(secret -> proto.setEnrolment(secret.toByteString()));
        return proto.build();
    }

    static PendingSignIn read(PendingSignInProto proto) {
        Check.known(proto);
        return new PendingSignIn(
                read(proto.getOperator()),
                roles(proto.getRolesList()),
                source(proto.getSource()),
                proto.hasProvider() ? Optional.of(read(proto.getProvider())) : Optional.empty(),
                time(proto.getStarted()),
                proto.hasEnrolment() ? Optional.of(sealed(proto.getEnrolment())) : Optional.empty(),
                proto.hasGroups() ? read(proto.getGroups()) : Membership.UNKNOWN);
    }

    static SignInSessionProto write(SignInSession session) {
        SignInSessionProto.Builder proto = SignInSessionProto.newBuilder()
                .setOperator(write(session.operator().id()))
                .addAllRoles(write(session.operator().roles()))
                .setSecondFactor(idOf(session.operator().secondFactor()))
                .setSource(session.source())
                .setIdle(session.timeouts().idleMillis())
                .setAbsolute(session.timeouts().absoluteMillis())
                .setOpened(session.openedMillis())
                .setSeen(session.seenMillis())
                .setConfirmed(session.confirmedMillis());
        write(session.operator().groups()).ifPresent(proto::setGroups);
        session.provider().ifPresent(provider -> proto.setProvider(write(provider)));
        return proto.build();
    }

    static SignInSession read(SignInSessionProto proto) {
        Check.known(proto);
        Check.that(SessionTimeouts.isValid(proto.getIdle(), proto.getAbsolute()), "session terms out of bounds");
        return new SignInSession(
                new Operator(
                        read(proto.getOperator()),
                        roles(proto.getRolesList()),
                        secondFactorUse(proto.getSecondFactor()),
                        proto.hasGroups() ? read(proto.getGroups()) : Membership.UNKNOWN),
                source(proto.getSource()),
                proto.hasProvider() ? Optional.of(read(proto.getProvider())) : Optional.empty(),
                new SessionTimeouts(proto.getIdle(), proto.getAbsolute()),
                time(proto.getOpened()),
                time(proto.getSeen()),
                time(proto.getConfirmed()));
    }

    private static int idOf(SecondFactorUse use) {
        return switch (use) {
            case NOT_REQUIRED -> 1;
            case SHOWN -> 2;
            case EXEMPT -> 3;
        };
    }

    private static SecondFactorUse secondFactorUse(int id) {
        return switch (id) {
            case 1 -> SecondFactorUse.NOT_REQUIRED;
            case 2 -> SecondFactorUse.SHOWN;
            case 3 -> SecondFactorUse.EXEMPT;
            default -> throw new CorruptRecordException("second factor use " + id);
        };
    }

    static PasswordVerifierProto write(PasswordVerifier verifier) {
        return PasswordVerifierProto.newBuilder()
                .setSalt(verifier.salt().toByteString())
                .setIterations(verifier.iterations())
                .setHash(verifier.hash().toByteString())
                .build();
    }

    /** Rejects a verifier that is weaker than any that this program has ever written. */
    static PasswordVerifier read(PasswordVerifierProto proto) {
        Check.known(proto);
        return new PasswordVerifier(
                Check.octets(proto.getSalt(), PasswordVerifier.SALT_BYTES, PasswordVerifier.SALT_BYTES, "salt"),
                (int) Check.within(BreakGlassPassword.ITERATIONS, MAX_ITERATIONS, proto.getIterations(), "iterations"),
                Check.octets(proto.getHash(), PasswordVerifier.HASH_BYTES, PasswordVerifier.HASH_BYTES, "hash"));
    }
}
