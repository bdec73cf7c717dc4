package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.GrantedApplication.DATA;
import static io.craton.hsm.actors.edge.GrantedApplication.generate;
import static io.craton.hsm.actors.edge.GrantedApplication.use;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each right permits its own operations, and is no way around another right. */
@ExtendWith(FakeCluster.Shared.class)
class GrantedRightsTest {
    private final FakeCluster cluster;
    private final GrantedApplication app;
    private final SessionHandle session;

    GrantedRightsTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.app = new GrantedApplication(cluster, "n2");
        this.session = app.session;
    }

    @Test
    void needsExactlyTheRightOfEachOperation() {
        ObjectHandle key = key(onlyFor(AttributeType.SIGN, AttributeType.VERIFY));
        ObjectHandle cipher = key(onlyFor(AttributeType.ENCRYPT, AttributeType.DECRYPT));
        HsmRequest.Encrypt encrypt = new HsmRequest.Encrypt(
                session,
                new OperationSpec(Mechanism.AES_GCM, new MechanismParameters.GcmNewIv(Octets.EMPTY, 128), cipher),
                DATA);
        byte[] sealed = done(app.ask(encrypt));
        ObjectHandle wrapping = key(wrapping());
        ObjectHandle moving = done(app.ask(generate(session, extractable("").put(AttributeType.TOKEN, false))));
        byte[] mac = done(app.ask(app.mac(key)));
        byte[] wrapped = done(app.ask(wrap(wrapping, moving)));
        Map<Right, HsmRequest<?>> requests = Map.of(
                Right.ENCRYPT, encrypt,
                Right.DECRYPT,
                        new HsmRequest.Decrypt(
                                session,
                                gcm(Octets.copyOf(sealed, 0, 12), cipher),
                                Slice.of(sealed, 12, sealed.length - 12)),
                Right.SIGN, app.mac(key),
                Right.VERIFY, new HsmRequest.Verify(session, use(Mechanism.AES_CMAC, key), DATA, mac),
                Right.DERIVE, hash(key(onlyFor(AttributeType.DERIVE))),
                Right.WRAP, wrap(wrapping, moving),
                Right.UNWRAP, unwrap(wrapping, wrapped, false));

        requests.forEach((right, request) -> {
            grantAllBut(right);
            unusable(request, Denial.USE_NOT_GRANTED);
            app.grant("label=@own allow=" + right.text());
            done(app.ask(request));
        });
    }

    @Test
    void choosesNoInputOfAesWithOnlyTheRightToEncrypt() {
        ObjectHandle key = key(onlyFor(AttributeType.ENCRYPT));
        Octets block = Octets.wrap(new byte[16]);
        List<OperationSpec> uses = List.of(
                use(Mechanism.AES_ECB, key),
                new OperationSpec(Mechanism.AES_CBC, new MechanismParameters.Iv(block), key),
                new OperationSpec(Mechanism.AES_CTR, new MechanismParameters.Counter(32, block), key),
                gcm(block, key));

        for (OperationSpec use : uses) {
            app.grant("label=@own allow=encrypt");
            unusable(new HsmRequest.Encrypt(session, use, DATA), Denial.USE_NOT_GRANTED);
            unusable(new HsmRequest.BeginOperation(session, 1, Operation.ENCRYPT, use), Denial.USE_NOT_GRANTED);
            app.grant("label=@own allow=encrypt,decrypt");
            done(app.ask(new HsmRequest.Encrypt(session, use, DATA)));
        }
    }

    @Test
    void cannotTurnOffAUsageToImitateIt() {
        ObjectHandle key = key(onlyFor(AttributeType.ENCRYPT, AttributeType.SIGN));
        app.grant("label=@own allow=encrypt,decrypt,create,destroy");

        unusable(new HsmRequest.Encrypt(session, use(Mechanism.AES_ECB, key), DATA), Denial.USE_NOT_GRANTED);
        app.assertDenied(
                change(key, Attributes.builder().put(AttributeType.SIGN, false)),
                Fault.ACTION_PROHIBITED,
                Denial.CHANGE_NOT_GRANTED);
    }

    @Test
    void signsMoreThanADigestInfoWithoutAHashOnlyWithDecrypt() {
        app.grant("label=@own allow=create,use");
        Attributes.Builder publicKey = app.onToken("@own", "").put(AttributeType.MODULUS_BITS, 2048);
        Attributes.Builder privateKey = app.onToken("@own", "").put(AttributeType.SIGN, true);
        ObjectHandle key = done(app.ask(new HsmRequest.GenerateKeyPair(
                        session,
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        Template.of(publicKey.build()),
                        Template.of(privateKey.build()))))
                .privateKey();
        IntFunction<HsmRequest.Sign> sign =
                bytes -> new HsmRequest.Sign(session, use(Mechanism.RSA_PKCS, key), Slice.of(new byte[bytes]));
        done(app.ask(sign.apply(84)));

        grantAllBut(Right.DECRYPT);
        done(app.ask(sign.apply(83)));
        unusable(sign.apply(84), Denial.USE_NOT_GRANTED);
        assertThat(Mechanism.RSA_PKCS.isMultiPart())
                .as("parts would avoid the check")
                .isFalse();
    }

    @Test
    void wrapsAKeyOutOnlyWithExportOnThatKey() {
        ObjectHandle wrapping = key(wrapping());
        ObjectHandle key = key(extractable("@moving"));

        app.grant("label=@own allow=use,export", "label=@moving allow=use");
        unusable(wrap(wrapping, key), Denial.EXPORT_NOT_GRANTED);
        app.grant("label=@own allow=wrap", "label=@moving allow=export");
        done(app.ask(wrap(wrapping, key)));
    }

    @Test
    void unwrapsAnExtractableKeyOnlyWithDecrypt() {
        ObjectHandle wrapping = key(wrapping());
        byte[] wrapped = done(app.ask(wrap(wrapping, key(extractable("@moving")))));

        grantAllBut(Right.DECRYPT);
        unusable(unwrap(wrapping, wrapped, true), Denial.USE_NOT_GRANTED);
    }

    @Test
    void cannotGainUsesOrTheValueThroughAKeyThatContainsAnother() {
        ObjectHandle readable = app.key("@own");
        ObjectHandle ofSession = done(app.ask(generate(session, app.aes("").put(AttributeType.TOKEN, false))));

        for (HsmRequest<?> request : List.of(concatenate(readable, ofSession), concatenate(ofSession, readable))) {
            grantAllBut(Right.EXPORT);
            unusable(request, Denial.EXPORT_NOT_GRANTED);
            grantAllBut(Right.SIGN);
            unusable(request, Denial.USE_NOT_GRANTED);
            app.grant("label=@own allow=use,export");
            done(app.ask(request));
        }
    }

    @Test
    void hashesAReadableKeyOnlyWithExport() {
        ObjectHandle readable = app.key("@own");
        ObjectHandle hidden = key(hidden("@own"));
        app.grant("label=@own allow=derive");

        unusable(hash(readable), Denial.EXPORT_NOT_GRANTED);
        unusable(digest(readable), Denial.EXPORT_NOT_GRANTED);
        done(app.ask(digest(hidden)));
        grantAllBut(Right.DERIVE);
        unusable(digest(hidden), Denial.USE_NOT_GRANTED);
    }

    @Test
    void copiesAKeyThatCannotBeExtractedWithoutExport() {
        HsmRequest.CopyObject copy = toSession(key(hidden("@own")));

        grantAllBut(Right.DECRYPT);
        app.assertDenied(copy, Fault.ACTION_PROHIBITED, Denial.USE_NOT_GRANTED);
        app.grant("label=@own allow=use,create");
        done(app.ask(copy));
    }

    @Test
    void keepsTheValueOfADataObjectWithoutExport() {
        ObjectHandle data = app.owner.create(
                app.owning,
                Template.of(app.labelled("@own")
                        .put(ObjectClass.DATA)
                        .put(AttributeType.TOKEN, true)
                        .put(AttributeType.VALUE, text("secret"))
                        .build()));
        HsmRequest.GetAttributes read = new HsmRequest.GetAttributes(session, data, List.of(AttributeType.VALUE));
        HsmRequest.FindObjects guess = new HsmRequest.FindObjects(
                session,
                Template.of(app.labelled("@own")
                        .put(AttributeType.VALUE, text("secret"))
                        .build()),
                FoundObjects.START,
                10);

        grantAllBut(Right.EXPORT);
        assertThat(done(app.ask(read))).containsExactly(new AttributeAnswer.Sensitive());
        assertThat(done(app.ask(new HsmRequest.GetPublicAttributes(session, data)))
                        .has(AttributeType.VALUE))
                .isFalse();
        app.assertDenied(toSession(data), Fault.ACTION_PROHIBITED, Denial.EXPORT_NOT_GRANTED);
        assertThat(done(app.ask(guess)).handles()).isEmpty();
        app.grant("label=@own allow=export");
        assertThat(done(app.ask(guess)).handles()).containsExactly(data);
        assertThat(done(app.ask(read))).singleElement().isInstanceOf(AttributeAnswer.Value.class);
    }

    @Test
    void givesThePublicKeyOnlyTheRightsOnItsPrivateKey() {
        KeyPairHandles pair = app.pair("", "@own", "@1");
        app.grant("label=@own allow=sign");
        byte[] signature = done(app.client.sign(session, Mechanism.ECDSA, pair.privateKey(), new byte[32]));
        HsmRequest.Verify verify =
                new HsmRequest.Verify(session, use(Mechanism.ECDSA, pair.publicKey()), DATA, signature);

        done(app.ask(new HsmRequest.GetPublicAttributes(session, pair.publicKey())));
        unusable(verify, Denial.USE_NOT_GRANTED);
        app.grant("label=@own allow=verify");
        done(app.ask(verify));
    }

    @Test
    void cannotRenameAKeyIntoAGrantWithFurtherRights() {
        ObjectHandle key = app.key("@own");
        for (String further : List.of("decrypt", "export", "lifecycle")) {
            app.grant("label=@own* allow=sign,create,destroy", "label=@own-more allow=" + further);

            app.assertDenied(
                    change(key, app.labelled("@own-more")), Fault.ACTION_PROHIBITED, Denial.CHANGE_NOT_GRANTED);
        }
    }

    @Test
    void cannotTakeTheLabelOfAVersionOfAForeignKey() {
        app.key("@other");
        app.grant("label=@other.* allow=use,create");

        app.assertDenied(generate(session, hidden("@other.v2")), Fault.ACTION_PROHIBITED, Denial.NAME_IN_USE);
        done(app.ask(generate(session, hidden("@other.west.v2"))));
    }

    @Test
    void changesTheDatesOfAKeyOnlyWithLifecycle() {
        HsmRequest.SetAttributes end =
                change(app.key("@own"), Attributes.builder().put(AttributeType.END_DATE, text("29991231")));

        grantAllBut(Right.LIFECYCLE);
        app.assertDenied(end, Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED);
        app.grant("label=@own allow=create,destroy,lifecycle");
        done(app.ask(end));
    }

    @Test
    void limitsTheUseOfAKeyOnlyWithLifecycle() {
        HsmRequest.SetAttributes limit =
                change(app.key("@own"), Attributes.builder().put(AttributeType.VENDOR_USAGE_LIMITS, text("sign=1")));

        grantAllBut(Right.LIFECYCLE);
        app.assertDenied(limit, Fault.ACTION_PROHIBITED, Denial.LIFECYCLE_NOT_GRANTED);
        app.grant("label=@own allow=create,destroy,lifecycle");
        done(app.ask(limit));
    }

    @Test
    void losesOneRightInTheMiddleOfAnOperation() {
        ObjectHandle key = key(hidden("@own"));
        app.grant("label=@own");
        done(app.ask(new HsmRequest.BeginOperation(session, 2, Operation.DECRYPT, use(Mechanism.AES_ECB, key))));
        done(app.ask(new HsmRequest.BeginOperation(
                session, 3, Operation.SIGN, use(Mechanism.AES_CMAC, key(onlyFor(AttributeType.SIGN))))));
        done(app.ask(digest(key)));

        app.grant("label=@own allow=sign");

        unusable(new HsmRequest.FinishOperation(session, 1), Denial.USE_NOT_GRANTED);
        unusable(new HsmRequest.UpdateOperation(session, 2, DATA), Denial.USE_NOT_GRANTED);
        done(app.ask(new HsmRequest.FinishOperation(session, 3)));
    }

    @Test
    void checksAndCountsTheCallsOfNodesAndOperators() {
        ObjectHandle key = app.key("@own");
        long ofNode = calls("(node)");
        long ofOperators = calls("(operators)");

        app.client.actAs(Principal.operator("certificate:anne"));
        done(app.ask(app.mac(key)));
        app.client.actAs(Principal.NODE);
        unusable(app.mac(key), Denial.USE_NOT_GRANTED);
        done(app.ask(new HsmRequest.DestroyObject(session, key)));

        assertThat(calls("(operators)")).isGreaterThan(ofOperators);
        assertThat(calls("(node)")).isGreaterThanOrEqualTo(ofNode + 2);
    }

    private long calls(String name) {
        return cluster.traffic("n2").counts().stream()
                .filter(it -> it.name().equals(name))
                .mapToLong(ApplicationCounts::calls)
                .sum();
    }

    private void grantAllBut(Right missing) {
        app.grant("label=@own allow="
                + String.join(
                        ",", Right.words(EnumSet.complementOf(EnumSet.of(missing, Right.SO, Right.ON_APPROVAL)))));
    }

    private void unusable(HsmRequest<?> request, Denial reason) {
        app.assertDenied(request, Fault.KEY_FUNCTION_NOT_PERMITTED, reason);
    }

    private ObjectHandle key(Attributes.Builder attributes) {
        return app.asOwner(generate(app.owning, attributes));
    }

    private Attributes.Builder extractable(String label) {
        return app.aes(label)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.VERIFY, true);
    }

    private Attributes.Builder hidden(String label) {
        return extractable(label).put(AttributeType.EXTRACTABLE, false);
    }

    private Attributes.Builder wrapping() {
        return onlyFor(AttributeType.WRAP, AttributeType.UNWRAP);
    }

    private Attributes.Builder onlyFor(AttributeType... usages) {
        Attributes.Builder key = hidden("@own");
        Stream.of(
                        AttributeType.ENCRYPT,
                        AttributeType.DECRYPT,
                        AttributeType.SIGN,
                        AttributeType.VERIFY,
                        AttributeType.DERIVE)
                .forEach(usage -> key.put(usage, false));
        Stream.of(usages).forEach(usage -> key.put(usage, true));
        return key;
    }

    private static OperationSpec gcm(Octets iv, ObjectHandle key) {
        return new OperationSpec(Mechanism.AES_GCM, new MechanismParameters.Gcm(iv, Octets.EMPTY, 128), key);
    }

    private HsmRequest.WrapKey wrap(ObjectHandle wrapping, ObjectHandle key) {
        return new HsmRequest.WrapKey(session, use(Mechanism.AES_KEY_WRAP, wrapping), key);
    }

    private HsmRequest.UnwrapKey unwrap(ObjectHandle unwrapping, byte[] wrapped, boolean isExtractable) {
        Attributes key = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, isExtractable)
                .build();
        return new HsmRequest.UnwrapKey(session, use(Mechanism.AES_KEY_WRAP, unwrapping), wrapped, Template.of(key));
    }

    private HsmRequest.DeriveKey hash(ObjectHandle key) {
        return new HsmRequest.DeriveKey(
                session, use(Mechanism.SHA256_KEY_DERIVATION, key), Template.of(Attributes.NONE));
    }

    private HsmRequest.DeriveKey concatenate(ObjectHandle base, ObjectHandle other) {
        OperationSpec both =
                new OperationSpec(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(other), base);
        return new HsmRequest.DeriveKey(session, both, Template.of(Attributes.NONE));
    }

    /** Begins the digest with the number 1 anew. */
    private HsmRequest.DigestKey digest(ObjectHandle key) {
        done(app.ask(new HsmRequest.CancelOperation(session, 1)));
        done(app.ask(new HsmRequest.BeginOperation(
                session, 1, Operation.DIGEST, use(Mechanism.SHA256, OperationSpec.NO_KEY))));
        return new HsmRequest.DigestKey(session, 1, key);
    }

    private HsmRequest.CopyObject toSession(ObjectHandle object) {
        return new HsmRequest.CopyObject(
                session,
                object,
                Template.of(Attributes.builder().put(AttributeType.TOKEN, false).build()));
    }

    private HsmRequest.SetAttributes change(ObjectHandle key, Attributes.Builder changes) {
        return new HsmRequest.SetAttributes(session, key, Template.of(changes.build()));
    }
}
