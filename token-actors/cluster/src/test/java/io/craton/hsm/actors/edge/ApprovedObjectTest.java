package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.aes;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CipherExchange;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ModeRefusal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Objects in a cluster in approved mode: which keys are marked as approved, and that no validation is claimed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApprovedObjectTest {
    private static final Attributes APPROVED = approved(true);

    private final FakeCluster cluster = FakeCluster.inApprovedMode();
    private final TestApplication application = new TestApplication(cluster, "n1");
    private final SessionHandle session = application.openLoggedIn(cluster.commonSlot());
    private final TestApplication outsider = new TestApplication(cluster, "n2");
    private final SessionHandle outside = outsider.openLoggedIn(cluster.commonSlot());

    @AfterAll
    void stop() {
        cluster.close();
    }

    private static Attributes approved(boolean value) {
        return Attributes.builder()
                .put(AttributeType.VENDOR_FIPS_APPROVED, value)
                .build();
    }

    private static Attributes.Builder wrapping() {
        return Attributes.builder().put(AttributeType.WRAP, true).put(AttributeType.UNWRAP, true);
    }

    private boolean isApproved(ObjectHandle key) {
        return done(application.at().ask(application.call(), new HsmRequest.GetPublicAttributes(session, key)))
                .flag(AttributeType.VENDOR_FIPS_APPROVED);
    }

    private ObjectHandle generate(Attributes.Builder template) {
        Attributes attributes = template.put(AttributeType.VALUE_LEN, 32).build();
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(attributes))));
    }

    private ObjectHandle imported(Attributes.Builder template) {
        Attributes attributes =
                template.put(ObjectClass.SECRET_KEY).put(KeyType.AES).build();
        return application.create(
                session,
                Template.of(
                        attributes,
                        Map.of(AttributeType.VALUE, application.at().secrets().take(new byte[32]))));
    }

    /** A key that was wrapped and unwrapped again. */
    private ObjectHandle unwrapped(ObjectHandle wrappingKey) {
        ObjectHandle key = generate(
                Attributes.builder().put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true));
        OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP, None.NONE, wrappingKey);
        byte[] wrapped = done(application.at().ask(application.call(), new HsmRequest.WrapKey(session, use, key)));
        Attributes template = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .build();
        return done(application
                .at()
                .ask(application.call(), new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(template))));
    }

    @Test
    void keysFromApprovedServicesAreMarkedAsApproved() {
        KeyPairHandles pair = application.ecPair(session, true);
        ObjectHandle key = application.aesKey(session, false);
        ObjectHandle copy = done(application
                .at()
                .ask(application.call(), new HsmRequest.CopyObject(session, key, Template.of(Attributes.NONE))));
        assertThat(List.of(pair.publicKey(), pair.privateKey(), key, copy)).allMatch(this::isApproved);
    }

    /** A key without the approved mark, like those created outside approved mode. */
    private ObjectHandle fromOutside(Attributes.Builder template) {
        Attributes attributes = template.put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
        return done(outsider.at()
                .ask(
                        outsider.call(),
                        new HsmRequest.GenerateKey(outside, Mechanism.AES_KEY_GEN, Template.of(attributes))));
    }

    @Test
    void keysThatWereBroughtIntoApprovedModeReportIt() {
        assertThat(isApproved(imported(Attributes.builder()))).isTrue();
        assertThat(isApproved(unwrapped(imported(wrapping())))).isTrue();
        assertThat(isApproved(unwrapped(generate(wrapping())))).isTrue();
    }

    @Test
    void usesNoSecretThatAnotherModeCouldHaveUsed() {
        ObjectHandle foreign =
                fromOutside(wrapping().put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true));
        assertThat(isApproved(foreign)).isFalse();
        OperationSpec under = new OperationSpec(Mechanism.AES_KEY_WRAP, None.NONE, foreign);
        ObjectHandle own = generate(wrapping().put(AttributeType.EXTRACTABLE, true));
        HsmService hsm = application.at();
        Call call = application.call();
        assertRefused(hsm.ask(call, new HsmRequest.WrapKey(session, under, own)), Fault.KEY_FUNCTION_NOT_PERMITTED);
        OperationSpec underOwn = new OperationSpec(Mechanism.AES_KEY_WRAP, None.NONE, own);
        assertRefused(
                hsm.ask(call, new HsmRequest.WrapKey(session, underOwn, foreign)), Fault.KEY_FUNCTION_NOT_PERMITTED);
        OperationSpec encrypting = new OperationSpec(
                Mechanism.AES_CBC_PAD, new MechanismParameters.Iv(Octets.wrap(new byte[16])), foreign);
        assertRefused(
                hsm.ask(call, new HsmRequest.Encrypt(session, encrypting, Slice.of(new byte[16]))),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(
                hsm.ask(call, new HsmRequest.BeginOperation(session, 1, Operation.ENCRYPT, encrypting)),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertThat(done(hsm.ask(call, new HsmRequest.GetAttributes(session, foreign, List.of(AttributeType.VALUE)))))
                .containsExactly(new AttributeAnswer.Sensitive());
        ObjectHandle copy = done(
                hsm.ask(application.call(), new HsmRequest.CopyObject(session, foreign, Template.of(Attributes.NONE))));
        assertThat(isApproved(copy)).isFalse();
    }

    @Test
    void usesPublicKeysOfAnyMode() {
        KeyPairHandles pair = outsider.ecPair(outside, true);
        byte[] data = new byte[32];
        assertRefused(
                application.sign(session, Mechanism.ECDSA_SHA256, pair.privateKey(), data),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        OperationSpec verifying = new OperationSpec(Mechanism.ECDSA_SHA256, None.NONE, pair.publicKey());
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.Verify(session, verifying, Slice.of(data), new byte[64])),
                Fault.SIGNATURE_INVALID);
    }

    @Test
    void cannotBeSetByTheCaller() {
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GenerateKey(
                                        session,
                                        Mechanism.AES_KEY_GEN,
                                        Template.of(aes(false).toBuilder()
                                                .putAll(APPROVED)
                                                .build()))),
                Fault.ATTRIBUTE_READ_ONLY);
        ObjectHandle foreign = fromOutside(Attributes.builder());
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.SetAttributes(session, foreign, Template.of(APPROVED))),
                Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.CopyObject(session, foreign, Template.of(APPROVED))),
                Fault.ATTRIBUTE_READ_ONLY);
    }

    @Test
    void keysAreFoundByIt() {
        Attributes label =
                Attributes.builder().put(AttributeType.LABEL, text("sought")).build();
        ObjectHandle made = generate(label.toBuilder().put(AttributeType.TOKEN, true));
        ObjectHandle foreign = fromOutside(label.toBuilder().put(AttributeType.TOKEN, true));
        assertThat(application.find(session, label.toBuilder().putAll(APPROVED).build()))
                .containsExactly(made);
        assertThat(application.find(
                        session, label.toBuilder().putAll(approved(false)).build()))
                .containsExactly(foreign);
    }

    @Test
    void theObjectThatTheFlagsReferToClaimsNoValidation() {
        Attributes wanted = Attributes.builder().put(ObjectClass.VALIDATION).build();
        assertThat(application.find(session, wanted)).singleElement().satisfies(object -> {
            Attributes validation =
                    done(application.at().ask(application.call(), new HsmRequest.GetPublicAttributes(session, object)));
            assertThat(validation.bytes(AttributeType.VALIDATION_CERTIFICATE_IDENTIFIER))
                    .contains(text("none (pre-validation)"));
            assertThat(validation.number(AttributeType.VALIDATION_FLAG)).contains(ServiceIndicator.VALIDATION_FLAG);
            assertThat(validation.number(AttributeType.VALIDATION_AUTHORITY_TYPE))
                    .contains(0L);
            assertThat(validation.number(AttributeType.VALIDATION_LEVEL)).contains(0L);
        });
    }

    private Optional<Reason> reasonOf(HsmRequest<?> request) {
        return application.at().ask(application.call(), request).reason();
    }

    private IndicatorMark markOf(HsmRequest<?> request) {
        Call call = application.call();
        var _ = application.at().ask(call, request);
        return call.indicator();
    }

    /**
     * The operator asks another node than the one that did the work. That node omits the session if it gets no answer
     * within a second, as when the nodes are still connecting.
     */
    private void assertIndicator(boolean expected, HsmRequest<?> request) {
        assertThat(markOf(request).value()).as("%s", request).contains(expected);
        assertThat(markOf(new HsmRequest.GetSession(session)).value()).isEmpty();
        Map<SessionHandle, Boolean> answered = await().pollDelay(Duration.ZERO)
                .until(() -> cluster.admin("n2").indicators(List.of(session, outside)), found -> !found.isEmpty());
        assertThat(answered).isEqualTo(Map.of(session, expected));
    }

    @Test
    void everyCallHasItsOwnIndicator() {
        ObjectHandle key = generate(
                Attributes.builder().put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true));
        ObjectHandle foreign = fromOutside(Attributes.builder());
        Slice data = Slice.of(new byte[16]);
        OperationSpec ownIv = new OperationSpec(
                Mechanism.AES_GCM, new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128), key);
        OperationSpec cbc =
                new OperationSpec(Mechanism.AES_CBC, new MechanismParameters.Iv(Octets.wrap(new byte[16])), key);

        assertIndicator(true, new HsmRequest.GenerateRandom(session, 16));
        assertIndicator(false, new HsmRequest.Encrypt(session, ownIv, data));
        assertIndicator(true, new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VALUE)));
        assertIndicator(false, new HsmRequest.GetAttributes(session, foreign, List.of(AttributeType.VALUE)));
        assertIndicator(true, new HsmRequest.CopyObject(session, key, Template.of(Attributes.NONE)));
        assertIndicator(false, new HsmRequest.CopyObject(session, foreign, Template.of(Attributes.NONE)));
        assertIndicator(true, new HsmRequest.BeginOperation(session, 7, Operation.ENCRYPT, cbc));
        assertIndicator(false, new HsmRequest.BeginOperation(session, 8, Operation.ENCRYPT, ownIv));
        assertIndicator(true, new HsmRequest.UpdateOperation(session, 7, data));
        assertIndicator(false, new HsmRequest.FinishOperation(session, 8));
        assertIndicator(true, new HsmRequest.FinishOperation(session, 7));
        Slice onlyTag = Slice.of(
                done(application.at().ask(application.call(), new HsmRequest.Encrypt(session, ownIv, Slice.EMPTY))));
        assertIndicator(true, new HsmRequest.Decrypt(session, ownIv, onlyTag));
        assertIndicator(
                false,
                new HsmRequest.BeginOperation(
                        session, 9, Operation.DECRYPT, ownIv, new CipherExchange(0, onlyTag.length())));
        assertIndicator(false, new HsmRequest.UpdateOperation(session, 9, onlyTag));
        assertIndicator(false, new HsmRequest.Encrypt(session, cbc, Slice.of(new byte[1])));
        assertIndicator(true, new HsmRequest.DestroyObject(session, key));
    }

    @Test
    void blamesTheModeOnlyForItsOwnRefusals() {
        ObjectHandle key = generate(Attributes.builder());
        Slice data = Slice.of(new byte[16]);
        assertThat(reasonOf(
                        new HsmRequest.Encrypt(session, new OperationSpec(Mechanism.AES_ECB, None.NONE, key), data)))
                .contains(ModeRefusal.NOT_IN_APPROVED_MODE);
        assertThat(reasonOf(
                        new HsmRequest.Encrypt(session, new OperationSpec(Mechanism.AES_CBC, None.NONE, key), data)))
                .isEmpty();
    }

    @Test
    void standardModeUsesNoSecretOfApprovedMode() {
        ObjectHandle key = generate(Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true));
        Call call = outsider.call();
        assertThat(outsider.at()
                        .ask(
                                call,
                                new HsmRequest.Encrypt(
                                        outside,
                                        new OperationSpec(Mechanism.AES_ECB, None.NONE, key),
                                        Slice.of(new byte[16]))))
                .isEqualTo(Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED, ModeRefusal.KEY_ONLY_FOR_APPROVED_MODE));
        assertThat(done(outsider.at()
                        .ask(
                                outsider.call(),
                                new HsmRequest.GetAttributes(outside, key, List.of(AttributeType.VALUE)))))
                .containsExactly(new AttributeAnswer.Sensitive());
    }

    @Test
    void schedulesNoRotationThatItCannotCarryOut() {
        KeyChange daily = new KeyChange.SetSchedule(86_400_000, 0, false, 86_400_000);
        Attributes.Builder template = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, text("short"))
                .put(AttributeType.VALUE_LEN, 8);
        ObjectHandle weak = done(outsider.at()
                .ask(
                        outsider.call(),
                        new HsmRequest.GenerateKey(
                                outside, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(template.build()))));
        ObjectHandle aes = fromOutside(template.put(AttributeType.LABEL, text("scheduled")));

        assertThat(reasonOf(new KeyRequest.Change(KeyScope.of(session), weak, daily)))
                .contains(ModeRefusal.NOT_IN_APPROVED_MODE);
        done(application.at().ask(application.call(), new KeyRequest.Change(KeyScope.of(session), aes, daily)));
    }
}
