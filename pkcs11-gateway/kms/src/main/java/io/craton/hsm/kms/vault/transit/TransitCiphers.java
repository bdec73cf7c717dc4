package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.kms.vault.transit.TransitCryptography.EMPTY;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.keyType;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.operations;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.word;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.transfer.DeferredImport;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Transit's encryption, decryption, rewrapping and data keys. */
final class TransitCiphers {
    private static final Batch ENCRYPTIONS = new Batch(400, result -> result);
    private static final Batch DECRYPTIONS = new Batch(400, result -> result.put("plaintext", ""));
    private static final Batch REWRAPPINGS = new Batch(200, result -> result);

    private static final List<String> PADDINGS =
            List.of("padding_scheme", "encrypt_padding_scheme", "decrypt_padding_scheme");

    private TransitCiphers() {}

    static Reply encrypt(VaultCall call) {
        // They describe the key that is created if there is none.
        call.parameters().ignore("type", "convergent_encryption");
        return ENCRYPTIONS.run(call, item -> {
            refuseUnsupported(call, item);
            item.refuse("nonce", "The token chooses every nonce.");
            KeyOperations operations = operations(call, item);
            byte[] plaintext = item.requiredBase64("plaintext");
            try {
                return encrypted(encrypt(call, item, operations, plaintext));
            } finally {
                Arrays.fill(plaintext, (byte) 0);
            }
        });
    }

    /** Creates a missing key only after the item has been checked, so that bad input changes nothing. */
    private static KeyOperations.Result encrypt(
            VaultCall call, Parameters item, KeyOperations operations, byte[] plaintext) {
        try {
            return operations.encrypt(call.name(), plaintext, associatedData(call, item));
        } catch (Refusal missing) {
            if (!missing.is(Fault.OBJECT_HANDLE_INVALID) || TransitCryptography.version(call, item) > 1) {
                throw missing;
            }
            upsert(call, item, missing);
            return operations.encrypt(call.name(), plaintext, associatedData(call, item));
        }
    }

    private static void upsert(VaultCall call, Parameters item, Refusal missing) {
        TransitKeyType type = TransitKeyType.named(call.parameters());
        if (!type.isCipher()) {
            throw Refusal.malformed("The type of a new key must be aes128-gcm96, aes256-gcm96 or chacha20-poly1305.");
        }
        KeyProperties properties = type.properties().withDerivation(derivation(call, item));
        NamedKeys named = call.keys().namedKeys();
        if (!named.allowsUpsert()) {
            throw Refusal.of(
                    Fault.OBJECT_HANDLE_INVALID,
                    missing.getMessage()
                            + " Check the name, or create the key with keys/NAME and the right \"create\".");
        }
        if (new DeferredImport(call.keys(), call.name()).placeholder().isPresent()) {
            throw Refusal.conflict("The key is pending import.");
        }
        try {
            named.generate(call.name(), type.spec(), properties, Duration.ZERO);
        } catch (Refusal refusal) {
            if (refusal.kind() == ProblemKind.NOT_ALLOWED) {
                throw Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        missing.getMessage() + " Check the name. Creating the key needs the right \"create\".");
            }
            // If the name is taken, another request was faster, or the key is hidden and is reported as missing again.
            if (refusal.kind() != ProblemKind.NAME_TAKEN) {
                throw new Refusal(refusal.kind(), Fault.OBJECT_HANDLE_INVALID, FaultText.of(refusal));
            }
        }
    }

    private static KeyDerivation derivation(VaultCall call, Parameters item) {
        boolean hasContext = item.base64("context").orElse(EMPTY).length > 0;
        if (!call.parameters().isSet("convergent_encryption")) {
            return hasContext ? KeyDerivation.CONTEXT : KeyDerivation.NONE;
        }
        item.refuse("associated_data", "Convergent encryption takes none.");
        if (!hasContext) {
            throw Refusal.malformed("Convergent encryption needs a \"context\".");
        }
        return KeyDerivation.CONVERGENT;
    }

    static Reply decrypt(VaultCall call) {
        return DECRYPTIONS.run(
                call, item -> Reply.object().put("plaintext", decrypt(call, item, associatedData(call, item))));
    }

    private static byte[] decrypt(VaultCall call, Parameters item, byte[] associatedData) {
        refuseUnsupported(call, item);
        item.ignore("nonce");
        VersionedValue ciphertext = VersionedValue.read(item, "ciphertext", false);
        return operations(call, item).decrypt(call.name(), ciphertext.version(), ciphertext.bytes(), associatedData);
    }

    static Reply rewrap(VaultCall call) {
        return REWRAPPINGS.run(call, item -> {
            item.refuse("nonce", "The token chooses every nonce.");
            call.ignore(item, "associated_data", "For a ciphertext that has some, use decrypt and encrypt.");
            byte[] plaintext = decrypt(call, item, EMPTY);
            try {
                return encrypted(operations(call, item).encrypt(call.name(), plaintext, EMPTY));
            } finally {
                Arrays.fill(plaintext, (byte) 0);
            }
        });
    }

    static Reply dataKey(VaultCall call) {
        Parameters request = call.parameters();
        String form = request.requiredText("plaintext");
        if (!form.equals("plaintext") && !form.equals("wrapped")) {
            throw Refusal.malformed("The path must be datakey/plaintext/NAME or datakey/wrapped/NAME.");
        }
        int bits = request.number("bits", 256);
        if (bits != 128 && bits != 256 && bits != 512) {
            throw Refusal.malformed("The parameter \"bits\" must be 128, 256 or 512.");
        }
        refuseUnsupported(call, request);
        request.refuse("nonce", "The token chooses every nonce.");
        call.ignore(request, "associated_data", "To bind a data key to some, use random and encrypt.");
        KeyOperations.DataKey key = operations(call, request).dataKey(call.name(), bits / Byte.SIZE, EMPTY);
        ObjectNode result = encrypted(key.encrypted());
        if (form.equals("wrapped")) {
            Arrays.fill(key.plaintext(), (byte) 0);
            return Reply.of(result);
        }
        return Reply.of(result.put("plaintext", key.plaintext()));
    }

    private static ObjectNode encrypted(KeyOperations.Result result) {
        return Reply.object()
                .put(
                        "ciphertext",
                        new VersionedValue(result.version(), result.value().toByteArray()).text(false))
                .put("key_version", result.version());
    }

    /** The key service would take it as the label of OAEP, and Vault could not decrypt the result. */
    private static byte[] associatedData(VaultCall call, Parameters item) {
        byte[] data = item.base64("associated_data").orElse(EMPTY);
        if (data.length > KeyOperations.MAX_ASSOCIATED_BYTES || (data.length > 0 && keyType(call) == KeyType.RSA)) {
            throw Refusal.malformed("The option \"associated_data\" is not supported for RSA keys, and can have "
                    + KeyOperations.MAX_ASSOCIATED_BYTES + " bytes otherwise.");
        }
        return data;
    }

    private static void refuseUnsupported(VaultCall call, Parameters item) {
        for (Parameters given : List.of(call.parameters(), item)) {
            call.ignore(given, "iv", "The token chooses every nonce.");
            for (String name : PADDINGS) {
                if (!word(given, name, "oaep").equals("oaep")) {
                    throw Refusal.malformed("The option \"" + name
                            + "\" must be oaep. PKCS#1 v1.5 encryption is not supported, because its errors reveal"
                            + " plaintexts. Encrypt with oaep.");
                }
            }
        }
    }
}
