package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.transfer.TransportKeys;
import io.craton.hsm.keys.use.VersionDetails;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates, imports, reads, updates and rotates keys. */
final class KeyRoutes {
    @JsonNaming(SnakeCaseStrategy.class)
    record Create(
            @Nullable String kty,
            @Nullable Integer keySize,
            @Nullable Integer publicExponent,
            @Nullable String crv,
            @Nullable List<String> keyOps,
            ItemChange.@Nullable Chosen attributes,
            @Nullable Map<String, String> tags) {}

    record Import(
            @JsonAlias("Hsm") boolean hsm,
            @Nullable SuppliedWebKey key,
            ItemChange.@Nullable Chosen attributes,
            @Nullable Map<String, String> tags) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record Update(
            @Nullable List<String> keyOps,
            ItemChange.@Nullable Chosen attributes,
            @Nullable Map<String, String> tags) {}

    private KeyRoutes() {}

    static Item create(AzureCall call) {
        Create request = call.body(Create.class);
        boolean onlyImports = List.of(WebKey.IMPORT).equals(request.keyOps());
        Set<Operation> operations = onlyImports ? Set.of() : WebKey.operations(request.keyOps());
        ItemChange change = new ItemChange(request.attributes(), request.tags(), operations, null)
                .with(WebKey.suffixOf(request.kty()));
        KeySpec spec = WebKey.spec(request.kty(), request.keySize(), request.crv(), operations);
        if (onlyImports && (spec.type() != KeyType.RSA || call.lookUp().isPresent())) {
            throw Refusal.malformed("A key for the operation import must have the type RSA, and a new name.");
        }
        KeyService keys = call.keys();
        Attributes exponent = withExponent(KeyProperties.DEFAULT, spec, request).ofPart(ObjectClass.PUBLIC_KEY);
        Attributes size = spec.parameters().toBuilder().putAll(exponent).build();
        Function<KeyProperties, Key> creation = usual -> {
            KeyProperties chosen = onlyImports ? TransportKeys.PROPERTIES.with(change.edits(operations)) : usual;
            return keys.generate(call.name(), spec, withExponent(chosen, spec, request));
        };
        Key key = store(
                call, spec, change, creation, (old, edits) -> keys.namedKeys().rotate(old, edits, size));
        return change.enabledAsChosen(call, key);
    }

    private static KeyProperties withExponent(KeyProperties properties, KeySpec spec, Create request) {
        int exponent = Objects.requireNonNullElse(request.publicExponent(), 0);
        return spec.type() == KeyType.RSA && exponent > 0 ? properties.withPublicExponent(exponent) : properties;
    }

    static Item importKey(AzureCall call) {
        Import request = call.body(Import.class);
        KeyService keys = call.keys();
        try (SuppliedWebKey given = AzureCall.require("key", request.key())) {
            ItemChange change = new ItemChange(
                            request.attributes(), request.tags(), WebKey.operations(given.keyOps()), null)
                    .with(WebKey.suffixOf(request.hsm() ? WebKey.HSM : given.kty()));
            Base64Url blob = given.keyHsm();
            if (blob != null) {
                return change.enabledAsChosen(call, TransferBlob.read(blob).store(call, given.spec(), change));
            }
            try (SuppliedKey material = given.material(keys.secretMemory())) {
                Key key = store(
                        call,
                        given.spec(),
                        change,
                        it -> keys.importKey(call.name(), material, it),
                        (old, edits) -> keys.namedKeys().addVersion(old, material, edits));
                return change.enabledAsChosen(call, key);
            }
        }
    }

    /** Creates the key that the path names, or adds a version to it. The result has that version selected. */
    static Key store(
            AzureCall call,
            KeySpec spec,
            ItemChange change,
            Function<KeyProperties, Key> creation,
            BiFunction<Key, List<KeyEdit>, Key> addition) {
        return call.as(ItemKind.KEY)
                .lookUp()
                .map(key -> next(call, key, spec.type(), change, edits -> addition.apply(key, edits)))
                .orElseGet(() -> first(call, spec, change, creation));
    }

    /** No key gets CKA_WRAP: wrapkey takes the caller's bytes, which is an encryption to the token. */
    private static Key first(AzureCall call, KeySpec spec, ItemChange change, Function<KeyProperties, Key> creation) {
        Set<Operation> possible = WebKey.operationsOf(spec);
        Set<KeyPurpose> purposes = possible.stream()
                .filter(it ->
                        change.operations().isEmpty() || change.operations().contains(it))
                .map(KeyRoutes::purposeOf)
                .collect(Collectors.toSet());
        Set<Operation> usages = possible.stream()
                .filter(it -> purposes.isEmpty() || purposes.contains(purposeOf(it)))
                .collect(Collectors.toSet());
        List<KeyEdit> edits = change.edits(usages);
        if (change.disables()) {
            call.keys().namedKeys().require(Right.LIFECYCLE, call.keys().spelling(call.name()), spec, "disable a key");
        }
        return creation.apply(KeyProperties.DEFAULT
                .withPurposes(purposes)
                .bound(
                        Algorithm.AES_KW,
                        Algorithm.AES_KWP,
                        Algorithm.AES_CBC,
                        Algorithm.AES_CBC_PAD,
                        Algorithm.RSA_PKCS1)
                .with(edits));
    }

    private static KeyPurpose purposeOf(Operation operation) {
        return WebKey.SIGNING.contains(operation) ? KeyPurpose.SIGN : KeyPurpose.ENCRYPT;
    }

    private static Key next(
            AzureCall call, Key key, KeyType type, ItemChange change, Function<List<KeyEdit>, Key> addition) {
        if (key.isSoftDeleted()) {
            throw new Refusal(ProblemKind.KEY_DELETED, "A deleted key has this name. Recover or purge it first.");
        }
        if (!key.main().attributes().keyType().equals(Optional.of(type))) {
            throw Refusal.conflict(
                    "A key of the type " + KeySpec.describe(key.main().attributes())
                            + " has this name. A new version must have the same type, so choose another name.");
        }
        Key after = addition.apply(
                change.editsOfNextVersion(call.details(key.current()).usages()));
        return after.selecting(after.versions().getLast());
    }

    /** The SDKs would encrypt and verify with the public key of a disabled version by themselves. */
    static Item get(AzureCall call) {
        Key cached = call.cached();

        Key key = cached.hasLimits() ? call.live() : cached;
        VersionDetails version = call.version(key);
        Availability now = call.keys().availability(version.version());
        if (!Item.isEnabled(now) || now.has(Obstacle.BELOW_MINIMUM_VERSION) || now.has(Obstacle.SOFT_DELETED)) {
            throw new Refusal(ProblemKind.KEY_DISABLED, "The key or this version is disabled.");
        }
        return Item.of(call, key, version);
    }

    static Item update(AzureCall call) {
        Update request = call.body(Update.class);
        Key key = ItemRoutes.known(call, call.live());
        boolean repeatsImport = List.of(WebKey.IMPORT).equals(request.keyOps())
                && TransportKeys.isOwn(key.main().attributes());
        Set<Operation> operations = repeatsImport ? Set.of() : WebKey.operations(request.keyOps());
        ItemChange change = new ItemChange(request.attributes(), request.tags(), operations, null);
        return change.apply(call, key, call.version(key));
    }

    static Item rotate(AzureCall call) {
        Key key = call.keys().namedKeys().rotate(ItemRoutes.known(call, call.live()));
        return Item.of(call, key, call.details(key.versions().getLast()));
    }
}
