package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.ALL_RIGHTS;
import static io.craton.hsm.kms.aws.AwsClient.ARN;
import static io.craton.hsm.kms.aws.AwsClient.DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AwsKeysTest {
    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner");

    @Test
    void describesANewKey() {
        Reply key = client.call(
                "CreateKey", "'CustomerMasterKeySpec':'ECC_NIST_P256','KeyUsage':'SIGN_VERIFY','Description':'a, b'");

        assertThat(UUID.fromString(key.text("KeyId")).version()).isEqualTo(4);
        assertThat(Stream.of("AWSAccountId", "KeySpec", "KeyState", "Origin", "Description")
                        .map(key::text))
                .containsExactly("000000000000", "ECC_NIST_P256", "Enabled", "AWS_KMS", "a, b");
        assertThat(client.on(key.text("Arn"), "DescribeKey").ok()).isEqualTo(key.ok());
        Reply unused = client.on(key.text("Arn"), "GetKeyLastUsage");
        assertThat(unused.text("KeyCreationDate")).isEqualTo(key.text("CreationDate"));
        assertThat(unused.ok().get("KeyLastUsage")).isEmpty();
        client.call("CreateKey", "'KeySpec':'HMAC_256'").fails("Validation", "KeyUsage");
    }

    @Test
    void leavesNothingBehindARefusedKeyOrAlias() {
        String tags = "'Tags':[{'TagKey':'%s','TagValue':''}]";
        for (String origin : List.of("'Origin':'AWS_KMS',", "'Origin':'EXTERNAL',")) {
            client.call("CreateKey", origin + tags, "aws:a").fails("Tag");
            client.call("CreateKey", origin + tags, "x".repeat(KeyTags.MAX_BYTES))
                    .fails("Tag");
            client.call("CreateKey", origin + tags, "_custom_key_material_").fails("UnsupportedOperation");
            client.call("CreateKey", origin + "'Description':'%s'", "x".repeat(8_193))
                    .fails("Validation");
            client.call("CreateKey", origin + "'KeyUsage':'SIGN_VERIFY'").fails("Validation");
            client.call("CreateKey", origin + "'CustomKeyStoreId':'a'").fails("Validation");
            client.named("orders", origin + "'MultiRegion':true,").fails("Tag", "mrk-");
        }
        client.alias("CreateAlias", "a", "missing").fails("NotFound");

        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void servesAMultiRegionKeyInEveryRegion() {
        AwsClient shop = client.as("shop", "slot=0 label=shop-* allow=use,create");
        String key = shop.call("CreateKey", "'MultiRegion':true").text("KeyId");
        byte[] blob = shop.in("eu-west-1").encrypt(key).bytes("CiphertextBlob");

        assertThat(key).matches("shop-mrk-[0-9a-f]{32}");
        assertThat(shop.in("us-east-1").decrypt(blob).text("KeyId")).contains(":us-east-1:");
        assertThat(shop.on(key, "DescribeKey").body()).contains("\"MultiRegion\":true", "PRIMARY");
        assertThat(shop.call("ListAliases", "").all("AliasName")).isEmpty();
    }

    @Test
    void namesTheMaterialOfEachVersion() {
        String key = client.create();
        Reply first = client.call("GenerateDataKey", "'KeyId':'%s','KeySpec':'AES_256'", key);
        client.on(key, "RotateKeyOnDemand").ok();
        String current = client.on(key, "DescribeKey").text("CurrentKeyMaterialId");

        assertThat(client.decrypt(first.bytes("CiphertextBlob")).text("KeyMaterialId"))
                .matches("[0-9a-f]{64}")
                .isEqualTo(first.text("KeyMaterialId"))
                .isNotEqualTo(current);
        assertThat(client.call("ListKeyRotations", "'KeyId':'%s','IncludeKeyMaterial':'ALL_KEY_MATERIAL'", key)
                        .all("KeyMaterialId"))
                .containsExactly(first.text("KeyMaterialId"), current);
    }

    @Test
    void namesKeysWithinTheGrantsOfTheirCreator() {
        AwsClient shop = client.as("shop", "slot=0 label=any-* allow=use", "slot=0 label=shop-* allow=use,create");
        AwsClient single = client.as("single", "slot=0 label=only allow=use,create");

        assertThat(shop.encrypt(shop.create()).text("KeyId")).startsWith(ARN + "key/shop-");
        single.call("CreateKey", "").fails("AccessDenied", "create");
        assertThat(single.named("only", "").text("KeyId")).isEqualTo("only");
        single.named("only", "").fails("AlreadyExists");
    }

    @Test
    void stopsDecryptingWhileAKeyIsDisabledOrPendingDeletion() {
        String key = client.create();
        byte[] blob = client.encrypt(key).bytes("CiphertextBlob");

        client.call("ScheduleKeyDeletion", "'KeyId':'%s','PendingWindowInDays':6", key)
                .fails("Validation");
        String due = client.on(key, "ScheduleKeyDeletion").text("DeletionDate");
        client.decrypt(blob).fails("KMSInvalidState");
        List.of("EnableKey", "ScheduleKeyDeletion", "RotateKeyOnDemand")
                .forEach(it -> client.on(key, it).fails("KMSInvalidState"));
        assertThat(client.state(key)).isEqualTo("PendingDeletion");
        assertThat(client.on(key, "DescribeKey").text("DeletionDate")).isEqualTo(due);
        client.on(key, "CancelKeyDeletion").ok();
        assertThat(client.state(key)).isEqualTo("Disabled");
        client.decrypt(blob).fails("Disabled");
        client.on(key, "EnableKey").ok();
        client.on(key, "CancelKeyDeletion").fails("KMSInvalidState");
        assertThat(client.decrypt(blob).bytes("Plaintext")).isEqualTo(DATA);
        client.on(key, "DisableKey").ok();
        client.encrypt(key).fails("Disabled");
    }

    @Test
    void leavesADeletionOfKeyVaultAlone() {
        String key = client.create();
        fixture.keys()
                .changed(
                        KeyTarget.of(client.stored(key)),
                        new KeyChange.ScheduleDeletion(Duration.ofDays(90).toMillis(), true, true));

        client.on(key, "CancelKeyDeletion").fails("KMSInvalidState", "another interface");

        fixture.keys().changed(KeyTarget.of(client.stored(key)), new KeyChange.CancelDeletion(true));
        assertThat(client.state(key)).isEqualTo("Enabled");
    }

    @Test
    void saysThatTheVersionOfACiphertextWasDestroyed() {
        String id = client.create();
        byte[] blob = client.encrypt(id).bytes("CiphertextBlob");
        client.on(id, "RotateKeyOnDemand").ok();
        Key key = client.stored(id);
        fixture.keys().destroy(key.selecting(key.versions().getFirst()), false);

        client.decrypt(blob).fails("InvalidCiphertext", "version 1", "destroyed");
    }

    @Test
    void disablesThePublicKeyToo() {
        String key = client.create("ECC_NIST_P256", "SIGN_VERIFY");
        byte[] signature = client.sign(key, "ECDSA_SHA_256").bytes("Signature");
        client.on(key, "ScheduleKeyDeletion").ok();
        client.verify(key, "ECDSA_SHA_256", signature).fails("KMSInvalidState");

        client.as("keeper", "slot=0 keys=all allow=lifecycle")
                .on(key, "CancelKeyDeletion")
                .ok();

        client.verify(key, "ECDSA_SHA_256", signature).fails("Disabled");
        client.on(key, "GetPublicKey").fails("Disabled");
    }

    @Test
    void obeysAnOperatorWhoDisablesAKeyOrAlias() {
        String key = client.create();
        client.alias("CreateAlias", "a", key).ok();

        client.disableAsOperator("a");
        client.encrypt("alias/a").fails("Disabled");
        client.disableAsOperator(key);
        client.on(key, "EnableKey").fails("AccessDenied", "operator");
    }

    @Test
    void followsAnAliasToItsPresentKey() {
        String first = client.create();
        String second = client.create();
        client.alias("CreateAlias", "a", first).ok();
        assertThat(client.encrypt("alias/a").text("KeyId")).endsWith(first);

        client.alias("UpdateAlias", "a", second).ok();

        assertThat(client.encrypt("alias/a").text("KeyId")).endsWith(second);
        assertThat(client.on(second, "ListAliases").all("AliasArn")).containsExactly(ARN + "alias/a");
        assertThat(client.on(first, "ListAliases").all("AliasArn")).isEmpty();
        client.alias("UpdateAlias", "a", client.create("HMAC_256", "GENERATE_VERIFY_MAC"))
                .fails("Validation");
        client.alias("CreateAlias", "a", first).fails("AlreadyExists");
        client.alias("CreateAlias", "aws/s3", first).fails("InvalidAliasName");
        client.on("alias/a", "ScheduleKeyDeletion").fails("InvalidArn");
        client.on("a", "ScheduleKeyDeletion").fails("NotFound");
        fixture.keys().destroy(client.stored(second), true);
        client.encrypt("alias/a").fails("NotFound");
        assertThat(client.call("ListAliases", "").all("AliasName")).isEmpty();
        client.alias("CreateAlias", "a", first).ok();
        client.call("DeleteAlias", "'AliasName':'alias/a'").ok();
        client.encrypt("alias/a").fails("NotFound");
    }

    @Test
    void keepsArnsAliasesAndCiphertextsWhenAKeyIsRenamed() {
        client.named("orders", "").ok();
        client.alias("CreateAlias", "a", "orders").ok();
        client.on("orders", "RotateKeyOnDemand").ok();
        byte[] blob = client.encrypt("alias/a").bytes("CiphertextBlob");
        Key key = client.stored("orders");
        fixture.keys().destroy(key.selecting(key.versions().getFirst()), false);

        fixture.loggedInOperator().rename(key, "invoices");

        assertThat(List.of(
                        client.decrypt(blob),
                        client.encrypt("alias/a"),
                        client.encrypt("alias/invoices"),
                        client.encrypt(ARN + "key/orders")))
                .extracting(it -> it.text("KeyId"))
                .containsOnly(ARN + "key/orders");
        assertThatThrownBy(() -> fixture.keys().generate("orders", KeySpec.named("aes"), KeyProperties.DEFAULT))
                .hasMessageContaining("already has");
    }

    @Test
    void followsAKeyOfAnotherInterfaceAndNotItsName() {
        Key key = fixture.keys().generate("web", KeySpec.named("aes"), KeyProperties.DEFAULT);
        client.alias("CreateAlias", "a", "web").ok();
        byte[] blob = client.encrypt("web").bytes("CiphertextBlob");

        fixture.loggedInOperator().rename(key, "old");
        fixture.keys().generate("web", KeySpec.named("aes"), KeyProperties.DEFAULT);

        assertThat(List.of(client.decrypt(blob), client.encrypt("alias/a")))
                .extracting(it -> it.text("KeyId"))
                .containsOnly(ARN + "key/old");
        fixture.keys().destroyObjects(fixture.keys().requireDestroyable(key.handles()));
        client.encrypt("alias/a").fails("NotFound");
        assertThat(fixture.keys().lookUp(KeySelector.name("a"))).isEmpty();
    }

    @Test
    void decryptsWithTheSameValueInAnotherKeyOnlyIfThatIsNamed() {
        Supplier<Key> imported = () -> {
            try (SuppliedKey value = SuppliedKey.ofSecretKey(
                    KeyType.AES, fixture.keys().secretMemory().take(new byte[32]))) {
                return fixture.keys().importKey("moved", value, KeyProperties.DEFAULT);
            }
        };
        Key source = imported.get();
        byte[] blob = client.encrypt("moved").bytes("CiphertextBlob");
        fixture.keys().destroy(source, true);
        var _ = imported.get();

        client.decrypt(blob).fails("NotFound");
        assertThat(client.call("Decrypt", "'KeyId':'moved','CiphertextBlob':'%s'", blob)
                        .bytes("Plaintext"))
                .isEqualTo(DATA);
    }

    @Test
    void keepsAliasesApartFromKeysAndSecrets() {
        fixture.keys().generate("web", KeySpec.named("aes"), KeyProperties.DEFAULT);
        VersionedSecrets secrets = fixture.keys().secrets();
        secrets.create("password", Octets.copyOf(DATA));
        client.alias("CreateAlias", "a", "web").ok();

        client.alias("CreateAlias", "web", "web").fails("AlreadyExists");
        client.alias("UpdateAlias", "web", "web").fails("KMSInvalidState");
        client.call("DeleteAlias", "'AliasName':'alias/web'").fails("KMSInvalidState");
        client.on("password", "ScheduleKeyDeletion").fails("NotFound");
        client.alias("CreateAlias", "password", "web").ok();
        client.encrypt("alias/password").ok();
        client.call("DeleteAlias", "'AliasName':'alias/password'").ok();
        assertThat(client.call("ListAliases", "").all("AliasName")).containsExactly("alias/web", "alias/a");
        List<String> names = new ArrayList<>();
        secrets.list("", it -> names.add(it.key().name()));
        assertThat(names).containsExactly("password");
        client.encrypt("alias/a").ok();
    }

    @Test
    void anAliasNeitherGivesAccessNorChangesWithoutRights() {
        String key = client.create();
        client.alias("CreateAlias", "shared", key).ok();
        AwsClient shop =
                client.as("shop", "slot=0 label=shop-*" + ALL_RIGHTS, "slot=0 label=shared allow=use,create,lifecycle");
        String own = shop.create();
        Supplier<List<String>> attempts = () -> Stream.of(
                        shop.alias("CreateAlias", "hidden", own),
                        shop.alias("UpdateAlias", "hidden", own),
                        shop.encrypt("alias/hidden"),
                        shop.call("ListAliases", ""))
                .map(Reply::body)
                .toList();
        List<String> whileMissing = attempts.get();
        client.alias("CreateAlias", "hidden", own).ok();

        assertThat(attempts.get()).isEqualTo(whileMissing);
        shop.encrypt("alias/shared").fails("NotFound");
        shop.alias("CreateAlias", "shop-stolen", key).fails("NotFound");
        shop.alias("UpdateAlias", "shared", own).fails("AccessDenied");
        shop.call("DeleteAlias", "'AliasName':'alias/shared'").fails("AccessDenied");
    }

    @Test
    void keepsTagsAndTheDescriptionOverARotation() {
        String key = client.call(
                        "CreateKey",
                        "'Tags':[{'TagKey':'cost centre','TagValue':'1,2'},{'TagKey':'old','TagValue':''}]")
                .text("KeyId");
        String tag = "'KeyId':'%s','Tags':[{'TagKey':'%s','TagValue':'%s'}]";
        client.call("UpdateKeyDescription", "'KeyId':'%s','Description':'orders'", key)
                .ok();
        client.call("TagResource", tag, key, "env", "prod").ok();
        client.call("UntagResource", "'KeyId':'%s','TagKeys':['old','kms:description']", key)
                .ok();
        client.call("TagResource", tag, key, "", "x").fails("Tag");
        client.call("TagResource", tag, key, "long", "x".repeat(257)).fails("Validation");
        client.call("TagResource", tag, key, "aws:name", "x").fails("Tag");
        client.call("TagResource", tag, key, "x".repeat(KeyTags.MAX_BYTES - 10), "long")
                .fails("Tag");

        client.on(key, "RotateKeyOnDemand").ok();

        assertThat(pages("ListResourceTags", "'KeyId':'" + key + "','Limit':1", "TagValue"))
                .containsExactly("1,2", "prod");
        assertThat(client.on(key, "DescribeKey").text("Description")).isEqualTo("orders");
        assertThat(client.on(key, "ListKeyRotations").all("RotationType")).containsExactly("ON_DEMAND");
        client.encrypt(key + ".v1").fails("NotFound");
    }

    @Test
    void schedulesRotations() {
        String key = client.create();

        client.call("EnableKeyRotation", "'KeyId':'%s','RotationPeriodInDays':89", key)
                .fails("Validation");
        long enabled = fixture.keys().time().millis();
        client.call("EnableKeyRotation", "'KeyId':'%s','RotationPeriodInDays':90", key)
                .ok();
        assertThat(client.stored(key).schedule().orElseThrow().dueMillis())
                .isGreaterThanOrEqualTo(enabled + Duration.ofDays(90).toMillis());
        assertThat(NamedKeys.periodOf(client.stored(key))).hasDays(90);
        assertThat(client.on(key, "GetKeyRotationStatus").text("RotationPeriodInDays"))
                .isEqualTo("90");
        client.on(key, "DisableKeyRotation").ok();
        assertThat(client.on(key, "GetKeyRotationStatus").text("KeyRotationEnabled"))
                .isEqualTo("false");
        client.on(client.create("HMAC_256", "GENERATE_VERIFY_MAC"), "RotateKeyOnDemand")
                .fails("UnsupportedOperation");
    }

    @Test
    void listsInPagesOnlyWhatItCanDescribe() {
        fixture.keys().generate("other", KeySpec.named("chacha20"), KeyProperties.DEFAULT);
        List<String> keys = Stream.generate(client::create).limit(5).toList();
        keys.forEach(
                key -> client.alias("CreateAlias", "a" + keys.indexOf(key), key).ok());

        assertThat(pages("ListKeys", "'Limit':2", "KeyId")).isEqualTo(keys);
        assertThat(pages("ListAliases", "'Limit':2", "TargetKeyId")).isEqualTo(keys);
        assertThat(client.call("ListKeys", "'Limit':2").all("KeyId")).hasSize(2);
        client.call("ListKeys", "'Limit':1001").fails("Validation");
        client.call("ListKeys", "'Marker':'x'").fails("InvalidMarker");
        client.call("ListKeys", "'Marker':'18446744073709551615'").ok();
        client.on("other", "DescribeKey").fails("InvalidKeyUsage");
    }

    private List<String> pages(String operation, String fields, String item) {
        Reply page = client.call(operation, fields);
        List<String> items = new ArrayList<>(page.all(item));
        while (page.text("Truncated").equals("true")) {
            page = client.call(operation, fields + ",'Marker':'%s'", page.text("NextMarker"));
            items.addAll(page.all(item));
        }
        return items;
    }
}
