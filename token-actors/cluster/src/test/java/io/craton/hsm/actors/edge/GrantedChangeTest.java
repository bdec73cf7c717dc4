package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.GrantedApplication.generate;
import static io.craton.hsm.actors.edge.GrantedApplication.generatePair;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an application with grants can create, change and destroy. */
@ExtendWith(FakeCluster.Shared.class)
class GrantedChangeTest {
    private static final Octets CONTENT = Octets.ofHex("01010101010101010101010101010101");

    private final GrantedApplication app;
    private final SessionHandle session;

    GrantedChangeTest(FakeCluster cluster) {
        this.app = new GrantedApplication(cluster, "n2");
        this.session = app.session;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            allow                     | sign  | read  | create | copy  | change | destroy
            use                       | true  | false | false  | false | false  | false
            export                    | false | true  | false  | false | false  | false
            create                    | false | false | true   | false | false  | false
            destroy                   | false | false | false  | false | false  | true
            lifecycle                 | false | false | false  | false | false  | false
            use,create                | true  | false | true   | false | false  | false
            sign,export,create        | true  | true  | true   | false | false  | false
            use,export,create         | true  | true  | true   | true  | false  | false
            use,export,destroy        | true  | true  | false  | false | false  | true
            create,destroy            | false | false | true   | false | true   | true
            use,export,create,destroy | true  | true  | true   | true  | true   | true
            """)
    void permitsExactlyTheGrantedOperations(
            String allow, boolean sign, boolean read, boolean create, boolean copy, boolean change, boolean destroy) {
        for (String keys : List.of("label=@own*", "keys=all")) {
            ObjectHandle key = app.asOwner(generate(
                    app.owning,
                    app.aes("@own")
                            .put(AttributeType.ENCRYPT, false)
                            .put(AttributeType.DECRYPT, false)
                            .put(AttributeType.DERIVE, false)));
            app.grant(keys + " allow=" + allow);
            Template toSession = Template.of(
                    Attributes.builder().put(AttributeType.TOKEN, false).build());

            expect(sign, app.mac(key), Fault.KEY_FUNCTION_NOT_PERMITTED);
            AttributeAnswer value = done(app.ask(
                            new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VALUE))))
                    .getFirst();
            assertThat(value).isInstanceOf(read ? AttributeAnswer.Material.class : AttributeAnswer.Sensitive.class);
            if (value instanceof AttributeAnswer.Material material) {
                material.value().close();
            }
            expect(create, generate(session, app.aes("@own-2")), Fault.ACTION_PROHIBITED);
            expect(copy, new HsmRequest.CopyObject(session, key, toSession), Fault.ACTION_PROHIBITED);
            expect(change, rename(key, "@own-3"), Fault.ACTION_PROHIBITED);
            expect(destroy, new HsmRequest.DestroyObject(session, key), Fault.ACTION_PROHIBITED);
        }
    }

    private void expect(boolean isGranted, HsmRequest<?> request, Fault otherwise) {
        Call call = app.client.call();
        Outcome<?> outcome = app.client.at().ask(call, request);
        if (isGranted) {
            done(outcome);
        } else {
            assertRefused(outcome, otherwise);
        }
        assertThat(Denial.of(outcome).isEmpty()).isEqualTo(isGranted);
    }

    private HsmRequest.SetAttributes rename(ObjectHandle object, String label) {
        return new HsmRequest.SetAttributes(
                session, object, Template.of(app.labelled(label).build()));
    }

    private void prohibited(HsmRequest<?> request, Denial reason) {
        app.assertDenied(request, Fault.ACTION_PROHIBITED, reason);
    }

    @Test
    void ownsItsSessionObjectsButCannotMoveThemToTheToken() {
        app.grant("label=@own");
        ObjectHandle key = done(app.ask(generate(session, app.aes("@own").put(AttributeType.TOKEN, false))));
        Attributes onToken = Attributes.builder().put(AttributeType.TOKEN, true).build();
        OperationSpec doubled =
                new OperationSpec(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(key), key);

        done(app.ask(app.mac(key)));
        done(app.ask(rename(key, "any")));
        done(app.ask(new HsmRequest.DeriveKey(session, doubled, Template.of(Attributes.NONE))));
        prohibited(new HsmRequest.DeriveKey(session, doubled, Template.of(onToken)), Denial.CREATE_NOT_GRANTED);
        prohibited(new HsmRequest.CopyObject(session, key, Template.of(onToken)), Denial.CREATE_NOT_GRANTED);
        prohibited(new HsmRequest.CreateObject(session, app.certificate("@own", "")), Denial.CREATE_NOT_GRANTED);
        assertRefused(
                app.ask(new HsmRequest.SetAttributes(session, key, Template.of(onToken))), Fault.ATTRIBUTE_READ_ONLY);
        done(app.ask(new HsmRequest.DestroyObject(session, key)));
    }

    @Test
    void createsAKeyPairOnlyIfBothKeysAreGranted() {
        app.grant("label=@own allow=use,create");

        prohibited(
                generatePair(session, app.onToken("@other", ""), app.onToken("@own", "")), Denial.CREATE_NOT_GRANTED);
        assertThat(app.client.find(session, app.labelled("@own").build())).isEmpty();
        done(app.ask(generatePair(session, app.onToken("@own", "@1"), app.onToken("@own", "@1"))));
    }

    @Test
    void cannotRenameAKeyOutOfItsGrantsOrIntoOneThatAllowsUse() {
        ObjectHandle key = app.key("@managed");
        app.grant("label=@managed allow=create,destroy", "label=@own allow=use,create");

        prohibited(rename(key, "@foreign"), Denial.CHANGE_NOT_GRANTED);
        prohibited(rename(key, "@own"), Denial.CHANGE_NOT_GRANTED);
        prohibited(
                new HsmRequest.CopyObject(
                        session, key, Template.of(app.labelled("@own").build())),
                Denial.USE_NOT_GRANTED);
    }

    /** Two such changes at the same time would both be checked against the old attributes. */
    @Test
    void cannotMeetTheConditionsForUseOneByOne() {
        ObjectHandle key = app.key("@foreign");
        app.grant("keys=all allow=create,destroy", "label=@own id=0a0b allow=use");
        Attributes id =
                Attributes.builder().put(AttributeType.ID, Octets.ofHex("0a0b")).build();

        prohibited(rename(key, "@own"), Denial.CHANGE_NOT_GRANTED);
        prohibited(new HsmRequest.SetAttributes(session, key, Template.of(id)), Denial.CHANGE_NOT_GRANTED);
        done(app.ask(rename(key, "@other")));
    }

    @Test
    void cannotTakeTheLabelOrIdOfAForeignObject() {
        app.pair("@foreign", "@foreign", "@foreign-id");
        app.pair("", "@own", "@own-id");
        app.grant("label=@own* allow=use,create,destroy", "key-type=aes allow=create");
        ObjectHandle own = done(app.ask(generate(session, app.aes("@own-aes"))));
        Attributes foreignId = Attributes.builder()
                .put(AttributeType.ID, text(app.name + "foreign-id"))
                .build();

        prohibited(generate(session, app.aes("@foreign")), Denial.NAME_IN_USE);
        prohibited(new HsmRequest.CreateObject(session, app.certificate("@own", "@foreign-id")), Denial.NAME_IN_USE);
        prohibited(new HsmRequest.SetAttributes(session, own, Template.of(foreignId)), Denial.NAME_IN_USE);
        done(app.ask(new HsmRequest.CreateObject(session, app.certificate("@own", "@own-id"))));

        app.client.logout(session);
        assertRefused(
                app.ask(new HsmRequest.CreateObject(session, app.certificate("@own", "@new-id"))),
                Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void repeatsADestructionButDestroysNothingThatItCannotSee() {
        ObjectHandle key = app.key("@own");
        app.grant("label=@own allow=destroy");
        Call first = app.client.call(CONTENT);
        HsmRequest.DestroyObject destroy = new HsmRequest.DestroyObject(session, key);
        done(app.client.at().ask(first, destroy));

        app.client.moveTo("n3");

        done(app.client.at().ask(app.client.again(first), destroy));
        assertRefused(app.client.at().ask(app.client.call(CONTENT), destroy), Fault.OBJECT_HANDLE_INVALID);
        assertRefused(app.ask(new HsmRequest.DestroyObject(session, new ObjectHandle(0))), Fault.OBJECT_HANDLE_INVALID);
    }

    @Test
    void anApplicationOfOneTokenInitialisesItOnlyUnderItsLabel() {
        TestApplication client = app.client;
        app.grant("keys=all allow=so");
        String label = done(app.ask(new HsmRequest.GetToken(app.slot))).label();

        prohibited(new HsmRequest.InitToken(app.slot, client.pin(TestApplication.SO_PIN), "x"), Denial.SO_NOT_GRANTED);
        assertRefused(
                app.ask(new HsmRequest.InitToken(app.slot, client.pin(TestApplication.SO_PIN), label)),
                Fault.SESSION_EXISTS);
    }

    @Test
    void needsTheOfficersGrantForTheTokenAndItsPins() {
        TestApplication client = app.client;
        app.grant("keys=all allow=use,create,destroy");

        prohibited(new HsmRequest.InitToken(app.slot, client.pin(TestApplication.SO_PIN), "x"), Denial.SO_NOT_GRANTED);
        prohibited(
                new HsmRequest.SetPin(session, client.pin(TestApplication.USER_PIN), client.pin("new-pin-1234")),
                Denial.SO_NOT_GRANTED);
        client.logout(session);
        prohibited(
                new HsmRequest.Login(session, Role.SECURITY_OFFICER, client.pin(TestApplication.SO_PIN)),
                Denial.SO_NOT_GRANTED);

        app.grant("keys=all allow=create,destroy,so");
        done(client.login(session, Role.SECURITY_OFFICER, TestApplication.SO_PIN));
        ObjectHandle certificate = client.create(session, app.certificate("@ca", "@ca"));
        Template trusted = Template.of(
                Attributes.builder().put(AttributeType.TRUSTED, true).build());

        app.grant("keys=all allow=use,create,destroy");
        prohibited(new HsmRequest.InitPin(session, client.pin("new-pin-1234")), Denial.SO_NOT_GRANTED);
        assertRefused(app.ask(new HsmRequest.SetAttributes(session, certificate, trusted)), Fault.ATTRIBUTE_READ_ONLY);
        client.logout(session);
    }
}
