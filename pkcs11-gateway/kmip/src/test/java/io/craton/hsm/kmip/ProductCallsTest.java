package io.craton.hsm.kmip;

import static io.craton.hsm.kmip.KmipClient.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.EncodingOption;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kmip.ttlv.value.WrappingMethod;
import io.craton.hsm.kms.KmsFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replays the calls that {@code docs/integrate/kmip-products.md} lists, with the profile and the rights of each product. */
class ProductCallsTest {

    private static final byte[] VALUE = "0123456789abcdef".repeat(2).getBytes(StandardCharsets.US_ASCII);
    private static final int EXPORT_USAGE = 0x40;
    private static final Ttlv POLICY = Tag.OPERATION_POLICY_NAME.of("default");

    /** Not started for a subclass that has a real node. */
    private static final class InMemory {
        static final KmsFixture FIXTURE = new KmsFixture();
    }

    @SuppressWarnings("NullAway.Init")
    private KmipClient client;

    private void connect(ClientProfile profile, ProtocolVersion version) {
        client = clientOf(profile, profile).in(version);
    }

    /** The application that is named after a profile, with its rights on the objects of {@code owner}. */
    KmipClient clientOf(ClientProfile profile, ClientProfile owner) {
        String grant = "slot=0 owner=" + owner.text() + " allow=" + String.join(",", Right.words(profile.rights()));
        return KmipClient.of(InMemory.FIXTURE, InMemory.FIXTURE.application(profile.text(), profile, grant));
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void theGuideListsEveryProfile(ClientProfile profile) throws IOException {
        assertThat(Files.readString(Repository.resolve("docs/integrate/kmip-products.md")))
                .contains("| `%s` | %s | %s |"
                        .formatted(
                                profile.text(), profile.rights().contains(Right.EXPORT) ? "yes" : "no", profile.key()));
    }

    @Test
    void otherClientsHaveNoQuirksAndSeeOnlyTheirOwnObjects() {
        Ttlv foreign = clientOf(ClientProfile.PYKMIP, ClientProfile.PYKMIP).createAes();
        connect(ClientProfile.KMIP, ProtocolVersion.V1_4);
        Ttlv id = client.createAes();

        assertThat(state(id)).isEqualTo(State.PRE_ACTIVE);
        client.call(Operation.ACTIVATE, id);
        assertThat(client.refused(Operation.DESTROY, id)).isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(locate()).containsExactly(id);
        assertThat(client.refused(Operation.GET, foreign)).isEqualTo(ResultReason.ITEM_NOT_FOUND);
    }

    @Test
    void scyllaFetchesAKeyByItsIdentifierWithHyphens() {
        connect(ClientProfile.KMIP, ProtocolVersion.V1_0);
        Ttlv id = client.createAes();
        Ttlv uuid = Tag.UNIQUE_IDENTIFIER.of(id.text().replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-"));

        assertThat(get(uuid)).isEqualTo(get(id));
        assertThat(state(uuid)).isEqualTo(State.PRE_ACTIVE);
        assertThat(clientOf(ClientProfile.PYKMIP, ClientProfile.PYKMIP).refused(Operation.GET, uuid))
                .isEqualTo(ResultReason.OBJECT_NOT_FOUND);
        client.call(Operation.DESTROY, id);
    }

    /** Rook states 256 bits for its keys of 1,024. */
    @Test
    void rookStoresAndFetchesALongDiskKey() {
        connect(ClientProfile.KMIP, ProtocolVersion.V1_4);
        assertThat(client.call(Operation.DISCOVER_VERSIONS, ProtocolVersion.V1_4.item())
                        .items())
                .containsExactly(ProtocolVersion.V1_4.item());
        byte[] value = "a disk key of 1,024 random bits ".repeat(4).getBytes(StandardCharsets.US_ASCII);
        Ttlv key = Tag.SYMMETRIC_KEY.of(Tag.KEY_BLOCK.of(
                KeyFormatType.OPAQUE.item(),
                Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(value)),
                CryptographicAlgorithm.AES.item(),
                Tag.CRYPTOGRAPHIC_LENGTH.of(256)));

        Ttlv id = register(ObjectType.SYMMETRIC_KEY, key, Tag.CRYPTOGRAPHIC_USAGE_MASK.of(EXPORT_USAGE));

        assertThat(client.call(Operation.GET, id).get(Tag.SYMMETRIC_KEY)).isEqualTo(key);
        client.call(Operation.DESTROY, id);
    }

    @Test
    void aStorageArrayRegistersWithATemplateAndFetchesInOneBatch() {
        connect(ClientProfile.KMIP, ProtocolVersion.V1_0);
        Ttlv system = new AttributeName(Tag.ATTRIBUTE, "x", "SystemID").with(Tag.ATTRIBUTE_VALUE.of("351538"));
        Ttlv template = register(
                ObjectType.TEMPLATE,
                Tag.TEMPLATE.of(KmipAttributes.write(client.version(), List.of(system, name("array")))));
        Ttlv secret = Tag.SECRET_DATA.of(
                SecretDataType.PASSWORD.item(), Tag.KEY_BLOCK.of(KeyFormatType.OPAQUE.item(), keyValue()));
        Ttlv id = client.call(
                        Operation.REGISTER,
                        ObjectType.SECRET_DATA.item(),
                        Tag.TEMPLATE_ATTRIBUTE.of(name("array")),
                        secret)
                .get(Tag.UNIQUE_IDENTIFIER);

        List<Ttlv> results = client.batch(
                List.of(),
                KmipClient.item(
                        Operation.QUERY,
                        Stream.of(1, 2, 3, 4)
                                .map(Tag.QUERY_FUNCTION::enumeration)
                                .toArray(Ttlv[]::new)),
                KmipClient.item(Operation.LOCATE, KmipAttributes.named(system, 0)),
                KmipClient.item(Operation.GET, KeyFormatType.OPAQUE.item()),
                KmipClient.item(Operation.GET_ATTRIBUTES, Tag.ATTRIBUTE_NAME.of("Initial Date")));

        assertThat(results).hasSize(4).noneMatch(it -> it.has(Tag.RESULT_REASON));
        assertThat(results.get(2).get(Tag.RESPONSE_PAYLOAD).items()).contains(id, secret);
        Stream.of(id, template).forEach(it -> client.call(Operation.DESTROY, it));
    }

    @Test
    void vastFetchesAKeyWrappedWithoutNamingAMode() {
        connect(ClientProfile.VAST, ProtocolVersion.V1_4);
        Ttlv wrapping = client.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        client.attributes(
                                CryptographicAlgorithm.AES.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                                mask(
                                        CryptographicUsageMask.ENCRYPT,
                                        CryptographicUsageMask.DECRYPT,
                                        CryptographicUsageMask.WRAP_KEY,
                                        CryptographicUsageMask.UNWRAP_KEY)))
                .get(Tag.UNIQUE_IDENTIFIER);
        Ttlv id = client.createAes();
        Stream.of(wrapping, id).forEach(it -> client.call(Operation.ACTIVATE, it));

        Ttlv wrapped = client.call(
                Operation.GET,
                id,
                Tag.KEY_WRAPPING_SPECIFICATION.of(
                        WrappingMethod.ENCRYPT.item(),
                        Tag.ENCRYPTION_KEY_INFORMATION.of(wrapping),
                        EncodingOption.NO_ENCODING.item()));

        assertThat(wrapped.get(Tag.SYMMETRIC_KEY)
                        .get(Tag.KEY_BLOCK)
                        .get(Tag.KEY_VALUE)
                        .bytes())
                .hasSize(40);
    }

