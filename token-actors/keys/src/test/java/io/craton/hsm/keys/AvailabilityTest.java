package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.bytes;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.use.KeyOperations;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answer to "can this key work now?" agrees with what the token does. */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AvailabilityTest {
    private static final byte[] DATA = utf8("a message");

    /** Each applies to version 1. */
    private enum Restriction {
        ROTATED(Obstacle.EXPIRED),
        SUSPENDED(Obstacle.SUSPENDED),
        DEACTIVATED(Obstacle.DEACTIVATED),
        COMPROMISED(Obstacle.COMPROMISED),
        BELOW_ENCRYPTION(Obstacle.BELOW_ENCRYPTION_VERSION),
        BELOW_DECRYPTION(Obstacle.BELOW_MINIMUM_VERSION),
        EXPIRED(Obstacle.EXPIRED),
        NOT_YET_VALID(Obstacle.NOT_YET_VALID),
        BEFORE_PROCESS_START(Obstacle.BEFORE_PROCESS_START),
        ONLY_PROCESSES(Obstacle.OPERATION_FORBIDDEN),
        SOFT_DELETED(Obstacle.SOFT_DELETED),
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

    @AfterAll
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
                    keys().rotation().rotate(key, Overlap.of(Duration.ofMillis(1)), Staging.IF_NEEDED);
                    await().pollInterval(Duration.ofMillis(5))
                            .until(() -> keys().find(first).selectedVersion().state() == KeyState.DEACTIVATED);
                }
                case SUSPENDED -> keys().states().set(key, KeyState.SUSPENDED, "test");
                case DEACTIVATED -> keys().states().set(key, KeyState.DEACTIVATED, "test");
                case COMPROMISED -> keys().states().set(key, KeyState.COMPROMISED, "test");
                case BELOW_ENCRYPTION -> edit(rotated(key), new KeyEdit.MinEncryptionVersion(2));
                case BELOW_DECRYPTION -> edit(rotated(key), new KeyEdit.MinDecryptionVersion(2));
                case EXPIRED -> edit(key, new KeyEdit.Expires(0));
                case NOT_YET_VALID -> edit(key, new KeyEdit.NotBefore(KeyEdit.MAX_MILLIS));
                case BEFORE_PROCESS_START -> edit(key, new KeyEdit.ProcessStart(KeyEdit.MAX_MILLIS));
                case ONLY_PROCESSES ->
                    edit(key, new KeyEdit.PermittedOperations(List.of(Operation.VERIFY, Operation.DECRYPT)));
                case SOFT_DELETED -> edit(key, new KeyEdit.SoftDeletion(true));
                case LIMIT_REACHED -> limit(key.selectedVersion().main(), protecting(), 5, 5);
                case BYTES_USED_UP -> limit(key.selectedVersion().main(), LimitedOperation.PROTECT_BYTES, 50, 50);
                case LIMIT_OF_ZERO -> limit(key.selectedVersion().parts().getLast(), processing(), 0, 0);
                case VERSION_DISABLED -> keys().states().setHold(key, KeyHold.VERSION, true);
                case DISABLED -> keys().states().setHold(key, KeyHold.APPLICATION, true);
                case DELETED ->
                    keys().changed(
                                    KeyTarget.of(key),
                                    new KeyChange.ScheduleDeletion(
                                            Duration.ofDays(7).toMillis(), true));
            }
        }

        private Key rotated(Key key) {
            return keys().rotation().rotate(key, Overlap.of(Duration.ofDays(1)), Staging.IF_NEEDED);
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

    private Key edit(Key key, KeyEdit edit) {
        return keys().edit(key, List.of(edit));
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
        for (Restriction restriction : EnumSet.complementOf(EnumSet.of(
                Restriction.SUSPENDED,
                Restriction.DEACTIVATED,
                Restriction.BELOW_ENCRYPTION,
                Restriction.BELOW_DECRYPTION,
                Restriction.NOT_YET_VALID))) {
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
        Key rotated = keys().rotation()
                .rotate(token.generate("data", "aes"), Overlap.of(Duration.ofDays(1)), Staging.IF_NEEDED);

        Key key = keys().states().setHold(rotated.selecting(rotated.current()), KeyHold.VERSION, true);

        assertThat(keys().availability(key.current()).inWords()).isEqualTo("disabled (version-disabled)");
        assertThat(keys().availability(key).inWords()).isEqualTo("decrypt-only (version-disabled)");
    }

    @Test
    void knowsThatTheTokenKeepsAStatefulKeyFromSigning() {
        Key key = keys().generate("firmware", KeySpec.named("hss-h5/w2"), KeyProperties.DEFAULT);

        assertThat(works(() -> keys().operations().sign("firmware", DATA))).isFalse();
        assertThat(keys().availability(key).inWords()).isEqualTo("decrypt-only (stateful-signing-off)");
    }

    @Test
    void callsAKeyEnabledIfItMayOnlyWrap() {
        Key key = edit(
                token.generate("kek", "aes", KeyPurpose.ENCRYPT),
                new KeyEdit.PermittedOperations(List.of(Operation.WRAP, Operation.UNWRAP)));

        assertThat(works(() -> keys().operations().establishment().wrapData("kek", new byte[32])))
                .isTrue();
        assertThat(works(() -> keys().operations().encrypt("kek", DATA, DATA))).isFalse();
        assertThat(keys().availability(key))
                .isEqualTo(new Availability(
                        Availability.Level.ENABLED,
                        List.of(Obstacle.OPERATION_FORBIDDEN),
                        List.of(LimitedOperation.ENCRYPT, LimitedOperation.DECRYPT)));
    }

    @Test
    void anAliasHasTheAnswerOfItsKey() {
        Key key = token.generate("aliased", "aes", KeyPurpose.ENCRYPT);
        Key alias = keys().namedKeys().alias("alias-of-aliased", KeyTarget.of(key));
        assertThat(keys().availability(alias).inWords()).isEqualTo("enabled");

        keys().states().set(key, KeyState.DEACTIVATED, "test");

        assertThat(keys().availability(alias).inWords()).isEqualTo("decrypt-only (deactivated)");
    }

    @Test
    void callsASensitiveSecretDisabled() {
        Key secret = keys().secrets().create("sensitive", Octets.copyOf(DATA));
        Template sensitive = Template.of(
                Attributes.builder().put(AttributeType.SENSITIVE, true).build());
        keys().token().inSession(session -> new HsmRequest.SetAttributes(session, secret.selected(), sensitive));

        Key changed = keys().find(KeySelector.secret("sensitive"));
        assertThat(keys().availability(changed).inWords()).isEqualTo("disabled (unextractable)");
        assertThat(works(() -> keys().secrets().read(changed.current()))).isFalse();
    }

    @Test
    void callsASecretDisabledExactlyIfItCannotBeRead() {
        Map<KeyEdit, String> answers = Map.of(
                new KeyEdit.Expires(KeyEdit.MAX_MILLIS), "enabled",
                new KeyEdit.Expires(0), "decrypt-only (expired)",
                new KeyEdit.NotBefore(KeyEdit.MAX_MILLIS), "decrypt-only (not-yet-valid)",
                new KeyEdit.SoftDeletion(true), "disabled (soft-deleted)");
        answers.forEach((edit, answer) -> {
            Key secret = edit(keys().secrets().create("secret-" + ++names, Octets.copyOf(DATA)), edit);

            assertThat(keys().availability(secret).inWords()).isEqualTo(answer);
            assertThat(works(() -> keys().secrets().read(secret.current())))
                    .isNotEqualTo(answer.startsWith("disabled"));
        });
    }
}
