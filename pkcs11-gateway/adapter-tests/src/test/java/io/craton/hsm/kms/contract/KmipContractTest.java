package io.craton.hsm.kms.contract;

import static io.craton.hsm.kmip.KmipClient.item;
import static io.craton.hsm.kmip.KmipClient.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kms.KmsFixture;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of {@link AdapterContractTest} that fit KMIP. It has no {@link ProtocolClient}, because its clients name one
 * version of a key, choose their own nonces, and get ciphertexts without a header.
 */
class KmipContractTest {
    static final Ttlv DATA = Tag.DATA.of(new byte[16]);
    static final Ttlv GCM = Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.GCM.item(), Tag.TAG_LENGTH.of(16));
    static final Ttlv NONCE = Tag.IV_COUNTER_NONCE.of(new byte[12]);
    private static final Ttlv REASON = Tag.REVOCATION_REASON.of(RevocationReasonCode.UNSPECIFIED.item());

    /** Initialised on first use. A subclass that runs earlier in the same JVM replaces the token of the shared node. */
    private static final class Software {
        static final KmsFixture FIXTURE = new KmsFixture();
    }

    private final KmsFixture fixture = fixture();
    final KmipClient owner = KmipClient.of(fixture);
    private final String label = "key-" + UUID.randomUUID();
    final Ttlv id =
            owner.createAes(name(label), Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60)));

    KmsFixture fixture() {
        return Software.FIXTURE;
    }

    private Key key() {
        return fixture.keys().find(KeySelector.name(label));
    }

    private List<Ttlv> tryEverything(KmipClient client) {
        Ttlv comment = Tag.NEW_ATTRIBUTE.of(Tag.COMMENT.of("mine"));
        Stream<Ttlv> plain = Stream.of(
                        Operation.GET,
                        Operation.EXPORT,
                        Operation.GET_ATTRIBUTES,
                        Operation.GET_ATTRIBUTE_LIST,
                        Operation.CHECK,
                        Operation.ACTIVATE,
                        Operation.REKEY,
                        Operation.ARCHIVE,
                        Operation.RECOVER,
                        Operation.DESTROY)
                .map(it -> item(it, id));
        Stream<Ttlv> others = Stream.of(
                item(Operation.ENCRYPT, id, GCM, DATA, NONCE),
                item(Operation.MAC, id, DATA),
                item(Operation.SET_ATTRIBUTE, id, comment),
                item(Operation.REVOKE, id, REASON),
                item(Operation.CREATE, client.aes(name(label))),
                item(Operation.LOCATE, client.attributes(name(label))));
        return client.batch(
                List.of(BatchErrorContinuationOption.CONTINUE.item()),
                Stream.concat(plain, others).toArray(Ttlv[]::new));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, VersionedSecrets.MAX_BYTES})
    void storesEmptyAndLargeSecrets(int bytes) {
        Ttlv value = Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(new byte[bytes]));
        Ttlv object = Tag.SECRET_DATA.of(
                SecretDataType.PASSWORD.item(), Tag.KEY_BLOCK.of(KeyFormatType.OPAQUE.item(), value));
        Ttlv stored = owner.call(Operation.REGISTER, ObjectType.SECRET_DATA.item(), owner.attributes(), object)
                .get(Tag.UNIQUE_IDENTIFIER);

        assertThat(owner.call(Operation.GET, stored).get(Tag.SECRET_DATA).equals(object))
                .isTrue();
    }

    @Test
    void locatesAKeyBeforeALaterSecretWithItsName() {
        fixture.keys().secrets().create(label, Octets.EMPTY);

        assertThat(owner.call(Operation.LOCATE, owner.attributes(name(label))).all(Tag.UNIQUE_IDENTIFIER))
                .hasSize(2)
                .startsWith(id);
    }

    @Test
    void deniesEverythingWithoutAValidCredential() {
        assertThat(tryEverything(KmipClient.of(fixture, "guessed")))
                .map(it -> it.get(ResultReason.class))
                .containsOnly(ResultReason.AUTHENTICATION_NOT_SUCCESSFUL);
    }

    @Test
    void answersAlikeWhetherOrNotAnUngrantedKeyExists() {
        KmipClient shop = KmipClient.of(
                fixture,
                fixture.application("shop", "slot=0 label=\"shop-*\" allow=use,export,create,destroy,lifecycle"));
        List<Ttlv> whilePresent = tryEverything(shop);

        owner.call(Operation.REVOKE, id, REASON);
        owner.call(Operation.DESTROY, id);

        assertThat(tryEverything(shop)).isEqualTo(whilePresent);
        assertThat(whilePresent.subList(0, whilePresent.size() - 1)).allMatch(it -> it.has(Tag.RESULT_REASON));
    }

    @Test
    void answersAlikeWhetherOrNotAnUngrantedTokenExists() {
        KmipClient client = KmipClient.of(fixture, KmsFixture.OWNER, "/kmip/payroll");
        List<Ttlv> whileMissing = tryEverything(client);

        fixture.addUnattendedToken(1, "payroll");

        assertThat(tryEverything(client))
                .isEqualTo(whileMissing)
                .map(it -> it.get(ResultReason.class))
                .containsOnly(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void namesTheMissingRightAndChangesNothing() {
        KmipClient sender =
                KmipClient.of(fixture, fixture.application("sender", "slot=0 keys=all allow=encrypt,decrypt"));
        Ttlv before = owner.attributesOf(id);

        assertThat(tryEverything(sender))
                .filteredOn(it -> !it.has(Tag.RESULT_REASON))
                .map(it -> it.get(Operation.class))
                .contains(Operation.ENCRYPT)
                .isSubsetOf(
                        Operation.ENCRYPT,
                        Operation.GET_ATTRIBUTES,
                        Operation.GET_ATTRIBUTE_LIST,
                        Operation.CHECK,
                        Operation.LOCATE,
                        Operation.RECOVER,
                        Operation.ACTIVATE);
        assertThatThrownBy(() -> sender.call(Operation.GET, id)).hasMessageContaining("export");
        assertThatThrownBy(() -> sender.call(Operation.REKEY, id)).hasMessageContaining("lifecycle");
        assertThatThrownBy(sender::createAes).hasMessageContaining("create");
        assertThat(owner.attributesOf(id)).isEqualTo(before);
    }

    @Test
    void keepsTheFirstKeyIfACreationOrRotationIsRepeated() {
        Ttlv value = owner.call(Operation.GET, id);

        assertThat(owner.refused(Operation.CREATE, owner.aes(name(label))))
                .isEqualTo(ResultReason.NON_UNIQUE_NAME_ATTRIBUTE);
        owner.batch(List.of(), item(Operation.REKEY, id), item(Operation.REKEY, id));

        assertThat(key().versions()).hasSize(2);
        assertThat(owner.call(Operation.GET, id)).isEqualTo(value);
    }

    @Test
    void obeysTheStateOfAKeyAtOnce() {
        owner.call(Operation.ENCRYPT, id, GCM, DATA, NONCE);
        owner.call(Operation.GET, id);

        fixture.operatorKeys().states().set(key(), KeyState.SUSPENDED, "test");

        assertThatThrownBy(() -> owner.call(Operation.ENCRYPT, id, GCM, DATA, NONCE))
                .isInstanceOf(KmipError.class);
        assertThatThrownBy(() -> owner.call(Operation.GET, id)).isInstanceOf(KmipError.class);
    }

    @Test
    void sharesOneLimitWithTheOtherProtocols() {
        Optional<Long> none = Optional.empty();
        KeyService keys = fixture.keys();
        keys.limits()
                .apply(
                        keys.object(key().selected()),
                        new LimitChange.SetLimits(LimitedOperation.ENCRYPT, Optional.of(2L), none, none, none));

        owner.call(Operation.ENCRYPT, id, GCM, DATA, NONCE);
        ProtocolClient.Protocol.REST
                .client(fixture, KmsFixture.OWNER, KmsFixture.TOKEN)
                .encrypt(label, new byte[1], new byte[0])
                .value();

        assertThatThrownBy(() -> owner.call(Operation.ENCRYPT, id, GCM, DATA, NONCE))
                .hasMessageContaining("limit");
    }

    @Test
    void noInterfaceComputesWithAKeyThatIsOnlyStored() {
        String xts = label + "-xts";
        Ttlv first = owner.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        owner.attributes(
                                name(xts),
                                CryptographicAlgorithm.AES.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(512),
                                State.ACTIVE.item(),
                                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(CryptographicUsageMask.UNRESTRICTED.code())))
                .get(Tag.UNIQUE_IDENTIFIER);
        Ttlv second = owner.call(Operation.REKEY, first).get(Tag.UNIQUE_IDENTIFIER);
        KeyService keys = fixture.keys();
        ObjectHandle handle = keys.find(KeySelector.name(xts)).current().handle();
        OperationSpec hmac = new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, handle);
        ThrowingCallable asPkcs11 =
                () -> keys.token().inSession(session -> new HsmRequest.Sign(session, hmac, Slice.of(new byte[16])));

        assertThatThrownBy(() -> keys.operations().mac(xts, new byte[16])).isInstanceOf(Refusal.class);
        assertThatThrownBy(asPkcs11)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.fault()).contains(Fault.KEY_FUNCTION_NOT_PERMITTED));
        assertThat(keys.object(handle).attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS))
                .containsExactly(Mechanism.GENERIC_SECRET_KEY_GEN);
        assertThat(keys.availability(keys.find(handle)).inWords()).isEqualTo("enabled");
        assertThat(owner.call(Operation.GET, second)
                        .get(Tag.SYMMETRIC_KEY)
                        .get(Tag.KEY_BLOCK)
                        .get(Tag.KEY_VALUE)
                        .get(Tag.KEY_MATERIAL)
                        .bytes())
                .hasSize(64);
    }
}
