package io.craton.hsm.actors.edge.operation;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.seal.KeyFingerprint;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
final class EncryptionBudgetTest {
    private static final byte[] DATA = new byte[16];
    private static final MechanismParameters.Iv GMAC = new MechanismParameters.Iv(Octets.wrap(new byte[12]));

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;

    EncryptionBudgetTest(FakeCluster cluster) {
        this.cluster = cluster;
        slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(slot);
    }

    private Secret value(int number) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) number);
        return application.at().secrets().take(bytes);
    }

    private ObjectHandle key(int number, boolean onToken) {
        Attributes attributes = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.SIGN, true)
                .build();
        return application.create(session, Template.of(attributes, Map.of(AttributeType.VALUE, value(number))));
    }

    /** Gives the key's remaining encryptions to nodes that are gone. */
    private void useUp(int number) {
        Octets fingerprint;
        try (Secret value = value(number)) {
            fingerprint = KeyFingerprint.of(value);
        }
        TokenReply reply;
        do {
            reply = cluster.ask(slot, replyTo -> new TokenMessage.ReserveEncryptions(fingerprint, replyTo));
        } while (reply instanceof TokenReply.Reserved);
        assertThat(reply).isEqualTo(new TokenReply.Refusal(Fault.KEY_EXHAUSTED));
    }

    private Outcome<byte[]> encrypt(ObjectHandle key, int number) {
        return application.encrypt(session, Mechanism.AES_GCM, gcm(number), key, DATA);
    }

    private static MechanismParameters.Gcm gcm(int number) {
        return new MechanismParameters.Gcm(Octets.ofHex("%024x".formatted(number)), Octets.EMPTY, 128);
    }

    @Test
    void encryptsAsOftenAsItsNodeWasGivenAndThenNeverAgain() {
        ObjectHandle key = key(1, true);
        byte[] ciphertext = done(encrypt(key, 0));
        useUp(1);
        int more = 0;
        while (encrypt(key, more + 1).isDone()) {
            more++;
        }
        assertThat(more + 1).isBetween(256, 512);
        assertRefused(encrypt(key, 9_999), Fault.KEY_EXHAUSTED);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.Sign(
                                        session, new OperationSpec(Mechanism.AES_GMAC, GMAC, key), Slice.of(DATA))),
                Fault.KEY_EXHAUSTED);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.BeginOperation(
                                        session,
                                        1,
                                        Operation.ENCRYPT,
                                        new OperationSpec(Mechanism.AES_GCM, gcm(7), key))),
                Fault.KEY_EXHAUSTED);
        assertThat(done(application.decrypt(session, Mechanism.AES_GCM, gcm(0), key, ciphertext)))
                .isEqualTo(DATA);
        assertThat(encrypt(key(2, true), 0).isDone()).isTrue();
    }

    @Test
    void spendsNoEncryptionOnACallThatGetsNoPermit() {
        ObjectHandle key = key(9, true);
        done(encrypt(key, 0));
        useUp(9);
        var request =
                new HsmRequest.Encrypt(session, new OperationSpec(Mechanism.AES_GCM, gcm(1), key), Slice.of(DATA));

        cluster.whileBusy("n2", () -> {
            for (int i = 0; i < 512; i++) {
                assertRefused(application.at().ask(application.call(Duration.ZERO), request), Fault.DEVICE_ERROR);
            }
        });

        done(encrypt(key, 2));
    }

    @Test
    void recognisesAReimportedKeyAndItsCopies() {
        useUp(3);
        ObjectHandle onToken = key(3, true);
        assertRefused(encrypt(onToken, 0), Fault.KEY_EXHAUSTED);
        assertRefused(encrypt(key(3, false), 0), Fault.KEY_EXHAUSTED);
        ObjectHandle copy = done(application
                .at()
                .ask(application.call(), new HsmRequest.CopyObject(session, onToken, Template.of(Attributes.NONE))));
        assertRefused(encrypt(copy, 0), Fault.KEY_EXHAUSTED);
        application.moveTo("n3");
        assertRefused(encrypt(onToken, 0), Fault.KEY_EXHAUSTED);
    }

    /** The size of the key's next block, which equals its count once that is 256 or more. */
    private long nextBlock(int number) {
        try (Secret value = value(number)) {
            Octets fingerprint = KeyFingerprint.of(value);
            TokenReply reply = cluster.ask(slot, replyTo -> new TokenMessage.ReserveEncryptions(fingerprint, replyTo));
            return ((TokenReply.Reserved) reply).count();
        }
    }

    private boolean hasReserved(int number) {
        return nextBlock(number) + nextBlock(number) > 512;
    }

    /** Encrypts with new session keys until one needs no reservation of its own. */
    private void awaitSharedBlock() {
        AtomicInteger numbers = new AtomicInteger(100);
        await().until(() -> {
            int number = numbers.incrementAndGet();
            done(encrypt(key(number, false), 0));
            return !hasReserved(number);
        });
    }

    @Test
    void reservesNothingForShortLivedSessionKeys() {
        awaitSharedBlock();

        for (int number = 10; number < 20; number++) {
            done(encrypt(key(number, false), 0));
            assertThat(hasReserved(number)).isFalse();
        }
        done(encrypt(key(20, true), 0));
        assertThat(hasReserved(20)).isTrue();
    }

    @Test
    void limitsAValueThatIsImportedAgainAndAgain() {
        useUp(5);
        awaitSharedBlock();
        useUp(6);

        assertRefused(encrypt(key(5, false), 0), Fault.KEY_EXHAUSTED);
        int encryptions = 0;
        for (int copy = 0; copy < 10; copy++) {
            ObjectHandle key = key(6, false);
            for (int i = 0; i < 30; i++) {
                encryptions += encrypt(key, 30 * copy + i).isDone() ? 1 : 0;
            }
        }
        assertThat(encryptions).isBetween(192, 256);
        assertRefused(encrypt(key(6, false), 999), Fault.KEY_EXHAUSTED);
    }

    @Test
    void givesABusySessionKeyBlocksOfItsOwn() {
        awaitSharedBlock();
        ObjectHandle key = key(7, false);

        for (int i = 0; i < 300; i++) {
            done(encrypt(key, i));
        }

        assertThat(hasReserved(7)).isTrue();
    }
}
