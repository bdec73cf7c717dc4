package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Attributes that the token computes, that only the security officer sets, and that restrict a key's use. */
@ExtendWith(FakeCluster.Shared.class)
class AttributeTest {
    private final SlotId slot;
    private final TestApplication application;
    private final TestApplication officer;
    private final SessionHandle session;

    AttributeTest(FakeCluster cluster) {
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
        this.officer = new TestApplication(cluster, "n3");
        this.session = application.openLoggedIn(slot);
    }

    private Outcome<ObjectHandle> create(Attributes.Builder key, Octets value) {
        return application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.CreateObject(
                                session,
                                Template.of(
                                        key.build(),
                                        Map.of(
                                                AttributeType.VALUE,
                                                application.at().secrets().take(value.toByteArray())))));
    }

    private static Attributes.Builder secret(KeyType type) {
        return Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(type)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true);
    }

    private AttributeAnswer checkValue(ObjectHandle object) {
        return done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetAttributes(session, object, List.of(AttributeType.CHECK_VALUE))))
                .getFirst();
    }

    private static AttributeAnswer answer(String hex) {
        return new AttributeAnswer.Value(AttributeValue.of(Octets.ofHex(hex)));
    }

    /** The block of zeros under the key of zeros is H of test case 1 of the GCM specification; the hash is the example of FIPS 180-4. */
    @Test
    void theTokenComputesCheckValues() {
        Octets zeros = Octets.wrap(new byte[16]);
        assertThat(checkValue(done(create(secret(KeyType.AES), zeros)))).isEqualTo(answer("66e94b"));
        assertThat(checkValue(done(create(secret(KeyType.GENERIC_SECRET), text("abc")))))
                .isEqualTo(answer("a9993e"));
        ObjectHandle certificate = application.create(
                session,
                Template.of(Attributes.builder()
                        .put(ObjectClass.CERTIFICATE)
                        .put(AttributeType.CERTIFICATE_TYPE, 0)
                        .put(AttributeType.SUBJECT, text("subject"))
                        .put(AttributeType.VALUE, text("abc"))
                        .build()));
        assertThat(checkValue(certificate)).isEqualTo(answer("a9993e"));
        assertRefused(
                create(secret(KeyType.AES).put(AttributeType.CHECK_VALUE, Octets.ofHex("66e94c")), zeros),
                Fault.ATTRIBUTE_VALUE_INVALID);
        ObjectHandle without = done(create(secret(KeyType.AES).put(AttributeType.CHECK_VALUE, Octets.EMPTY), zeros));
        assertThat(checkValue(without)).isEqualTo(answer(""));
    }

    private static Attributes.Builder aes(AttributeType... usages) {
        Attributes.Builder key = Attributes.builder().put(AttributeType.VALUE_LEN, 32);
        for (AttributeType usage : usages) {
            key.put(usage, true);
        }
        return key;
    }

    private static Outcome<ObjectHandle> generate(TestApplication who, SessionHandle session, Attributes.Builder key) {
        return who.at()
                .ask(who.call(), new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(key.build())));
    }

    private Outcome<byte[]> wrap(ObjectHandle wrappingKey, ObjectHandle key) {
        OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP, MechanismParameters.None.NONE, wrappingKey);
        return application.at().ask(application.call(), new HsmRequest.WrapKey(session, use, key));
    }

    @Test
    void wrapWithTrustedRequiresAKeyTrustedByTheSecurityOfficer() {
        SessionHandle asOfficer = officer.open(slot);
        done(officer.login(asOfficer, Role.SECURITY_OFFICER, TestApplication.SO_PIN));
        Attributes.Builder trusted = aes(AttributeType.TOKEN, AttributeType.WRAP, AttributeType.TRUSTED)
                .put(AttributeType.PRIVATE, false);
        ObjectHandle trustedKey = done(generate(officer, asOfficer, trusted));
        ObjectHandle ordinary = done(generate(application, session, aes(AttributeType.WRAP)));
        ObjectHandle careful =
                done(generate(application, session, aes(AttributeType.EXTRACTABLE, AttributeType.WRAP_WITH_TRUSTED)));

        assertRefused(wrap(ordinary, careful), Fault.KEY_NOT_WRAPPABLE);
        assertThat(done(wrap(trustedKey, careful))).hasSize(40);
        assertRefused(generate(application, session, trusted), Fault.ATTRIBUTE_READ_ONLY);
        Attributes decrypts =
                Attributes.builder().put(AttributeType.DECRYPT, true).build();
        Attributes trust = Attributes.builder().put(AttributeType.TRUSTED, true).build();
        assertRefused(change(trustedKey, decrypts), Fault.ACTION_PROHIBITED);
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.CopyObject(session, trustedKey, Template.of(decrypts))),
                Fault.ACTION_PROHIBITED);
        assertRefused(change(ordinary, trust), Fault.ATTRIBUTE_READ_ONLY);
        ObjectHandle onToken = done(generate(application, session, aes(AttributeType.TOKEN, AttributeType.WRAP)));
        assertRefused(change(onToken, trust), Fault.ATTRIBUTE_READ_ONLY);
        done(officer.at()
                .ask(
                        officer.call(),
                        new HsmRequest.SetAttributes(
                                asOfficer,
                                trustedKey,
                                Template.of(Attributes.builder()
                                        .put(AttributeType.TRUSTED, false)
                                        .build()))));
        assertRefused(wrap(trustedKey, careful), Fault.KEY_NOT_WRAPPABLE);
    }

    private Outcome<Outcome.Unit> change(ObjectHandle object, Attributes changes) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.SetAttributes(session, object, Template.of(changes)));
    }

    @Test
    void aWrappingKeyEnforcesItsWrapAndUnwrapTemplates() {
        Attributes sensitive =
                Attributes.builder().put(AttributeType.SENSITIVE, true).build();
        ObjectHandle wrappingKey = done(generate(
                application,
                session,
                aes(AttributeType.WRAP, AttributeType.UNWRAP)
                        .put(AttributeType.WRAP_TEMPLATE, AttributeValue.of(sensitive))
                        .put(AttributeType.UNWRAP_TEMPLATE, AttributeValue.of(sensitive))
                        .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(Mechanism.AES_KEY_WRAP)))));
        ObjectHandle open = done(
                generate(application, session, aes(AttributeType.EXTRACTABLE).put(AttributeType.SENSITIVE, false)));
        ObjectHandle closed = done(generate(application, session, aes(AttributeType.EXTRACTABLE)));

        assertRefused(wrap(wrappingKey, open), Fault.KEY_HANDLE_INVALID);
        byte[] wrapped = done(wrap(wrappingKey, closed));
        Attributes.Builder template =
                Attributes.builder().put(ObjectClass.SECRET_KEY).put(KeyType.AES);
        ObjectHandle back = done(unwrap(Mechanism.AES_KEY_WRAP, wrappingKey, wrapped, template));
        assertThat(done(application.at().ask(application.call(), new HsmRequest.GetPublicAttributes(session, back)))
                        .flag(AttributeType.SENSITIVE))
                .isTrue();
        assertRefused(
                unwrap(Mechanism.AES_KEY_WRAP_KWP, wrappingKey, wrapped, template), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(
                unwrap(Mechanism.AES_KEY_WRAP, wrappingKey, wrapped, template.put(AttributeType.SENSITIVE, false)),
                Fault.TEMPLATE_INCONSISTENT);
    }

    private Outcome<ObjectHandle> unwrap(
            Mechanism mechanism, ObjectHandle key, byte[] wrapped, Attributes.Builder template) {
        return application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.UnwrapKey(
                                session,
                                new OperationSpec(mechanism, MechanismParameters.None.NONE, key),
                                wrapped,
                                Template.of(template.build())));
    }
}
