package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.vault.VaultClient;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP APIs decrypt the longest plaintext that each padding fits into 2048 bits, and encrypt no longer one. */
class LargestRsaMessageTest {
    private final KmsFixture fixture = new KmsFixture();

    @ParameterizedTest
    @CsvSource({"RSAES_OAEP_SHA_1,214", "RSAES_OAEP_SHA_256,190"})
    void throughAws(String algorithm, int longest) {
        AwsClient client = new AwsClient(fixture, "owner");
        String key = client.create("RSA_2048", "ENCRYPT_DECRYPT");
        String common = "'KeyId':'" + key + "','EncryptionAlgorithm':'" + algorithm + "',";

        byte[] ciphertext = client.call("Encrypt", common + "'Plaintext':'%s'", plaintext(longest))
                .bytes("CiphertextBlob");

        assertThat(client.call("Decrypt", common + "'CiphertextBlob':'%s'", ciphertext)
                        .bytes("Plaintext"))
                .isEqualTo(plaintext(longest));
        assertThat(client.call("Encrypt", common + "'Plaintext':'%s'", plaintext(longest + 1))
                        .response()
                        .status())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"RSA1_5,245", "RSA-OAEP,214", "RSA-OAEP-256,190"})
    void throughAzure(String algorithm, int longest) {
        AzureClient client = AzureClient.of(fixture);
        String key = client.create("key", "'kty':'RSA','key_size':2048");

        byte[] ciphertext =
                client.use(key, "encrypt", algorithm, plaintext(longest)).bytes("/value");

        assertThat(client.use(key, "decrypt", algorithm, ciphertext).bytes("/value"))
                .isEqualTo(plaintext(longest));
        assertThat(client.use(key, "encrypt", algorithm, plaintext(longest + 1))
                        .response()
                        .status())
                .isEqualTo(400);
    }

    @Test
    void throughVault() {
        VaultClient client = VaultClient.of(fixture);
        client.post("transit/keys/key", "{'type':'rsa-2048'}").data();
        String longest = Base64.getEncoder().encodeToString(plaintext(190));
        String tooLong = Base64.getEncoder().encodeToString(plaintext(191));

        String ciphertext = client.post("transit/encrypt/key", "{'plaintext':'%s'}", longest)
                .text("ciphertext");

        assertThat(client.post("transit/decrypt/key", "{'ciphertext':'%s'}", ciphertext)
                        .text("plaintext"))
                .isEqualTo(longest);
        assertThat(client.post("transit/encrypt/key", "{'plaintext':'%s'}", tooLong)
                        .status())
                .isEqualTo(400);
    }

    private static byte[] plaintext(int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) 0xff);
        return bytes;
    }
}
