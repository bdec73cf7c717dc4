package io.craton.hsm.ops.cert.vectors;

import static io.craton.hsm.ops.cert.vectors.Fields.hex;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.crypto.random.TestableDrbg;
import io.craton.hsm.ops.cert.subject.NotOfferedException;
import io.craton.hsm.ops.cert.subject.PlainModule;

/** HMAC_DRBG (SP 800-90A). The response is the output of the second generate call. */
final class RandomGenerator implements AcvpAlgorithm {
    private static final byte[] NOTHING = {};

    @Override
    public Group group(PlainModule module, Fields group) {
        group.choice("testType", "AFT");
        if (!group.text("mode").equals("SHA2-256")) {
            throw new NotOfferedException("HMAC_DRBG with " + group.text("mode"));
        }
        boolean isResistant = group.flag("predResistance");
        int bytes = group.bytesOf("returnedBitsLen");
        return (test, response) -> generate(test, isResistant, bytes, response);
    }

    private static void generate(Fields test, boolean isResistant, int bytes, ObjectNode response) {
        byte[] returned = NOTHING;
        try (TestableDrbg drbg =
                new TestableDrbg(test.bytes("entropyInput"), test.bytes("nonce"), test.bytes("persoString"))) {
            for (Fields step : test.list("otherInput")) {
                boolean isRequest =
                        step.choice("intendedUse", "generate", "reSeed").equals("generate");
                byte[] additional = step.bytes("additionalInput");
                if (isResistant || !isRequest) {
                    drbg.reseed(step.bytes("entropyInput"), additional);
                }
                if (isRequest) {
                    returned = drbg.generate(bytes, isResistant ? NOTHING : additional);
                }
            }
        }
        response.put("returnedBits", hex(returned));
    }
}
