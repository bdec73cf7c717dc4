package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient.Answer;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An application takes a name first. Nobody who means another key by that name writes to it or uses it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OwnerContractTest {
    private static final String RIGHTS = " allow=use,export,create,destroy,lifecycle";
    private static final String WHOSE = "belongs to the owner \"storage\"";
    private static final byte[] MESSAGE = new byte[16];
    private static final Duration DAY = Duration.ofDays(1);

    /** The ways in which PKCS#11 gives an object a name. */
    private enum Naming {
        GENERATE,
        RENAME,
        COPY,
        UNWRAP,
        DERIVE
    }

    private final KmsFixture fixture = new KmsFixture();
    private final KeyService operator = fixture.loggedInOperator();
    private final KmipClient tenant = KmipClient.of(fixture, application("storage", "owner=storage"));
    private int tests;

    /** Differs for each test, because they share the token. */
    private String name;

    @BeforeEach
    void chooseName() {
        name = "db-" + ++tests + "-x";
    }

    @AfterEach
    void removeGrants() {
        fixture.removeApplication("shop");
    }

    @ParameterizedTest
    @EnumSource
    void usesAndRotatesThePlantedKeyOnlyWithAGrantThatNamesItsOwner(Protocol protocol) {
        plantKey();

        for (String grant : grantsWithoutOwner()) {
            ProtocolClient shop = protocol.client(fixture, application("shop", grant), KmsFixture.TOKEN);
            assertNamesOwner(shop.create(name, KeyKind.AES));
            assertThat(List.of(shop.encrypt(name, MESSAGE, MESSAGE), shop.rotate(name, 1), shop.describe(name)))
                    .as(grant)
                    .noneMatch(it -> it.status() == Status.DONE);
            assertThat(shop.list().wire()).doesNotContain(name);
        }
        assertThat(planted().versions()).hasSize(1);
        assertThat(planted().state()).isEqualTo(KeyState.ACTIVE);

        ProtocolClient partner = protocol.client(fixture, application("shop", "owner=storage"), KmsFixture.TOKEN);
        assertThat(partner.describe(name).value()).isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource(names = "AWS", mode = EnumSource.Mode.EXCLUDE)
    void writesNoVersionOfAPlantedSecret(Protocol protocol) {
        plantSecret();

        for (String grant : grantsWithoutOwner()) {
            ProtocolClient shop = protocol.client(fixture, application("shop", grant), KmsFixture.TOKEN);
            assertNamesOwner(shop.putSecret(name, "not for the tenant", 0));
            assertThat(List.of(shop.putSecret(name, "not for the tenant", 1), shop.getSecret(name)))
                    .noneMatch(it -> it.status() == Status.DONE);
        }
        assertThat(planted().versions()).hasSize(1);
    }

    @Test
    void letsNoOperatorWriteAPlantedSecret() {
        plantSecret();

        assertRefused(
                () -> operator.secrets().addVersion(planted(), Octets.ofHex("01")),
                () -> operator.secrets().create(name, Octets.ofHex("01")));
        assertThat(planted().versions()).hasSize(1);
    }

    @Test
    void letsAnOperatorExportStopAndRenameAPlantedKeyButNotAddToIt() {
        Ttlv planted = plantKey();
        Key other = operator.generate(name + "2", KeySpec.named("aes"), KeyProperties.DEFAULT);

        try (SuppliedKey value = aesValue(operator)) {
            assertRefused(
                    () -> operator.generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT),
                    () -> operator.importKey(name, value, KeyProperties.DEFAULT),
                    () -> operator.rename(other, name),
                    () -> operator.rotation().rotate(planted(), Overlap.of(DAY), Staging.NEVER),
                    () -> operator.rotation().addVersion(planted(), value, Overlap.of(DAY), Staging.NEVER),
                    () -> operator.change(
                            KeyTarget.of(planted()),
                            new KeyChange.SetSchedule(DAY.toMillis(), DAY.toMillis(), false, DAY.toMillis())));
        }

        try (ReadableKey exported =
                ReadableKey.readInAnyState(operator, operator.object(planted().selected()))) {
            assertThat(exported.encoded()).hasSize(32);
        }
        operator.states().set(planted(), KeyState.SUSPENDED, "planted");
        operator.rename(planted(), name + "3");
        assertThat(operator.rename(other, name).owner()).isEmpty();
        assertThat(located(tenant)).containsExactly(planted);
    }

    @Test
    void certifiesNoPlantedKeyPair() {
        KeyService storage = keysOf("storage", "owner=storage");
        KeyProperties owned = KeyProperties.DEFAULT
                .withPart(ObjectClass.PRIVATE_KEY, ofStorage())
                .withPart(ObjectClass.PUBLIC_KEY, ofStorage());
        storage.generate(name, KeySpec.named("ec"), owned);

        assertRefused(
                () -> new CertificateSigner(operator, planted(), "a request", "CN=web", List.of()).request(),
                () -> new KeyCertificates(operator).replace(planted().current(), name, List.of(), false));
    }

    @Test
    void makesNoPlantedPublicKeyAPartOfASharedKey() {
        Key shared = operator.generate(name, KeySpec.named("ec"), KeyProperties.DEFAULT);
        Attributes copy = ObjectCreator.publicKey(
                        operator.publicKey(shared, KeyOperations.CURRENT).info())
                .toBuilder()
                .putAll(ofStorage())
                .put(AttributeType.TOKEN, true)
                .putText(AttributeType.LABEL, name)
                .build();

        new ObjectCreator(fixture.keys().token()).create(List.of(Template.of(copy)));

        assertThat(operator.find(KeySelector.name(name)).handles()).isEqualTo(shared.handles());
    }

    @ParameterizedTest
    @EnumSource
    void hidesWhatAnOwnerHasNamedThroughPkcs11(Naming naming) {
        ObjectHandle planted = named(keysOf("storage", "owner=storage"), naming, ofStorage());
        Attributes label = labelled(name, Attributes.NONE);

        for (String grant : grantsWithoutOwner()) {
            KeyService shop = keysOf("shop", grant);
            assertThat(shop.token().find(label)).as(grant).isEmpty();
            assertThat(Stream.<ThrowingCallable>of(
                            () -> shop.object(planted),
                            () -> shop.token().inSession(it -> new HsmRequest.DestroyObject(it, planted)),
                            () -> shop.token()
                                    .inSession(it -> new HsmRequest.SetAttributes(it, planted, Template.of(label)))))
                    .allSatisfy(it -> assertThatThrownBy(it)
                            .matches(refusal -> ((Refusal) refusal).is(Fault.OBJECT_HANDLE_INVALID)));
        }
        assertThat(operator.token().find(label))
                .as("what an import would take for its own key")
                .isEmpty();
        assertThat(keysOf("shop", "owner=storage").token().find(label)).containsExactly(planted);
    }

    @ParameterizedTest
    @EnumSource
    void reservesALabelThatIsGrantedToAnotherApplication(Naming naming) {
        KeyService java = keysOf("java", "key-type=aes");
        application("shop", "label=" + name);

        assertNameInUse(() -> named(java, naming, Attributes.NONE));

        assertThat(operator.lookUp(KeySelector.name(name))).isEmpty();
    }

    @Test
    void reservesAnIdThatIsGrantedToAnotherApplicationUnlessBothHaveIt() {
        application("shop", "id=0a1b");
        KeyProperties withId = KeyProperties.DEFAULT.withId(Octets.ofHex("0a1b"));

        assertNameInUse(() -> keysOf("dns", "label=db-*").generate(name, KeySpec.named("aes"), withId));

        assertThat(keysOf("dns", "id=0a*")
                        .generate(name, KeySpec.named("aes"), withId)
                        .origin())
                .isEqualTo("application dns");
        fixture.removeApplication("dns");
    }

    @Test
    void locatesTheOwnKeyAndNeverThatOfATenantWithTheSameName() {
        Ttlv planted = plantKey();
        KmipClient all = KmipClient.of(fixture, application("all", "keys=all"));
        KmipClient partner = KmipClient.of(
                fixture, fixture.application("partner", "slot=0 owner=partner" + RIGHTS, "slot=0 owner=storage"));
        assertThat(located(all)).isEmpty();
        assertThat(located(partner)).containsExactly(planted);

        Ttlv shared = all.createAes(KmipClient.name(name));
        Ttlv own = KmipClient.of(fixture, application("twin", "owner=partner")).createAes(KmipClient.name(name));

        assertThat(located(all)).containsExactly(shared);
        assertThat(located(partner)).containsExactly(own);
        assertThat(located(tenant)).containsExactly(planted);
    }

    @Test
    void remembersTheOriginOfAKeyAndTakesNoKeyOfAnApplicationForAnImport() {
        KeyService shop = keysOf("shop", "label=db-*");
        try (SuppliedKey value = aesValue(shop)) {
            shop.importKey(name, value, KeyProperties.DEFAULT);
            operator.importKey(name + "2", value, KeyProperties.DEFAULT);
        }
        Key generated = operator.generate(name + "3", KeySpec.named("aes"), KeyProperties.DEFAULT);

        assertThat(new ObjectCreator(operator.token()).unusable(planted().current(), Attributes.NONE))
                .hasValueSatisfying(it -> assertThat(it).contains("the application \"shop\" has created"));
        assertThat(operator.rotation()
                        .rotate(planted(), Overlap.of(DAY), Staging.NEVER)
                        .origin())
                .isEqualTo("application shop");
        assertThat(operator.find(KeySelector.name(name + "2")).origin()).isEqualTo("imported");
        assertThat(shop.rotation()
                        .rotate(generated, Overlap.of(DAY), Staging.NEVER)
                        .origin())
                .isEqualTo(Key.GENERATED);
    }

    /** Gives the {@link #name} to a new AES key. */
    private ObjectHandle named(KeyService by, Naming naming, Attributes owner) {
        Template wanted = Template.of(aes(name, owner));
        Template label = Template.of(labelled(name, Attributes.NONE));
        return switch (naming) {
            case GENERATE -> generate(by, aes(name, owner));
            case RENAME -> {
                ObjectHandle key = generate(by, aes("before-" + name, owner));
                by.token().inSession(it -> new HsmRequest.SetAttributes(it, key, label));
                yield key;
            }
            case COPY -> {
                ObjectHandle key = generate(by, aes("before-" + name, owner));
                yield by.token().inSession(it -> new HsmRequest.CopyObject(it, key, label));
            }
            case UNWRAP -> {
                ObjectHandle kek = generate(by, temporary(AttributeType.WRAP, AttributeType.UNWRAP));
                ObjectHandle key = generate(by, temporary(AttributeType.ENCRYPT, AttributeType.EXTRACTABLE));
                OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP_KWP, MechanismParameters.None.NONE, kek);
                byte[] wrapped = by.token().inSession(it -> new HsmRequest.WrapKey(it, use, key));
                Template unwrapped = Template.of(aes(name, owner).toBuilder()
                        .remove(AttributeType.VALUE_LEN)
                        .build());
                yield by.token().inSession(it -> new HsmRequest.UnwrapKey(it, use, wrapped, unwrapped));
            }
            case DERIVE -> {
                ObjectHandle base = generate(by, temporary(AttributeType.DERIVE));
                OperationSpec use =
                        new OperationSpec(Mechanism.SHA256_KEY_DERIVATION, MechanismParameters.None.NONE, base);
                yield by.token().inSession(it -> new HsmRequest.DeriveKey(it, use, wanted));
            }
        };
    }

    private static ObjectHandle generate(KeyService by, Attributes key) {
        return by.token().inSession(it -> new HsmRequest.GenerateKey(it, Mechanism.AES_KEY_GEN, Template.of(key)));
    }

    private static Attributes temporary(AttributeType... flags) {
        Attributes.Builder key = Attributes.builder().put(AttributeType.VALUE_LEN, 32);
        Stream.of(flags).forEach(it -> key.put(it, true));
        return key.build();
    }

    private static Attributes aes(String label, Attributes owner) {
        return labelled(label, owner).toBuilder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
    }

    private static Attributes labelled(String label, Attributes more) {
        return more.toBuilder().putText(AttributeType.LABEL, label).build();
    }

    private static Attributes ofStorage() {
        return Attributes.builder()
                .putText(AttributeType.VENDOR_OWNER, "storage")
                .build();
    }

    private static SuppliedKey aesValue(KeyService by) {
        return SuppliedKey.ofSecretKey(KeyType.AES, by.secretMemory().take(new byte[32]));
    }

    private List<String> grantsWithoutOwner() {
        return List.of("keys=all", "label=db-*", "label=" + name);
    }

    private String application(String application, String keys) {
        return fixture.application(application, "slot=0 " + keys + RIGHTS);
    }

    private KeyService keysOf(String application, String keys) {
        return fixture.keys(application(application, keys));
    }

    private Ttlv plantKey() {
        return tenant.createAes(
                KmipClient.name(name), Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60)));
    }

    private void plantSecret() {
        tenant.call(
                Operation.CREATE,
                ObjectType.SECRET_DATA.item(),
                tenant.attributes(
                        KmipClient.name(name),
                        Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                        Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60))));
    }

    private Key planted() {
        return operator.lookUp(KeySelector.secret(name)).orElseGet(() -> operator.find(KeySelector.name(name)));
    }

    private List<Ttlv> located(KmipClient by) {
        return by.call(Operation.LOCATE, by.attributes(KmipClient.name(name))).items();
    }

    private static void assertNamesOwner(Answer answer) {
        assertThat(answer.status()).as(answer::wire).isEqualTo(Status.REFUSED);
        assertThat(answer.wire()).containsPattern("belongs to the owner \\S+storage");
    }

    private static void assertRefused(ThrowingCallable... requests) {
        assertThat(requests).allSatisfy(it -> assertThatThrownBy(it).hasMessageContaining(WHOSE));
    }

    private static void assertNameInUse(ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.reason()).contains(Denial.NAME_IN_USE));
    }
}