    @Test
    void vsphereGetsAnActiveKeyWithOrWithoutActivate() {
        connect(ClientProfile.VSPHERE, ProtocolVersion.V1_1);
        Ttlv id = client.createAes();

        assertThat(get(id)).hasSize(32);
        assertThat(state(id)).isEqualTo(State.ACTIVE);
        client.call(
                Operation.ADD_ATTRIBUTE,
                id,
                Tag.ATTRIBUTE.of(Tag.ATTRIBUTE_NAME.of("x-Product"), Tag.ATTRIBUTE_VALUE.of("VMware vSphere")));
        client.call(Operation.ACTIVATE, id);
    }

    @Test
    void synologyStoresAndRenamesASecret() {
        connect(ClientProfile.SYNOLOGY, ProtocolVersion.V1_2);
        assertThat(client.call(Operation.DISCOVER_VERSIONS).items()).contains(ProtocolVersion.V1_2.item());
        Ttlv[] functions =
                Stream.of(1, 2, 3, 4, 5, 6).map(Tag.QUERY_FUNCTION::enumeration).toArray(Ttlv[]::new);
        assertThat(client.call(Operation.QUERY, functions).items()).contains(ObjectType.SECRET_DATA.item());
        assertThat(locate(name("nas-volume"))).isEmpty();

        Ttlv id = register(
                ObjectType.SECRET_DATA,
                Tag.SECRET_DATA.of(
                        SecretDataType.PASSWORD.item(), Tag.KEY_BLOCK.of(KeyFormatType.OPAQUE.item(), keyValue())),
                name("nas-new"),
                POLICY);
        client.call(Operation.ACTIVATE, id);
        client.call(Operation.MODIFY_ATTRIBUTE, id, KmipAttributes.named(name("nas-volume"), 0));

        assertThat(state(id)).isEqualTo(State.ACTIVE);
        assertThat(locate(name("nas-volume"))).containsExactly(id);
        assertThat(get(id)).isEqualTo(VALUE);
        revokeAndDestroy(id);
        assertThat(locate(name("nas-volume"))).isEmpty();
    }

