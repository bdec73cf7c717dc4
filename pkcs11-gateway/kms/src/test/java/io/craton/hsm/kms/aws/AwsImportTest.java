package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.ALL_RIGHTS;
import static io.craton.hsm.kms.aws.AwsClient.DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import io.craton.hsm.kms.vault.VaultClient;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class AwsImportTest {
    private static final byte[] VALUE = Sha256.newDigest().digest(DATA);
    private static final String OAEP = "RSAES_OAEP_SHA_256";

    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner").as("shop", "slot=0 label=k*" + ALL_RIGHTS);

    @Test
    void doesNotReviveACompromisedKeyByASecondImport() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        fixture.operatorKeys().states().set(client.stored("k"), KeyState.COMPROMISED, "Leaked");

        client.on("k", "DeleteImportedKeyMaterial").ok();
        importValue(parameters, VALUE).ok();

        assertThat(client.stored("k").state()).isEqualTo(KeyState.COMPROMISED);
        client.encrypt("k").fails("KMSInvalidState");
    }

    @Test
    void enablesAKeyThatItsApplicationHadDisabled() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        client.on("k", "DisableKey").ok();

        client.on("k", "DeleteImportedKeyMaterial").ok();
        importValue(parameters, VALUE).ok();

        assertThat(client.state("k")).isEqualTo("Enabled");
    }

    @Test
    void showsOtherInterfacesNoAliasAndNoKeyWithoutItsValue() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        client.alias("CreateAlias", "k-alias", "k").ok();
        assertThat(objectsLabelled("k")).isEmpty();
        assertThat(objectsLabelled("k-alias")).isEmpty();
        assertThat(fixture.keys().list("").keys()).extracting(Key::name).containsExactly("k.import-oaep-2048");

        importValue(parameters, VALUE).ok();
        List<ObjectHandle> imported = objectsLabelled("k");
        assertThat(imported).hasSize(1);
        client.on("k", "DeleteImportedKeyMaterial").ok();

        assertThat(objectsLabelled("k")).isEmpty();
        assertThat(fixture.keys().lookUp(KeySelector.name("k"))).isEmpty();
        assertThatThrownBy(() -> fixture.keys()
                        .token()
                        .inSession(session ->
                                new HsmRequest.CopyObject(session, imported.getFirst(), Template.of(Attributes.NONE))))
                .isInstanceOf(Refusal.class);
        importValue(parameters, VALUE).ok();
        assertThat(objectsLabelled("k")).isEqualTo(imported);
    }

    @Test
    void letsAnOperatorUndeleteAKeyWithoutItsValueAndThenItsAlias() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        String ciphertext = client.encrypt("k").text("CiphertextBlob");
        client.alias("CreateAlias", "k-alias", "k").ok();
        client.on("k", "DeleteImportedKeyMaterial").ok();
        KeyService operator = fixture.loggedInOperator();
        Key alias = operator.find(KeySelector.name("k-alias"));
        Key key = pending("k");
        KeyChange undelete = new KeyChange.Undelete(Optional.empty());
        operator.destroy(alias, true);
        operator.destroy(key, true);

        assertThatThrownBy(() -> operator.change(KeyTarget.of(alias), undelete))
                .hasMessageContaining("Undelete that key first");
        operator.change(KeyTarget.of(key), undelete);
        operator.change(KeyTarget.of(alias), undelete);

        assertThat(client.state("alias/k-alias")).isEqualTo("PendingImport");
        importValue(parameters, new byte[32]).fails("IncorrectKeyMaterial");
        importValue(parameters, VALUE).ok();
        assertThat(client.call("Decrypt", "'CiphertextBlob':'%s'", ciphertext).bytes("Plaintext"))
                .isEqualTo(DATA);
    }

    @Test
    void bringsNoDeletedMaterialBackThroughADeletedCopy() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        ObjectHandle original = objectsLabelled("k").getFirst();
        Template renamed = Template.of(
                Attributes.builder().putText(AttributeType.LABEL, "copy").build());
        ObjectHandle copy =
                fixture.keys().token().inSession(session -> new HsmRequest.CopyObject(session, original, renamed));
        fixture.keys().destroyObjects(fixture.keys().requireDestroyable(List.of(copy)));
        client.on("k", "DeleteImportedKeyMaterial").ok();
        KeyService operator = fixture.loggedInOperator();
        KeyChange undelete = new KeyChange.Undelete(Optional.empty());

        assertThatThrownBy(() -> operator.change(KeyTarget.of(copy), undelete))
                .hasMessageContaining("waits for the import");

        importValue(parameters, VALUE).ok();
        operator.change(KeyTarget.of(copy), undelete);
        assertThat(objectsLabelled("copy")).containsExactly(copy);
    }

    private List<ObjectHandle> objectsLabelled(String label) {
        return fixture.keys()
                .token()
                .find(Attributes.builder().putText(AttributeType.LABEL, label).build());
    }

    private Key pending(String name) {
        return fixture.keys().find(new KeySelector.WithPermanentName(name));
    }

    @Test
    void givesNoFirstValueToAKeyThatNeedsApproval() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        fixture.loggedInOperator().edit(pending("k"), List.of(new KeyEdit.ApprovalRequired(true)));

        importValue(parameters, VALUE).fails("KMSInvalidState");
    }

    @Test
    void takesNoOtherValueWithTheSameCheckValue() throws GeneralSecurityException {
        List<byte[]> values = withEqualCheckValues();
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, values.getFirst()).ok();
        importWith(parameters, values.getLast(), "'ValidTo':4000000000").fails("IncorrectKeyMaterial");

        client.on("k", "DeleteImportedKeyMaterial").ok();

        importValue(parameters, values.getLast()).fails("IncorrectKeyMaterial");

        importValue(parameters, values.getFirst()).ok();
    }

    private static List<byte[]> withEqualCheckValues() throws GeneralSecurityException {
        Map<Octets, byte[]> tried = new HashMap<>();
        Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
        for (int i = 0; ; i++) {
            byte[] value = ByteBuffer.allocate(32).putInt(i).array();
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(value, "AES"));
            if (tried.put(Octets.copyOf(cipher.doFinal(new byte[16]), 0, 3), value) instanceof byte[] other) {
                return List.of(other, value);
            }
        }
    }

    @Test
    void doesNotUnwrapTheMaterialToAnExtractableKey() throws GeneralSecurityException {
        byte[] wrapped = AwsCryptographyTest.oaep(announce(client, "k", "", OAEP), VALUE);
        KeyEstablishment use = fixture.keys()
                .operations()
                .using(AwsAlgorithm.RSAES_OAEP_SHA_256.choice)
                .establishment();
        Function<KeyProperties, Key> unwrap = it -> use.unwrap(
                "k.import-oaep-2048", 1, wrapped, new KeyEstablishment.NewKey("copy", KeySpec.named("aes-256"), it));

        assertThatThrownBy(() -> unwrap.apply(KeyProperties.DEFAULT.withExposure(KeyProperties.Exposure.WRAPPED)))
                .isInstanceOf(Refusal.class);
        assertThat(unwrap.apply(KeyProperties.DEFAULT).name()).isEqualTo("copy");
    }

    @Test
    void keepsAnEncryptionInTransitFromReplacingWithdrawnMaterial() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        client.on("k", "DeleteImportedKeyMaterial").ok();
        VaultClient vault = VaultClient.of(fixture);

        assertThat(vault.post("transit/encrypt/k", "{'plaintext':'AAAA'}").error(400))
                .contains("import");
        importValue(parameters, VALUE).ok();
    }

    @Test
    void keepsTheUsageLimitOfAKeyThroughASecondImport() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        Optional<Long> none = Optional.empty();
        fixture.loggedInOperator()
                .limits()
                .apply(
                        TokenObject.of(client.stored("k").main()),
                        new LimitChange.SetLimits(LimitedOperation.ENCRYPT, Optional.of(1L), none, none, none));

        client.encrypt("k").ok();

        client.on("k", "DeleteImportedKeyMaterial").ok();
        importValue(parameters, VALUE).ok();

        client.encrypt("k").fails("KMSInvalidState");
    }

    @Test
    void acceptsOnlyTheSameMaterialAgain() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "'Description':'mine',", OAEP);
        client.alias("CreateAlias", "k-alias", "k").ok();
        client.encrypt("alias/k-alias").fails("KMSInvalidState", "pending import");
        client.named("k", "").fails("AlreadyExists");
        assertThatThrownBy(() -> fixture.keys().generate("k", KeySpec.named("aes"), KeyProperties.DEFAULT))
                .hasMessageContaining("already has");
        send(client, parameters, new byte[256]).fails("InvalidCiphertext");
        importValue(parameters, new byte[16]).fails("IncorrectKeyMaterial");

        importValue(parameters, VALUE).ok();
        importValue(parameters, VALUE).ok();
        importValue(parameters, new byte[32]).fails("IncorrectKeyMaterial");
        byte[] blob = client.encrypt("alias/k-alias").bytes("CiphertextBlob");
        client.on("k", "RotateKeyOnDemand").fails("KMSInvalidState");
        client.on("k", "EnableKeyRotation").fails("UnsupportedOperation");
        client.on("k", "DeleteImportedKeyMaterial").ok();
        client.on("k", "DeleteImportedKeyMaterial").ok();
        assertThat(client.state("k")).isEqualTo("PendingImport");
        client.decrypt(blob).fails("KMSInvalidState");
        importValue(parameters, new byte[32]).fails("IncorrectKeyMaterial");
        importValue(parameters, VALUE).ok();

        assertThat(client.decrypt(blob).bytes("Plaintext")).isEqualTo(DATA);
        client.encrypt("alias/k-alias").ok();
        assertThat(client.on("k", "DescribeKey").body()).contains("\"mine\"", "\"EXTERNAL\"");
        assertThat(client.call("ListKeys", "").all("KeyId")).containsExactly("k");
    }

    @Test
    void importsAnEcKeyUnderPlainOaep() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "'KeySpec':'ECC_NIST_P256','KeyUsage':'SIGN_VERIFY',", OAEP);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();

        importValue(parameters, pair.getPrivate().getEncoded()).ok();

        assertThat(client.on("k", "GetPublicKey").bytes("PublicKey"))
                .isEqualTo(pair.getPublic().getEncoded());

        List<ObjectHandle> parts = objectsLabelled("k");
        client.on("k", "DeleteImportedKeyMaterial").ok();
        assertThat(objectsLabelled("k")).isEmpty();
        importValue(parameters, generator.generateKeyPair().getPrivate().getEncoded())
                .fails("IncorrectKeyMaterial");
        importValue(parameters, pair.getPrivate().getEncoded()).ok();
        assertThat(objectsLabelled("k")).hasSize(2).isEqualTo(parts);
        client.verify("k", "ECDSA_SHA_256", client.sign("k", "ECDSA_SHA_256").bytes("Signature"))
                .ok();
    }

    @Test
    void importsAPrivateKey() throws GeneralSecurityException {
        Reply parameters = announce(
                client, "k", "'KeySpec':'ECC_NIST_P384','KeyUsage':'SIGN_VERIFY',", "RSA_AES_KEY_WRAP_SHA_256");
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(384);
        KeyPair pair = generator.generateKeyPair();
        Cipher kwp = Cipher.getInstance("AES/KWP/NoPadding");
        kwp.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(VALUE, "AES"));
        ByteArrayOutputStream wrapped = new ByteArrayOutputStream();
        wrapped.writeBytes(AwsCryptographyTest.oaep(parameters, VALUE));
        wrapped.writeBytes(kwp.doFinal(pair.getPrivate().getEncoded()));

        send(client, parameters, wrapped.toByteArray()).ok();

        assertThat(client.on("k", "GetPublicKey").bytes("PublicKey"))
                .isEqualTo(pair.getPublic().getEncoded());
        client.verify("k", "ECDSA_SHA_384", client.sign("k", "ECDSA_SHA_384").bytes("Signature"))
                .ok();
        client.disableAsOperator("k");
        client.on("k", "DeleteImportedKeyMaterial").fails("Disabled", "operator");
    }

    @Test
    void leavesNothingBehindAStepThatLacksARight() throws GeneralSecurityException {
        AwsClient weak = client.as("weak", "slot=0 label=k* allow=use,create");
        weak.named("k", "'Origin':'EXTERNAL',").ok();

        prepare(weak, "k", OAEP).fails("AccessDenied");
        assertThat(fixture.loggedInOperator().list("").keys())
                .extracting(Key::name)
                .containsExactly("k");

        Reply parameters = prepare(client, "k", OAEP);
        send(weak, parameters, AwsCryptographyTest.oaep(parameters, VALUE)).fails("AccessDenied");
        assertThat(client.state("k")).isEqualTo("PendingImport");
    }

    @Test
    void keepsTheMaterialOfAProtectedKey() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        fixture.keys().edit(client.stored("k"), List.of(new KeyEdit.DeletionProtection(true)));

        client.on("k", "DeleteImportedKeyMaterial").fails("KMSInvalidState");
        importWith(parameters, VALUE, "'ValidTo':4000000000").fails("KMSInvalidState");
        client.encrypt("k").ok();
    }

    @Test
    void erasesExpiredMaterialUntilItIsImportedAgain() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        String fields = "'KeyId':'k','ImportToken':'%s','EncryptedKeyMaterial':'%s',%s";
        String token = parameters.text("ImportToken");
        byte[] wrapped = AwsCryptographyTest.oaep(parameters, VALUE);
        long end = fixture.keys().time().millis() / 1_000 + 3_600;
        client.call(
                        "ImportKeyMaterial",
                        fields,
                        token,
                        wrapped,
                        "'ImportType':'NEW_KEY_MATERIAL','KeyMaterialDescription':'a','ValidTo':" + end + ".5")
                .ok();
        byte[] blob = client.encrypt("k").bytes("CiphertextBlob");
        assertThat(client.on("k", "DescribeKey").body()).contains("KEY_MATERIAL_EXPIRES", "\"ValidTo\":" + end);

        fixture.keys().edit(client.stored("k"), List.of(new KeyEdit.SoftDeletionAt(1)));
        client.decrypt(blob).fails("KMSInvalidState");
        assertThat(client.state("k")).isEqualTo("PendingImport");
        Awaitility.await().until(() -> pending("k").current().content() == Key.Content.REMOVED);
        importValue(parameters, new byte[32]).fails("IncorrectKeyMaterial");
        importValue(parameters, VALUE).ok();
        assertThat(client.decrypt(blob).bytes("Plaintext")).isEqualTo(DATA);
        client.call("DeleteImportedKeyMaterial", "'KeyId':'k','KeyMaterialId':'other'")
                .fails("NotFound");
        client.call(
                        "DeleteImportedKeyMaterial",
                        "'KeyId':'k','KeyMaterialId':'%s'",
                        client.decrypt(blob).text("KeyMaterialId"))
                .ok();
    }

    @Test
    void deletesMaterialWithAnExpiryOrLeavesThatInPlace() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importWith(parameters, VALUE, "'ValidTo':4000000000").ok();
        fixture.keys().edit(client.stored("k"), List.of(new KeyEdit.DeletionProtection(true)));
        client.on("k", "DeleteImportedKeyMaterial").fails("KMSInvalidState");
        client.as("weak", "slot=0 label=k* allow=use,create,destroy")
                .on("k", "DeleteImportedKeyMaterial")
                .fails("AccessDenied");
        assertThat(client.on("k", "DescribeKey").text("ValidTo")).isEqualTo("4000000000");
        assertThat(client.state("k")).isEqualTo("Enabled");

        fixture.keys()
                .edit(
                        client.stored("k"),
                        List.of(new KeyEdit.DeletionProtection(false), new KeyEdit.SoftDeletionAt(1)));
        client.on("k", "DeleteImportedKeyMaterial").ok();

        assertThat(fixture.keys().list("").keys()).extracting(Key::name).doesNotContain("k");
        importValue(parameters, VALUE).ok();
        client.encrypt("k").ok();
    }

    @Test
    void rotatesToNewMaterialOnDemand() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        String first = importValue(parameters, VALUE).text("KeyMaterialId");
        byte[] blob = client.encrypt("k").bytes("CiphertextBlob");
        String asNew = "'ImportType':'NEW_KEY_MATERIAL','ValidTo':4000000000";
        String delete = "'KeyId':'k','KeyMaterialId':'%s'";
        byte[] value = new byte[32];
        importValue(parameters, value).fails("IncorrectKeyMaterial", "NEW_KEY_MATERIAL");
        importWith(parameters, VALUE, asNew).fails("IncorrectKeyMaterial");
        importWith(parameters, new byte[16], asNew).fails("IncorrectKeyMaterial");
        client.call(
                        "DeleteImportedKeyMaterial",
                        delete,
                        importWith(parameters, Sha256.newDigest().digest(), asNew)
                                .text("KeyMaterialId"))
                .ok();

        String second = importWith(parameters, value, asNew).text("KeyMaterialId");
        assertThat(importWith(parameters, value, asNew).text("KeyMaterialId")).isEqualTo(second);
        assertThat(client.encrypt("k").text("KeyMaterialId")).isEqualTo(first);
        assertThat(client.call("ListKeyRotations", "'KeyId':'k','IncludeKeyMaterial':'ALL_KEY_MATERIAL'")
                        .all("KeyMaterialState"))
                .containsExactly("CURRENT", "PENDING_ROTATION");
        client.as("user", "slot=0 label=k* allow=use")
                .on("k", "RotateKeyOnDemand")
                .fails("AccessDenied");
        client.on("k", "RotateKeyOnDemand").ok();

        assertThat(client.encrypt("k").text("KeyMaterialId")).isEqualTo(second);
        assertThat(client.on("k", "DescribeKey").text("ValidTo")).isEqualTo("4000000000");
        assertThat(client.decrypt(blob).bytes("Plaintext")).isEqualTo(DATA);
        assertThat(client.stored("k").main().attributes().flag(AttributeType.EXTRACTABLE))
                .isFalse();
        assertThat(importValue(parameters, VALUE).text("KeyMaterialId")).isEqualTo(first);
        assertThat(client.on("k", "DescribeKey").text("ValidTo")).isEqualTo("4000000000");
        importWith(parameters, VALUE, "'ValidTo':4000000000,'KeyMaterialId':'" + second + "'")
                .fails("IncorrectKeyMaterial");
        client.call("DeleteImportedKeyMaterial", delete, first).ok();
        client.decrypt(blob).fails("KMSInvalidState");
        assertThat(client.on("k", "DeleteImportedKeyMaterial").text("KeyMaterialId"))
                .isEqualTo(second);
        assertThat(client.state("k")).isEqualTo("PendingImport");
        assertThat(importValue(parameters, value).text("KeyMaterialId")).isEqualTo(second);
        assertThat(importValue(parameters, VALUE).text("KeyMaterialId")).isEqualTo(first);
        assertThat(client.decrypt(blob).bytes("Plaintext")).isEqualTo(DATA);
        assertThat(client.encrypt("k").text("KeyMaterialId")).isEqualTo(second);
    }

    @Test
    void completesNoRotationThatWouldTakeTheKeyFromAnApplication() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        importValue(parameters, VALUE).ok();
        String id = HexFormat.of()
                .formatHex(client.stored("k").main().bytes(AttributeType.ID).toByteArray());
        client.as("pinned", "slot=0 id=" + id + " allow=use");
        importWith(parameters, new byte[32], "'ImportType':'NEW_KEY_MATERIAL','ValidTo':4000000000")
                .ok();

        client.on("k", "RotateKeyOnDemand").fails("KMSInvalidState", "operator");
    }

    @Test
    void importsAnHmacKeyThatIsLongerThanItsHash() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "'KeySpec':'HMAC_384','KeyUsage':'GENERATE_VERIFY_MAC',", OAEP);
        importValue(parameters, new byte[47]).fails("IncorrectKeyMaterial");
        importValue(parameters, new byte[65]).fails("KMSInvalidState", "check value");
        byte[] value = Arrays.copyOf(VALUE, 64);
        Mac mac = Mac.getInstance("HmacSHA384");
        mac.init(new SecretKeySpec(value, "HmacSHA384"));

        importValue(parameters, value).ok();
        importValue(parameters, value).ok();
        client.on("k", "DeleteImportedKeyMaterial").ok();
        importValue(parameters, value).ok();

        assertThat(client.on("k", "DescribeKey").text("KeySpec")).isEqualTo("HMAC_384");
        assertThat(client.call("GenerateMac", "'KeyId':'k','MacAlgorithm':'HMAC_SHA_384','Message':'%s'", DATA)
                        .bytes("Mac"))
                .isEqualTo(mac.doFinal(DATA));
        importWith(parameters, new byte[48], "'ImportType':'NEW_KEY_MATERIAL','ValidTo':4000000000")
                .fails("UnsupportedOperation");
    }

    private Reply importWith(Reply parameters, byte[] value, String fields) throws GeneralSecurityException {
        return client.call(
                "ImportKeyMaterial",
                "'KeyId':'k','ImportToken':'%s','EncryptedKeyMaterial':'%s'," + fields,
                parameters.text("ImportToken"),
                AwsCryptographyTest.oaep(parameters, value));
    }

    @Test
    void refusesImportsThatDoNotFit() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        String fields = "'KeyId':'k','ImportToken':'AAAA','EncryptedKeyMaterial':'AAAA'";
        Key wrappingKey = client.stored("k.import-oaep-2048");

        client.on(client.create(), "DeleteImportedKeyMaterial").fails("UnsupportedOperation");
        client.call("ImportKeyMaterial", fields + ",'ValidTo':1").fails("Validation", "ValidTo");
        client.call("ImportKeyMaterial", fields).fails("Validation", "ExpirationModel");
        client.call(
                        "ImportKeyMaterial",
                        fields + ",'ExpirationModel':'%s'",
                        Imports.Expiration.KEY_MATERIAL_DOES_NOT_EXPIRE)
                .fails("InvalidImportToken");
        client.on("k", "ScheduleKeyDeletion").ok();
        importValue(parameters, VALUE).fails("KMSInvalidState");
        client.on("k", "CancelKeyDeletion").ok();
        assertThat(prepare(client, "k", OAEP).text("PublicKey")).isEqualTo(parameters.text("PublicKey"));
        assertThat(wrappingKey.deletion()).isPresent();
        fixture.loggedInOperator().destroy(wrappingKey, true);
        importValue(parameters, VALUE).fails("ExpiredImportToken");
        // A planted key that can decrypt would reveal the material.
        fixture.keys().generate(wrappingKey.name(), KeySpec.named("rsa-2048"), KeyProperties.DEFAULT);
        prepare(client, "k", OAEP).fails("KMSInvalidState", "Have an operator destroy it");
    }

    static Reply announce(AwsClient client, String name, String fields, String algorithm) {
        assertThat(client.named(name, fields + "'Origin':'EXTERNAL',").text("KeyState"))
                .isEqualTo("PendingImport");
        return prepare(client, name, algorithm);
    }

    private static Reply prepare(AwsClient client, String name, String algorithm) {
        return client.call(
                "GetParametersForImport",
                "'KeyId':'%s','WrappingAlgorithm':'%s','WrappingKeySpec':'RSA_2048'",
                name,
                algorithm);
    }

    static Reply send(AwsClient client, Reply parameters, byte[] wrapped) {
        return client.call(
                "ImportKeyMaterial",
                "'KeyId':'%s','ImportToken':'%s','EncryptedKeyMaterial':'%s','ExpirationModel':'%s'",
                parameters.text("KeyId"),
                parameters.text("ImportToken"),
                wrapped,
                Imports.Expiration.KEY_MATERIAL_DOES_NOT_EXPIRE);
    }

    private Reply importValue(Reply parameters, byte[] value) throws GeneralSecurityException {
        return send(client, parameters, AwsCryptographyTest.oaep(parameters, value));
    }
}
