package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
final class UsageLimitTest {
    private static final byte[] DATA = new byte[32];
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Optional<Long> SAME = Optional.empty();

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;

    UsageLimitTest(FakeCluster cluster) {
        this.cluster = cluster;
        slot = cluster.commonSlot();
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(slot);
    }

    private <R> Outcome<R> ask(HsmRequest<R> request) {
        return application.at().ask(application.call(), request);
    }

    private static Attributes.Builder limits(String text) {
        return Attributes.builder().put(AttributeType.VENDOR_USAGE_LIMITS, text(text));
    }

    private Outcome<ObjectHandle> generate(String limits, boolean onToken) {
        return ask(new HsmRequest.GenerateKey(
                session,
                Mechanism.GENERIC_SECRET_KEY_GEN,
                Template.of(limits(limits)
                        .put(AttributeType.TOKEN, onToken)
                        .put(AttributeType.VALUE_LEN, 32)
                        .put(AttributeType.SIGN, true)
                        .put(AttributeType.SENSITIVE, false)
                        .put(AttributeType.EXTRACTABLE, true)
                        .build())));
    }

    @Test
    void computesNoKeyStreamAfterTheLastDecryption() {
        ObjectHandle key = done(ask(new HsmRequest.GenerateKey(
                session,
                Mechanism.AES_KEY_GEN,
                Template.of(limits("decrypt=1")
                        .put(AttributeType.TOKEN, true)
                        .put(AttributeType.VALUE_LEN, 32)
                        .build()))));
        OperationSpec ecb = new OperationSpec(Mechanism.AES_ECB, MechanismParameters.None.NONE, key);
        OperationSpec ownIv = new OperationSpec(
                Mechanism.AES_GCM, new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128), key);
        OperationSpec tokenIv =
                new OperationSpec(Mechanism.AES_GCM, new MechanismParameters.GcmNewIv(Octets.EMPTY, 128), key);
        done(ask(new HsmRequest.Decrypt(session, ecb, Slice.of(DATA))));

