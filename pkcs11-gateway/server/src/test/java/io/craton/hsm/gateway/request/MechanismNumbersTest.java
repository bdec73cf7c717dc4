package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.gateway.wire.Ckf;
import io.craton.hsm.gateway.wire.Ckg;
import io.craton.hsm.gateway.wire.Ckh;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MechanismNumbersTest {
    private static final List<Wire.MechanismEntry> ENTRIES =
            MechanismNumbers.entries(MechanismPolicy.STANDARD.served());

    private static final long SIGNS_MESSAGES = Ckf.MESSAGE_SIGN | Ckf.MESSAGE_VERIFY;

    private static final Outcome<MechanismReader.Use> BAD = Outcome.refused(Fault.MECHANISM_PARAM_INVALID);

    @ParameterizedTest
    @EnumSource(Mechanism.class)
    void everyMechanismHasANumberOfItsOwn(Mechanism mechanism) {
        assertThat(MechanismNumbers.mechanism(MechanismNumbers.numberOf(mechanism)))
                .isEqualTo(mechanism);
    }

    @Test
    void theListHasTheWholeCatalogueAndClaimsNoHardware() {
        assertThat(ENTRIES).hasSize(Mechanism.values().length + 1);
        assertThat(ENTRIES)
                .allSatisfy(entry -> assertThat(entry.flags() & Ckf.HW).isZero());
    }

    @Test
    void theOlderNumberOfAPaddedKeyWrapMeansTheSame() {
        Wire.MechanismEntry kwp = entry(Ckm.AES_KEY_WRAP_KWP);
        assertThat(entry(Ckm.AES_KEY_WRAP_PAD))
                .isEqualTo(
                        new Wire.MechanismEntry(Ckm.AES_KEY_WRAP_PAD, kwp.minKeySize(), kwp.maxKeySize(), kwp.flags()));
        assertThat(MechanismNumbers.mechanism(Ckm.AES_KEY_WRAP_PAD)).isEqualTo(Mechanism.AES_KEY_WRAP_KWP);
    }

    @Test
    void inApprovedModeTheListHasWhatIsServedAndNothingElse() {
        List<Wire.MechanismEntry> approved = MechanismNumbers.entries(MechanismPolicy.APPROVED.served());
        assertThat(approved)
                .extracting(Wire.MechanismEntry::type)
                .contains(Ckm.SHA256_RSA_PKCS, Ckm.ECDSA_SHA384, Ckm.AES_KEY_WRAP_KWP, Ckm.SHA_1)
                .doesNotContain(Ckm.RSA_PKCS, Ckm.ECDSA, Ckm.SHA1_RSA_PKCS, Ckm.EDDSA, Ckm.ML_DSA, Ckm.AES_ECB);
        assertThat(approved)
                .contains(new Wire.MechanismEntry(
                        Ckm.RSA_PKCS_OAEP,
                        2048,
                        4096,
                        Ckf.ENCRYPT | Ckf.DECRYPT | Ckf.WRAP | Ckf.UNWRAP | Ckf.ENCAPSULATE | Ckf.DECAPSULATE));
    }

    @Test
    void ellipticCurveMechanismsSayWhichCurvesTheyTake() {
        assertThat(entry(Ckm.ECDSA))
                .isEqualTo(new Wire.MechanismEntry(
                        Ckm.ECDSA,
                        256,
                        521,
                        Ckf.SIGN | Ckf.VERIFY | SIGNS_MESSAGES | Ckf.EC_F_P | Ckf.EC_NAMEDCURVE | Ckf.EC_UNCOMPRESS));
    }

    /** PKCS#11 3.2, sections 6.3.10, 6.67 and 6.68: bits of the field for curves, bytes of the public key for the others. */
    @Test
    void octetKeyMechanismsReportSizesAndCurveEncodings() {
        assertThat(entry(Ckm.EC_MONTGOMERY_KEY_PAIR_GEN))
                .isEqualTo(new Wire.MechanismEntry(
                        Ckm.EC_MONTGOMERY_KEY_PAIR_GEN,
                        255,
                        448,
                        Ckf.GENERATE_KEY_PAIR | Ckf.EC_F_P | Ckf.EC_NAMEDCURVE | Ckf.EC_CURVENAME));
        assertThat(entry(Ckm.ML_KEM))
                .isEqualTo(new Wire.MechanismEntry(Ckm.ML_KEM, 800, 1568, Ckf.ENCAPSULATE | Ckf.DECAPSULATE));
        assertThat(entry(Ckm.HASH_ML_DSA))
                .isEqualTo(
                        new Wire.MechanismEntry(Ckm.HASH_ML_DSA, 1312, 2592, Ckf.SIGN | Ckf.VERIFY | SIGNS_MESSAGES));
    }

    @Test
    void readsTheParametersOfSignaturesWithContexts() {
        Octets context = Octets.copyOf(new byte[3]);
        reads(
                Mechanism.EDDSA,
                new Wire.EddsaParameters(true, Slice.of(new byte[3]))::encode,
                new MechanismParameters.Eddsa(true, context));
        reads(
                Mechanism.SLH_DSA,
                new Wire.SigningParameters(Ckh.DETERMINISTIC_REQUIRED, Slice.of(new byte[3]), 0)::encode,
                new MechanismParameters.SigningContext(Hedge.DETERMINISTIC, context));
        reads(
                Mechanism.HASH_ML_DSA,
                new Wire.SigningParameters(Ckh.HEDGE_PREFERRED, Slice.of(new byte[3]), Ckm.SHA512_256)::encode,
                new MechanismParameters.DigestContext(Hedge.PREFERRED, context, Hash.SHA_512_256));
        for (Wire.SigningParameters bad : new Wire.SigningParameters[] {
            new Wire.SigningParameters(3, Slice.EMPTY, Ckm.SHA256),
            new Wire.SigningParameters(0, Slice.EMPTY, Ckm.SHA_1),
            new Wire.SigningParameters(0, Slice.EMPTY, -1)
        }) {
            assertThat(MechanismReader.read(use(Ckm.HASH_ML_DSA, bad::encode))).isEqualTo(BAD);
        }
    }

    @Test
    void mechanismsSayWhetherTheyTakeMessagesAndInParts() {
        assertThat(entry(Ckm.SHA256_HMAC).flags())
                .isEqualTo(Ckf.SIGN | Ckf.VERIFY | SIGNS_MESSAGES | Ckf.MULTI_MESSAGE);
        assertThat(entry(Ckm.AES_CBC_PAD).flags()).isEqualTo(Ckf.ENCRYPT | Ckf.DECRYPT | Ckf.WRAP | Ckf.UNWRAP);
        assertThat(entry(Ckm.AES_CTR).flags()).isEqualTo(Ckf.ENCRYPT | Ckf.DECRYPT);
        assertThat(entry(Ckm.SHA256).flags()).isEqualTo(Ckf.DIGEST);
    }

    /** The messages of a process share its parameters, and a repeated IV reveals the authentication key. */
    @Test
    void noMessagesAreSignedUnderOneVector() {
        assertThat(entry(Ckm.AES_GMAC).flags()).isEqualTo(Ckf.SIGN | Ckf.VERIFY);
    }

    @Test
    void sizesAreInTheUnitOfTheMechanism() {
        assertThat(entry(Ckm.AES_GCM))
                .isEqualTo(new Wire.MechanismEntry(
                        Ckm.AES_GCM,
                        16,
                        32,
                        Ckf.ENCRYPT
                                | Ckf.DECRYPT
                                | Ckf.WRAP
                                | Ckf.UNWRAP
                                | Ckf.MESSAGE_ENCRYPT
                                | Ckf.MESSAGE_DECRYPT
                                | Ckf.MULTI_MESSAGE));
        assertThat(entry(Ckm.RSA_PKCS_KEY_PAIR_GEN))
                .isEqualTo(new Wire.MechanismEntry(Ckm.RSA_PKCS_KEY_PAIR_GEN, 2048, 8192, Ckf.GENERATE_KEY_PAIR));
    }

    private static Wire.MechanismEntry entry(long type) {
        return ENTRIES.stream()
                .filter(entry -> entry.type() == type)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void refusesAMechanismThatIsNotInTheCatalogue() {
        assertThat(MechanismReader.read(new Wire.MechanismUse(Ckm.VENDOR_DEFINED, Slice.EMPTY)))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
    }

    @Test
    void refusesParametersIfThereAreNone() {
        assertThat(MechanismReader.read(new Wire.MechanismUse(Ckm.ECDSA, Slice.of(new byte[1]))))
                .isEqualTo(BAD);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15, 17})
    void refusesAnInitialisationVectorThatIsNotOneBlock(int length) {
        assertThat(MechanismReader.read(new Wire.MechanismUse(Ckm.AES_CBC_PAD, Slice.of(new byte[length]))))
                .isEqualTo(BAD);
    }

    @Test
    void readsGcmParameters() {
        assertThat(MechanismReader.read(gcm(new Wire.GcmParameters(Slice.EMPTY, Slice.EMPTY, 96)))
                        .map(MechanismReader.Use::parameters))
                .isEqualTo(Outcome.done(new MechanismParameters.GcmNewIv(Octets.EMPTY, 96)));
        byte[] iv = new byte[12];
        Arrays.fill(iv, (byte) 3);

        assertThat(MechanismReader.read(gcm(new Wire.GcmParameters(Slice.of(iv), Slice.of(new byte[5]), 128))))
                .isEqualTo(Outcome.done(new MechanismReader.Use(
                        Mechanism.AES_GCM,
                        new MechanismParameters.Gcm(Octets.copyOf(iv), Octets.copyOf(new byte[5]), 128))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 88, 100, 127, 136})
    void refusesATagOfAnotherLength(int tagBits) {
        assertThat(MechanismReader.read(gcm(new Wire.GcmParameters(Slice.of(new byte[12]), Slice.EMPTY, tagBits))))
                .isEqualTo(BAD);
    }

    @Test
    void refusesGcmWithoutAnInitialisationVectorAndWithABrokenEncoding() {
        assertThat(MechanismReader.read(gcm(new Wire.GcmParameters(Slice.EMPTY, Slice.EMPTY, 88))))
                .isEqualTo(BAD);
        assertThat(MechanismReader.read(new Wire.MechanismUse(Ckm.AES_GCM, Slice.of(new byte[7]))))
                .isEqualTo(BAD);
    }

    /** A mechanism use with encoded parameters. */
    private static Wire.MechanismUse use(long type, Consumer<WireWriter> parameters) {
        WireWriter out = new WireWriter();
        parameters.accept(out);
        return new Wire.MechanismUse(type, Slice.of(out.copy()));
    }

    private static void reads(Mechanism mechanism, Consumer<WireWriter> encoded, MechanismParameters expected) {
        assertThat(MechanismReader.read(use(MechanismNumbers.numberOf(mechanism), encoded)))
                .isEqualTo(Outcome.done(new MechanismReader.Use(mechanism, expected)));
    }

    @Test
    void readsTheParametersOfRsa() {
        reads(
                Mechanism.SHA384_RSA_PKCS_PSS,
                new Wire.PssParameters(Ckm.SHA384, Ckg.MGF1_SHA256, 48)::encode,
                new MechanismParameters.Pss(Hash.SHA_384, Hash.SHA_256, 48));
        reads(
                Mechanism.RSA_PKCS_OAEP,
                new Wire.OaepParameters(Ckm.SHA3_256, Ckg.MGF1_SHA3_256, Slice.of(new byte[4]))::encode,
                new MechanismParameters.Oaep(Hash.SHA3_256, Hash.SHA3_256, Octets.copyOf(new byte[4])));
    }

    @Test
    void readsTheParametersOfAesAndOfMacs() {
        reads(
                Mechanism.AES_CTR,
                new Wire.CounterParameters(32, Slice.of(new byte[16]))::encode,
                new MechanismParameters.Counter(32, Octets.copyOf(new byte[16])));
        reads(
                Mechanism.AES_CCM,
                new Wire.CcmParameters(9, Slice.of(new byte[12]), Slice.of(new byte[2]), 8)::encode,
                new MechanismParameters.Ccm(9, Octets.copyOf(new byte[12]), Octets.copyOf(new byte[2]), 8));
        reads(Mechanism.SHA512_HMAC_GENERAL, new Wire.MacParameters(40)::encode, new MechanismParameters.MacLength(40));
        assertThat(MechanismReader.read(new Wire.MechanismUse(Ckm.AES_KEY_WRAP, Slice.EMPTY)))
                .isEqualTo(
                        Outcome.done(new MechanismReader.Use(Mechanism.AES_KEY_WRAP, MechanismParameters.None.NONE)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Ckm.AES_GCM, Ckm.SHA512_256, Ckm.SHA512})
    void refusesAnUnsupportedOrMismatchedPssHash(long hash) {
        assertThat(MechanismReader.read(
                        use(Ckm.SHA256_RSA_PKCS_PSS, new Wire.PssParameters(hash, Ckg.MGF1_SHA256, 32)::encode)))
                .isEqualTo(BAD);
        assertThat(MechanismReader.read(
                        use(Ckm.RSA_PKCS_OAEP, new Wire.OaepParameters(Ckm.SHA256, 0, Slice.EMPTY)::encode)))
                .isEqualTo(BAD);
    }

    private static Wire.MechanismUse gcm(Wire.GcmParameters parameters) {
        WireWriter out = new WireWriter();
        parameters.encode(out);
        return new Wire.MechanismUse(Ckm.AES_GCM, Slice.of(out.copy()));
    }
}
