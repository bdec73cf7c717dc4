package io.craton.hsm.kms.vault.transit;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.transfer.WrappingKey;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.kms.ListedNames;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The routes of Transit that manage keys. */
public final class TransitKeys {
    /** Options for types of key that only Vault Enterprise has. */
    private static final String[] OF_OTHER_TYPES = {
        "managed_key_name", "managed_key_id", "hybrid_key_type_ec", "hybrid_key_type_pqc"
    };

    private TransitKeys() {}

    public static void addTo(Routes routes) {
        routes.list("keys", TransitKeys::list)
                .write("keys/{name}", TransitKeys::create)
                .read("keys/{name}", TransitKeys::read)
                .delete("keys/{name}", TransitKeys::delete)
                .write("keys/{name}/config", TransitKeys::configure)
                .write("keys/{name}/rotate", TransitKeys::rotate)
                .write("keys/{name}/trim", TransitKeys::trim)
                .read("config/keys", TransitKeys::upserts)
                .write("config/keys", TransitKeys::configureUpserts)
                .read("cache-config", _ -> Reply.of(Reply.object().put("size", 0)))
                .write("cache-config", TransitKeys::configureCache)
                .read("byok-export/{keys...}", _ -> {
                    throw Refusal.malformed("The path \"byok-export\" is not supported. An operator moves keys with"
                            + " \"craton-admin transfer\".");
                })
                .write("keys/{name}/csr", TransitCertificates::request)
                .write("keys/{name}/set-certificate", TransitCertificates::set);
        TransitExchange.addTo(routes);
    }

    private static Reply configureCache(VaultCall call) {
        call.ignore(call.parameters(), "size", "The nodes size their caches themselves.");
        return Reply.of(Reply.object().put("size", 0));
    }

    static Key find(VaultCall call) {
        return call.keys().namedKeys().lookUp(call.name()).orElseThrow(() -> missing(call));
    }

    private static KeyTarget target(VaultCall call) {
        return KeyTarget.of(call.keys().named(NameKind.KEY, call.name()), KindOfKey.KEY);
    }

    /** The same refusal for a missing and a hidden key. */
    private static Refusal missing(VaultCall call) {
        return new Refusal(
                ProblemKind.NOT_FOUND,
                "Token " + Wording.quote(call.keys().tokenLabel())
                        + " has no such key, or the application has no grant for it.");
    }

    private static Reply list(VaultCall call) {
        ListedNames names = new ListedNames();
        boolean isComplete = call.keys().list("", key -> {
            if (key.main().isKey() && !key.name().isEmpty() && !key.name().equals(WrappingKey.LABEL)) {
                names.add(key.name());
            }
        });
        if (!isComplete) {
            call.warn("The token has more keys than one list can show.");
        }
        return Reply.keys(call.parameters(), names.sorted(), Map.of());
    }

