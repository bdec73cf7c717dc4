package io.craton.hsm.ops.cert.vectors;

import static io.craton.hsm.ops.cert.vectors.Fields.hex;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.ops.cert.subject.Names;
import io.craton.hsm.ops.cert.subject.PlainModule;
import io.craton.hsm.ops.cert.subject.PostQuantum;

/** The ML-KEM modes. */
enum MlKem implements AcvpAlgorithm {
    KEY_GEN {
        @Override
        public Group group(PlainModule module, Fields group) {
            group.choice("testType", "AFT");
            ParameterSet set = Names.set(group.text("parameterSet"));
            return (test, response) -> {
                TestableModule.Pair pair = new PostQuantum(module).pairOf(set, seed(test));
                response.put("ek", hex(pair.publicValue())).put("dk", hex(pair.privateValue()));
            };
        }
    },
    ENCAP_DECAP {
        @Override
        public Group group(PlainModule module, Fields group) {
            group.choice("testType", "AFT", "VAL");
            ParameterSet set = Names.set(group.text("parameterSet"));
            PostQuantum keys = new PostQuantum(module);
            return switch (group.choice(
                    "function", "encapsulation", "decapsulation", "encapsulationKeyCheck", "decapsulationKeyCheck")) {
                case "encapsulation" ->
                    (test, response) -> {
                        PostQuantum.Shared shared = keys.encapsulate(set, test.bytes("ek"), test.bytes("m"))
                                .orElseThrow(() -> new VectorException("field ek is not a valid " + set + " key"));
                        response.put("c", hex(shared.ciphertext())).put("k", hex(shared.secret()));
                    };
                case "decapsulation" ->
                    (test, response) -> {
                        byte[] key = test.has("dk") ? test.bytes("dk") : seed(test);
                        response.put("k", hex(keys.decapsulate(set, key, test.bytes("c"))));
                    };
                case "encapsulationKeyCheck" ->
                    (test, response) -> response.put("testPassed", keys.isPublicKey(set, test.bytes("ek")));
                default -> (test, response) -> response.put("testPassed", keys.isPrivateKey(set, test.bytes("dk")));
            };
        }
    };

    private static byte[] seed(Fields test) {
        return Octets.ofHex(test.text("d") + test.text("z")).toByteArray();
    }
}
