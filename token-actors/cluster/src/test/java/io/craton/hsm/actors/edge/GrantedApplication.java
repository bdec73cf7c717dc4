package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.Arrays;
import java.util.UUID;

/**
 * An application with grants, and an unrestricted owner that creates its keys in the common slot. In labels, IDs and
 * grants, {@code @} stands for a prefix that no other test uses.
 */
final class GrantedApplication {
    static final Slice DATA = Slice.of(new byte[32]);

    final String name = UUID.randomUUID().toString();
    final SlotId slot;
    final TestApplication owner;
    final SessionHandle owning;
    final TestApplication client;
    final SessionHandle session;

    GrantedApplication(FakeCluster cluster, String node) {
        cluster.consensus().lead("n1");
        this.slot = cluster.commonSlot();
        this.owner = new TestApplication(cluster, "n1");
        this.owning = owner.openLoggedIn(slot);
        this.client = new TestApplication(cluster, node);
        this.session = client.openLoggedIn(slot);
    }

    /** Replaces the grants. Their texts omit the slot. */
    void grant(String... grants) {
        grant(Rates.UNLIMITED, grants);
    }

    void grant(Rates rates, String... grants) {
        client.restrict(
                name,
                new AccessPolicy(
                        Arrays.stream(grants)
                                .map(text -> Grant.parse("slot=" + slot.value() + " " + unique(text)))
                                .toList(),
                        rates));
    }

    <R> Outcome<R> ask(HsmRequest<R> request) {
        return client.at().ask(client.call(), request);
    }

    void assertDenied(HsmRequest<?> request, Fault fault, Denial reason) {
        Call call = client.call();
        Outcome<?> outcome = client.at().ask(call, request);
        TestApplication.assertRefused(outcome, fault);
        assertThat(Denial.of(outcome)).contains(reason);
    }

    <R> R asOwner(HsmRequest<R> request) {
        return done(owner.at().ask(owner.call(), request));
    }

    Attributes.Builder labelled(String label) {
        return Attributes.builder().put(AttributeType.LABEL, text(unique(label)));
    }

    Attributes.Builder onToken(String label, String id) {
        return labelled(label).put(AttributeType.TOKEN, true).put(AttributeType.ID, text(unique(id)));
    }

    /** A readable AES key on the token. */
    Attributes.Builder aes(String label) {
        return onToken(label, "")
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .put(AttributeType.SIGN, true)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.DERIVE, true);
    }

    static HsmRequest.GenerateKey generate(SessionHandle in, Attributes.Builder key) {
        return new HsmRequest.GenerateKey(in, Mechanism.AES_KEY_GEN, Template.of(key.build()));
    }

    ObjectHandle key(String label) {
        return asOwner(generate(owning, aes(label)));
    }

    static HsmRequest.GenerateKeyPair generatePair(
            SessionHandle in, Attributes.Builder publicKey, Attributes.Builder privateKey) {
        return new HsmRequest.GenerateKeyPair(
                in,
                Mechanism.EC_KEY_PAIR_GEN,
                Template.of(publicKey
                        .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                        .build()),
                Template.of(privateKey.build()));
    }

    KeyPairHandles pair(String publicLabel, String privateLabel, String id) {
        return asOwner(generatePair(owning, onToken(publicLabel, id), onToken(privateLabel, id)));
    }

    Template certificate(String label, String id) {
        return Template.of(onToken(label, id)
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.CERTIFICATE_TYPE, 0)
                .put(AttributeType.SUBJECT, text(name))
                .put(AttributeType.VALUE, text("certificate"))
                .build());
    }

    HsmRequest.Sign mac(ObjectHandle key) {
        return new HsmRequest.Sign(session, use(Mechanism.AES_CMAC, key), DATA);
    }

    static OperationSpec use(Mechanism mechanism, ObjectHandle key) {
        return new OperationSpec(mechanism, None.NONE, key);
    }

    private String unique(String text) {
        return text.replace("@", name);
    }
}
