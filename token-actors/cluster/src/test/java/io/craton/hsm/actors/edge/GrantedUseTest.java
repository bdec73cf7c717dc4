package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.GrantedApplication.DATA;
import static io.craton.hsm.actors.edge.GrantedApplication.generate;
import static io.craton.hsm.actors.edge.GrantedApplication.use;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.edge.session.GrantChecks;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application with grants can see and use. */
@ExtendWith(FakeCluster.Shared.class)
class GrantedUseTest {
    private final FakeCluster cluster;
    private final GrantedApplication app;
    private final SessionHandle session;

    GrantedUseTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.app = new GrantedApplication(cluster, "n3");
        this.session = app.session;
    }

    @Test
    void treatsAGuessedHandleAsInvalidWhereverItIsPassed() {
        ObjectHandle own = app.key("@own");
        ObjectHandle foreign = app.key("@foreign");
        done(app.ask(app.mac(foreign)));
        app.grant("label=@own allow=use,export,create,destroy");
        Template secret = Template.of(Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .build());
        OperationSpec combined =
                new OperationSpec(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(foreign), own);
        Template relabel = Template.of(app.labelled("@own").build());

        hidden(app.mac(foreign), Fault.KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.Verify(session, use(Mechanism.AES_CMAC, foreign), DATA, new byte[16]),
                Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.Encrypt(session, use(Mechanism.AES_ECB, foreign), DATA), Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.Decrypt(session, use(Mechanism.AES_ECB, foreign), DATA), Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.SignRecover(session, use(Mechanism.RSA_PKCS, foreign), DATA), Fault.KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use(Mechanism.AES_CMAC, foreign)),
                Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.WrapKey(session, use(Mechanism.AES_KEY_WRAP, own), foreign), Fault.KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.WrapKey(session, use(Mechanism.AES_KEY_WRAP, foreign), own),
                Fault.WRAPPING_KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.UnwrapKey(session, use(Mechanism.AES_KEY_WRAP, foreign), new byte[40], secret),
                Fault.UNWRAPPING_KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.DecapsulateKey(session, use(Mechanism.RSA_PKCS, foreign), new byte[256], secret),
                Fault.UNWRAPPING_KEY_HANDLE_INVALID);
        hidden(new HsmRequest.DeriveKey(session, combined, secret), Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.LoginForUse(session, foreign, 1, app.client.pin("a guess")), Fault.KEY_HANDLE_INVALID);
        hidden(
                new HsmRequest.GetAttributes(session, foreign, List.of(AttributeType.VALUE)),
                Fault.OBJECT_HANDLE_INVALID);
        hidden(new HsmRequest.GetPublicAttributes(session, foreign), Fault.OBJECT_HANDLE_INVALID);
        hidden(new HsmRequest.CopyObject(session, foreign, relabel), Fault.OBJECT_HANDLE_INVALID);
        hidden(new HsmRequest.SetAttributes(session, foreign, relabel), Fault.OBJECT_HANDLE_INVALID);
        hidden(new HsmRequest.DestroyObject(session, foreign), Fault.OBJECT_HANDLE_INVALID);
        done(app.ask(new HsmRequest.BeginOperation(
                session, 2, Operation.DIGEST, use(Mechanism.SHA256, OperationSpec.NO_KEY))));
        hidden(new HsmRequest.DigestKey(session, 2, foreign), Fault.KEY_HANDLE_INVALID);
        done(app.ask(app.mac(own)));
    }

    private void hidden(HsmRequest<?> request, Fault fault) {
        app.assertDenied(request, fault, Denial.OBJECT_NOT_GRANTED);
    }

    /** Few results are filtered on this node, and many by the leader. */
    @ParameterizedTest
    @ValueSource(ints = {1, GrantChecks.MAX_FILTERED_HERE / 2, GrantChecks.MAX_FILTERED_HERE})
    void findsOnlyGrantedObjectsAndItsOwnSessionObjects(int each) {
        List<ObjectHandle> granted = new ArrayList<>();
        for (int i = 0; i < each; i++) {
            app.asOwner(generate(app.owning, app.aes("@foreign").putAll(withId("@id"))));
            granted.add(app.asOwner(generate(app.owning, app.aes("@own-" + i).putAll(withId("@id")))));
        }
        assertThat(app.client.find(session, withId("@id"))).hasSize(2 * each);
        app.grant("label=@own-*");
        granted.add(done(
                app.ask(generate(session, app.aes("any").putAll(withId("@id")).put(AttributeType.TOKEN, false)))));

        assertThat(app.client.find(session, withId("@id"))).isEqualTo(granted);
        assertThat(app.client.find(
                        session,
                        Attributes.builder().put(ObjectClass.SECRET_KEY).build()))
                .isEqualTo(granted);
        assertThat(app.client.find(session, app.labelled("@foreign").build())).isEmpty();
    }

    private Attributes withId(String id) {
        return app.onToken("", id)
                .remove(AttributeType.LABEL)
                .remove(AttributeType.TOKEN)
                .build();
    }

    @Test
    void getsThePublicKeyAndCertificatesOfAGrantedKey() {
        KeyPairHandles own = app.pair("", "@own", "@1");
        KeyPairHandles foreign = app.pair("", "@foreign", "@2");
        ObjectHandle certificate = app.owner.create(app.owning, app.certificate("certificate", "@1"));
        ObjectHandle ofForeign = app.owner.create(app.owning, app.certificate("certificate", "@2"));
        ObjectHandle issuer = app.owner.create(app.owning, app.certificate("@ca", ""));
        ObjectHandle sameId =
                app.asOwner(generate(app.owning, app.aes("@foreign").putAll(withId("@1"))));
        app.grant("label=@own allow=use,destroy");

        assertThat(app.client.find(session, withId("@1")))
                .containsExactly(own.publicKey(), own.privateKey(), certificate);
        assertThat(app.client.find(session))
                .contains(own.publicKey(), own.privateKey(), certificate, issuer)
                .doesNotContain(foreign.publicKey(), foreign.privateKey(), ofForeign, sameId);
        byte[] signature = done(app.client.sign(session, Mechanism.ECDSA, own.privateKey(), new byte[32]));
        done(app.client.verify(session, Mechanism.ECDSA, own.publicKey(), new byte[32], signature));
        app.assertDenied(
                new HsmRequest.DestroyObject(session, certificate),
                Fault.ACTION_PROHIBITED,
                Denial.DESTROY_NOT_GRANTED);
        app.asOwner(new HsmRequest.DestroyObject(app.owning, issuer));
    }

    @Test
    void signsAndSearchesWithoutAskingTheLeader() {
        ObjectHandle key = app.key("@own");
        app.grant("label=@own");
        Template wanted = Template.of(app.labelled("@own").build());

        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .until(() -> {
                    assertThat(app.client.find(session, wanted.attributes())).containsExactly(key);
                    return withoutTime(new HsmRequest.FindObjects(session, wanted, FoundObjects.START, 10))
                            && withoutTime(app.mac(key));
                });
    }

    private boolean withoutTime(HsmRequest<?> request) {
        return app.client.at().ask(app.client.call(Duration.ZERO), request).isDone();
    }

    @Test
    void losesAKeyWithTheNextCallEvenInTheMiddleOfAnOperation() {
        ObjectHandle key = app.key("@own");
        app.grant("label=@own");
        for (int number = 1; number <= 2; number++) {
            done(app.ask(new HsmRequest.BeginOperation(session, number, Operation.SIGN, use(Mechanism.AES_CMAC, key))));
        }
        done(app.ask(new HsmRequest.BeginOperation(session, 3, Operation.ENCRYPT, use(Mechanism.AES_ECB, key))));
        done(app.ask(new HsmRequest.FinishOperation(session, 1)));

        app.grant("label=@other");

        hidden(app.mac(key), Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.FinishOperation(session, 2), Fault.KEY_HANDLE_INVALID);
        hidden(new HsmRequest.UpdateOperation(session, 3, DATA), Fault.KEY_HANDLE_INVALID);
        assertThat(app.client.find(session, app.labelled("@own").build())).isEmpty();
    }

    @Test
    void losesAKeyThatItsOwnerRenames() {
        ObjectHandle key = app.key("@own");
        app.grant("label=@own");
        done(app.ask(app.mac(key)));

        app.asOwner(new HsmRequest.SetAttributes(
                app.owning, key, Template.of(app.labelled("@retired").build())));

        hidden(app.mac(key), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void losesASlotButCanStillCloseItsSessions() {
        ObjectHandle ofSession = app.client.hmacKey(session, false);
        app.grant("label=@own");
        assertThat(done(app.ask(new HsmRequest.ListTokens())))
                .extracting(TokenView::slot)
                .containsExactly(app.slot);

        app.grant();

        assertThat(done(app.ask(new HsmRequest.ListTokens()))).isEmpty();
        app.assertDenied(new HsmRequest.OpenSession(app.slot, false), Fault.SLOT_ID_INVALID, Denial.SLOT_NOT_GRANTED);
        app.assertDenied(
                new HsmRequest.Sign(session, use(Mechanism.SHA256_HMAC, ofSession), DATA),
                Fault.SESSION_HANDLE_INVALID,
                Denial.SLOT_NOT_GRANTED);
        app.assertDenied(new HsmRequest.ResumeSession(session), Fault.SESSION_HANDLE_INVALID, Denial.SLOT_NOT_GRANTED);
        app.client.close(session);
        assertThat(cluster.traffic("n3").counts()).contains(new ApplicationCounts(app.name, 6, 3, 0, 0));
    }

    @Test
    void seesOnlyGrantedObjectsOfTheReplicaWithoutAMajority() {
        KeyPairHandles own = app.pair("@own", "@own", "@1");
        KeyPairHandles foreign = app.pair("@foreign", "@foreign", "@2");
        ObjectHandle certificate = app.owner.create(app.owning, app.certificate("certificate", "@1"));
        app.grant("label=@own");
        byte[] signature = done(app.client.sign(session, Mechanism.ECDSA, own.privateKey(), new byte[32]));
        cluster.cut("n3");
        try {
            cluster.consensus().giveUpMajority("n3");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> app.client
                            .sign(session, Mechanism.ECDSA, own.privateKey(), new byte[32])
                            .equals(Outcome.refused(Fault.NO_MAJORITY)));

            done(app.client.verify(session, Mechanism.ECDSA, own.publicKey(), new byte[32], signature));
            done(app.ask(new HsmRequest.GetPublicAttributes(session, certificate)));
            assertThat(app.client.find(session))
                    .contains(own.publicKey(), certificate)
                    .doesNotContain(foreign.publicKey());
            assertRefused(app.ask(new HsmRequest.GetPublicAttributes(session, foreign.publicKey())), Fault.NO_MAJORITY);
        } finally {
            cluster.heal("n3");
        }
    }
}
