package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.StateFixture.flags;
import static io.craton.hsm.actors.edge.StateFixture.use;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Outputs that depend on the value of a key that cannot be read. */
@ExtendWith(FakeCluster.Shared.class)
class KeyDisclosureTest {
    private static final Octets RANDOMS = Octets.wrap(new byte[64]);

    private static final Octets P256_GENERATOR =
            Octets.ofHex("046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
                    + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5");

    private final StateFixture keys;

    KeyDisclosureTest(FakeCluster cluster) {
        keys = new StateFixture(cluster, cluster.commonSlot());
    }

    @AfterEach
    void closeTheSession() {
        keys.app.close(keys.session);
    }

    @ParameterizedTest
    @CsvSource({"SHA_1, SHA1, 64", "SHA256, SHA256, 64", "SHA512, SHA512, 128", "SHA3_512, SHA3_512, 72"})
    void hashesNoKeyThatHmacWouldReplaceByItsDigest(Mechanism digest, String derivation, int blockBytes) {
        Mechanism hashing = Mechanism.valueOf(derivation + "_KEY_DERIVATION");
        ObjectHandle fitting = secret(sensitive(blockBytes));
        ObjectHandle longer = secret(sensitive(blockBytes + 1));
        ObjectHandle readable = secret(readable(blockBytes + 1));

        done(digest(digest, 0, fitting));
        done(digest(digest, 100, readable));
        assertRefused(digest(digest, 0, longer), Fault.KEY_SIZE_RANGE);
        done(derive(use(hashing, fitting), readable(16)));
        done(derive(use(hashing, readable), readable(16)));
        assertRefused(derive(use(hashing, longer), readable(16)), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(derive(use(hashing, longer), sensitive(1)), Fault.KEY_FUNCTION_NOT_PERMITTED);
    }

    @Test
    void doesNotDigestTheComponentsOfALongKey() {
        ObjectHandle half = secret(sensitive(40));

        assertRefused(digest(Mechanism.SHA256, 0, half, half), Fault.KEY_SIZE_RANGE);
        assertRefused(digest(Mechanism.SHA256, 25, half), Fault.KEY_SIZE_RANGE);
        done(digest(Mechanism.SHA256, 24, half));
    }

    @Test
    void givesALongKeyNoCheckValue() {
        assertThat(checkValue(secret(sensitive(64)))).isInstanceOf(AttributeAnswer.Value.class);
        assertThat(checkValue(secret(sensitive(65)))).isInstanceOf(AttributeAnswer.Absent.class);
    }

    @Test
    void returnsNoBytesOfAKeyAsTheVersionOfTls() {
        OperationSpec master = new OperationSpec(
                Mechanism.TLS12_MASTER_KEY_DERIVE,
                new MechanismParameters.TlsMaster(Hash.SHA_256, RANDOMS),
                secret(sensitive(48)));

        assertThat(done(keys.ask(new HsmRequest.DeriveTlsKeys(keys.session, master, Template.of(Attributes.NONE))))
                        .open())
                .containsExactly(3, 3);
    }

    @Test
    void exportsNeitherTheKeysOfATlsConnectionNorAKeyThatCanBeGuessed() {
        ObjectHandle master = secret(sensitive(48));
        byte[] continued = RANDOMS.toByteArray();
        continued[0] = 'o';
        continued[1] = 'n';

        done(derive(export(master, RANDOMS), sensitive(16)));
        assertRefused(derive(export(master, RANDOMS), sensitive(15)), Fault.TEMPLATE_INCONSISTENT);
        assertRefused(derive(export(master, Octets.wrap(continued)), sensitive(16)), Fault.MECHANISM_PARAM_INVALID);
    }

    @Test
    void keepsTheOutputSecretIfTheDeriveTemplateOfAnyInputDemandsIt() {
        ObjectHandle guarded = secret(sensitive(32)
                .put(
                        AttributeType.DERIVE_TEMPLATE,
                        AttributeValue.of(flags(AttributeType.SENSITIVE).build())));
        ObjectHandle known = secret(readable(32));

        done(derive(hkdf(Mechanism.HKDF_DERIVE, guarded, known), sensitive(16)));
        done(derive(hkdf(Mechanism.HKDF_DATA, known, known), Attributes.builder()));
        assertThat(List.of(
                        derive(hkdf(Mechanism.HKDF_DERIVE, guarded, known), sensitive(1)),
                        derive(hkdf(Mechanism.HKDF_DERIVE, known, guarded), readable(16)),
                        derive(hkdf(Mechanism.HKDF_DATA, guarded, known), Attributes.builder())))
                .containsOnly(Outcome.refused(KeyRule.DERIVED_KEY_LESS_PROTECTED));
    }

    @Test
    void makesNoCopyThatWouldEscapeTheDeriveTemplate() {
        ObjectHandle guarded = secret(withSecretOutput(sensitive(32), AttributeType.DERIVE_TEMPLATE));

        assertRefused(derive(xorWithZeros(guarded), sensitive(32)), Fault.TEMPLATE_INCONSISTENT);
    }

    @Test
    void derivesNoSecretOutputThatIsOnlyAFewBytesLongerThanAnother() {
        ObjectHandle guarded = secret(withSecretOutput(sensitive(32), AttributeType.DERIVE_TEMPLATE));
        ObjectHandle fixed = secret(sensitive(32)
                .put(
                        AttributeType.DERIVE_TEMPLATE,
                        AttributeValue.of(sensitive(20).build())));

        done(derive(use(Mechanism.SHA256_KEY_DERIVATION, guarded), sensitive(24)));
        done(derive(use(Mechanism.SHA256_KEY_DERIVATION, fixed), sensitive(20)));
        assertRefused(
                derive(use(Mechanism.SHA256_KEY_DERIVATION, guarded), sensitive(17)), Fault.TEMPLATE_INCONSISTENT);
    }

    @ParameterizedTest
    @EnumSource(names = {"DERIVE_TEMPLATE", "DECAPSULATE_TEMPLATE"})
    void keepsASharedSecretSecretInBothFunctionsThatComputeIt(AttributeType template) {
        KeyPairHandles pair = done(keys.ask(new HsmRequest.GenerateKeyPair(
                keys.session,
                Mechanism.EC_KEY_PAIR_GEN,
                Template.of(StateFixture.with(AttributeType.EC_PARAMS, Octets.ofHex("06082a8648ce3d030107"))),
                Template.of(withSecretOutput(flags(AttributeType.DERIVE, AttributeType.DECAPSULATE), template)
                        .build()))));
        OperationSpec derivation = ecdh(pair.privateKey(), P256_GENERATOR);

        done(derive(derivation, sensitive(32)));
        done(decapsulate(pair.privateKey(), sensitive(32)));
        assertThat(List.of(
                        derive(derivation, readable(32)),
                        decapsulate(pair.privateKey(), readable(32)),
                        decapsulate(pair.privateKey(), sensitive(1))))
                .allSatisfy(outcome -> TestApplication.assertRefused(outcome, Fault.TEMPLATE_INCONSISTENT));
    }

    private static Attributes.Builder withSecretOutput(Attributes.Builder key, AttributeType template) {
        return key.put(
                template, AttributeValue.of(flags(AttributeType.SENSITIVE).build()));
    }

    private static OperationSpec xorWithZeros(ObjectHandle key) {
        return new OperationSpec(
                Mechanism.XOR_BASE_AND_DATA, new MechanismParameters.Data(Octets.wrap(new byte[32])), key);
    }

    private static OperationSpec ecdh(ObjectHandle key, Octets peer) {
        return new OperationSpec(Mechanism.ECDH1_DERIVE, new MechanismParameters.Ecdh(null, Octets.EMPTY, peer), key);
    }

    private Outcome<ObjectHandle> decapsulate(ObjectHandle key, Attributes.Builder template) {
        return keys.ask(new HsmRequest.DecapsulateKey(
                keys.session, ecdh(key, Octets.EMPTY), P256_GENERATOR.toByteArray(), Template.of(template.build())));
    }

    private static OperationSpec export(ObjectHandle master, Octets randoms) {
        Octets label = Octets.wrap("key expansi".getBytes(StandardCharsets.US_ASCII));
        return new OperationSpec(
                Mechanism.TLS12_KDF,
                new MechanismParameters.TlsExport(Hash.SHA_256, label, randoms, Octets.EMPTY),
                master);
    }

    private static OperationSpec hkdf(Mechanism mechanism, ObjectHandle base, ObjectHandle salt) {
        return new OperationSpec(
                mechanism,
                new MechanismParameters.Hkdf(true, false, Hash.SHA_256, Octets.EMPTY, salt, Octets.EMPTY),
                base);
    }

    private static Attributes.Builder sensitive(int bytes) {
        return flags(AttributeType.DERIVE, AttributeType.SENSITIVE).put(AttributeType.VALUE_LEN, bytes);
    }

    private static Attributes.Builder readable(int bytes) {
        return sensitive(bytes).put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true);
    }

    private ObjectHandle secret(Attributes.Builder template) {
        return done(keys.ask(new HsmRequest.GenerateKey(
                keys.session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(template.build()))));
    }

    private Outcome<ObjectHandle> derive(OperationSpec use, Attributes.Builder template) {
        return keys.ask(new HsmRequest.DeriveKey(keys.session, use, Template.of(template.build())));
    }

    /** The digest of the keys, followed by data. */
    private Outcome<?> digest(Mechanism mechanism, int dataBytes, ObjectHandle... digested) {
        Outcome<?> all = keys.ask(
                new HsmRequest.BeginOperation(keys.session, 1, Operation.DIGEST, use(mechanism, OperationSpec.NO_KEY)));
        for (ObjectHandle key : digested) {
            all = all.flatMap(_ -> keys.ask(new HsmRequest.DigestKey(keys.session, 1, key)));
        }
        return all.flatMap(
                        _ -> keys.ask(new HsmRequest.UpdateOperation(keys.session, 1, Slice.of(new byte[dataBytes]))))
                .flatMap(_ -> keys.ask(new HsmRequest.FinishOperation(keys.session, 1)));
    }

    private AttributeAnswer checkValue(ObjectHandle key) {
        return done(keys.ask(new HsmRequest.GetAttributes(keys.session, key, List.of(AttributeType.CHECK_VALUE))))
                .getFirst();
    }
}
