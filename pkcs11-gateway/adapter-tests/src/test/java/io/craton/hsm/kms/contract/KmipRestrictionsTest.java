package io.craton.hsm.kms.contract;

import static io.craton.hsm.kmip.KmipClient.name;
import static io.craton.hsm.kms.contract.KmipContractTest.DATA;
import static io.craton.hsm.kms.contract.KmipContractTest.GCM;
import static io.craton.hsm.kms.contract.KmipContractTest.NONCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kmip.ttlv.value.UsageLimitsUnit;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What KMIP restricts binds every interface, and KMIP shows what the others have restricted. */
class KmipRestrictionsTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final Ttlv ACTIVE = Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60));
    private static final List<Protocol> WITH_SECRETS =
            List.of(Protocol.GRPC, Protocol.REST, Protocol.VAULT, Protocol.AZURE);

    private final KmipClient owner = KmipClient.of(FIXTURE);
    private final KeyService keys = FIXTURE.keys();
    private final String label = "key-" + UUID.randomUUID();

    private static Ttlv limit(long total, UsageLimitsUnit unit) {
        return Tag.USAGE_LIMITS.of(Tag.USAGE_LIMITS_TOTAL.longInteger(total), unit.item());
    }

    private static Ttlv count(long units) {
        return Tag.USAGE_LIMITS_COUNT.longInteger(units);
    }

    private static Ttlv mask(CryptographicUsageMask... bits) {
        return Tag.CRYPTOGRAPHIC_USAGE_MASK.of(MaskBit.mask(bits));
    }

    private static ProtocolClient client(Protocol protocol) {
        return protocol.client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN);
    }

    private Status encrypt(Protocol protocol, int bytes) {
        return client(protocol).encrypt(label, new byte[bytes], new byte[0]).status();
    }

    private long left(Ttlv id) {
        return owner.attributesOf(id)
                .get(Tag.USAGE_LIMITS)
                .get(Tag.USAGE_LIMITS_COUNT)
                .longInteger();
    }

    private TokenObject object() {
        return keys.object(key().selected());
    }

    private void setByOperator(LimitedOperation operation, long total) {
        Optional<Long> same = Optional.empty();
        FIXTURE.operatorKeys()
                .limits()
                .apply(object(), new LimitChange.SetLimits(operation, Optional.of(total), same, same, same));
    }

    private void setByPkcs11(AttributeType flag, boolean value) {
        ObjectHandle handle = object().handle();
        keys.token()
                .inSession(session -> new HsmRequest.SetAttributes(
                        session,
                        handle,
                        Template.of(Attributes.builder().put(flag, value).build())));
    }

    private Ttlv located() {
        return owner.call(Operation.LOCATE, owner.attributes(name(label))).get(Tag.UNIQUE_IDENTIFIER);
    }

    private Ttlv[] derivationFrom(Ttlv base) {
        return new Ttlv[] {
            ObjectType.SECRET_DATA.item(),
            base,
            DerivationMethod.HMAC.item(),
            Tag.DERIVATION_PARAMETERS.of(
                    Tag.CRYPTOGRAPHIC_PARAMETERS.of(HashingAlgorithm.SHA_256.item()),
                    Tag.DERIVATION_DATA.of(new byte[8])),
            owner.attributes(Tag.CRYPTOGRAPHIC_LENGTH.of(128))
        };
    }

    private Ttlv create(ObjectType type, Ttlv... attributes) {
        Stream<Ttlv> usual =
                Stream.of(name(label), ACTIVE, CryptographicAlgorithm.AES.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(256));
        return owner.call(
                        Operation.CREATE,
                        type.item(),
                        owner.attributes(
                                Stream.concat(usual, Stream.of(attributes)).toArray(Ttlv[]::new)))
                .get(Tag.UNIQUE_IDENTIFIER);
    }

    @Test
    void countsEveryInterfaceAndAllocationAgainstOneLimitAndStillDecrypts() {
        Ttlv id = owner.createAes(name(label), ACTIVE, limit(Protocol.values().length + 4, UsageLimitsUnit.OBJECT));
        String ciphertext =
                client(Protocol.VAULT).encrypt(label, new byte[1], new byte[0]).value();
        owner.call(Operation.ENCRYPT, id, GCM, DATA, NONCE);
        owner.call(Operation.GET_USAGE_ALLOCATION, id, count(2));

        assertThat(left(id)).isEqualTo(Protocol.values().length);
        assertThat(Protocol.values()).extracting(it -> encrypt(it, 16)).containsOnly(Status.DONE);
        assertThat(Protocol.values()).extracting(it -> encrypt(it, 16)).containsOnly(Status.REFUSED);
        assertThat(owner.refused(Operation.ENCRYPT, id, GCM, DATA, NONCE)).isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(owner.refused(Operation.GET_USAGE_ALLOCATION, id, count(1)))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        client(Protocol.VAULT).decrypt(label, ciphertext, new byte[0]).value();
        owner.call(Operation.GET, id);
    }

    @Test
    void countsBytesThroughOtherInterfaces() {
        Ttlv id = owner.createAes(name(label), ACTIVE, limit(100, UsageLimitsUnit.BYTE));

        assertThat(List.of(60, 41, 40, 1))
                .map(it -> encrypt(Protocol.VAULT, it))
                .containsExactly(Status.DONE, Status.REFUSED, Status.DONE, Status.REFUSED);
        assertThat(left(id)).isZero();
    }

    @Test
    void letsOnlyOperatorsLoosenALimit() {
        Ttlv id = owner.createAes(name(label), ACTIVE);
        setByOperator(LimitedOperation.PROTECT, 5);
        Ttlv looser = limit(6, UsageLimitsUnit.OBJECT);

        assertThat(List.of(
                        owner.refused(Operation.SET_ATTRIBUTE, id, Tag.NEW_ATTRIBUTE.of(looser)),
                        owner.refused(
                                Operation.DELETE_ATTRIBUTE,
                                id,
                                AttributeName.of(looser).write(ProtocolVersion.V2_1)),
                        owner.refused(Operation.REKEY, id, owner.attributes(looser))))
                .containsOnly(ResultReason.ATTRIBUTE_READ_ONLY);
        owner.call(Operation.SET_ATTRIBUTE, id, Tag.NEW_ATTRIBUTE.of(limit(3, UsageLimitsUnit.OBJECT)));
        assertThat(left(id)).isEqualTo(3);
        setByOperator(LimitedOperation.PROTECT, 9);
        assertThat(left(owner.call(Operation.REKEY, id).get(Tag.UNIQUE_IDENTIFIER)))
                .isEqualTo(9);
    }

    @Test
    void showsALimitOnOneOperationWhichKeepsTheKeyInTheToken() {
        Ttlv id = owner.createAes(name(label), ACTIVE);
        setByOperator(LimitedOperation.ENCRYPT, 5);
        encrypt(Protocol.REST, 16);

        assertThat(left(id)).isEqualTo(4);
        assertThat(owner.refused(Operation.GET, id)).isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void allocatesOnlyForACallerThatCouldUseUpTheLimit() {
        Ttlv id = owner.createAes(name(label), ACTIVE, limit(5, UsageLimitsUnit.OBJECT));
        KmipClient reader = KmipClient.of(
                FIXTURE, FIXTURE.application("reader", "slot=0 label=" + label + " allow=decrypt,sign,export"));
        KmipClient writer = KmipClient.of(
                FIXTURE, FIXTURE.application("writer", "slot=0 label=" + label + " allow=encrypt,export"));

        assertThat(reader.refused(Operation.GET_USAGE_ALLOCATION, id, count(1)))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        writer.call(Operation.GET_USAGE_ALLOCATION, id, count(1));
        assertThat(left(id)).isEqualTo(4);
    }

    @Test
    void countsADerivationThatATemporaryCopyComputes() {
        Ttlv id = create(
                ObjectType.SYMMETRIC_KEY, mask(CryptographicUsageMask.DERIVE_KEY), limit(1, UsageLimitsUnit.OBJECT));
        owner.call(Operation.DERIVE_KEY, derivationFrom(id));

        assertThat(owner.refused(Operation.DERIVE_KEY, derivationFrom(id))).isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    private void exportAndImport(Ttlv id) {
        List<Ttlv> exported = new ArrayList<>(owner.call(Operation.EXPORT, id).items());
        exported.add(Tag.REPLACE_EXISTING.of(true));
        owner.call(Operation.IMPORT, exported.toArray(Ttlv[]::new));
    }

    @Test
    void importsWhatIsLeftOfALimit() {
        Ttlv id = owner.createAes(name(label), ACTIVE, limit(5, UsageLimitsUnit.OBJECT));
        encrypt(Protocol.VAULT, 16);
        exportAndImport(id);

        assertThat(owner.attributesOf(id).get(Tag.USAGE_LIMITS).items())
                .contains(Tag.USAGE_LIMITS_TOTAL.longInteger(5), count(4));
        owner.call(Operation.SET_ATTRIBUTE, id, Tag.NEW_ATTRIBUTE.of(limit(3, UsageLimitsUnit.OBJECT)));
        assertThat(left(id)).isEqualTo(2);
    }

    @Test
    void importsTheExpiryAndTheDeletionProtectionOfASecret() {
        Ttlv id = create(ObjectType.SECRET_DATA);
        long expiry = inDays(-1).toEpochMilli();
        keys.edit(key(), List.of(new KeyEdit.Expires(expiry), new KeyEdit.DeletionProtection(true)));
        Ttlv[] exported = owner.call(Operation.EXPORT, id).items().toArray(Ttlv[]::new);
        keys.edit(key(), List.of(new KeyEdit.DeletionProtection(false)));
        keys.destroyObjects(List.of(object()));

        owner.call(Operation.IMPORT, exported);

        assertThat(key().current().status().validity().constraints().expiresMillis())
                .isEqualTo(expiry);
        assertThat(key().constraints().isDeletionProtected()).isTrue();
        assertThat(owner.attributesOf(id).items()).contains(State.ACTIVE.item());
        owner.call(Operation.GET, id);
    }

    private Key key() {
        return keys.lookUp(KeySelector.secret(label)).orElseGet(() -> keys.find(KeySelector.name(label)));
    }

    private static Instant inDays(int days) {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(days));
    }

    @Test
    void stopsProtectingEverywhereAtTheProtectStopDate() {
        Ttlv id = owner.createAes(name(label), ACTIVE, Tag.PROTECT_STOP_DATE.of(inDays(1)));
        String ciphertext =
                client(Protocol.VAULT).encrypt(label, new byte[1], new byte[0]).value();
        assertThat(key().current().status().validity().constraints().expiresMillis())
                .isNotEqualTo(VersionConstraints.NEVER);

        owner.call(Operation.SET_ATTRIBUTE, id, Tag.NEW_ATTRIBUTE.of(Tag.PROTECT_STOP_DATE.of(inDays(-1))));

        assertThat(Protocol.values()).extracting(it -> encrypt(it, 16)).doesNotContain(Status.DONE);
        assertThat(owner.refused(Operation.ENCRYPT, id, GCM, DATA, NONCE))
                .isEqualTo(ResultReason.WRONG_KEY_LIFECYCLE_STATE);
        client(Protocol.VAULT).decrypt(label, ciphertext, new byte[0]).value();
        owner.call(Operation.GET, id);
    }

    @Test
    void anExpiredKeyCanStillBeExtendedAfterAnImport() {
        Ttlv id = owner.createAes(name(label), ACTIVE, Tag.PROTECT_STOP_DATE.of(inDays(-1)));

        exportAndImport(id);

        assertThat(encrypt(Protocol.VAULT, 16)).isNotEqualTo(Status.DONE);
        keys.edit(key(), List.of(new KeyEdit.Expires(inDays(1).toEpochMilli())));
        assertThat(encrypt(Protocol.VAULT, 16)).isEqualTo(Status.DONE);
    }

    @Test
    void decryptsNowhereBeforeTheProcessStartDate() {
        owner.createAes(name(label), ACTIVE, Tag.PROCESS_START_DATE.of(inDays(1)));

        assertThat(Protocol.values())
                .extracting(KmipRestrictionsTest::client)
                .extracting(it -> it.decrypt(
                                label,
                                it.encrypt(label, new byte[1], new byte[0]).value(),
                                new byte[0])
                        .status())
                .doesNotContain(Status.DONE);
    }

    @Test
    void showsTheConstraintsOfOtherInterfacesAndImportsThem() {
        Ttlv id = owner.createAes(name(label), ACTIVE);
        Instant start = inDays(1);
        Instant end = inDays(2);
        keys.edit(
                key(),
                List.of(
                        new KeyEdit.NotBefore(start.toEpochMilli()),
                        new KeyEdit.Expires(end.toEpochMilli()),
                        new KeyEdit.PermittedOperations(List.of(io.craton.hsm.core.mechanism.Operation.ENCRYPT))));
        Ttlv[] shown = {Tag.PROTECT_STOP_DATE.of(end), mask(CryptographicUsageMask.ENCRYPT)};
        assertThat(owner.attributesOf(id).items()).contains(shown);

        exportAndImport(id);

        assertThat(owner.attributesOf(id).items()).contains(shown).contains(Tag.ACTIVATION_DATE.of(start));
        assertThat(owner.refused(Operation.ENCRYPT, id, GCM, DATA, NONCE))
                .isEqualTo(ResultReason.WRONG_KEY_LIFECYCLE_STATE);
    }

    @Test
    void neitherAllocatesNorDerivesThroughACopyWithAnExpiredKey() {
        Ttlv id = create(
                ObjectType.SYMMETRIC_KEY, mask(CryptographicUsageMask.DERIVE_KEY), limit(5, UsageLimitsUnit.OBJECT));
        keys.edit(key(), List.of(new KeyEdit.Expires(0)));

        assertThat(List.of(
                        owner.refused(Operation.DERIVE_KEY, derivationFrom(id)),
                        owner.refused(Operation.GET_USAGE_ALLOCATION, id, count(1))))
                .containsOnly(ResultReason.WRONG_KEY_LIFECYCLE_STATE);
    }

    @Test
    void keepsAProtectedKeyThatAnImportWouldReplace() {
        Ttlv id = owner.createAes(name(label), ACTIVE);
        keys.edit(key(), List.of(new KeyEdit.DeletionProtection(true)));

        assertThatThrownBy(() -> exportAndImport(id)).isInstanceOf(KmipError.class);
        assertThat(owner.call(Operation.LOCATE, owner.attributes(id)).items()).hasSize(1);
    }

    private int backupStatus() {
        return FIXTURE.send(KmsFixture.request(
                        "GET",
                        "/v1/" + KmsFixture.TOKEN + "/backup/" + label,
                        Map.of("x-vault-token", KmsFixture.OWNER),
                        new byte[0]))
                .status();
    }

    @Test
    void writesNoTransitBackupThatWouldLoseADateOrALimit() {
        owner.createAes(name(label), ACTIVE);
        keys.edit(
                key(),
                List.of(
                        new KeyEdit.PlaintextBackup(true),
                        new KeyEdit.Expires(inDays(1).toEpochMilli())));
        assertThat(backupStatus()).isEqualTo(400);

        keys.edit(key(), List.of(new KeyEdit.Expires(VersionConstraints.NEVER)));
        assertThat(backupStatus()).isEqualTo(200);

        setByOperator(LimitedOperation.PROTECT, 5);
        assertThat(backupStatus()).isEqualTo(400);
    }

    @Test
    void showsUsagesThatPkcs11HasChanged() {
        Ttlv id = owner.createAes(name(label), ACTIVE);
        setByPkcs11(AttributeType.ENCRYPT, false);

        assertThat(owner.attributesOf(id).items()).contains(mask(CryptographicUsageMask.DECRYPT));
        assertThat(owner.refused(Operation.ENCRYPT, id, GCM, DATA, NONCE))
                .isEqualTo(ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK);
    }

    @Test
    void derivesFromASecretOnlyIfItsMaskSaysSo() {
        Ttlv id = create(ObjectType.SECRET_DATA, mask(CryptographicUsageMask.VERIFY));

        assertThat(owner.refused(Operation.DERIVE_KEY, derivationFrom(id)))
                .isEqualTo(ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withholdsASecretFromEveryInterfaceForGood(boolean isSensitive) {
        client(Protocol.REST).putSecret(label, "password", 0).value();
        Ttlv id = located();
        ObjectHandle handle = object().handle();
        Template guess = Template.of(Attributes.builder()
                .put(AttributeType.LABEL, Octets.utf8(label))
                .put(AttributeType.VALUE, Octets.utf8("password"))
                .build());
        Supplier<List<ObjectHandle>> found = () -> keys.token()
                .inSession(session -> new HsmRequest.FindObjects(session, guess, FoundObjects.START, 9))
                .handles();
        assertThat(WITH_SECRETS).map(it -> client(it).getSecret(label).status()).containsOnly(Status.DONE);
        assertThat(found.get()).containsExactly(handle);

        owner.call(
                Operation.SET_ATTRIBUTE,
                id,
                Tag.NEW_ATTRIBUTE.of(isSensitive ? Tag.SENSITIVE.of(true) : Tag.EXTRACTABLE.of(false)));

        assertThat(WITH_SECRETS).map(it -> client(it).getSecret(label).status()).doesNotContain(Status.DONE);
        assertThat(owner.refused(Operation.GET, id))
                .isEqualTo(isSensitive ? ResultReason.SENSITIVE : ResultReason.NOT_EXTRACTABLE);
        assertThat(keys.object(handle).attributes().has(AttributeType.VALUE)).isFalse();
        ObjectHandle copy = keys.token()
                .inSession(session -> new HsmRequest.CopyObject(
                        session,
                        handle,
                        Template.of(Attributes.builder()
                                .put(AttributeType.TOKEN, false)
                                .build())));
        assertThat(List.of(handle, copy))
                .map(it -> keys.token().auditedValue(it, AttributeType.VALUE))
                .hasOnlyElementsOfType(AttributeAnswer.Sensitive.class);
        assertThat(found.get()).isEmpty();
        assertThatThrownBy(() ->
                        setByPkcs11(isSensitive ? AttributeType.SENSITIVE : AttributeType.EXTRACTABLE, !isSensitive))
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.fault()).contains(Fault.ATTRIBUTE_READ_ONLY));
    }

    @Test
    void withholdsASecretThatWasCreatedUnextractable() {
        create(ObjectType.SECRET_DATA, Tag.EXTRACTABLE.of(false));

        assertThat(client(Protocol.REST).getSecret(label).wire()).contains("not extractable");
    }

    @Test
    void protectsOnlyThePrivateKeyOfAPair() {
        Ttlv pair = owner.call(
                Operation.CREATE_KEY_PAIR,
                Tag.COMMON_ATTRIBUTES.of(
                        CryptographicAlgorithm.EC.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(256), Tag.EXTRACTABLE.of(false)));
        Ttlv publicKey = pair.get(Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER).under(Tag.UNIQUE_IDENTIFIER);

        assertThat(owner.refused(
                        Operation.GET,
                        pair.get(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER).under(Tag.UNIQUE_IDENTIFIER)))
                .isEqualTo(ResultReason.NOT_EXTRACTABLE);
        owner.call(Operation.GET, publicKey);
        assertThat(owner.refused(Operation.SET_ATTRIBUTE, publicKey, Tag.NEW_ATTRIBUTE.of(Tag.EXTRACTABLE.of(false))))
                .isEqualTo(ResultReason.INVALID_FIELD);
    }
}