        for (OperationSpec use : List.of(ecb, ownIv)) {
            assertRefused(ask(new HsmRequest.Encrypt(session, use, Slice.of(DATA))), Fault.KEY_EXHAUSTED);
            assertRefused(ask(new HsmRequest.BeginOperation(session, 1, Operation.ENCRYPT, use)), Fault.KEY_EXHAUSTED);
        }
        done(ask(new HsmRequest.Encrypt(session, tokenIv, Slice.of(DATA))));
        assertRefused(set(key, Attributes.builder().put(AttributeType.DECRYPT, false)), Fault.ATTRIBUTE_READ_ONLY);
    }

    private ObjectHandle key(String limits) {
        return done(generate(limits, true));
    }

    private Outcome<byte[]> sign(ObjectHandle key) {
        return application.sign(session, Mechanism.SHA256_HMAC, key, DATA);
    }

    private int signUntilExhausted(ObjectHandle key) {
        for (int made = 0; made < 10_000; made++) {
            Outcome<byte[]> signature = sign(key);
            if (!signature.isDone()) {
                assertRefused(signature, Fault.KEY_EXHAUSTED);
                return made;
            }
        }
        throw new AssertionError("the key has no limit");
    }

    private AttributeAnswer read(ObjectHandle key, AttributeType type) {
        return done(ask(new HsmRequest.GetAttributes(session, key, List.of(type))))
                .getFirst();
    }

    private void assertText(ObjectHandle key, AttributeType type, String expected) {
        assertThat(read(key, type)).isEqualTo(new AttributeAnswer.Value(AttributeValue.of(text(expected))));
    }

    private Outcome<Outcome.Unit> set(ObjectHandle key, Attributes.Builder changes) {
        return ask(new HsmRequest.SetAttributes(session, key, Template.of(changes.build())));
    }

    private Outcome<ObjectHandle> copy(ObjectHandle key, Attributes.Builder changes) {
        return ask(new HsmRequest.CopyObject(session, key, Template.of(changes.build())));
    }

    private Outcome<Outcome.Unit> change(ObjectHandle key, LimitChange change) {
        return cluster.service("n3")
                .ask(
                        Call.withoutSession(Principal.operator("alice"), System.nanoTime() + TIMEOUT.toNanos()),
                        new KeyRequest.Change(KeyScope.of(slot), key, new KeyChange.SetLimits(change)))
                .map(_ -> Outcome.Unit.UNIT);
    }

    private static LimitChange total(long max, Optional<Long> used) {
        return new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(max), SAME, used, SAME);
    }

    private void changeLeader() {
        cluster.leadElsewhereThan(cluster.consensus().leader());
    }

    @Test
    void countsNoUseForACallThatGetsNoPermit() {
        ObjectHandle key = key("sign=3");
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, key);
        done(sign(key));

        cluster.whileBusy("n2", () -> {
            for (HsmRequest<?> request : List.of(
                    new HsmRequest.Sign(session, use, Slice.of(DATA)),
                    new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use))) {
                assertThat(application
                                .at()
                                .ask(application.call(Duration.ofMillis(200)), request)
                                .isDone())
                        .isFalse();
            }
        });

        assertThat(signUntilExhausted(key)).isEqualTo(2);
    }

    @Test
    void countsNoUseForAnOperationThatTheSessionHasNoPlaceFor() {
        ObjectHandle key = key("sign=3");
        OperationSpec digest = new OperationSpec(Mechanism.SHA256, MechanismParameters.None.NONE, OperationSpec.NO_KEY);
        for (int number = 1; number <= EdgeSession.MAX_OPERATIONS; number++) {
            done(ask(new HsmRequest.BeginOperation(session, number, Operation.DIGEST, digest)));
        }
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, key);

        assertRefused(ask(new HsmRequest.BeginOperation(session, 99, Operation.SIGN, use)), Fault.OPERATION_ACTIVE);

        assertThat(signUntilExhausted(key)).isEqualTo(3);
    }

    @Test
    void countsNoUseForAKeyThatTheSessionCannotStore() {
        ObjectHandle base = done(ask(new HsmRequest.GenerateKey(
                session,
                Mechanism.GENERIC_SECRET_KEY_GEN,
                Template.of(limits("derive=1")
                        .put(AttributeType.TOKEN, true)
                        .put(AttributeType.VALUE_LEN, 32)
                        .put(AttributeType.DERIVE, true)
                        .build()))));
        SessionHandle readOnly = done(ask(new HsmRequest.OpenSession(slot, false)));
        OperationSpec use = new OperationSpec(Mechanism.SHA256_KEY_DERIVATION, MechanismParameters.None.NONE, base);
        Attributes wanted = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.TOKEN, true)
                .build();

        assertRefused(ask(new HsmRequest.DeriveKey(readOnly, use, Template.of(wanted))), Fault.SESSION_READ_ONLY);

        done(ask(new HsmRequest.DeriveKey(session, use, Template.of(wanted))));
        assertRefused(ask(new HsmRequest.DeriveKey(session, use, Template.of(wanted))), Fault.KEY_EXHAUSTED);
    }

    @Test
    void countsNoUseForAWrapThatThePolicyForbids() {
        Attributes.Builder aes = limits("wrap=1")
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.WRAP, true)
                .put(AttributeType.DECRYPT, true);
        ObjectHandle wrapping =
                done(ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(aes.build()))));
        Attributes guarded = Attributes.builder()
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, true)
                .build();
        ObjectHandle key = done(ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(guarded))));
        OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP, MechanismParameters.None.NONE, wrapping);

        assertThat(ask(new HsmRequest.WrapKey(session, use, key)))
                .isEqualTo(Outcome.refused(KeyRule.WRAPPING_KEY_HAS_OTHER_USES));

        assertText(wrapping, AttributeType.VENDOR_USAGE_COUNTS, "wrap=0");
    }

    @Test
    void signsExactlyAsOftenAsAllowedAndStillVerifies() {
        ObjectHandle key = key("sign=100");
        byte[] signature = done(sign(key));

        assertThat(signUntilExhausted(key)).isEqualTo(99);
        done(application.verify(session, Mechanism.SHA256_HMAC, key, DATA, signature));
        assertText(key, AttributeType.VENDOR_USAGE_LIMITS, "sign=100");
        assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "sign=100");
    }

    @Test
    void aNodeGetsTheUsesThatOtherNodesHoldAlsoAfterALeaderChange() {
        ObjectHandle key = key("sign=500");
        for (String node : FakeCluster.NODES) {
            application.moveTo(node);
            done(sign(key));
        }
        changeLeader();

        assertThat(signUntilExhausted(key)).isEqualTo(497);
    }

    @Test
    void countersIncludeTheLatestUsesAndFailedVerifications() {
        ObjectHandle key = key("verify=1000,sign=1000");
        for (int i = 1; i <= 3; i++) {
            done(sign(key));
            assertRefused(application.verify(session, Mechanism.SHA256_HMAC, key, DATA, DATA), Fault.SIGNATURE_INVALID);
            assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "sign=%d,verify=%d".formatted(i, i));
        }
        assertRefused(application.sign(session, Mechanism.ECDSA, key, DATA), Fault.KEY_TYPE_INCONSISTENT);
        assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "sign=3,verify=3");
    }

    @Test
    void anOperationInSeveralPartsCountsOnceWhenItBegins() {
        ObjectHandle key = key("sign=1");
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, key);
        done(ask(new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)));

        assertRefused(sign(key), Fault.KEY_EXHAUSTED);
        done(ask(new HsmRequest.UpdateOperation(session, 1, Slice.of(DATA))));
        done(ask(new HsmRequest.FinishOperation(session, 1)));
        assertRefused(ask(new HsmRequest.BeginOperation(session, 2, Operation.SIGN, use)), Fault.KEY_EXHAUSTED);
    }

    @Test
    void countsBytesOnAllNodesAndLeavesTheRestToSmallerOperations() {
        ObjectHandle key = key("protect-bytes=1000");
        for (String node : FakeCluster.NODES) {
            application.moveTo(node);
            done(sign(key));
        }

        assertThat(signUntilExhausted(key)).isEqualTo(1000 / DATA.length - FakeCluster.NODES.size());
        assertRefused(application.sign(session, Mechanism.SHA256_HMAC, key, new byte[9]), Fault.KEY_EXHAUSTED);
        done(application.sign(session, Mechanism.SHA256_HMAC, key, new byte[8]));
        assertRefused(application.sign(session, Mechanism.SHA256_HMAC, key, new byte[0]), Fault.KEY_EXHAUSTED);
        assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "protect-bytes=1000");
    }

    @Test
    void countsTheBytesOfEveryPart() {
        ObjectHandle key = key("protect-bytes=64");
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, key);
        done(ask(new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)));
        done(ask(new HsmRequest.UpdateOperation(session, 1, Slice.of(DATA))));
        done(ask(new HsmRequest.UpdateOperation(session, 1, Slice.of(DATA))));

        assertRefused(ask(new HsmRequest.UpdateOperation(session, 1, Slice.of(new byte[1]))), Fault.KEY_EXHAUSTED);
        assertRefused(ask(new HsmRequest.FinishOperation(session, 1)), Fault.OPERATION_NOT_INITIALIZED);
    }

    @Test
    void letsAKeyWithOnlyALimitOnProtectingBeReadButNotCopied() {
        ObjectHandle key = key("protect=1");

        assertThat(read(key, AttributeType.VALUE))
                .isInstanceOfSatisfying(
                        AttributeAnswer.Material.class, it -> it.value().close());
        assertRefused(
                ask(new HsmRequest.CopyObject(session, key, Template.of(Attributes.NONE))), Fault.ACTION_PROHIBITED);
        done(set(key, limits("sign=5,protect=1")));
        assertThat(read(key, AttributeType.VALUE)).isInstanceOf(AttributeAnswer.Sensitive.class);
        assertThat(signUntilExhausted(key)).isEqualTo(1);
    }

    @Test
    void applicationsCanOnlyTightenLimits() {
        ObjectHandle key = key("");
        done(sign(key));
        done(set(key, limits("sign=1000")));
        done(sign(key));

        for (String looser : List.of("", "sign=1001", "sign=5/day", "verify=1", "sign=5,one-time-keys=4")) {
            assertRefused(set(key, limits(looser)), Fault.ATTRIBUTE_READ_ONLY);
        }
        assertRefused(set(key, limits("sign=-1")), Fault.ATTRIBUTE_VALUE_INVALID);
        assertRefused(
                set(key, Attributes.builder().put(AttributeType.VENDOR_USAGE_COUNTS, text("sign=0"))),
                Fault.ATTRIBUTE_READ_ONLY);
        done(set(key, limits("sign=3")));
        done(set(key, Attributes.builder().put(AttributeType.LABEL, text("renamed"))));
        assertThat(signUntilExhausted(key)).isEqualTo(2);
    }

    @Test
    void theValueOfALimitedKeyStaysInItsObject() {
        ObjectHandle key = key("sign=1");
        ObjectHandle wrapping = done(ask(new HsmRequest.GenerateKey(
                session,
                Mechanism.AES_KEY_GEN,
                Template.of(Attributes.builder()
                        .put(AttributeType.VALUE_LEN, 32)
                        .put(AttributeType.WRAP, true)
                        .build()))));
        done(ask(new HsmRequest.BeginOperation(
                session,
                1,
                Operation.DIGEST,
                new OperationSpec(Mechanism.SHA256, MechanismParameters.None.NONE, OperationSpec.NO_KEY))));

        assertThat(read(key, AttributeType.VALUE)).isInstanceOf(AttributeAnswer.Sensitive.class);
        assertRefused(
                ask(new HsmRequest.CopyObject(session, key, Template.of(Attributes.NONE))), Fault.ACTION_PROHIBITED);
        assertRefused(
                ask(new HsmRequest.WrapKey(
                        session,
                        new OperationSpec(Mechanism.AES_KEY_WRAP, MechanismParameters.None.NONE, wrapping),
                        key)),
                Fault.KEY_NOT_WRAPPABLE);
        assertRefused(ask(new HsmRequest.DigestKey(session, 1, key)), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(set(key, Attributes.builder().put(AttributeType.DERIVE, true)), Fault.ATTRIBUTE_READ_ONLY);
    }

    @Test
    void refusesLimitsOnSessionKeysAndOneTimeKeysInTemplates() {
        assertRefused(generate("sign=1", false), Fault.TEMPLATE_INCONSISTENT);
        assertRefused(generate("one-time-keys=32", true), Fault.TEMPLATE_INCONSISTENT);
        assertRefused(set(done(generate("", false)), limits("sign=1")), Fault.TEMPLATE_INCONSISTENT);
    }

    @Test
    void countsAStoredCopyWithItsOriginalAndStopsASessionCopy() {
        ObjectHandle key = key("");
        List<ObjectHandle> copies = Stream.of(true, false)
                .map(onToken -> done(copy(key, Attributes.builder().put(AttributeType.TOKEN, onToken))))
                .toList();
        copies.forEach(copy -> done(sign(copy)));

        done(change(key, total(2, SAME)));
        assertRefused(sign(copies.getLast()), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertThat(copies).allMatch(copy -> read(copy, AttributeType.VALUE) instanceof AttributeAnswer.Sensitive);
        done(sign(copies.getFirst()));
        assertThat(signUntilExhausted(key)).isEqualTo(1);
        assertRefused(sign(copies.getFirst()), Fault.KEY_EXHAUSTED);

        done(change(key, new LimitChange.RemoveLimits(LimitedOperation.SIGN, true, true)));
        copies.forEach(copy -> done(sign(copy)));
        assertThat(read(copies.getFirst(), AttributeType.VALUE))
                .isInstanceOfSatisfying(
                        AttributeAnswer.Material.class, it -> it.value().close());
    }

    @Test
    void letsNoApplicationLimitAKeyThroughACopy() {
        ObjectHandle key = key("");
        ObjectHandle copy = done(copy(key, Attributes.builder()));
        ObjectHandle inSession = done(copy(key, Attributes.builder().put(AttributeType.TOKEN, false)));

        assertThat(List.<Outcome<?>>of(
                        set(copy, limits("sign=1")),
                        copy(key, limits("sign=1")),
                        copy(inSession, limits("sign=1").put(AttributeType.TOKEN, true))))
                .allMatch(it -> it.isRefused(KeyRefusal.LIMIT_ON_COPY));
    }

    /** Java's keytool stores every key this way. */
    @Test
    void limitsTheStoredCopyOfAKeyThatWasGeneratedInASession() {
        ObjectHandle stored =
                done(copy(done(generate("", false)), Attributes.builder().put(AttributeType.TOKEN, true)));

        done(change(stored, total(2, SAME)));

        assertThat(signUntilExhausted(stored)).isEqualTo(2);
    }

    @Test
    void countsRawRsaDecryptionAsASignature() {
        Attributes publicKey =
                Attributes.builder().put(AttributeType.MODULUS_BITS, 2048).build();
        Attributes privateKey = limits("sign=2").put(AttributeType.TOKEN, true).build();
        ObjectHandle key = done(ask(new HsmRequest.GenerateKeyPair(
                        session, Mechanism.RSA_PKCS_KEY_PAIR_GEN, Template.of(publicKey), Template.of(privateKey))))
                .privateKey();
        byte[] block = new byte[256];
        block[1] = 1;
        HsmRequest.Decrypt forgery =
                new HsmRequest.Decrypt(session, StateFixture.use(Mechanism.RSA_X_509, key), Slice.of(block));

        done(ask(forgery));
        done(application.sign(session, Mechanism.SHA256_RSA_PKCS, key, DATA));

        assertRefused(ask(forgery), Fault.KEY_EXHAUSTED);
    }

    @Test
    void aLoweredLimitEndsTheBlocksOfNodesAndARemovedOneKeepsItsCount() {
        ObjectHandle key = key("sign=100000");
        done(sign(key));
        done(change(key, total(3, SAME)));
        assertThat(signUntilExhausted(key)).isEqualTo(2);

        done(change(key, new LimitChange.RemoveLimits(LimitedOperation.SIGN, true, true)));
        done(sign(key));
        assertText(key, AttributeType.VENDOR_USAGE_LIMITS, "");
        done(change(key, total(5, SAME)));
        assertThat(signUntilExhausted(key)).isEqualTo(2);
    }

    @Test
    void anUnreachableNodeCostsItsBlockUntilItIsBack() {
        ObjectHandle key = key("sign=320");
        TokenReply held = cluster.ask(
                slot,
                replyTo -> new TokenMessage.ReserveUses(
                        new BlockRequest(key, LimitedOperation.SIGN, "gone/00", 1, 0, 16), replyTo));
        assertThat(held)
                .isInstanceOfSatisfying(
                        TokenReply.UsesReserved.class,
                        it -> assertThat(it.size()).isEqualTo(16));

        assertThat(signUntilExhausted(key)).isEqualTo(304);
        cluster.ask(
                slot,
                replyTo -> new TokenMessage.ReserveUses(
                        new BlockRequest(key, LimitedOperation.SIGN, "gone/00", 2, 6, 0), replyTo));
        assertThat(signUntilExhausted(key)).isEqualTo(10);
    }

    @Test
    void aNewDayBeginsByClusterTimeAndNotByTheClockOfTheLeader() {
        Instant now = Instant.now();
        Duration toNoon = Duration.between(now, now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36)));
        try {
            cluster.moveAllClocks(toNoon);
            ObjectHandle key = key("sign=5,sign=3/day");
            assertThat(signUntilExhausted(key)).isEqualTo(3);

            cluster.clockOffset(
                    toNoon.plusDays(365), List.of(cluster.consensus().leader()));
            assertRefused(sign(key), Fault.KEY_EXHAUSTED);

            cluster.moveAllClocks(toNoon.plusDays(1));
            assertThat(signUntilExhausted(key)).isEqualTo(2);
            assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "sign=5,sign=2/day");
        } finally {
            cluster.moveAllClocks(Duration.ZERO);
        }
    }

    /** Client libraries build IVs from session handles. */
    @Test
    void sessionsDoNotCountOnAfterARestore() {
        cluster.consensus().beginEpoch();
        changeLeader();

        SessionHandle first = application.open(slot);
        changeLeader();

        assertThat(Math.abs(first.counter() - session.counter())).isGreaterThan(100);
        assertThat(application.open(slot).counter()).isEqualTo(first.counter() + 1);
        ObjectHandle key = application.hmacKey(first, false);
        done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
    }

    @Test
    void aRestoreBlocksTheKeyUntilAnOperatorGivesItsCount() {
        ObjectHandle key = key("sign=10");
        done(sign(key));
        assertText(key, AttributeType.VENDOR_USAGE_COUNTS, "sign=1");

        cluster.consensus().beginEpoch();
        changeLeader();

        assertRefused(sign(key), Fault.KEY_EXHAUSTED);
        done(set(key, limits("sign=9")));
        assertRefused(sign(key), Fault.KEY_EXHAUSTED);
        assertRefused(change(key, total(10, SAME)), Fault.ARGUMENTS_BAD);
        assertRefused(change(key, total(10, Optional.of(0L))), Fault.ARGUMENTS_BAD);
        done(change(key, total(10, Optional.of(7L))));
        changeLeader();
        assertThat(signUntilExhausted(key)).isEqualTo(3);
        assertThat(signUntilExhausted(key("sign=2"))).isEqualTo(2);
    }
}
