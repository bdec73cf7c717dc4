package io.craton.hsm.crypto.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.crypto.Vectors;
import org.junit.jupiter.api.Test;

/** The NIST ACVP vectors for HMAC_DRBG with SHA-256, with and without prediction resistance. */
class HmacDrbgConformanceTest {
    private static final byte[] NOTHING = {};

    @Test
    void generatesAsTheVectorsSay() {
        Vectors.run("ACVP hmacDRBG", "own code", Vectors.acvp("hmacDRBG", ""), vector -> {
            if (!vector.group().path("mode").asText().equals("SHA2-256")) {
                return Vectors.Verdict.notOffered("another hash than SHA-256");
            }
            byte[] expected = Vectors.bytes(vector.expected().get("returnedBits"));
            byte[] returned = new byte[expected.length];
            try (HmacDrbg drbg =
                    new HmacDrbg(vector.bytes("entropyInput"), vector.bytes("nonce"), vector.bytes("persoString"))) {
                boolean isResistant = vector.group().get("predResistance").asBoolean();
                for (JsonNode step : vector.test().get("otherInput")) {
                    byte[] additional = Vectors.bytes(step.get("additionalInput"));
                    boolean isGenerate = step.get("intendedUse").asText().equals("generate");
                    if (isResistant || !isGenerate) {
                        drbg.reseed(Vectors.bytes(step.get("entropyInput")), additional);
                    }
                    if (isGenerate) {
                        drbg.generate(returned, 0, returned.length, isResistant ? NOTHING : additional);
                    }
                }
            }
            assertThat(returned).isEqualTo(expected);
            return Vectors.Verdict.RAN;
        });
    }
}
