package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Reads the private key files of OpenSSH (its PROTOCOL.key), and its public keys (RFC 4253, RFC 5656 and RFC 8709). */
final class OpenSshReader {
    private static final byte[] MAGIC = "openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern PUBLIC_LINE =
            Pattern.compile("(?m)^(?:ssh|ecdsa|sk)-[a-z0-9@.-]{1,60} ([A-Za-z0-9+/]++={0,2})");
    private static final Pattern AES = Pattern.compile("aes(128|192|256)-(ctr|cbc|gcm)(@openssh\\.com)?");
    private static final int BLOCK_BYTES = 16;
    private static final int GCM_IV_BYTES = 12;

    private final Entries entries;
    private final Password password;
    private final Scratch scratch;

    OpenSshReader(Entries entries, Password password) {
        this.entries = entries;
        this.password = password;
        this.scratch = password.scratch();
    }

    /** Reads the lines of a file like {@code id_ed25519.pub}. Returns false if there are none. */
    boolean readPublic(CharSequence text) throws Der.MalformedException, KeyFileException {
        boolean isFound = false;
        for (Matcher line = PUBLIC_LINE.matcher(text); line.find(); isFound = true) {
            byte[] blob;
            try {
                blob = Base64.getDecoder().decode(line.group(1));
            } catch (IllegalArgumentException e) {
                throw SshFields.damaged();
            }
            SshFields fields = new SshFields(blob, scratch);
            entries.publicKey(publicKey(fields.name(), fields));
        }
        return isFound;
    }

    void readPrivate(byte[] content) throws Der.MalformedException, GeneralSecurityException, KeyFileException {
        SshFields file = new SshFields(content, scratch);
        if (!MessageDigest.isEqual(file.bytes(MAGIC.length), MAGIC)) {
            throw SshFields.damaged();
        }
        String cipher = file.name();
        String derivation = file.name();
        SshFields options = new SshFields(file.string(), scratch);
        boolean isPlain = cipher.equals("none");
        if (file.uint32() != 1 || !derivation.equals(isPlain ? "none" : "bcrypt")) {
            throw SshFields.damaged();
        }
        SshFields header = new SshFields(file.string(), scratch);
        byte[] info = publicKey(header.name(), header);
        byte[] data = file.string();
        SshFields key = new SshFields(isPlain ? data : decrypt(cipher, options, data, file.rest()), scratch);
        long check = key.uint32();
        if (key.uint32() != check) {
            throw isPlain ? SshFields.damaged() : KeyFileException.wrongPassword();
        }
        privateKey(info, key);
    }

    /** Returns a SubjectPublicKeyInfo. */
    private static byte[] publicKey(String type, SshFields fields) throws KeyFileException {
        return switch (type) {
            case "ssh-rsa" -> {
                byte[] exponent = fields.string();
                yield RsaEncoding.spki(fields.string(), exponent);
            }
            case "ssh-ed25519" -> OctetKeyEncoding.spki(ParameterSet.ED25519, fields.string());
            case "ecdsa-sha2-nistp256" -> point(NamedCurve.P_256, fields);
            case "ecdsa-sha2-nistp384" -> point(NamedCurve.P_384, fields);
            case "ecdsa-sha2-nistp521" -> point(NamedCurve.P_521, fields);
            default ->
                throw type.startsWith("sk-")
                        ? new KeyFileException("it refers to a key in a FIDO security key")
                        : KeyFileException.unsupported("the OpenSSH key type " + type);
        };
    }

    private static byte[] point(NamedCurve curve, SshFields fields) throws KeyFileException {
        if (!fields.name().equals("nistp" + curve.bits())) {
            throw SshFields.damaged();
        }
        return EcCurve.of(curve).spki(fields.string());
    }

    /** The private part repeats the public key. The token checks that the secret belongs to it. */
    private void privateKey(byte[] info, SshFields key) throws Der.MalformedException, KeyFileException {
        String type = key.name();
        boolean isRsa = type.equals("ssh-rsa");
        requireEqual(info, isRsa ? RsaEncoding.spki(key.string(), key.string()) : publicKey(type, key));
        Attributes open = KeyTemplates.publicKey(info);
        Map<AttributeType, byte[]> material = new EnumMap<>(AttributeType.class);
        if (isRsa) {
            material.put(AttributeType.PRIVATE_EXPONENT, key.string());
            material.put(AttributeType.COEFFICIENT, key.string());
            material.put(AttributeType.PRIME_1, key.string());
            material.put(AttributeType.PRIME_2, key.string());
        } else if (open.keyType().orElseThrow() == KeyType.EC) {
            material.put(AttributeType.VALUE, key.string());
        } else {
            SshFields pair = new SshFields(key.string(), scratch);
            material.put(AttributeType.VALUE, pair.bytes(ParameterSet.ED25519.privateBytes()));
            requireEqual(info, OctetKeyEncoding.spki(ParameterSet.ED25519, pair.rest()));
        }
        entries.privateKey(
                open.toBuilder()
                        .remove(AttributeType.EC_POINT)
                        .put(AttributeType.PUBLIC_KEY_INFO, Octets.wrap(info))
                        .build(),
                material);
    }

    private static void requireEqual(byte[] info, byte[] repeated) throws KeyFileException {
        if (!MessageDigest.isEqual(info, repeated)) {
            throw SshFields.damaged();
        }
    }

    /** @param tag follows the data, if the cipher has one */
    private byte[] decrypt(String name, SshFields options, byte[] data, byte[] tag)
            throws GeneralSecurityException, KeyFileException {
        Matcher aes = AES.matcher(name);
        if (!aes.matches()) {
            throw new KeyFileException(
                    "the cipher " + name + " is not supported; change it with ssh-keygen -p -Z aes256-ctr");
        }
        if (password.isEmpty()) {
            throw KeyFileException.wrongPassword();
        }
        boolean isGcm = aes.group(2).equals("gcm");
        int keyBytes = Integer.parseInt(aes.group(1)) / Byte.SIZE;
        int ivBytes = isGcm ? GCM_IV_BYTES : BLOCK_BYTES;
        byte[] derived =
                BcryptKdf.derive(password.utf8(), options.string(), options.uint32(), keyBytes + ivBytes, scratch);
        Cipher cipher = Cipher.getInstance("AES/" + aes.group(2) + "/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(derived, 0, keyBytes, "AES"),
                isGcm
                        ? new GCMParameterSpec(Byte.SIZE * BLOCK_BYTES, derived, keyBytes, ivBytes)
                        : new IvParameterSpec(derived, keyBytes, ivBytes),
                ModuleRandom.secure());
        byte[] sealed = Arrays.copyOf(data, data.length + tag.length);
        System.arraycopy(tag, 0, sealed, data.length, tag.length);
        return scratch.secret(cipher.doFinal(sealed));
    }
}
