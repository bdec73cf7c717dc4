package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.vault.VaultClient;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A key of the KMS listener allows only the mechanisms of its type, and the right to encrypt does nothing else. */
class KeyPurposeContractTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final byte[] MESSAGE = "attack at dawn".getBytes(UTF_8);

    private final VaultClient vault = VaultClient.of(FIXTURE);

    @ParameterizedTest
    @EnumSource
    void bindsEveryVersionOfANewKey(Protocol protocol) {
        String name = "bound-" + protocol.name().toLowerCase(Locale.ROOT);
        ProtocolClient client = protocol.client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN);
        client.create(name, KeyKind.AES).value();
        client.rotate(name, 1).value();
        Key key = FIXTURE.keys().operations().key(name);
        Ttlv ecb = Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.ECB.item());
        Ttlv id = Tag.UNIQUE_IDENTIFIER.of(ManagedObject.uniqueId(key));

        assertThat(key.current().number()).isEqualTo(2);
        assertThat(mechanisms(name))
                .isEqualTo(
                        protocol == Protocol.AZURE
                                ? List.of(
                                        Mechanism.AES_CBC,
                                        Mechanism.AES_CBC_PAD,
                                        Mechanism.AES_GCM,
                                        Mechanism.AES_KEY_WRAP,
                                        Mechanism.AES_KEY_WRAP_KWP)
                                : List.of(Mechanism.AES_GCM));
        assertThatThrownBy(() -> KmipClient.of(FIXTURE).call(Operation.ENCRYPT, id, ecb, Tag.DATA.of(new byte[16])))
                .hasMessageContaining("AES_ECB");
        assertThat(new KeyDescription(key.current()).protection(false)).anyMatch(it -> it.contains("AES_GCM"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aes256-gcm96", "chacha20-poly1305"})
    void encryptsButNeverDecryptsWithOnlyTheRightToEncrypt(String type) {
        vault.post("transit/keys/" + type, "{\"type\":\"" + type + "\"}");
        String credential = FIXTURE.application("writer-" + type, "slot=0 label=" + type + " allow=encrypt");
        ProtocolClient writer = Protocol.VAULT.client(FIXTURE, credential, KmsFixture.TOKEN);
        ProtocolClient owner = Protocol.VAULT.client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN);
        Ttlv id = Tag.UNIQUE_IDENTIFIER.of(
                ManagedObject.uniqueId(FIXTURE.keys().operations().key(type)));
        Ttlv mode = Tag.CRYPTOGRAPHIC_PARAMETERS.of(
                (type.startsWith("aes") ? BlockCipherMode.GCM : BlockCipherMode.AEAD).item());

        String ciphertext = writer.encrypt(type, MESSAGE, new byte[0]).value();

        assertThat(Base64.getDecoder()
                        .decode(owner.decrypt(type, ciphertext, new byte[0]).value()))
                .isEqualTo(MESSAGE);
        assertThatThrownBy(() -> KmipClient.of(FIXTURE, credential)
                        .call(Operation.ENCRYPT, id, mode, Tag.DATA.of(MESSAGE), Tag.IV_COUNTER_NONCE.of(new byte[12])))
                .hasMessageContaining("needs decrypt");
    }

    @Test
    void givesAKeyOnePurposeUnlessSeveralAreChosen() {
        Attributes key = KeyProperties.DEFAULT.bound().attributes("rsa", ObjectClass.PRIVATE_KEY, KeyType.RSA);

        assertThat(key.flag(AttributeType.DECRYPT)).isFalse();
        assertThat(key.mechanisms(AttributeType.ALLOWED_MECHANISMS))
                .contains(Mechanism.SHA256_RSA_PKCS_PSS)
                .doesNotContain(Mechanism.RSA_X_509, Mechanism.RSA_PKCS_OAEP);
    }

    private static List<Mechanism> mechanisms(String name) {
        return FIXTURE.keys().operations().key(name).main().attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS);
    }

    @ParameterizedTest
    @EnumSource
    void anAwsAliasIsNeitherAKeyNorASecret(Protocol protocol) {
        String key = "aliased-" + protocol.name().toLowerCase(Locale.ROOT);
        String alias = "alias-of-" + key;
        FIXTURE.keys().generate(key, KeySpec.named("aes"), KeyProperties.DEFAULT);
        new AwsClient(FIXTURE, "owner").alias("CreateAlias", alias, key).ok();
        ProtocolClient client = protocol.client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN);

        assertThat(client.list().value().split(",")).contains(key).doesNotContain(alias);
        assertThat(List.of(client.getSecret(alias), client.rotate(alias, 1)))
                .extracting(ProtocolClient.Answer::status)
                .containsOnly(ProtocolClient.Status.REFUSED);
    }
}
