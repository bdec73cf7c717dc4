package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The objects that every token has: profiles and mechanisms. */
@ExtendWith(FakeCluster.Shared.class)
class BuiltInObjectTest {
    private static final Attributes PROFILES =
            Attributes.builder().put(ObjectClass.PROFILE).build();
    private static final Attributes MECHANISMS =
            Attributes.builder().put(ObjectClass.MECHANISM).build();

    private final TestApplication application;
    private final SessionHandle session;

    BuiltInObjectTest(FakeCluster cluster) {
        this.application = new TestApplication(cluster, "n2");
        this.session = application.open(cluster.commonSlot());
    }

    @Test
    void reportsWithoutALoginWhichProfilesItMeetsAndWhichMechanismsItHas() {
        assertThat(application.find(session, PROFILES))
                .extracting(profile ->
                        facts(profile).number(AttributeType.PROFILE_ID).orElseThrow())
                .containsExactly(1L, 2L, 3L, 6L);
        assertThat(application.find(session, MECHANISMS))
                .extracting(mechanism ->
                        facts(mechanism).get(AttributeType.MECHANISM_TYPE).orElseThrow())
                .containsExactlyInAnyOrderElementsOf(List.of(Mechanism.values()).stream()
                        .map(AttributeValue::of)
                        .toList());
    }

    @Test
    void reportsNothingOfValidationsOutsideOfApprovedMode() {
        Attributes validations =
                Attributes.builder().put(ObjectClass.VALIDATION).build();
        assertThat(application.find(session, validations)).isEmpty();
    }

    @Test
    void findsThemOnlyByTheirClass() {
        Attributes rsa = MECHANISMS.toBuilder()
                .put(AttributeType.MECHANISM_TYPE, AttributeValue.of(Mechanism.RSA_PKCS))
                .build();
        assertThat(application.find(session, rsa)).hasSize(1);
        assertThat(application.find(session)).noneMatch(ObjectHandle::isBuiltIn);
    }

    @Test
    void aSearchForAnotherClassFindsOnlyWhatWasCreated() {
        Attributes trust = Attributes.builder().put(ObjectClass.TRUST).build();
        Attributes object = trust.toBuilder()
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.ISSUER, Octets.ofHex("3000"))
                .put(AttributeType.SERIAL_NUMBER, Octets.ofHex("020101"))
                .build();
        assertThat(application.find(session, trust)).isEmpty();
        ObjectHandle made = done(
                application.at().ask(application.call(), new HsmRequest.CreateObject(session, Template.of(object))));
        assertThat(application.find(session, trust)).containsExactly(made);
    }

    @Test
    void cannotBeCreatedChangedCopiedOrDestroyed() {
        ObjectHandle profile = application.find(session, PROFILES).getFirst();
        Attributes label = Attributes.builder()
                .put(AttributeType.LABEL, Octets.ofHex("41"))
                .build();
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.CreateObject(session, Template.of(PROFILES))),
                Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.SetAttributes(session, profile, Template.of(label))),
                Fault.ACTION_PROHIBITED);
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.CopyObject(session, profile, Template.of(label))),
                Fault.ACTION_PROHIBITED);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.DestroyObject(session, profile)),
                Fault.ACTION_PROHIBITED);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetPublicAttributes(session, ObjectHandle.ofBuiltIn(77))),
                Fault.OBJECT_HANDLE_INVALID);
    }

    private Attributes facts(ObjectHandle object) {
        return done(application.at().ask(application.call(), new HsmRequest.GetPublicAttributes(session, object)));
    }
}
