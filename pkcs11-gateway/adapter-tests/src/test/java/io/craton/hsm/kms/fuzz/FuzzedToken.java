package io.craton.hsm.kms.fuzz;

import io.craton.hsm.kmip.server.KmipAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.rpc.NativeClient;
import java.util.HashMap;
import java.util.Map;

/**
 * A token with a key of each kind. The fuzzers' application may not change it, so that inputs are independent of each
 * other. Its requests for changes are still parsed, because the token checks the grants afterwards.
 */
final class FuzzedToken {
    static final KmsFixture FIXTURE = new KmsFixture().with(KmipAdapter::new);
    static final String CREDENTIAL = FIXTURE.application("fuzzer", "slot=0 keys=all allow=use,export");

    private FuzzedToken() {}

    /** Jazzer needs this before the first input, which has a time limit. */
    static synchronized void prepare() {
        if (!FIXTURE.keys().list("").keys().isEmpty()) {
            return;
        }
        create("aes", "aes", "ENCRYPT");
        create("kek", "aes", "WRAP");
        create("mac", "generic-secret", "SIGN");
        create("ec", "ec-p-256", "SIGN");
        create("ed", "ed25519", "SIGN");
        create("rsa", "rsa-2048", "SIGN");
        create("oaep", "rsa-2048", "ENCRYPT");
        create("ecdh", "ec-p-256", "DERIVE");
        create("kem", "ml-kem-512", "ENCAPSULATE");
        Protocol.REST
                .client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN)
                .putSecret("db", "{\"value\":1}", 0)
                .value();
    }

    private static void create(String name, String type, String purpose) {
        NativeClient.owner(FIXTURE, NativeClient.Encoding.REST)
                .call("CreateKey", "'name':'%s','type':'%s','options':{'purposes':['%s']}", name, type, purpose)
                .at("");
    }

    /** Anything but a refusal is thrown. */
    static KmsResponse send(String method, String target, Map<String, String> headers, byte[] body) {
        Map<String, String> all = new HashMap<>(headers);
        all.putIfAbsent("authorization", "Bearer " + CREDENTIAL);
        return FIXTURE.send(KmsFixture.request(method, target, all, body));
    }
}
