package io.craton.hsm.kmip.crypto;

import static io.craton.hsm.kmip.crypto.CryptoClient.KEY;
import static io.craton.hsm.kmip.crypto.CryptoClient.bytes;
import static io.craton.hsm.kmip.crypto.CryptoClient.mask;
import static io.craton.hsm.kmip.crypto.CryptoClient.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KMIP decrypts the largest message that it encrypts, in one part, in several, and in a batch. */
class LargestMessageTest {
    private static final Ttlv CIPHER = mask("ENCRYPT DECRYPT");
    private static final Ttlv ASSOCIATED = Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA.of(bytes(1_000));
    private static final byte[] PART = bytes(KeyOperations.MAX_DATA_BYTES);

    private final KmipClient kmip = KmipClient.of(new KmsFixture());

    @ParameterizedTest
    @CsvSource({
        "AES,ECB,NONE,0",
        "AES,ECB,PKCS5,0",
        "AES,CBC,PKCS5,16",
        "AES,CBC,ANSI_X923,16",
        "AES,CTR,NONE,16",
        "AES,GCM,NONE,12",
        "AES,CCM,NONE,11",
        "AES,NIST_KEY_WRAP,NONE,0",
        "AES,AES_KEY_WRAP_PADDING,NONE,0",
        "CHACHA20_POLY1305,AEAD,NONE,12"
    })
    void inOnePart(String algorithm, BlockCipherMode mode, PaddingMethod padding, int ivBytes) {
        Ttlv key =
                new CryptoClient(kmip).register(new SecretKeySpec(bytes(32), algorithm), CIPHER, with(mode, padding));
        Ttlv iv = Tag.IV_COUNTER_NONCE.of(bytes(ivBytes));

        List<Ttlv> encrypted = new ArrayList<>(
                kmip.call(Operation.ENCRYPT, key, iv, Tag.DATA.of(PART)).items());
        encrypted.add(iv);

        assertThat(new CryptoClient(kmip).data(Operation.DECRYPT, encrypted.toArray(Ttlv[]::new)))
                .isEqualTo(PART);
        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, iv, Tag.DATA.of(new byte[PART.length + 1])))
                .hasMessageContaining("must not be longer");
    }

    /** Each output of the encryption is one part of the decryption. Before 1.4, the tag is at the end of the data. */
    @ParameterizedTest
    @CsvSource({"AES,GCM,V2_1", "AES,GCM,V1_3", "CHACHA20_POLY1305,AEAD,V2_1"})
    void withATagInSeveralParts(String algorithm, BlockCipherMode mode, ProtocolVersion version) {
        KmipClient client = kmip.in(version);
        Ttlv key = new CryptoClient(client).register(new SecretKeySpec(bytes(32), algorithm), CIPHER, with(mode));
        List<Ttlv> part = List.of(Tag.DATA.of(PART));

        List<List<Ttlv>> encrypted = inParts(client, Operation.ENCRYPT, key, List.of(part, part));
        ByteArrayOutputStream decrypted = new ByteArrayOutputStream();
        inParts(client, Operation.DECRYPT, key, encrypted)
                .forEach(it -> decrypted.writeBytes(it.getFirst().bytes()));

        assertThat(decrypted.toByteArray())
                .hasSize(OperationStreams.MAX_AUTHENTICATED_BYTES)
                .startsWith(PART)
                .endsWith(PART);
        List<List<Ttlv>> longer = List.of(part, part, List.of(Tag.DATA.of(new byte[1])));
        assertThatThrownBy(() -> inParts(client, Operation.ENCRYPT, key, longer))
                .hasMessageContaining("at most 2097152 bytes");
    }

    @Test
    void inABatch() {
        Ttlv key = new CryptoClient(kmip).register(KEY, CIPHER, with(BlockCipherMode.GCM, Tag.RANDOM_IV.of(true)));
        int items = 100;
        int room = (KmsRequest.MAX_BODY_BYTES - TtlvCodec.size(kmip.message(List.of(), encryptions(key, items, 0))))
                / items;

        Ttlv[] decryptions = kmip.batch(List.of(), encryptions(key, items, room / 8 * 8)).stream()
                .flatMap(it -> it.find(Tag.RESPONSE_PAYLOAD).stream())
                .map(it -> KmipClient.item(
                        Operation.DECRYPT,
                        Stream.concat(it.items().stream(), Stream.of(ASSOCIATED))
                                .toArray(Ttlv[]::new)))
                .toArray(Ttlv[]::new);

        assertThat(TtlvCodec.size(kmip.message(List.of(), decryptions))).isGreaterThan(KmsRequest.MAX_BODY_BYTES);
        assertThat(kmip.batch(List.of(), decryptions))
                .hasSize(items)
                .allMatch(it -> it.get(Tag.RESPONSE_PAYLOAD).get(Tag.DATA).bytes().length == room / 8 * 8);
        assertThat(kmip.batch(List.of(), encryptions(key, items, room / 8 * 8 + 1)))
                .allMatch(it -> it.get(ResultReason.class) == ResultReason.SERVER_LIMIT_EXCEEDED);
    }

    private static Ttlv[] encryptions(Ttlv key, int items, int plaintextBytes) {
        Ttlv item = KmipClient.item(Operation.ENCRYPT, key, ASSOCIATED, Tag.DATA.of(new byte[plaintextBytes]));
        return Collections.nCopies(items, item).toArray(Ttlv[]::new);
    }

    /** Returns the data of each response, and the tag if there is one. */
    private static List<List<Ttlv>> inParts(KmipClient client, Operation operation, Ttlv key, List<List<Ttlv>> parts) {
        List<List<Ttlv>> outputs = new ArrayList<>();
        List<Ttlv> link = List.of(Tag.INIT_INDICATOR.of(true), Tag.IV_COUNTER_NONCE.of(bytes(12)));
        for (List<Ttlv> part : parts) {
            List<Ttlv> payload =
                    new ArrayList<>(List.of(key, Tag.FINAL_INDICATOR.of(outputs.size() == parts.size() - 1)));
            payload.addAll(link);
            payload.addAll(part);
            Ttlv result = client.call(operation, payload.toArray(Ttlv[]::new));
            link = result.all(Tag.CORRELATION_VALUE);
            outputs.add(result.items().stream()
                    .filter(it -> it.is(Tag.DATA) || it.is(Tag.AUTHENTICATED_ENCRYPTION_TAG))
                    .toList());
        }
        return outputs;
    }
}