    @Test
    void veeamFetchesAndDestroysBothKeysOfAnActivePair() {
        connect(ClientProfile.VEEAM, ProtocolVersion.V1_4);
        assertThat(locate()).isEmpty();
        List<Ttlv> pair = activeRsaPair();

        assertThat(pair).allSatisfy(id -> assertThat(get(id)).hasSizeGreaterThan(256));
        pair.forEach(id -> client.call(Operation.DESTROY, id));
        assertThat(locate()).isEmpty();
    }

    @Test
    void vastNamesAKeyAfterItsCreationAndReplacesIt() {
        connect(ClientProfile.VAST, ProtocolVersion.V1_4);
        client.call(Operation.DISCOVER_VERSIONS);
        Ttlv name = name("VAST_EKM_KEY_2_7f1c0a52-63d4-4b8e-9a11-5e0c2b7d9f34_0");
        Ttlv id = client.createAes();
        Stream.of(name, Tag.OBJECT_GROUP.of("vast"), POLICY)
                .forEach(it -> client.call(Operation.ADD_ATTRIBUTE, id, KmipAttributes.named(it, 0)));
        client.call(Operation.ACTIVATE, id);

        assertThat(locate(name)).containsExactly(id);
        assertThat(state(id)).isEqualTo(State.ACTIVE);
        assertThat(attribute(id, "Activation Date").time()).isAfter(Instant.EPOCH);
        Ttlv next = client.call(Operation.REKEY, id).get(Tag.UNIQUE_IDENTIFIER);
        assertThat(get(next)).hasSize(32).isNotEqualTo(get(id));
        revokeAndDestroy(id);
        assertThat(locate(name)).containsExactly(next);
    }