    private static Reply create(VaultCall call) {
        NewKey key = newKey(call);
        if (key.spec().type() == KeyType.GENERIC_SECRET && !call.parameters().isGiven("key_size")) {
            throw Refusal.malformed("A key of the type hmac needs a \"key_size\" in bytes, such as 32.");
        }
        NamedKeys named = call.keys().namedKeys();
        String parent = key.name().substring(0, Math.max(0, key.name().lastIndexOf('/')));
        // Otherwise a mistyped "rotate" would seem to succeed.
        if (!parent.isEmpty()
                && named.lookUp(parent).isPresent()
                && named.lookUp(key.name()).isEmpty()) {
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    "unsupported path: " + Wording.quote(parent)
                            + " is a key, and the rest of the path is no operation on it. For a new key, choose another name.");
        }
        return TransitKeyView.of(
                call, named.generate(key.name(), key.spec(), key.properties(), period(call, Duration.ZERO)));
    }

    static NewKey newKey(VaultCall call) {
        Parameters request = call.parameters();
        request.ignore(OF_OTHER_TYPES);
        TransitKeyType type = TransitKeyType.named(request);
        KeyDerivation derivation = derivation(request);
        request.ignore("context");
        if (derivation != KeyDerivation.NONE && type.spec().type().isSecret() && !type.isCipher()) {
            throw Refusal.malformed("Keys of the type " + type.word() + " cannot be derived.");
        }
        KeyEdit backup = new KeyEdit.PlaintextBackup(request.isSet("allow_plaintext_backup"));
        return new NewKey(
                call.name(),
                type.spec(),
                exposed(type.properties(), request).withDerivation(derivation).with(List.of(backup)));
    }

    static KeyProperties exposed(KeyProperties properties, Parameters request) {
        return properties.withExposure(
                request.isSet("exportable") ? KeyProperties.Exposure.READABLE : KeyProperties.Exposure.NONE);
    }

    /** A request and a backup have the same two members. */
    static KeyDerivation derivation(Parameters key) {
        boolean isDerived = key.isSet("derived");
        if (!key.isSet("convergent_encryption")) {
            return isDerived ? KeyDerivation.CONTEXT : KeyDerivation.NONE;
        }
        if (!isDerived) {
            throw Refusal.malformed("The option \"convergent_encryption\" needs \"derived\".");
        }
        return KeyDerivation.CONVERGENT;
    }

    static Duration period(VaultCall call, Duration usual) {
        return call.parameters().duration("auto_rotate_period").orElse(usual);
    }

    private static Reply read(VaultCall call) {
        return TransitKeyView.of(call, find(call));
    }

    private static Reply delete(VaultCall call) {
        call.keys().changeIfPresent(target(call), new KeyChange.Destroy(true)).orElseThrow(() -> missing(call));
        return Reply.noContent();
    }

    private static Reply configure(VaultCall call) {
        Parameters request = call.parameters();
        request.ignore(OF_OTHER_TYPES);
        Key key = find(call);
        // As in Vault, false changes nothing.
        if (request.isSet("exportable") && !TransitKeyView.isExportable(key)) {
            throw Refusal.malformed(
                    "A key cannot become \"exportable\" after it was created. Terraform tries that with new keys too."
                            + " If this key has no use yet, set deletion_allowed, delete it, and create it with"
                            + " \"vault write MOUNT/keys/NAME exportable=true\" before you run Terraform again.");
        }
        List<KeyEdit> edits = new ArrayList<>();
        int oldest = key.versions().getFirst().number();
        request.number("min_decryption_version")
                .ifPresent(it -> edits.add(new KeyEdit.MinDecryptionVersion(it == 0 ? oldest : it)));
        request.number("min_encryption_version").ifPresent(it -> edits.add(new KeyEdit.MinEncryptionVersion(it)));
        request.flag("deletion_allowed").ifPresent(it -> edits.add(new KeyEdit.DeletionProtection(!it)));
        if (request.isSet("allow_plaintext_backup")) {
            edits.add(new KeyEdit.PlaintextBackup(true));
        }
        Duration period = period(call, NamedKeys.periodOf(key));
        return TransitKeyView.of(call, call.keys().namedKeys().change(key, List.copyOf(edits), period));
    }

    private static Reply rotate(VaultCall call) {
        call.parameters().ignore(OF_OTHER_TYPES);
        return TransitKeyView.of(call, call.keys().namedKeys().rotate(find(call)));
    }

    private static Reply trim(VaultCall call) {
        int oldest = call.parameters().number("min_available_version", 0);
        return TransitKeyView.of(call, call.keys().namedKeys().trim(find(call), oldest));
    }

    private static Reply upserts(VaultCall call) {
        return Reply.of(
                Reply.object().put("disable_upsert", !call.keys().namedKeys().allowsUpsert()));
    }

    private static Reply configureUpserts(VaultCall call) {
        call.parameters()
                .flag("disable_upsert")
                .ifPresent(it -> call.keys().namedKeys().allowUpsert(!it));
        return upserts(call);
    }
}
