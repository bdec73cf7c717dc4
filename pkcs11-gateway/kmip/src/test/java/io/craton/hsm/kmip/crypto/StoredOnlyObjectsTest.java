package io.craton.hsm.kmip.crypto;

import static io.craton.hsm.kmip.KmipClient.name;
import static io.craton.hsm.kmip.crypto.CryptoClient.ACTIVE;
import static io.craton.hsm.kmip.crypto.CryptoClient.DATA;
import static io.craton.hsm.kmip.crypto.CryptoClient.KEY;
import static io.craton.hsm.kmip.crypto.CryptoClient.block;
import static io.craton.hsm.kmip.crypto.CryptoClient.bytes;
import static io.craton.hsm.kmip.crypto.CryptoClient.mask;
import static io.craton.hsm.kmip.crypto.CryptoClient.material;
import static io.craton.hsm.kmip.crypto.CryptoClient.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.EncodingOption;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.KeyWrapType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.QueryFunction;
import io.craton.hsm.kmip.ttlv.value.WrappingMethod;
import io.craton.hsm.kms.KmsFixture;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Objects that the token keeps for its clients, although it cannot compute with them. */
class StoredOnlyObjectsTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final Ttlv EVERY_USE = mask("ENCRYPT DECRYPT MAC_GENERATE SIGN DERIVE_KEY");
    private final KmipClient kmip = KmipClient.of(FIXTURE).in(ProtocolVersion.V1_4);
    private final CryptoClient client = new CryptoClient(kmip);

    private static Ttlv sized(
            KeyFormatType format, byte[] value, CryptographicAlgorithm algorithm, int bits, Ttlv... more) {
        return block(
                format,
                value,
                Stream.concat(Stream.of(algorithm.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(bits)), Stream.of(more))
                        .toArray(Ttlv[]::new));
    }

    private static Ttlv wrappedBy(Ttlv key) {
        return Tag.KEY_WRAPPING_DATA.of(WrappingMethod.ENCRYPT.item(), Tag.ENCRYPTION_KEY_INFORMATION.of(key));
    }

    static Stream<Ttlv> foreignObjects() throws GeneralSecurityException {
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(1024);
        byte[] shortRsa = rsa.generateKeyPair().getPrivate().getEncoded();
        Ttlv threeNumbers =
                Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(Stream.of(Tag.MODULUS, Tag.PRIVATE_EXPONENT, Tag.PUBLIC_EXPONENT)
                        .map(it -> it.bigInteger(bytes(8)))
                        .toList()));
        return Stream.of(
                Tag.SYMMETRIC_KEY.of(sized(KeyFormatType.RAW, bytes(64), CryptographicAlgorithm.AES, 512)),
                Tag.SYMMETRIC_KEY.of(sized(KeyFormatType.RAW, bytes(24), CryptographicAlgorithm.DES3, 168)),
                Tag.SYMMETRIC_KEY.of(sized(KeyFormatType.RAW, bytes(513), CryptographicAlgorithm.HMAC_SHA256, 4104)),
                Tag.SYMMETRIC_KEY.of(sized(
                        KeyFormatType.RAW,
                        bytes(40),
                        CryptographicAlgorithm.AES,
                        256,
                        wrappedBy(Tag.UNIQUE_IDENTIFIER.of("elsewhere")))),
                Tag.PRIVATE_KEY.of(sized(KeyFormatType.PKCS_8, shortRsa, CryptographicAlgorithm.RSA, 1024)),
                Tag.PRIVATE_KEY.of(sized(KeyFormatType.PKCS_8, bytes(300), CryptographicAlgorithm.DSA, 2048)),
                Tag.PRIVATE_KEY.of(Tag.KEY_BLOCK.of(KeyFormatType.TRANSPARENT_RSA_PRIVATE_KEY.item(), threeNumbers)),
                Tag.PUBLIC_KEY.of(sized(KeyFormatType.X_509, bytes(80), CryptographicAlgorithm.EC, 224)),
                Tag.CERTIFICATE.of(Tag.CERTIFICATE_TYPE.enumeration(2), Tag.CERTIFICATE_VALUE.of(bytes(90))),
                Tag.PGP_KEY.of(
                        Tag.PGP_KEY_VERSION.of(4),
                        sized(KeyFormatType.RAW, bytes(90), CryptographicAlgorithm.RSA, 2048)),
                Tag.SPLIT_KEY.of(
                        Tag.SPLIT_KEY_PARTS.of(3),
                        sized(KeyFormatType.RAW, bytes(32), CryptographicAlgorithm.AES, 256)));
    }

    @ParameterizedTest
    @MethodSource("foreignObjects")
    void returnsWhatWasRegisteredAndComputesNothingWithIt(Ttlv object) {
        Ttlv id = client.register(object, EVERY_USE);

        assertThat(kmip.call(Operation.GET, id).items())
                .containsExactly(ObjectType.valueOf(object.tag().name()).item(), id, object);
        assertThat(kmip.attributesOf(id).items())
                .contains(EVERY_USE)
                .containsAll(object.all(Tag.KEY_BLOCK).stream()
                        .flatMap(it -> Stream.concat(
                                it.all(Tag.CRYPTOGRAPHIC_ALGORITHM).stream(),
                                it.all(Tag.CRYPTOGRAPHIC_LENGTH).stream()))
                        .toList());
        assertThatThrownBy(() -> kmip.call(Operation.MAC, id, with(HashingAlgorithm.SHA_256), DATA))
                .hasMessageContaining("only stores");
        assertThatThrownBy(() -> kmip.call(
                        Operation.DERIVE_KEY,
                        ObjectType.SECRET_DATA.item(),
                        id,
                        DerivationMethod.HASH.item(),
                        Tag.DERIVATION_PARAMETERS.of(with(HashingAlgorithm.SHA_256)),
                        kmip.attributes(Tag.CRYPTOGRAPHIC_LENGTH.of(128))))
                .hasMessageMatching("(?s).*(Usage Mask|another type of key).*");
    }

    @ParameterizedTest
    @MethodSource("foreignObjects")
    void refusesWhatItsApplicationCouldNeitherUseNorFetch(Ttlv object) {
        KmipClient user =
                KmipClient.of(FIXTURE, FIXTURE.application("user", "slot=0 keys=all allow=use,create,lifecycle"));

        assertThatThrownBy(() -> new CryptoClient(user).register(object))
                .hasMessageContaining("needs the right export");
        assertThatThrownBy(() -> client.register(object, Tag.EXTRACTABLE.of(false)))
                .hasMessageContaining("must be extractable");
        assertThatThrownBy(() -> client.register(object, Tag.SENSITIVE.of(true)))
                .hasMessageContaining("not sensitive");
    }

    @ParameterizedTest
    @CsvSource({"AES, 512, 64", "DES3, 168, 24", "DES3, 192, 24", "DES, 56, 8", "DES, 64, 8", "SKIPJACK, 80, 10"})
    void generatesAndReplacesSymmetricKeysOfAnyKind(CryptographicAlgorithm algorithm, int bits, int bytes) {
        Ttlv first = create(algorithm, bits);
        Ttlv second = kmip.call(Operation.REKEY, first).get(Tag.UNIQUE_IDENTIFIER);

        assertThat(List.of(first, second)).allSatisfy(id -> {
            assertThat(material(client.get(id)).bytes()).hasSize(bytes);
            assertThat(client.get(id).get(Tag.KEY_BLOCK).items())
                    .contains(algorithm.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(bits));
            assertThat(kmip.refused(Operation.MAC, id, DATA)).isEqualTo(ResultReason.FEATURE_NOT_SUPPORTED);
        });
        assertThat(client.get(second)).isNotEqualTo(client.get(first));
    }

    @Test
    void givesGeneratedDesKeysAnOddParity() {
        Ttlv id = create(CryptographicAlgorithm.DES3, 168);
        byte[] key = material(client.get(id)).bytes();
        Ttlv wrapping = Tag.KEY_WRAPPING_SPECIFICATION.of(
                WrappingMethod.ENCRYPT.item(),
                Tag.ENCRYPTION_KEY_INFORMATION.of(client.register(KEY, mask("WRAP_KEY UNWRAP_KEY"))),
                EncodingOption.NO_ENCODING.item());

        assertThat(IntStream.range(0, key.length).map(it -> Integer.bitCount(key[it] & 0xff) % 2))
                .containsOnly(1);
        assertThat(material(client.get(client.register(client.get(id, wrapping))))
                        .bytes())
                .isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"AES, 32", "AES, 516", "AES, 4104", "DES3, 0", "DES3, -168", "DSA, 2048", "RSA, 2048"})
    void generatesNoSymmetricKeyThatMustBeAMistake(CryptographicAlgorithm algorithm, int bits) {
        assertThatThrownBy(() -> create(algorithm, bits)).hasMessageMatching("(?is).*(size|length|symmetric).*");
    }

    private Ttlv create(CryptographicAlgorithm algorithm, int bits) {
        return kmip.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        kmip.attributes(algorithm.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(bits), EVERY_USE, ACTIVE))
                .get(Tag.UNIQUE_IDENTIFIER);
    }

    @Test
    void importsAWrappedKeyAsRegistered() {
        Ttlv kek = client.register(KEY, mask("UNWRAP_KEY"));
        Ttlv id = Tag.UNIQUE_IDENTIFIER.of("still-wrapped");
        Ttlv wrapped = Tag.SYMMETRIC_KEY.of(
                Tag.KEY_BLOCK.of(KeyFormatType.RAW.item(), Tag.KEY_VALUE.of(bytes(40)), wrappedBy(kek)));

        kmip.call(Operation.IMPORT, id, ObjectType.SYMMETRIC_KEY.item(), KeyWrapType.AS_REGISTERED.item(), wrapped);

        assertThat(client.get(id, KeyWrapType.AS_REGISTERED.item())).isEqualTo(wrapped);
        assertThat(kmip.refused(Operation.GET, id, KeyFormatType.OPAQUE.item()))
                .isEqualTo(ResultReason.KEY_FORMAT_TYPE_NOT_SUPPORTED);
        assertThatThrownBy(() -> client.get(id, KeyWrapType.NOT_WRAPPED.item())).hasMessageContaining("stored wrapped");
    }

    @Test
    void locatesAnObjectByItsDigest() {
        Ttlv group = Tag.OBJECT_GROUP.of("digests");
        List<Ttlv> ids = Stream.of(31, 33)
                .map(it -> client.register(Tag.SPLIT_KEY.of(block(KeyFormatType.RAW, bytes(it))), group))
                .toList();
        Ttlv digest = Tag.DIGEST.of(
                HashingAlgorithm.SHA_256.item(),
                Tag.DIGEST_VALUE.of(Sha256.newDigest().digest(bytes(31))));
        KmipClient user = KmipClient.of(FIXTURE, FIXTURE.application("guesser", "slot=0 keys=all allow=use"));

        assertThat(kmip.call(Operation.LOCATE, kmip.attributes(group, digest)).items())
                .containsExactly(ids.getFirst());
        assertThat(user.call(Operation.LOCATE, user.attributes(group, digest)).items())
                .isEmpty();
    }

    @Test
    void newObjectsTakeTheAttributesOfTemplatesExceptTheirNames() {
        Ttlv group = Tag.OBJECT_GROUP.of("shelf");
        Ttlv usual = template(
                name("usual"),
                group,
                CryptographicAlgorithm.AES.item(),
                Tag.CRYPTOGRAPHIC_LENGTH.of(128),
                Tag.CONTACT_INFORMATION.of("first"));
        Ttlv id = client.register(usual);
        client.register(
                template(Tag.CRYPTOGRAPHIC_LENGTH.of(192), Tag.CONTACT_INFORMATION.of("second")), name("later"));
        Ttlv own = Tag.CONTACT_INFORMATION.of("own");

        Ttlv key = createFrom(List.of(name("usual"), name("later"), KmipAttributes.named(own, 0)));

        assertThat(kmip.attributesOf(key).items())
                .contains(group, own, Tag.CRYPTOGRAPHIC_LENGTH.of(192))
                .doesNotContain(name("usual"));
        assertThat(kmip.call(
                                Operation.LOCATE,
                                KmipAttributes.named(name("usual"), 0),
                                KmipAttributes.named(ObjectType.TEMPLATE.item(), 0))
                        .items())
                .containsExactly(id);
        assertThat(client.get(id)).isEqualTo(usual);
        createFrom(Collections.nCopies(16, name("usual")));
        assertThatThrownBy(() -> createFrom(Collections.nCopies(17, name("usual"))))
                .hasMessageContaining("at most 16");
        kmip.call(Operation.DESTROY, id);
        assertThatThrownBy(() -> createFrom(List.of(name("usual")))).hasMessageContaining("no template");
    }

    @Test
    void anApplicationCannotUseTheTemplateOfAnother() {
        client.register(template(name("foreign"), CryptographicAlgorithm.AES.item()));
        KmipClient other = KmipClient.of(
                        FIXTURE, FIXTURE.application("other", "slot=0 owner=other allow=create,export"))
                .in(ProtocolVersion.V1_2);

        assertThat(other.refused(
                        Operation.CREATE, ObjectType.SYMMETRIC_KEY.item(), Tag.TEMPLATE_ATTRIBUTE.of(name("foreign"))))
                .isEqualTo(ResultReason.ITEM_NOT_FOUND);
    }

    @Test
    void eachVersionIsToldOfTheObjectTypesThatItKnows() {
        assertThat(kmip.in(ProtocolVersion.V1_0)
                        .call(Operation.QUERY, QueryFunction.QUERY_OBJECTS.item())
                        .items())
                .contains(ObjectType.TEMPLATE.item())
                .doesNotContain(ObjectType.PGP_KEY.item());
        assertThat(kmip.in(ProtocolVersion.V2_1)
                        .call(Operation.QUERY, QueryFunction.QUERY_OBJECTS.item())
                        .items())
                .contains(ObjectType.CERTIFICATE_REQUEST.item())
                .doesNotContain(ObjectType.TEMPLATE.item());
    }

    private static Ttlv template(Ttlv... attributes) {
        return Tag.TEMPLATE.of(KmipAttributes.write(ProtocolVersion.V1_0, List.of(attributes)));
    }

    private Ttlv createFrom(List<Ttlv> items) {
        return kmip.call(Operation.CREATE, ObjectType.SYMMETRIC_KEY.item(), Tag.TEMPLATE_ATTRIBUTE.of(items))
                .get(Tag.UNIQUE_IDENTIFIER);
    }
}
