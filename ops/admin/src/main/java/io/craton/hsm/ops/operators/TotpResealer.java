package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reseals TOTP secrets from a former cluster key under the active one. Thread-safe. */
public final class TotpResealer {
    private final Sealer sealer;

    public TotpResealer(ClusterKey key) {
        this.sealer = key.sealer(Purpose.OPERATOR);
    }

    /** The events that reseal all such secrets; empty if there are none. */
    public List<SignInEvent> again(SignInState state) {
        List<SignInEvent> events = new ArrayList<>();
        state.secondFactors()
                .forEach((operator, factor) -> again(operator, factor.sealedSecret())
                        .ifPresent(secret ->
                                events.add(new SignInEvent.SecondFactorEnrolled(operator, secret, factor.lastStep()))));
        state.pending()
                .forEach((pending, signIn) -> signIn.enrolment()
                        .flatMap(secret -> again(signIn.operator(), secret))
                        .ifPresent(secret -> events.add(new SignInEvent.EnrolmentPrepared(pending, secret))));
        return List.copyOf(events);
    }

    private Optional<Octets> again(OperatorId owner, Octets sealed) {
        return sealer.isFormer(sealed) ? sealer.reseal(sealed, SealedTotpSecrets.context(owner)) : Optional.empty();
    }
}
