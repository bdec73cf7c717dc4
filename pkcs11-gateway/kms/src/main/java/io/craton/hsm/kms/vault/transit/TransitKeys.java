package io.craton.hsm.kms.vault.transit;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyExpectation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.VersionOptions;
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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
                .read("config/keys", TransitKeys::readUpserts)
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

    /** Makes a change of the key that {@link #find} would find. */
    static <T> T change(VaultCall call, Function<KeyTarget, T> change) {
        try {
            return change.apply(call.keys().namedKeys().target(call.name()));
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NO_SUCH_KEY) ? missing(call) : refusal;
        }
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
        call.keys().forEachName(NameKind.KEY, "", name -> {
            if (!name.equals(WrappingKey.LABEL)) {
                names.add(name);
            }
        });
        return Reply.keys(call.parameters(), names.all(), Map.of());
    }

    private static Reply create(VaultCall call) {
        NewKey key = newKey(call);
        if (key.spec().type() == KeyType.GENERIC_SECRET && !call.parameters().isGiven("key_size")) {
            throw Refusal.malformed("A key of the type hmac needs a \"key_size\" in bytes, such as 32.");
        }
        NamedKeys named = call.keys().namedKeys();
        String parent = key.name().substring(0, Math.max(0, key.name().lastIndexOf('/')));
        // Otherwise a mistyped "rotate" would seem to succeed.
        List<KeyChange> checks =
                parent.isEmpty() ? List.of() : List.of(new KeyChange.RequireAbsent(named.target(parent)));
        try {
            return TransitKeyView.of(
                    call, named.generate(key.name(), key.spec(), key.properties(), period(call), checks));
        } catch (Refusal refusal) {
            if (!refusal.is(KeyRefusal.OTHER_EXISTS)) {
                throw refusal;
            }
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    "unsupported path: " + Wording.quote(parent)
                            + " is a key, and the rest of the path is no operation on it. For a new key, choose another name.");
        }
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

    /** Of a new key. */
    static Duration period(VaultCall call) {
        return call.parameters().duration("auto_rotate_period").orElse(Duration.ZERO);
    }

    private static Reply read(VaultCall call) {
        return TransitKeyView.of(call, find(call));
    }

    /** As in Vault, deleting a missing key is an error, so only one of several simultaneous deletions succeeds. */
    private static Reply delete(VaultCall call) {
        change(call, key -> call.keys().change(key, new KeyChange.Destroy(true)));
        return Reply.noContent();
    }

    private static Reply configure(VaultCall call) {
        call.parameters().ignore(OF_OTHER_TYPES);
        List<KeyEdit> edits = settings(call.parameters());
        // As in Vault, false changes nothing.
        boolean isExportable = call.parameters().isSet("exportable");
        if (edits.isEmpty()) {
            Key key = find(call);
            if (isExportable && !TransitKeyView.isExportable(key)) {
                throw notExportable();
            }
            return TransitKeyView.of(call, key);
        }
        UnaryOperator<KeyTarget> checked = key -> isExportable ? key.provided(new KeyExpectation.ReadableValue()) : key;
        try {
            return TransitKeyView.of(
                    call,
                    change(call, key -> call.keys().changed(checked.apply(key), new KeyChange.Edit(edits, false))));
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NOT_READABLE) ? notExportable() : refusal;
        }
    }

    private static Refusal notExportable() {
        return Refusal.malformed(
                "A key cannot become \"exportable\" after it was created. Terraform tries that with new keys too."
                        + " If this key has no use yet, set deletion_allowed, delete it, and create it with"
                        + " \"vault write MOUNT/keys/NAME exportable=true\" before you run Terraform again.");
    }

    private static List<KeyEdit> settings(Parameters request) {
        List<KeyEdit> edits = new ArrayList<>();
        request.number("min_decryption_version")
                .ifPresent(it -> edits.add(new KeyEdit.MinDecryptionVersion(it == 0 ? 1 : it)));
        request.number("min_encryption_version").ifPresent(it -> edits.add(new KeyEdit.MinEncryptionVersion(it)));
        request.flag("deletion_allowed").ifPresent(it -> edits.add(new KeyEdit.DeletionProtection(!it)));
        if (request.isSet("allow_plaintext_backup")) {
            edits.add(new KeyEdit.PlaintextBackup(true));
        }
        request.duration("auto_rotate_period").ifPresent(it -> edits.add(new KeyEdit.RotationPeriod(it)));
        return List.copyOf(edits);
    }

    private static Reply rotate(VaultCall call) {
        call.parameters().ignore(OF_OTHER_TYPES);
        return TransitKeyView.of(
                call, change(call, key -> call.keys().rotation().rotate(key, VersionOptions.NEXT)));
    }

    private static Reply trim(VaultCall call) {
        int oldest = call.parameters().number("min_available_version", 0);
        KeyChange older = new KeyChange.OfOlderVersions(oldest, new KeyChange.Destroy(false));
        return TransitKeyView.of(
                call,
                change(call, key -> call.keys().changed(key.provided(new KeyExpectation.CanBeginAt(oldest)), older)));
    }

    private static Reply readUpserts(VaultCall call) {
        return upserts(!call.keys().namedKeys().allowsUpsert());
    }

    private static Reply upserts(boolean isDisabled) {
        return Reply.of(Reply.object().put("disable_upsert", isDisabled));
    }

    private static Reply configureUpserts(VaultCall call) {
        Optional<Boolean> isDisabled = call.parameters().flag("disable_upsert");
        isDisabled.ifPresent(it -> call.keys().namedKeys().allowUpsert(!it));
        return isDisabled.map(TransitKeys::upserts).orElseGet(() -> readUpserts(call));
    }
}
