package io.craton.hsm.kms.cost;

import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;

/** The changes that one application can ask for through one interface. */
interface Changes {
    /** The default of {@code max_versions}: the next write of a secret destroys the oldest version. */
    int VERSIONS_OF_A_SECRET = 10;

    /** Sends one request. */
    @FunctionalInterface
    interface Request {
        Answer send();

        default void sendSuccessfully() {
            Answer answer = send();
            if (!answer.isSuccess()) {
                throw new AssertionError("the preparation has failed: " + answer.text());
            }
        }
    }

    record Answer(boolean isSuccess, String text) {}

    /**
     * Makes what the change needs, and returns the request for it.
     *
     * @param change as in the table of {@link ChangeCostTest}
     * @param name is free, and the application has all rights on it
     */
    Request prepare(String change, String name) throws GeneralSecurityException;

    /** Sends all requests but the last, which it returns. They must succeed. */
    static Request after(Request... requests) {
        for (int i = 0; i < requests.length - 1; i++) {
            requests[i].sendSuccessfully();
        }
        return requests[requests.length - 1];
    }

    static Request afterTimes(int times, Request request) {
        for (int i = 0; i < times; i++) {
            request.sendSuccessfully();
        }
        return request;
    }

    /** Encrypts with RSA-OAEP and SHA-256, for an import. */
    static byte[] wrap(byte[] publicKeyInfo, byte[] value) throws GeneralSecurityException {
        Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
        rsa.init(
                Cipher.ENCRYPT_MODE,
                KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(publicKeyInfo)),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        return rsa.doFinal(value);
    }

    /** An AES key that differs for each name. */
    static byte[] valueOf(String name) {
        return HexFormat.of().parseHex(Sha256.hex(name.getBytes(StandardCharsets.UTF_8)));
    }
}
