package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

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
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy of a token, as an application on a follower sees it. */
@ExtendWith(FakeCluster.Shared.class)
class PolicyGateTest {
    private static final byte[] SHA1_HASH = new byte[20];
    private static final TokenPolicy COMPATIBLE = new TokenPolicy(KeyPolicy.COMPATIBLE, List.of());

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;

    PolicyGateTest(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.leadElsewhereThan("n2");
        slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(slot);
    }

    @AfterEach
    void heal() {
        cluster.heal("n2");
    }

    @Test
    void signsWithSha1OnlyWhileItsOwnTokenAllowsIt() {
        ObjectHandle key = application.ecPair(session, true).privateKey();
        SlotId otherSlot = cluster.freshSlot();
        TestApplication.initialize(cluster, otherSlot);
        SessionHandle other = application.openLoggedIn(otherSlot);
        ObjectHandle otherKey = application.ecPair(other, false).privateKey();
        assertRefusesSha1(session, key);

        allow(Exemption.SHA1_SIGNING);

        done(application.sign(session, Mechanism.ECDSA_SHA1, key, SHA1_HASH));
        done(application.sign(session, Mechanism.ECDSA, key, SHA1_HASH));
        assertThat(offersSha1(application)).isTrue();
        assertThat(offersSha1(new TestApplication(cluster, "n3"))).isTrue();
        assertRefusesSha1(other, otherKey);

        allow();

        assertRefusesSha1(session, key);
        assertThat(offersSha1(application)).isFalse();
    }

    @Test
    void aNodeThatMissesAStricterPolicyStopsUsingTheOldOne() {
        allow(Exemption.SHA1_SIGNING);
        // A private object would need the lease for its login.
        Attributes curve = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes visible =
                Attributes.builder().put(AttributeType.PRIVATE, false).build();
        ObjectHandle key = done(ask(new HsmRequest.GenerateKeyPair(
                        session, Mechanism.EC_KEY_PAIR_GEN, Template.of(curve), Template.of(visible))))
                .privateKey();
        OperationSpec use = new OperationSpec(Mechanism.ECDSA_SHA1, None.NONE, key);
        done(application.sign(session, Mechanism.ECDSA_SHA1, key, SHA1_HASH));
        done(ask(new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)));

