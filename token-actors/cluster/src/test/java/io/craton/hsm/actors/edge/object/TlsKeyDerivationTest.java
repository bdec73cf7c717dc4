package io.craton.hsm.actors.edge.object;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * TLS 1.2 from the premaster secret to the connection keys, with the CAVP vector of SP 800-135, TLS 1.2, SHA-256,
 * COUNT=0.
 */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsKeyDerivationTest {
    private static final String PREMASTER = """
            f8938ecc9edebc5030c0c6a441e213cd24e6f770a50dda07\
            876f8d55da062bcadb386b411fd4fe4313a604fce6c17fbc""";

    private static final Octets HELLO_RANDOMS = Octets.ofHex("""
            36c129d01a3200894b9179faac589d9835d58775f9b5ea3587cb8fd0364cae8c\
            f6c9575ed7ddd73e1f7d16eca115415812a43c2b747daaaae043abfb50053fce""");

    private static final Octets RANDOMS = Octets.ofHex("""
            62e1fd91f23f558a605f28478c58cf72637b89784d959df7e946d3f07bd1b616\
            ae6c806f8ad4d80784549dff28a4b58fd837681a51d928c3e30ee5ff14f39868""");

    private final TestApplication application;
    private final SessionHandle session;

    TlsKeyDerivationTest(FakeCluster cluster) {
        application = new TestApplication(cluster, "n1");
        session = application.openLoggedIn(cluster.commonSlot());
    }

    private static Attributes readable(boolean readable, boolean onToken) {
        return Attributes.builder()
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.SENSITIVE, !readable)
                .put(AttributeType.EXTRACTABLE, readable)
                .build();
    }

    private ObjectHandle premaster() {
        Attributes attributes = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.DERIVE, true)
                .putAll(readable(true, false))
                .build();
        Secret value = application.at().secrets().take(Octets.ofHex(PREMASTER).toByteArray());
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.CreateObject(
                                session, Template.of(attributes, Map.of(AttributeType.VALUE, value)))));
    }

    private static OperationSpec masterOf(ObjectHandle premaster, Mechanism mechanism) {
        return new OperationSpec(mechanism, new MechanismParameters.TlsMaster(Hash.SHA_256, HELLO_RANDOMS), premaster);
    }

    private TlsKeys master(boolean readable, boolean onToken) {
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.DeriveTlsKeys(
                                session,
                                masterOf(premaster(), Mechanism.TLS12_MASTER_KEY_DERIVE),
                                Template.of(readable(readable, onToken)))));
    }

    private static OperationSpec connection(ObjectHandle master, int mac, int iv) {
        return new OperationSpec(
                Mechanism.TLS12_KEY_AND_MAC_DERIVE,
                new MechanismParameters.TlsKeys(Hash.SHA_256, RANDOMS, mac, 16, iv),
                master);
    }

    private static Template aes(boolean onToken) {
        return Template.of(Attributes.builder()
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, onToken)
                .build());
    }

    private String value(ObjectHandle key) {
        AttributeAnswer answer = done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VALUE))))
                .getFirst();
        try (Secret secret = ((AttributeAnswer.Material) answer).value()) {
            return secret.withBytes(Octets::copyOf).toHex();
        }
    }

    private int objects() {
        return done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.FindObjects(
                                        session, Template.of(Attributes.NONE), FoundObjects.START, 4096)))
                .handles()
                .size();
    }

    /** A client that lost its node in a handshake sends the request again. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theKeysOfAConnectionAreMadeOnceAndAreThoseOfTheStandard(boolean onToken) {
        TlsKeys master = master(true, onToken);
        assertThat(master.open()).isEqualTo(Octets.ofHex("f893").toByteArray());
        assertThat(value(master.keys().getFirst())).startsWith("202c88c00f84a17a");
        int before = objects();
        Call call = application.call();
        OperationSpec use = connection(master.keys().getFirst(), 20, 0);
        TlsKeys made = done(application.at().ask(call, new HsmRequest.DeriveTlsKeys(session, use, aes(onToken))));
        TlsKeys again = done(application.at().ask(call, new HsmRequest.DeriveTlsKeys(session, use, aes(onToken))));
        assertThat(again.keys()).isEqualTo(made.keys());
        assertThat(objects()).isEqualTo(before + 4);
        assertThat(made.keys().stream().map(this::value))
                .containsExactly(
                        "d06139889fffac1e3a71865f504aa5d0d2a2e895",
                        "06c6f2279b670c3e1b74f531016a2530c51a3a0f",
                        "7e1d6590d0f0566b2f387f8d11fd4f73",
                        "1cdd572d2eae927f6f2f81410b25e696");
    }

    @Test
    void authenticatedEncryptionHasTwoKeysAndTheSameVectorsInARepeat() {
        OperationSpec use = connection(master(false, false).keys().getFirst(), 0, 4);
        Call call = application.call();
        TlsKeys made = done(application.at().ask(call, new HsmRequest.DeriveTlsKeys(session, use, aes(false))));
        assertThat(made.keys()).hasSize(2);
        assertThat(made.open()).isEqualTo(Octets.ofHex("016a2530c51a3a0f").toByteArray());
        assertThat(done(application.at().ask(call, new HsmRequest.DeriveTlsKeys(session, use, aes(false))))
                        .open())
                .isEqualTo(made.open());
    }

    @Test
    void anAgreedSecretRevealsNoVersion() {
        OperationSpec use = masterOf(premaster(), Mechanism.TLS12_MASTER_KEY_DERIVE_DH);
        Template master = Template.of(readable(false, false));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.DeriveTlsKeys(session, use, master)),
                Fault.MECHANISM_INVALID);
    }

    @Test
    void keysAreAsSecretAsTheMasterSecretWhichDoesNothingElse() {
        ObjectHandle master = master(false, false).keys().getFirst();
        Template open =
                Template.of(readable(true, false).toBuilder().put(KeyType.AES).build());
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.DeriveTlsKeys(session, connection(master, 0, 4), open)),
                Fault.TEMPLATE_INCONSISTENT);
        assertRefused(
                application.sign(session, Mechanism.SHA256_HMAC, master, new byte[32]),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        MechanismParameters export = new MechanismParameters.TlsExport(Hash.SHA_256, Octets.ofHex("41"), RANDOMS, null);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.DeriveKey(
                                        session,
                                        new OperationSpec(Mechanism.TLS_KDF, export, master),
                                        Template.of(readable(true, false).toBuilder()
                                                .put(AttributeType.VALUE_LEN, 32)
                                                .build()))),
                Fault.TEMPLATE_INCONSISTENT);
    }
}
