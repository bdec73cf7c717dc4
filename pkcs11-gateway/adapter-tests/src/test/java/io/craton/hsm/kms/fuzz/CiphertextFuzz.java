package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient;
import io.craton.hsm.kms.contract.ProtocolClient.Answer;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Fuzzes the ciphertexts, signatures and MACs of every protocol. None may be accepted, because the keys are new. Three
 * bytes select the protocol, the key and the form: the value behind a valid header, in Base64, or as text.
 */
public final class CiphertextFuzz {
    private static final List<String> KEYS = List.of("aes", "oaep", "ec", "ed", "rsa", "mac");
    private static final byte[] NONE = {};

    private CiphertextFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length < 3) {
            return;
        }
        Protocol protocol = Protocol.values()[Math.floorMod(input[0], Protocol.values().length)];
        ProtocolClient client = protocol.client(FuzzedToken.FIXTURE, FuzzedToken.CREDENTIAL, KmsFixture.TOKEN);
        String key = KEYS.get(Math.floorMod(input[1], KEYS.size()));
        byte[] value = Arrays.copyOfRange(input, 3, input.length);
        String ciphertext = switch (Math.floorMod(input[2], forms(protocol))) {
            case 0 -> client.ciphertext(key, 1, value);
            case 1 -> Base64.getEncoder().encodeToString(value);
            default -> new String(value, StandardCharsets.ISO_8859_1).replaceAll("[\\p{Cntrl}\"\\\\]", "");
        };
        Answer answer = switch (key) {
            case "aes", "oaep" -> client.decrypt(key, ciphertext, NONE);
            case "mac" -> client.verifyMac(key, input, client.signature(1, value));
            default -> client.verify(key, input, client.signature(1, value));
        };
        assertThat(answer.status() == Status.REFUSED || answer.result().equals("false"))
                .as(answer::wire)
                .isTrue();
    }

    /** gRPC sends bytes, so it has no text form. Azure has the version in the path, so it has no header to damage. */
    private static int forms(Protocol protocol) {
        return switch (protocol) {
            case AZURE -> 1;
            case GRPC -> 2;
            case REST, VAULT, AWS -> 3;
        };
    }
}
