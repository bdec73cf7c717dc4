package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.Credential;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A new API token or access key.
 *
 * @param secret what the operator is shown once
 * @param credential what the cluster stores
 */
public record IssuedSecret(String secret, Credential.Generated credential) {
    static final int RANDOM_BYTES = 32;

    static String hex(SecureRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        String text = HexFormat.of().formatHex(bytes);
        Arrays.fill(bytes, (byte) 0);
        return text;
    }

    @Override
    public String toString() {
        return credential.text();
    }
}
