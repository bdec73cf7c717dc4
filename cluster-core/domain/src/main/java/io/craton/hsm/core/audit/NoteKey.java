package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A named Ed25519 public key for timestamped cosignatures of checkpoints (c2sp.org/signed-note,
 * c2sp.org/tlog-cosignature).
 *
 * @param name without spaces or {@code +}
 * @param publicKey 32 bytes (RFC 8032)
 */
public record NoteKey(String name, Octets publicKey) {
    /** Maximum length of a key name. */
    public static final int MAX_NAME_CHARS = 128;

    static final String ALGORITHM = "Ed25519";
    static final int ID_BYTES = 4;

    private static final int KEY_BYTES = 32;

    /** The signature type of the text form and of the key's id. */
    private static final byte COSIGNATURE = 4;

    /** The bytes before the key in its X.509 encoding (RFC 8410). */
    private static final Octets X509_PREFIX = Octets.ofHex("302a300506032b6570032100");

    private static final Pattern TEXT = Pattern.compile("([!-*,-~]{1,128})\\+([0-9a-f]{8})\\+([A-Za-z0-9+/=]{1,64})");

    public NoteKey {
        if (!name.matches("[!-*,-~]{1," + MAX_NAME_CHARS + "}")) {
            throw new IllegalArgumentException("invalid key name");
        }
        if (publicKey.length() != KEY_BYTES) {
            throw new IllegalArgumentException("an Ed25519 key of " + publicKey.length() + " bytes");
        }
    }

    static NoteKey of(String name, PublicKey key) {
        byte[] encoded = key.getEncoded();
        return new NoteKey(name, Octets.copyOf(encoded, X509_PREFIX.length(), encoded.length - X509_PREFIX.length()));
    }

    /** Parses the text form. Returns empty if it is malformed or has another signature type. */
    public static Optional<NoteKey> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        byte[] typed;
        try {
            typed = Base64.getDecoder().decode(parts.group(3));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (typed.length != 1 + KEY_BYTES || typed[0] != COSIGNATURE) {
            return Optional.empty();
        }
        NoteKey key = new NoteKey(parts.group(1), Octets.copyOf(typed, 1, KEY_BYTES));
        return key.id().toHex().equals(parts.group(2)) ? Optional.of(key) : Optional.empty();
    }

    /** The text form for verifiers. */
    public String text() {
        return name + "+" + HexFormat.of().formatHex(id().toByteArray()) + "+"
                + Base64.getEncoder().encodeToString(typed());
    }

    /** The four-byte key id that identifies the signatures of this key. */
    Octets id() {
        MessageDigest digest = Sha256.newDigest();
        digest.update((name + "\n").getBytes(StandardCharsets.UTF_8));
        return Octets.wrap(Arrays.copyOf(digest.digest(typed()), ID_BYTES));
    }

    private byte[] typed() {
        byte[] typed = new byte[1 + KEY_BYTES];
        typed[0] = COSIGNATURE;
        publicKey.copyTo(typed, 1);
        return typed;
    }

    /** Whether {@code signature} is a valid signature of {@code message} for this key. */
    public boolean verifies(byte[] message, byte[] signature) {
        byte[] encoded = Arrays.copyOf(X509_PREFIX.toByteArray(), X509_PREFIX.length() + KEY_BYTES);
        publicKey.copyTo(encoded, X509_PREFIX.length());
        try {
            Signature verification = Signature.getInstance(ALGORITHM);
            verification.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
            verification.update(message);
            return verification.verify(signature);
        } catch (GeneralSecurityException e) {
            // The key is not a point on the curve, or the signature has the wrong length.
            return false;
        }
    }
}
