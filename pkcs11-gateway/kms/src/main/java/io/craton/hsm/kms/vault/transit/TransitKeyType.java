package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.core.key.KeyPurpose.ENCRYPT;
import static io.craton.hsm.core.key.KeyPurpose.SIGN;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.kms.vault.Parameters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One of Vault's types of key.
 *
 * @param number the type in Vault's backups; -1 if they are not supported
 */
record TransitKeyType(String word, int number, KeySpec spec, Set<KeyPurpose> purposes) {
    private static final List<TransitKeyType> ALL = List.of(
            row("aes128-gcm96", 8, "aes-128", ENCRYPT),
            row("aes256-gcm96", 0, "aes-256", ENCRYPT),
            row("chacha20-poly1305", 5, "chacha20", ENCRYPT),
            row("ed25519", 2, "ed25519", SIGN),
            row("ecdsa-p256", 1, "ec-p-256", SIGN),
            row("ecdsa-p384", 6, "ec-p-384", SIGN),
            row("ecdsa-p521", 7, "ec-p-521", SIGN),
            row("ecdsa-secp256k1", -1, "ec-secp256k1", SIGN),
            row("rsa-2048", 3, "rsa-2048", SIGN, ENCRYPT),
            row("rsa-3072", 9, "rsa-3072", SIGN, ENCRYPT),
            row("rsa-4096", 4, "rsa-4096", SIGN, ENCRYPT),
            row("hmac", 11, "generic-secret", SIGN),
            row("aes128-cmac", -1, "aes-128", SIGN),
            row("aes192-cmac", -1, "aes-192", SIGN),
            row("aes256-cmac", -1, "aes-256", SIGN),
            row("ml-dsa", -1, "ml-dsa", SIGN),
            row("slh-dsa", -1, "slh-dsa", SIGN));

    private static final int MIN_HMAC_BYTES = 32;
    private static final int MAX_HMAC_BYTES = 512;

    private static TransitKeyType row(String word, int number, String spec, KeyPurpose... purposes) {
        return new TransitKeyType(word, number, KeySpec.named(spec), Set.of(purposes));
    }

    /** Reads {@code type}, {@code key_size} and {@code parameter_set}. */
    static TransitKeyType named(Parameters request) {
        String word = TransitCryptography.word(request, "type", "aes256-gcm96");
        TransitKeyType type = ALL.stream()
                .filter(it -> it.word.equals(word))
                .findFirst()
                .orElseThrow(() -> Refusal.malformed("The type of key is not supported. It must be one of: "
                        + ALL.stream().map(TransitKeyType::word).collect(Collectors.joining(", ")) + "."));
        request.ignore("parameter_set");
        if (type.isHmac()) {
            int bytes = request.number("key_size", 0);
            return bytes == 0 ? type : type.withBytes(bytes);
        }
        request.refuse("key_size", "Only keys of the type hmac have it.");
        if (type.hasParameterSet()) {
            return type.sized(TransitCryptography.word(request, "parameter_set", type.spec.size()));
        }
        return type;
    }

    static Optional<TransitKeyType> numbered(int number) {
        return ALL.stream().filter(it -> number >= 0 && it.number == number).findFirst();
    }

    /** Empty for the keys that Vault has no type for, such as Ed448. */
    static Optional<TransitKeyType> of(Key key) {
        Key.Part main = key.main();
        String name = KeySpec.nameOf(main.attributes());
        boolean isCmac = main.signs() && !main.decrypts();
        return ALL.stream()
                .filter(it -> main.attributes().keyType().equals(Optional.of(it.spec.type())))
                .filter(it ->
                        it.isHmac() || it.hasParameterSet() || it.spec.name().equals(name))
                .filter(it -> it.spec.type() != KeyType.AES || it.isCipher() != isCmac)
                .findFirst();
    }

    static String wordOf(Key key) {
        return of(key).map(TransitKeyType::word)
                .orElseGet(() -> KeySpec.nameOf(key.main().attributes()));
    }

    /** For the type {@code hmac}. */
    TransitKeyType withBytes(int bytes) {
        if (bytes < MIN_HMAC_BYTES || bytes > MAX_HMAC_BYTES) {
            throw Refusal.malformed(
                    "The \"key_size\" must be between " + MIN_HMAC_BYTES + " and " + MAX_HMAC_BYTES + " bytes.");
        }
        return sized(Integer.toString(bytes * Byte.SIZE));
    }

    private TransitKeyType sized(String size) {
        return new TransitKeyType(word, number, spec.family().spec(size), purposes);
    }

    /** As in Vault, a new key cannot be deleted until its configuration allows that. */
    KeyProperties properties() {
        return KeyProperties.DEFAULT.withPurposes(purposes).bound().with(List.of(new KeyEdit.DeletionProtection(true)));
    }

    boolean isCipher() {
        return spec.type().isSecret() && purposes.contains(ENCRYPT);
    }

    boolean isHmac() {
        return spec.type() == KeyType.GENERIC_SECRET;
    }

    boolean hasParameterSet() {
        return spec.family().option() == KeySpec.Option.PARAMETERS;
    }
}