        // Nothing but the end of its lease stops a node that does not know that it is cut off.
        cluster.loseMessagesOf("n2");
        allow();

        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(Duration.ofMillis(100)),
                                new HsmRequest.Sign(session, use, Slice.of(SHA1_HASH))),
                Fault.DEVICE_ERROR);
        // What every policy allows needs no lease.
        done(application.sign(session, Mechanism.ECDSA_SHA256, key, SHA1_HASH));
        cluster.heal("n2");
        assertRefused(ask(new HsmRequest.FinishOperation(session, 1)), Fault.MECHANISM_INVALID);
    }

    @Test
    void appliesTheKeyPolicyToWrappingAndToChangesAtTheLeader() {
        ObjectHandle wrapping = aes(true, AttributeType.WRAP, AttributeType.DECRYPT);
        ObjectHandle sensitive = aes(true, AttributeType.EXTRACTABLE);
        assertRefused(wrap(wrapping, sensitive), Fault.KEY_NOT_WRAPPABLE);
        assertRefused(gainWrap(sensitive), Fault.ATTRIBUTE_READ_ONLY);

        cluster.setPolicy(slot, COMPATIBLE);
        done(wrap(wrapping, sensitive));
        done(gainWrap(sensitive));

        allow();
        assertRefused(wrap(wrapping, sensitive), Fault.KEY_NOT_WRAPPABLE);
    }

    @Test
    void anAesKeyComputesHmacsOnlyWhileItsTokenIsCompatible() {
        byte[] value = new byte[32];
        ObjectHandle aes = imported(KeyType.AES, value, AttributeType.SIGN);
        ObjectHandle generic = imported(KeyType.GENERIC_SECRET, value, AttributeType.SIGN);
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, None.NONE, aes);
        assertRefused(application.sign(session, Mechanism.SHA256_HMAC, aes, value), Fault.KEY_TYPE_INCONSISTENT);
        assertRefused(ask(new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)), Fault.KEY_TYPE_INCONSISTENT);

        cluster.setPolicy(slot, COMPATIBLE);
        assertThat(done(application.sign(session, Mechanism.SHA256_HMAC, aes, value)))
                .isEqualTo(done(application.sign(session, Mechanism.SHA256_HMAC, generic, value)));
        done(ask(new HsmRequest.BeginOperation(session, 2, Operation.SIGN, use)));

        allow();
        assertRefused(ask(new HsmRequest.FinishOperation(session, 2)), Fault.KEY_TYPE_INCONSISTENT);
    }

    @ParameterizedTest
    @CsvSource({
        "AES_CBC, 1, 16",
        "AES_CBC, 24, 32",
        "AES_CBC, 32, 32",
        "AES_KEY_WRAP_PKCS7, 9, 24",
        "AES_KEY_WRAP_PKCS7, 32, 48"
    })
    void onlyACompatibleTokenWrapsSensitiveKeysWithPadding(Mechanism mechanism, int bytes, int wrappedBytes) {
        OperationSpec use = padding(mechanism, aes(false, AttributeType.WRAP, AttributeType.UNWRAP));
        byte[] value = "k".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
        ObjectHandle key = imported(KeyType.GENERIC_SECRET, value, AttributeType.EXTRACTABLE);
        assertRefused(ask(new HsmRequest.WrapKey(session, use, key)), Fault.KEY_NOT_WRAPPABLE);

        cluster.setPolicy(slot, COMPATIBLE);
        byte[] wrapped = done(ask(new HsmRequest.WrapKey(session, use, key)));

        assertThat(wrapped).hasSize(wrappedBytes);
        assertThat(done(application.sign(session, Mechanism.SHA256_HMAC, done(unwrap(use, wrapped, bytes)), value)))
                .isEqualTo(done(application.sign(session, Mechanism.SHA256_HMAC, key, value)));
        allow();
        assertRefused(unwrap(use, wrapped, bytes), Fault.MECHANISM_INVALID);
    }

    @Test
    void unwrappingRemovesNothingButPadding() {
        cluster.setPolicy(slot, COMPATIBLE);
        ObjectHandle wrapping = aes(false, AttributeType.WRAP, AttributeType.UNWRAP);
        byte[] value = new byte[32];
        value[19] = 1;
        ObjectHandle key = imported(KeyType.GENERIC_SECRET, value, AttributeType.EXTRACTABLE);
        OperationSpec cbc = padding(Mechanism.AES_CBC, wrapping);
        byte[] wrapped = done(ask(new HsmRequest.WrapKey(session, cbc, key)));

        done(unwrap(cbc, wrapped, 20));
        for (int bytes : new int[] {1, 16, 19, 33}) {
            assertRefused(unwrap(cbc, wrapped, bytes), Fault.WRAPPED_KEY_INVALID);
        }
        assertRefused(
                unwrap(padding(Mechanism.AES_KEY_WRAP_PKCS7, wrapping), done(wrap(wrapping, key)), 32),
                Fault.WRAPPED_KEY_INVALID);
    }

    @Test
    void aPrivateKeyEndsWhereItsEncodingEnds() {
        cluster.setPolicy(slot, new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.EXTRACTABLE_SESSION_KEYS)));
        OperationSpec use = padding(Mechanism.AES_CBC, aes(false, AttributeType.WRAP, AttributeType.UNWRAP));
        var pair = application.ecPair(session, false);
        byte[] wrapped = done(ask(new HsmRequest.WrapKey(session, use, pair.privateKey())));
        Attributes wanted = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.EC)
                .build();

        ObjectHandle again = done(ask(new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(wanted))));

        assertThat(done(ask(new HsmRequest.GetPublicAttributes(session, again))).bytes(AttributeType.PUBLIC_KEY_INFO))
                .isEqualTo(done(ask(new HsmRequest.GetPublicAttributes(session, pair.publicKey())))
                        .bytes(AttributeType.PUBLIC_KEY_INFO));
    }

    private static OperationSpec padding(Mechanism mechanism, ObjectHandle key) {
        return new OperationSpec(
                mechanism,
                mechanism == Mechanism.AES_CBC ? new MechanismParameters.Iv(Octets.wrap(new byte[16])) : None.NONE,
                key);
    }

    private Outcome<ObjectHandle> unwrap(OperationSpec use, byte[] wrapped, int bytes) {
        Attributes wanted = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.VALUE_LEN, bytes)
                .build();
        return ask(new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(wanted)));
    }

    private ObjectHandle imported(KeyType type, byte[] value, AttributeType flag) {
        Attributes key = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(type)
                .put(flag, true)
                .build();
        Secret secret = application.pin(new String(value, StandardCharsets.US_ASCII));
        return application.create(session, Template.of(key, Map.of(AttributeType.VALUE, secret)));
    }

    @Test
    void makesOnlySessionKeysExtractableAndOnlyIfTheirTemplateIsSilent() {
        assertThat(flag(application.aesKey(session, false), AttributeType.EXTRACTABLE))
                .isFalse();

        allow(Exemption.EXTRACTABLE_SESSION_KEYS);

        ObjectHandle key = application.aesKey(session, false);
        assertThat(flag(key, AttributeType.EXTRACTABLE)).isTrue();
        assertThat(flag(key, AttributeType.NEVER_EXTRACTABLE)).isFalse();
        assertThat(flag(application.ecPair(session, false).privateKey(), AttributeType.EXTRACTABLE))
                .isTrue();
        assertThat(flag(application.aesKey(session, true), AttributeType.EXTRACTABLE))
                .isFalse();
        assertThat(flag(
                        generate(TestApplication.aes(false).toBuilder().put(AttributeType.EXTRACTABLE, false)),
                        AttributeType.EXTRACTABLE))
                .isFalse();
    }

    @Test
    void theTemplateOfAnUnwrappingKeyTakesPrecedenceOverTheDefault() {
        allow(Exemption.EXTRACTABLE_SESSION_KEYS);
        Attributes confined =
                Attributes.builder().put(AttributeType.EXTRACTABLE, false).build();
        ObjectHandle plain = aes(false, AttributeType.WRAP, AttributeType.UNWRAP);
        ObjectHandle confining = generate(uses(false, AttributeType.WRAP, AttributeType.UNWRAP)
                .put(AttributeType.UNWRAP_TEMPLATE, AttributeValue.of(confined)));

        assertThat(flag(unwrappedBy(plain), AttributeType.EXTRACTABLE)).isTrue();
        assertThat(flag(unwrappedBy(confining), AttributeType.EXTRACTABLE)).isFalse();
    }

    @Test
    void theSecurityOfficerDoesNotChangeThePolicyByInitialisingTheToken() {
        cluster.setPolicy(slot, COMPATIBLE);
        application.close(session);

        application.initToken(slot);

        assertThat(done(ask(new HsmRequest.GetToken(slot))).policy()).isEqualTo(COMPATIBLE);
    }

    private void allow(Exemption... exemptions) {
        cluster.setPolicy(slot, new TokenPolicy(KeyPolicy.STRICT, List.of(exemptions)));
    }

    private <R> Outcome<R> ask(HsmRequest<R> request) {
        return application.at().ask(application.call(), request);
    }

    private void assertRefusesSha1(SessionHandle in, ObjectHandle key) {
        assertRefused(application.sign(in, Mechanism.ECDSA_SHA1, key, SHA1_HASH), Fault.MECHANISM_INVALID);
        assertRefused(application.sign(in, Mechanism.ECDSA, key, SHA1_HASH), Fault.DATA_INVALID);
    }

    private boolean offersSha1(TestApplication to) {
        return done(to.at().mechanisms(to.call(), slot)).stream()
                .anyMatch(it -> it.mechanism() == Mechanism.ECDSA_SHA1
                        && it.operations().contains(Operation.SIGN));
    }

    /** An unextractable AES key with only these flags. */
    private static Attributes.Builder uses(boolean onToken, AttributeType... flags) {
        Attributes.Builder key = TestApplication.aes(onToken).toBuilder();
        List.of(
                        AttributeType.ENCRYPT,
                        AttributeType.DECRYPT,
                        AttributeType.SIGN,
                        AttributeType.VERIFY,
                        AttributeType.DERIVE,
                        AttributeType.WRAP,
                        AttributeType.EXTRACTABLE)
                .forEach(flag -> key.put(flag, false));
        List.of(flags).forEach(flag -> key.put(flag, true));
        return key;
    }

    private ObjectHandle aes(boolean onToken, AttributeType... flags) {
        return generate(uses(onToken, flags));
    }

    private ObjectHandle generate(Attributes.Builder key) {
        return done(ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(key.build()))));
    }

    private Outcome<byte[]> wrap(ObjectHandle wrapping, ObjectHandle key) {
        return ask(
                new HsmRequest.WrapKey(session, new OperationSpec(Mechanism.AES_KEY_WRAP, None.NONE, wrapping), key));
    }

    private ObjectHandle unwrappedBy(ObjectHandle key) {
        byte[] wrapped = done(wrap(key, application.aesKey(session, false)));
        Attributes wanted = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .build();
        return done(ask(new HsmRequest.UnwrapKey(
                session, new OperationSpec(Mechanism.AES_KEY_WRAP, None.NONE, key), wrapped, Template.of(wanted))));
    }

    private Outcome<Outcome.Unit> gainWrap(ObjectHandle key) {
        return ask(new HsmRequest.SetAttributes(
                session,
                key,
                Template.of(Attributes.builder().put(AttributeType.WRAP, true).build())));
    }

    private boolean flag(ObjectHandle key, AttributeType flag) {
        return done(ask(new HsmRequest.GetPublicAttributes(session, key))).flag(flag);
    }
}
