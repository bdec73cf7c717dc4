package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.transfer.WrappingKey;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.keys.use.PublicKeyVersion;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The routes of Transit that import and export keys. */
final class TransitExchange {
    private TransitExchange() {}

    static void addTo(Routes routes) {
        routes.read("wrapping_key", TransitExchange::wrappingKey)
                .write("keys/{name}/import", TransitExchange::importKey)
                .write("keys/{name}/import_version", TransitExchange::importVersion)
                .read("export/{type}/{name}", TransitExchange::export)
                .read("export/{type}/{name}/{version:v?[0-9]+|latest}", TransitExchange::export)
                .read("backup/{name}", VaultBackupWriter::backup)
                .write("restore", VaultBackup::restore)
                .write("restore/{name}", VaultBackup::restore);
    }

    private static Reply wrappingKey(VaultCall call) {
        Octets info = new WrappingKey(call.keys()).publicKey();
        return Reply.of(Reply.object().put("public_key", new PublicKeyVersion(1, KeyState.ACTIVE, info).pem()));
    }

    private static Reply importKey(VaultCall call) {
        Parameters request = call.parameters();
        if (request.isGiven("public_key") && !request.isGiven("ciphertext")) {
            return importPublicKey(call);
        }
        request.refuse("exportable", "Everyone who has seen the wrapped key could then import and read it.");
        KeyEstablishment.NewKey key = TransitKeys.newKey(call);
        KeyProperties properties =
                key.properties().with(List.of(new KeyEdit.ImportOnly(!request.isSet("allow_rotation"))));
        new WrappingKey(call.keys())
                .imports()
                .importKey(
                        new KeyEstablishment.NewKey(key.name(), key.spec(), properties),
                        TransitKeys.period(call),
                        wrapped(request));
        return Reply.noContent();
    }

    private static Reply importPublicKey(VaultCall call) {
        Parameters request = call.parameters();
        request.ignore("hash_function", "ciphertext");
        request.refuse("derived", "A public key cannot be derived.");
        for (String name : List.of("allow_rotation", "auto_rotate_period")) {
            call.ignore(request, name, "A key without a private key has only one version.");
        }
        KeyEstablishment.NewKey key = TransitKeys.newKey(call);
        if (key.spec().type().isSecret()) {
            throw Refusal.malformed("Set the parameter \"type\" to that of the public key, such as ecdsa-p256.");
        }
        byte[] info = PemText.read("PUBLIC KEY", request.requiredText("public_key"))
                .orElseThrow(() -> Refusal.malformed("The parameter \"public_key\" must be a PUBLIC KEY in PEM."));
        KeyProperties properties = key.properties().with(List.of(new KeyEdit.ImportOnly(true)));
        call.keys().namedKeys().importPublic(key.name(), key.spec(), properties, Octets.wrap(info));
        return Reply.noContent();
    }

    private static Reply importVersion(VaultCall call) {
        if (!call.parameters().isGiven("ciphertext")) {
            call.parameters().refuse("public_key", "Import each public key under a name of its own.");
        }
        call.parameters().refuse("version", "The new version follows the latest one.");
        WrappedImport.Wrapped wrapped = wrapped(call.parameters());
        WrappedImport imports = new WrappingKey(call.keys()).imports();
        TransitKeys.change(
                call, key -> imports.addVersion(key.provided(KeyOrigin.IMPORTED), VersionOptions.NEXT, wrapped));
        return Reply.noContent();
    }

    private static WrappedImport.Wrapped wrapped(Parameters request) {
        // As in Vault, the private key takes precedence.
        request.ignore("public_key");
        Hash hash = switch (TransitCryptography.word(request, "hash_function", "SHA256")
                .toUpperCase(Locale.ROOT)) {
            case "SHA1" -> Hash.SHA_1;
            case "SHA224" -> Hash.SHA_224;
            case "SHA256" -> Hash.SHA_256;
            case "SHA384" -> Hash.SHA_384;
            case "SHA512" -> Hash.SHA_512;
            default -> throw Refusal.malformed("The \"hash_function\" must be SHA1, SHA224, SHA256, SHA384 or SHA512.");
        };
        return new WrappedImport.Wrapped(hash, Octets.wrap(request.requiredBase64("ciphertext")));
    }

    private static Reply export(VaultCall call) {
        Key key = TransitKeys.find(call);
        Function<Key.Version, String> form = form(call, key);
        ObjectNode data = Reply.object().put("name", key.name()).put("type", TransitKeyType.wordOf(key));
        ObjectNode values = data.putObject("keys");
        TransitKeyView.usableVersions(key, TransitCryptography.word(call.parameters(), "version", ""))
                .forEach(it -> values.put(Integer.toString(it.number()), form.apply(it)));
        return Reply.of(data);
    }

    private static Function<Key.Version, String> form(VaultCall call, Key key) {
        boolean isSecret = TransitKeyView.type(key).isSecret();
        boolean signs = key.main().signs();
        String type = call.parameters().requiredText("type");
        boolean fits = switch (type) {
            case "encryption-key" -> key.main().decrypts();
            case "signing-key" -> signs && !isSecret;
            case "cmac-key" -> signs && TransitKeyView.type(key) == KeyType.AES;
            case "hmac-key" -> true;
            case "public-key", "certificate-chain" -> TransitKeyView.hasPublicKey(key);
            default ->
                throw Refusal.malformed("The type of export is not supported. It must be encryption-key,"
                        + " signing-key, hmac-key, cmac-key, public-key or certificate-chain.");
        };
        if (!fits) {
            throw Refusal.malformed("This key (" + TransitKeyType.wordOf(key) + ") has no " + type + ".");
        }
        return switch (type) {
            case "public-key" -> version -> TransitKeyView.publicKey(call, key, version);
            case "certificate-chain" -> new TransitCertificates(call, key)::chain;
            case "hmac-key" -> version -> wiped(ReadableKey.hmacKey(call.keys(), version));
            default -> version -> value(call, key, version);
        };
    }

    /** Base64 for secret and Ed25519 keys, and otherwise PEM. */
    static String value(VaultCall call, Key key, Key.Version version) {
        try (ReadableKey readable = ReadableKey.read(call.keys(), version)) {
            if (TransitKeyView.type(key).isSecret()) {
                return wiped(readable.value());
            }
            if (!TransitKeyType.wordOf(key).equals("ed25519")) {
                return readable.pem();
            }
            // Go's format is the seed, followed by the public key.
            byte[] publicKey =
                    call.keys().publicKey(key, version.number()).raw().toByteArray();
            byte[] seed = readable.value();
            byte[] both = Arrays.copyOf(seed, seed.length + publicKey.length);
            System.arraycopy(publicKey, 0, both, seed.length, publicKey.length);
            Arrays.fill(seed, (byte) 0);
            return wiped(both);
        }
    }

    static String wiped(byte[] value) {
        String text = Base64.getEncoder().encodeToString(value);
        Arrays.fill(value, (byte) 0);
        return text;
    }
}
