package io.craton.hsm.kms.azure;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.lifecycle.WrappedImport.Wrapped;
import io.craton.hsm.keys.transfer.TransportKeys;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsRequest;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A key that its owner has wrapped for a key of this vault, as in Azure's "Bring your own key specification". */
record TransferBlob(@Nullable Header header, @Nullable Base64Url ciphertext) {
    private static final String MECHANISM = "CKM_RSA_AES_KEY_WRAP";
    private static final Pattern KEY_URL = Pattern.compile("https?://[^/]+/keys/([^/]+)/?([^/]*)");

    record Header(@Nullable String kid, @Nullable String enc) {}

    static TransferBlob read(Base64Url json) {
        try {
            return Json.readKnown(json.bytes(), TransferBlob.class);
        } catch (Refusal _) {
            throw Refusal.malformed(
                    "The field key_hsm must be a transfer blob: JSON with a header, and a ciphertext in Base64.");
        }
    }

    /** Stores it as a new key or version. A request gives the curve of a key, but not its size. */
    Key store(NewVersion version) {
        AzureCall call = version.call();
        KeySpec spec = version.spec();
        WrappedImport imports = new TransportKeys(call.keys()).imports(wrappingKey(call));
        Wrapped wrapped = new Wrapped(Hash.SHA_1, Octets.wrap(Base64Url.orEmpty(ciphertext)));
        String kind = spec.type() == KeyType.EC ? spec.toString() : "";
        BiFunction<KeyTarget, VersionOptions, Key> addition =
                (old, next) -> imports.addVersion(old.provided(KeyOrigin.IMPORTED), next, kind, wrapped);
        // A refused creation would have unwrapped the key, which counts as a use and can take an approval.
        return call.lookUp().isPresent()
                ? addition.apply(version.target(), version.options())
                : version.store(
                        it -> imports.importKey(new NewKey(call.name(), spec, it), kind, wrapped, it.creation()),
                        addition);
    }

    private Key.Version wrappingKey(AzureCall call) {
        Header given = AzureCall.require("header", header);
        Matcher url = KEY_URL.matcher(AzureCall.require("header.kid", given.kid()));
        if (!MECHANISM.equals(given.enc()) || !url.matches()) {
            throw Refusal.malformed(
                    "The header must have the identifier of a key as kid, and " + MECHANISM + " as enc.");
        }
        String name = KmsRequest.decodePath(url.group(1));
        AzureCall named = new AzureCall(call.request(), call.address(), call.keys(), ItemKind.KEY, name, url.group(2));
        return named.version(named.live()).version();
    }
}
