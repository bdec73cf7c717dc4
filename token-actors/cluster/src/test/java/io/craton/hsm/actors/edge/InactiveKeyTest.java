package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.StateFixture.DATA;
import static io.craton.hsm.actors.edge.StateFixture.flags;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Attempts to get forbidden work from a key through the operations that its state or its limits still allow. */
@ExtendWith(FakeCluster.Shared.class)
class InactiveKeyTest {
    private final StateFixture keys;
    private final List<ObjectHandle> created = new ArrayList<>();

    InactiveKeyTest(FakeCluster cluster) {
        cluster.consensus().lead("n1");
        keys = new StateFixture(cluster, cluster.commonSlot());
    }

    @AfterEach
    void leaveTheTokenEmpty() {
        for (ObjectHandle key : created) {
            // No application destroys a key that an operator has suspended. Other states refuse the change.
            var _ = keys.change(key, KeyState.ACTIVE);
            done(keys.ask(new HsmRequest.DestroyObject(keys.session, key)));
        }
        keys.app.close(keys.session);
    }

    @ParameterizedTest
    @EnumSource(names = {"SUSPENDED", "DEACTIVATED", "COMPROMISED"})
    void verifiesNoMacThatIsShortEnoughToGuess(KeyState state) {
        ObjectHandle key = aes("");
        byte[] mac = done(keys.mac(key));
        done(verify(key, mac, 1));

        keys.bringInto(state, key);

        assertRefused(verify(key, mac, 1), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(verify(key, mac, 11), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(
                keys.ask(new HsmRequest.BeginOperation(keys.session, 1, Operation.VERIFY, truncated(key, 1))),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        done(verify(key, mac, 12));
    }

    @Test
    void decryptsInCounterModeUnlessItIsSuspended() {
        ObjectHandle key = aes("");

        keys.bringInto(KeyState.SUSPENDED, key);
        assertRefused(decryptInCounterMode(key), Fault.KEY_FUNCTION_NOT_PERMITTED);
        keys.bringInto(KeyState.DEACTIVATED, key);
        done(decryptInCounterMode(key));
    }

    @ParameterizedTest
    @EnumSource(names = {"DEACTIVATED", "COMPROMISED"})
    void gainsNoUseByAChangeOrACopy(KeyState state) {
        ObjectHandle key = signingKey();
        ObjectHandle earlierCopy = done(keys.copy(key, false, Attributes.NONE));
        Attributes decapsulating = flags(AttributeType.DECAPSULATE).build();
        done(keys.copy(key, false, decapsulating));

        keys.bringInto(state, key);

        assertRefused(keys.set(key, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.set(earlierCopy, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.copy(key, false, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.copy(earlierCopy, false, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        done(keys.set(key, Attributes.builder().put(AttributeType.SIGN, false).build()));
    }

    @Test
    void gainsNoUseAndCannotBeChangedWhileAnOperatorSuspendsIt() {
        ObjectHandle key = signingKey();
        ObjectHandle earlierCopy = done(keys.copy(key, false, Attributes.NONE));
        Attributes decapsulating = flags(AttributeType.DECAPSULATE).build();

        keys.bringInto(KeyState.SUSPENDED, key);

        assertRefused(keys.set(key, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.set(earlierCopy, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.copy(key, false, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(keys.copy(earlierCopy, false, decapsulating), Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(
                keys.set(
                        key, Attributes.builder().put(AttributeType.SIGN, false).build()),
                Fault.ACTION_PROHIBITED);
    }

    @Test
    void showsThatATokenKeyIsACopyOfASessionKey() {
        created.add(done(keys.copy(keys.macKey(false, Attributes.NONE), true, Attributes.NONE)));

        assertThat(done(keys.ask(new HsmRequest.GetAttributes(
                        keys.session, created.getLast(), List.of(AttributeType.VENDOR_COPY_OF)))))
                .containsExactly(new AttributeAnswer.Value(AttributeValue.of(Octets.EMPTY)));
    }

    @Test
    void theSessionCopyOfAPublicKeyStopsWithItsDestroyedOriginal() {
        ObjectHandle original = done(keys.ask(new HsmRequest.GenerateKeyPair(
                        keys.session,
                        Mechanism.EC_KEY_PAIR_GEN,
                        Template.of(flags(AttributeType.TOKEN)
                                .put(AttributeType.EC_PARAMS, Octets.ofHex("06082a8648ce3d030107"))
                                .build()),
                        Template.of(Attributes.NONE))))
                .publicKey();
        ObjectHandle copy = done(keys.copy(original, false, Attributes.NONE));
        keys.bringInto(KeyState.COMPROMISED, original);
        assertThat(keys.stateOf(copy)).isEqualTo(KeyState.COMPROMISED);

        done(keys.ask(new HsmRequest.DestroyObject(keys.session, original)));

        assertThat(keys.stateOf(copy)).isEqualTo(KeyState.DISABLED);
    }

    @Test
    void gainsNoUseAfterItsEndDate() {
        ObjectHandle key = signingKey();
        done(keys.set(key, StateFixture.with(AttributeType.END_DATE, StateFixture.day(-2))));

        assertRefused(keys.set(key, flags(AttributeType.DECAPSULATE).build()), Fault.ATTRIBUTE_READ_ONLY);
    }

    @Test
    void countsAnOperationAgainstTheLimitOfTheOneThatItCanReplace() {
        ObjectHandle key = aes("sign=2");
        byte[] mac = done(keys.mac(key));

        done(verify(key, mac, 1));
        assertRefused(verify(key, mac, 2), Fault.KEY_EXHAUSTED);
        done(verify(key, mac, 16));
        assertRefused(decryptInCounterMode(key), Fault.KEY_EXHAUSTED);

        ObjectHandle other = aes("encrypt=1");
        done(decryptInCounterMode(other));
        assertRefused(decryptInCounterMode(other), Fault.KEY_EXHAUSTED);
    }

    private ObjectHandle aes(String limits) {
        created.add(keys.aes(flags(AttributeType.TOKEN, AttributeType.SIGN, AttributeType.VERIFY, AttributeType.DECRYPT)
                .put(AttributeType.VENDOR_USAGE_LIMITS, Octets.wrap(limits.getBytes(StandardCharsets.US_ASCII)))));
        return created.getLast();
    }

    private ObjectHandle signingKey() {
        KeyPairHandles pair = done(keys.ask(new HsmRequest.GenerateKeyPair(
                keys.session,
                Mechanism.EC_KEY_PAIR_GEN,
                Template.of(StateFixture.with(AttributeType.EC_PARAMS, Octets.ofHex("06082a8648ce3d030107"))),
                Template.of(flags(AttributeType.TOKEN, AttributeType.SIGN)
                        .put(AttributeType.DECAPSULATE, false)
                        .build()))));
        created.add(pair.privateKey());
        return pair.privateKey();
    }

    private static OperationSpec truncated(ObjectHandle key, int bytes) {
        return new OperationSpec(Mechanism.AES_CMAC_GENERAL, new MechanismParameters.MacLength(bytes), key);
    }

    private Outcome<?> verify(ObjectHandle key, byte[] mac, int bytes) {
        return keys.ask(
                new HsmRequest.Verify(keys.session, truncated(key, bytes), Slice.of(DATA), Arrays.copyOf(mac, bytes)));
    }

    private Outcome<?> decryptInCounterMode(ObjectHandle key) {
        MechanismParameters counter = new MechanismParameters.Counter(32, Octets.wrap(new byte[16]));
        return keys.ask(new HsmRequest.Decrypt(
                keys.session, new OperationSpec(Mechanism.AES_CTR, counter, key), Slice.of(DATA)));
    }
}
