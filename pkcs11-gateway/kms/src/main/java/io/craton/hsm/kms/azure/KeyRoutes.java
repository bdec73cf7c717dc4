package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.transfer.TransportKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
        if (onlyImports) {
            return Item.changed(call, createForImports(call, spec, request, change));
        }
        KeyService keys = call.keys();
        Attributes exponent = withExponent(KeyProperties.DEFAULT, spec, request).ofPart(ObjectClass.PUBLIC_KEY);
        Attributes size = spec.parameters().toBuilder().putAll(exponent).build();
        Key key = new NewVersion(call, spec, change)
                .store(
                        it -> keys.generate(call.name(), spec, withExponent(it, spec, request)),
                        (old, next) -> keys.rotation().rotate(old, next.with(next.edits(), size)));
        return Item.changed(call, key);
    }

    private static Key createForImports(AzureCall call, KeySpec spec, Create request, ItemChange change) {
        Refusal unfit = Refusal.malformed("A key for the operation import must have the type RSA, and a new name.");
        if (spec.type() != KeyType.RSA) {
            throw unfit;
        }
        KeyProperties properties = TransportKeys.PROPERTIES.with(change.edits());
        try {
            return call.keys()
                    .generate(
                            call.name(),
                            spec,
                            withExponent(properties, spec, request).followedBy(change.enabling()));
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NAME_TAKEN) ? unfit : refusal;
        }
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
                return Item.changed(call, TransferBlob.read(blob).store(new NewVersion(call, given.spec(), change)));
            }
            try (SuppliedKey material = given.material(keys.secretMemory())) {
                Key key = new NewVersion(call, given.spec(), change)
                        .store(
                                it -> keys.importKey(call.name(), material, it),
                                (old, next) ->
                                        keys.rotation().addVersion(old.provided(KeyOrigin.IMPORTED), next, material));
                return Item.changed(call, key);
            }
        }
    }

    /** The SDKs would encrypt and verify with the public key of a disabled version by themselves. */
    static Item get(AzureCall call) {
        Key cached = call.cached();

        Key key = cached.hasLimits() ? call.live() : cached;
        VersionDetails version = call.version(key);
        Availability now = call.keys().availability(version.version());
        if (!version.isEnabled() || now.has(Obstacle.BELOW_MINIMUM_VERSION) || now.has(Obstacle.SOFT_DELETED)) {
            throw new Refusal(ProblemKind.KEY_DISABLED, "The key or this version is disabled.");
        }
        return Item.of(call, key, version);
    }

    static Item update(AzureCall call) {
        Update request = call.body(Update.class);
        boolean repeatsImport = List.of(WebKey.IMPORT).equals(request.keyOps());
        Set<Operation> operations = repeatsImport ? Set.of() : WebKey.operations(request.keyOps());
        ItemChange change = new ItemChange(request.attributes(), request.tags(), operations, null);
        return repeatsImport
                ? change.apply(call, new ItemCondition.OnlyImports(TransportKeys.OWN))
                : change.apply(call, new ItemCondition.KnownType());
    }

    static Item rotate(AzureCall call) {
        KeyTarget live = call.target(ItemCondition.Is.LIVE, new ItemCondition.KnownType());
        Key key = AzureCall.orIfMissing(
                () -> call.keys().rotation().rotate(live, VersionOptions.NEXT), call.kind()::notFound);
        return Item.changed(call, key);
    }
}
