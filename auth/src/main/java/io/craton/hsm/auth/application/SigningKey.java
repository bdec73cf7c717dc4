package io.craton.hsm.auth.application;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key of AWS Signature Version 4 for one day, region and service. Immutable. */
public final class SigningKey {
    private static final String HMAC = "HmacSHA256";
    private static final byte[] PREFIX = {'A', 'W', 'S', '4'};

    /** Only ever copied, which saves a provider lookup for each request. */
    private final Mac keyed;

    /**
     * @param secret the text of the secret access key
     * @param scope {@code DATE/REGION/SERVICE/aws4_request}
     */
    public SigningKey(byte[] secret, String scope) {
        byte[] derived = Arrays.copyOf(PREFIX, PREFIX.length + secret.length);
        System.arraycopy(secret, 0, derived, PREFIX.length, secret.length);
        for (String part : scope.split("/", -1)) {
            byte[] previous = derived;
            derived = hmac(previous).doFinal(part.getBytes(StandardCharsets.UTF_8));
            Arrays.fill(previous, (byte) 0);
        }
        keyed = hmac(derived);
        Arrays.fill(derived, (byte) 0);
    }

    /** The signature in lower-case hexadecimal. */
    public String sign(String stringToSign) {
        try {
            return HexFormat.of()
                    .formatHex(((Mac) keyed.clone()).doFinal(stringToSign.getBytes(StandardCharsets.UTF_8)));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's " + HMAC + " can be copied", e);
        }
    }

    /** Compares in constant time. */
    public boolean verifies(String stringToSign, String signature) {
        return MessageDigest.isEqual(
                sign(stringToSign).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }

    private static Mac hmac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(HMAC, "SunJCE");
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has " + HMAC, e);
        }
    }
}
