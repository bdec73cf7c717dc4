package io.craton.hsm.kms.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.rpc.NativeClient.Encoding;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of the largest batch fit into one batch that decrypts them. */
class LargestNativeBatchTest {
    /** The plaintexts are the longest with which the batch fits into a request. */
    @ParameterizedTest
    @CsvSource({"GRPC,2083,aes-256", "REST,1539,aes-256", "GRPC,2083,chacha20"})
    void decryptsWhatOneRequestHasEncrypted(Encoding encoding, int plaintextBytes, String type) {
        NativeClient client = NativeClient.owner(new KmsFixture(), encoding);
        client.call("CreateKey", "'name':'key','type':'%s'", type).at("");
        String plaintext = Base64.getEncoder().encodeToString(new byte[plaintextBytes]);
        String longer = Base64.getEncoder().encodeToString(new byte[plaintextBytes + 1]);

        List<String> ciphertexts = encrypt(client, plaintext).at("results").findValuesAsText("ciphertext");
        List<String> decryptions = ciphertexts.stream()
                .map(it -> "{'decrypt':{'name':'key','ciphertext':'" + it + "'}}")
                .toList();

        assertThat(ciphertexts).hasSizeGreaterThan(Batches.MAX_ITEMS * 9 / 10);
        assertThat(batch(client, decryptions).at("results").findValuesAsText("plaintext"))
                .hasSameSizeAs(ciphertexts)
                .containsOnly(plaintext);
        assertThat(encrypt(client, longer).detail()).contains("longer than 2 MiB");
    }

    private static NativeClient.Result encrypt(NativeClient client, String plaintext) {
        String item = "{'encrypt':{'name':'key','plaintext':'" + plaintext + "'}}";
        return batch(client, Collections.nCopies(Batches.MAX_ITEMS, item));
    }

    private static NativeClient.Result batch(NativeClient client, List<String> items) {
        return client.call("Batch", "'items':[" + String.join(",", items) + "]");
    }
}