    @ParameterizedTest
    @EnumSource(names = {"V1_0", "V1_4"})
    void fortiGateLocatesWithATemplate(ProtocolVersion version) {
        connect(ClientProfile.FORTIGATE, version);
        Ttlv id = client.createAes(name("tunnel"));
        client.createAes();

        assertThat(client.call(Operation.LOCATE, client.attributes(name("tunnel")))
                        .all(Tag.UNIQUE_IDENTIFIER))
                .containsExactly(id);
        client.call(Operation.ACTIVATE, id);
        assertThat(get(id)).hasSize(32);
        client.call(Operation.DESTROY, id);
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "PERCONA"})
    void aDatabaseFindsItsMasterKeysAgain(ClientProfile profile) {
        connect(profile, profile == ClientProfile.MYSQL ? ProtocolVersion.V1_1 : ProtocolVersion.V1_4);
        Ttlv name = name(profile.text() + "-master");
        Ttlv key = Tag.SYMMETRIC_KEY.of(Tag.KEY_BLOCK.of(
                KeyFormatType.RAW.item(),
                keyValue(),
                CryptographicAlgorithm.AES.item(),
                Tag.CRYPTOGRAPHIC_LENGTH.of(256)));
        Ttlv registered = register(
                ObjectType.SYMMETRIC_KEY,
                key,
                name,
                mask(CryptographicUsageMask.ENCRYPT, CryptographicUsageMask.DECRYPT));
        Ttlv created = client.createAes();

        assertThat(locate(name)).containsExactly(registered);
        assertThat(get(registered)).isEqualTo(VALUE);
        Stream.of(registered, created).forEach(id -> client.call(Operation.ACTIVATE, id));
        assertThat(locate(ObjectType.SYMMETRIC_KEY.item(), State.ACTIVE.item()))
                .containsExactlyInAnyOrder(registered, created);
        assertThat(get(created)).hasSize(32);
    }

    @Test
    void edbEncryptsWithAKeyThatItCannotFetch() {
        connect(ClientProfile.EDB, ProtocolVersion.V2_1);
        Ttlv id = client.createAes();
        client.call(Operation.ACTIVATE, id);

        assertRoundTrip(
                id,
                id,
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                        BlockCipherMode.CBC.item(), PaddingMethod.PKCS5.item(), CryptographicAlgorithm.AES.item()),
                Tag.IV_COUNTER_NONCE.of(new byte[16]));
        assertThat(client.refused(Operation.GET, id))
                .isIn(ResultReason.PERMISSION_DENIED, ResultReason.NOT_EXTRACTABLE, ResultReason.SENSITIVE);
    }

    @ParameterizedTest
    @EnumSource(names = {"V1_2", "V1_4"})
    void openBaoSealsWithKeysOfSomeoneElse(ProtocolVersion version) {
        connect(ClientProfile.MONGODB_DELEGATED, version);
        Ttlv aes = client.createAes();
        client.call(Operation.ACTIVATE, aes);
        List<Ttlv> rsa = activeRsaPair();
        client =
                clientOf(ClientProfile.OPENBAO, ClientProfile.MONGODB_DELEGATED).in(version);

        assertRoundTrip(
                aes,
                aes,
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                        BlockCipherMode.GCM.item(), CryptographicAlgorithm.AES.item(), Tag.TAG_LENGTH.of(16)),
                Tag.IV_COUNTER_NONCE.of(new byte[12]));
        assertRoundTrip(
                rsa.getLast(),
                rsa.getFirst(),
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                        PaddingMethod.OAEP.item(), HashingAlgorithm.SHA_256.item(), CryptographicAlgorithm.RSA.item()));
        assertThat(client.refused(Operation.GET, aes))
                .isIn(ResultReason.PERMISSION_DENIED, ResultReason.NOT_EXTRACTABLE);
    }

    private void assertRoundTrip(Ttlv encrypting, Ttlv decrypting, Ttlv... options) {
        Ttlv sealed = client.call(
                Operation.ENCRYPT,
                Stream.concat(Stream.of(encrypting, Tag.DATA.of(VALUE)), Stream.of(options))
                        .toArray(Ttlv[]::new));
        Ttlv[] request = Stream.of(
                        List.of(decrypting, sealed.get(Tag.DATA)),
                        List.of(options),
                        sealed.all(Tag.AUTHENTICATED_ENCRYPTION_TAG))
                .flatMap(List::stream)
                .toArray(Ttlv[]::new);
        assertThat(sealed.get(Tag.DATA).bytes()).isNotEqualTo(VALUE);
        assertThat(client.call(Operation.DECRYPT, request).get(Tag.DATA).bytes())
                .isEqualTo(VALUE);
    }

    /** The private key comes first. */
    private List<Ttlv> activeRsaPair() {
        Ttlv pair = client.call(
                Operation.CREATE_KEY_PAIR,
                group(Tag.COMMON_ATTRIBUTES, CryptographicAlgorithm.RSA.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(2048)),
                group(Tag.PRIVATE_KEY_ATTRIBUTES, mask(CryptographicUsageMask.DECRYPT)),
                group(Tag.PUBLIC_KEY_ATTRIBUTES, mask(CryptographicUsageMask.ENCRYPT)));
        List<Ttlv> ids = Stream.of(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER, Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER)
                .map(it -> pair.get(it).under(Tag.UNIQUE_IDENTIFIER))
                .toList();
        ids.forEach(id -> client.call(Operation.ACTIVATE, id));
        return ids;
    }

    private Ttlv group(Tag tag, Ttlv... attributes) {
        return client.group(tag, attributes);
    }

    private static Ttlv mask(CryptographicUsageMask... usages) {
        return Tag.CRYPTOGRAPHIC_USAGE_MASK.of(MaskBit.mask(usages));
    }

    private static Ttlv keyValue() {
        return Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(VALUE));
    }

    private Ttlv register(ObjectType type, Ttlv object, Ttlv... attributes) {
        return client.call(Operation.REGISTER, type.item(), client.attributes(attributes), object)
                .get(Tag.UNIQUE_IDENTIFIER);
    }

    private List<Ttlv> locate(Ttlv... attributes) {
        return client.call(
                        Operation.LOCATE,
                        KmipAttributes.write(client.version(), List.of(attributes))
                                .toArray(Ttlv[]::new))
                .all(Tag.UNIQUE_IDENTIFIER);
    }

    private byte[] get(Ttlv id) {
        Ttlv value = client.call(Operation.GET, id)
                .items()
                .getLast()
                .get(Tag.KEY_BLOCK)
                .get(Tag.KEY_VALUE);
        assertThat(value.items())
                .as("Veeam accepts no attributes in a key value")
                .hasSize(1);
        return value.get(Tag.KEY_MATERIAL).bytes();
    }

    private Ttlv attribute(Ttlv id, String name) {
        return KmipAttributes.read(client.call(Operation.GET_ATTRIBUTES, id, Tag.ATTRIBUTE_NAME.of(name)))
                .getFirst();
    }

    private State state(Ttlv id) {
        return attribute(id, "State").as(State.class);
    }

    private void revokeAndDestroy(Ttlv id) {
        client.call(Operation.REVOKE, id, Tag.REVOCATION_REASON.of(RevocationReasonCode.CESSATION_OF_OPERATION.item()));
        client.call(Operation.DESTROY, id);
    }
}
