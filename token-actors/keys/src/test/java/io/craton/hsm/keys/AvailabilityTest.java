package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.bytes;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answer to "can this key work now?" agrees with what the token does. */
@ExtendWith(FakeCluster.Shared.class)
final class AvailabilityTest {
    private static final byte[] DATA = utf8("a message");

    /** Each applies to version 1. They can be combined in this order. */
    private enum Restriction {
        ROTATED(Obstacle.EXPIRED),
        SUSPENDED(Obstacle.SUSPENDED),
        DEACTIVATED(Obstacle.DEACTIVATED),
        COMPROMISED(Obstacle.COMPROMISED),
        LIMIT_REACHED(Obstacle.EXHAUSTED),
        BYTES_USED_UP(Obstacle.EXHAUSTED),
        LIMIT_OF_ZERO(Obstacle.OPERATION_FORBIDDEN),
        VERSION_DISABLED(Obstacle.VERSION_DISABLED),
        DISABLED(Obstacle.DISABLED_BY_APPLICATION),
        DELETED(Obstacle.PENDING_DELETION);

        final Obstacle shown;

        Restriction(Obstacle shown) {
            this.shown = shown;
        }
    }

    private final UnattendedToken token;
    private int names;

    AvailabilityTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
    }

    @AfterEach
    void close() {
        token.close();
    }

    private KeyService keys() {
        return token.at("n1");
    }

    /** A key that has protected data once. */
    private final class Used {
        final String name = "key-" + ++names;
        final boolean isPair;
        final KeySelector first;
        final byte[] made;

        Used(boolean isPair) {
            this.isPair = isPair;
            first = new KeySelector.WithHandle(
                    token.generate(name, isPair ? "ec" : "aes", isPair ? KeyPurpose.SIGN : KeyPurpose.ENCRYPT)
                            .selected());
            made = protect();
        }

        byte[] protect() {
            KeyOperations use = keys().operations().withVersion(1);
            return bytes(isPair ? use.sign(name, DATA) : use.encrypt(name, DATA, DATA));
        }

        LimitedOperation protecting() {
            return isPair ? LimitedOperation.SIGN : LimitedOperation.ENCRYPT;
        }

        LimitedOperation processing() {
            return isPair ? LimitedOperation.VERIFY : LimitedOperation.DECRYPT;
        }

        void restrict(Restriction restriction) {
            Key key = keys().find(first);
            switch (restriction) {
                case ROTATED -> {
                    keys().rotate(key, Duration.ofMillis(1), Staging.IF_NEEDED);
                    await().pollInterval(Duration.ofMillis(5))
                            .until(() -> keys().find(first).selectedVersion().state() == KeyState.DEACTIVATED);
                }
                case SUSPENDED -> keys().states().set(key, KeyState.SUSPENDED, "test");
                case DEACTIVATED -> keys().states().set(key, KeyState.DEACTIVATED, "test");
                case COMPROMISED -> keys().states().set(key, KeyState.COMPROMISED, "test");
                case LIMIT_REACHED -> limit(key.selectedVersion().main(), protecting(), 5, 5);
                case BYTES_USED_UP -> limit(key.selectedVersion().main(), LimitedOperation.PROTECT_BYTES, 50, 50);
                case LIMIT_OF_ZERO -> limit(key.selectedVersion().parts().getLast(), processing(), 0, 0);
                case VERSION_DISABLED -> keys().setVersionEnabled(key, false);
                case DISABLED -> keys().setEnabled(key, false);
                case DELETED -> keys().softDelete(key, Duration.ofDays(7));
            }
        }

        private void limit(Key.Part part, LimitedOperation operation, long total, long used) {
            keys().limits()
                    .apply(
                            keys().object(part.handle()),
                            new LimitChange.SetLimits(
                                    operation,
                                    Optional.of(total),
                                    Optional.empty(),
                                    Optional.of(used),
                                    Optional.empty()));
        }

        Availability answer() {
            Key key = keys().find(first);
            return keys().availability(key.selectedVersion());
        }

        /** Returns the answer, after trying both operations. */
        Availability checkedAnswer() {
            Availability answer = answer();
            boolean protects = works(this::protect);
            boolean processes = works(() -> isPair
                    ? keys().operations().verify(name, 1, DATA, made)
                    : keys().operations().decrypt(name, 1, made, DATA));
            assertThat(answer.refused().contains(protecting()))
                    .as("%s: %s", protecting(), answer)
                    .isEqualTo(!protects);
            assertThat(answer.refused().contains(processing()))
                    .as("%s: %s", processing(), answer)
                    .isEqualTo(!processes);
            assertThat(answer.level().word()).isEqualTo(protects ? "enabled" : processes ? "decrypt-only" : "disabled");
            return answer;
        }
    }

    private static boolean works(Supplier<Object> operation) {
        try {
            return !operation.get().equals(false);
        } catch (Refusal refusal) {
            assertThat(refusal.kind()).isNotEqualTo(ProblemKind.UNAVAILABLE);
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesEachRestrictionAndWhatItStops(boolean isPair) {
        assertThat(new Used(isPair).checkedAnswer().inWords()).isEqualTo("enabled");
        for (Restriction restriction : Restriction.values()) {
            Used key = new Used(isPair);
            key.restrict(restriction);
            assertThat(key.checkedAnswer().obstacles()).as("%s", restriction).containsExactly(restriction.shown);
        }
    }

    @Test
    void namesEveryReason() {
        Used key = new Used(false);
        Set<Obstacle> expected = EnumSet.noneOf(Obstacle.class);
        for (Restriction restriction :
                EnumSet.complementOf(EnumSet.of(Restriction.SUSPENDED, Restriction.DEACTIVATED))) {
            key.restrict(restriction);
            expected.add(restriction.shown);
            assertThat(key.checkedAnswer().obstacles()).containsExactlyElementsOf(expected);
        }
    }

    @Test
    void countsUsesThatNodesHaveNotReportedYet() {
        Used key = new Used(false);
        key.limit(keys().find(key.first).main(), key.protecting(), 2, 0);
        key.protect();
        assertThat(key.answer().inWords()).isEqualTo("enabled");

        key.protect();

        assertThat(key.checkedAnswer().inWords()).isEqualTo("decrypt-only (exhausted)");
    }

    @Test
    void callsAKeyDecryptOnlyIfOnlyAnEarlierVersionWorks() {
        Key rotated = keys().rotate(token.generate("data", "aes"), Duration.ofDays(1), Staging.IF_NEEDED);

        Key key = keys().setVersionEnabled(rotated.selecting(rotated.current()), false);

        assertThat(keys().availability(key.current()).inWords()).isEqualTo("disabled (version-disabled)");
        assertThat(keys().availability(key).inWords()).isEqualTo("decrypt-only (version-disabled)");
    }

    @Test
    void knowsThatTheTokenKeepsAStatefulKeyFromSigning() {
        Key key = keys().generate("firmware", KeySpec.named("hss-h5/w2"), KeyProperties.DEFAULT);

        assertThat(works(() -> keys().operations().sign("firmware", DATA))).isFalse();
        assertThat(keys().availability(key).inWords()).isEqualTo("decrypt-only (stateful-signing-off)");
    }
}
