package io.craton.hsm.ops.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.state.PendingSignIn;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInMachine;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** TOTP secrets after a cluster key replacement. */
class FormerTotpSealsTest {
    private static final OperatorId ENROLLED = new OperatorId("ldap", "anna");
    private static final OperatorId ENROLLING = new OperatorId("ldap", "bert");
    private static final Octets PENDING = Octets.ofHex("01");
    private static final byte[] SECRET = {1, 2, 3, 4};

    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.BYTES];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private static SignInState after(SignInState state, List<SignInEvent> events) {
        SignInState after = state;
        for (SignInEvent event : events) {
            after = SignInMachine.evolve(after, event);
        }
        return after;
    }

    @Test
    void areSealedUnderTheNewKeyAndNothingElseChanges() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            SealedTotpSecrets secrets = new SealedTotpSecrets(key);
            PendingSignIn signIn =
                    new PendingSignIn(ENROLLING, Set.of(), "here", Optional.empty(), 0, Optional.empty());
            SignInState before = after(
                    SignInState.BLANK,
                    List.of(
                            new SignInEvent.SecondFactorEnrolled(ENROLLED, secrets.seal(ENROLLED, SECRET), 17),
                            new SignInEvent.SignInStarted(PENDING, signIn),
                            new SignInEvent.EnrolmentPrepared(PENDING, secrets.seal(ENROLLING, SECRET))));
            TotpResealer seals = new TotpResealer(key);
            assertThat(seals.again(before)).isEmpty();

            SealedKey next = key.seal(key(2));
            assertThat(key.add(next) && key.activate(next.id())).isTrue();
            SignInState now = after(before, seals.again(before));

            assertThat(seals.again(now)).isEmpty();
            assertThat(now.secondFactor(ENROLLED).orElseThrow().lastStep()).isEqualTo(17);
            SealedTotpSecrets reader = new SealedTotpSecrets(onlyNew);
            assertThat(reader.open(
                            ENROLLED, now.secondFactor(ENROLLED).orElseThrow().sealedSecret()))
                    .isEqualTo(SECRET);
            Octets enrolling =
                    now.pending(PENDING, 1).flatMap(PendingSignIn::enrolment).orElseThrow();
            assertThat(reader.open(ENROLLING, enrolling)).isEqualTo(SECRET);
        }
    }
}
