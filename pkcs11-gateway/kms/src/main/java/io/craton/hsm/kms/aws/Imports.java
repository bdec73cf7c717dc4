package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.aws.AwsMaterial;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.aws.AwsStagedMaterial;
import io.craton.hsm.core.aws.PendingImport;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.keys.lifecycle.WrappedImport;
import io.craton.hsm.keys.transfer.DeferredImport;
import io.craton.hsm.keys.transfer.TransportKeys;
import io.craton.hsm.kms.Json;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on keys with the origin EXTERNAL. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON.
final class Imports {
    private static final int MAX_BYTES = 6_144;

    /** Each failed attempt means that another request has changed the key's material. */
    private static final int MAX_ATTEMPTS = 8;

    enum Expiration {
        KEY_MATERIAL_EXPIRES,
        KEY_MATERIAL_DOES_NOT_EXPIRE
    }

    enum ImportType {
        NEW_KEY_MATERIAL,
        EXISTING_KEY_MATERIAL
    }

    enum Wrapping {
        RSAES_OAEP_SHA_1(Mechanism.RSA_PKCS_OAEP, Hash.SHA_1),
        RSAES_OAEP_SHA_256(Mechanism.RSA_PKCS_OAEP, Hash.SHA_256),
        RSA_AES_KEY_WRAP_SHA_1(Mechanism.RSA_AES_KEY_WRAP, Hash.SHA_1),
        RSA_AES_KEY_WRAP_SHA_256(Mechanism.RSA_AES_KEY_WRAP, Hash.SHA_256);

        private final Mechanism mechanism;
        private final Hash hash;

        Wrapping(Mechanism mechanism, Hash hash) {
            this.mechanism = mechanism;
            this.hash = hash;
        }
    }

    record Prepare(
            @Required String keyId,
            @Required Wrapping wrappingAlgorithm,
            @Required AwsKeySpec wrappingKeySpec) implements AwsMessage {}

    record Import(
            @Required String keyId,
            @Required byte[] importToken,
            @Required byte[] encryptedKeyMaterial,
            @Nullable Expiration expirationModel,
            @Nullable Double validTo,
            @Nullable ImportType importType,
            @Nullable String keyMaterialId)
            implements AwsMessage {}

    record Material(@Required String keyId, @Nullable String keyMaterialId) implements AwsMessage {}

    private record Prepared(
            String keyId,
            byte[] importToken,
            byte[] publicKey,
            @Nullable Long parametersValidTo) implements AwsMessage {}

    /** It needs no protection: it only selects among the wrapping keys of one key. */
    private record ImportToken(
            @Required String key,
            @Required Wrapping wrapping,
            int bits,
            @Required String fingerprint) {}

    private Imports() {}

    static AwsMessage prepare(AwsCall call, Prepare request) {
        AwsKey key = external(call, request.keyId()).read();
        Wrapping wrapping = request.wrappingAlgorithm();
        KeySpec spec = request.wrappingKeySpec().spec;
        if (spec.type() != KeyType.RSA) {
            throw Refusal.malformed("WrappingKeySpec must be RSA_2048, RSA_3072 or RSA_4096.");
        }
        if (wrapping.mechanism == Mechanism.RSA_PKCS_OAEP && key.spec().spec.type() == KeyType.RSA) {
            throw AwsError.UNSUPPORTED_OPERATION.because(
                    "An RSA key is too long for " + wrapping + ". Use RSA_AES_KEY_WRAP_SHA_256.");
        }
        int bits = Integer.parseInt(spec.size());
        Key wrappingKey = new DeferredImport(call.keys(), key.id()).wrappingKey(wrapping.mechanism, bits);
        Octets info = DeferredImport.publicKey(wrappingKey);
        ImportToken token = new ImportToken(key.id(), wrapping, bits, TransportKeys.fingerprint(info));
        return new Prepared(call.arn(key), Json.write(token), info.toByteArray(), AwsKey.deletionSeconds(wrappingKey));
    }

    /** The value is unwrapped for the key as it was read, so this begins again if another import came first. */
    static AwsMessage complete(AwsCall call, Import request) {
        long validTo = validToMillis(request, call.keys().time().millis());
        Octets material =
                Octets.wrap(AwsMessage.sized("EncryptedKeyMaterial", request.encryptedKeyMaterial(), MAX_BYTES));
        ManagedKey managed = external(call, request.keyId());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return store(managed, request, material, validTo);
            } catch (Refusal refusal) {
                if (!DeferredImport.isOvertaken(refusal)) {
                    throw refusal;
                }
            }
        }
        throw AwsError.of(AwsRefusal.OVERTAKEN);
    }

    private static AwsMessage store(ManagedKey managed, Import request, Octets material, long validTo) {
        AwsCall call = managed.call();
        Optional<AwsMaterial> named = material(request.keyMaterialId());
        AwsKey key = named.map(managed::provided).orElse(managed).read();
        Optional<Integer> meant = named.map(AwsMaterial::version);
        boolean isRotation =
                request.importType() == ImportType.NEW_KEY_MATERIAL && PendingImport.hasHadValue(key.key());
        if (isRotation && key.hasArnPerVersion()) {
            throw AwsError.of(AwsRefusal.NOT_SYMMETRIC);
        }
        ImportToken token = token(AwsMessage.sized("ImportToken", request.importToken(), MAX_BYTES), key);
        DeferredImport steps = new DeferredImport(call.keys(), key.id());
        Key wrappingKey = steps.findWrappingKey(token.wrapping.mechanism, token.bits)
                .filter(it ->
                        TransportKeys.fingerprint(DeferredImport.publicKey(it)).equals(token.fingerprint))
                .orElseThrow(() -> AwsError.EXPIRED_IMPORT_TOKEN.because(
                        "The wrapping key no longer exists. Call GetParametersForImport again."));
        var wrapped = new WrappedImport.Wrapped(token.wrapping.mechanism, token.wrapping.hash, material);
        var value = new DeferredImport.Material(wrappingKey.main().handle(), wrapped, validTo);
        Optional<Integer> version = isRotation
                ? steps.stage(key.withMaterial().key(), key.spec().spec, value)
                : steps.complete(key.key(), key.spec().spec, value, it -> meant.orElse(it) == it);
        String rotation = key.hasArnPerVersion() || !key.key().current().hasValue()
                ? ""
                : " To rotate the key, use the ImportType NEW_KEY_MATERIAL.";
        return version.map(it -> new Material(call.arn(key), key.materialId(it)))
                .orElseThrow(() -> AwsError.INCORRECT_KEY_MATERIAL.because("The key material is not of the type "
                        + key.spec()
                        + (isRotation ? ", or is not new." : ", or differs from that of earlier imports." + rotation)));
    }

    private static long validToMillis(Import request, long nowMillis) {
        Double seconds = request.validTo();
        if ((seconds == null) != (request.expirationModel() == Expiration.KEY_MATERIAL_DOES_NOT_EXPIRE)) {
            throw Refusal.malformed("Give either ValidTo, or the ExpirationModel KEY_MATERIAL_DOES_NOT_EXPIRE.");
        }
        long millis = seconds == null ? VersionConstraints.NEVER : Math.round(seconds * 1_000);
        if (millis <= nowMillis) {
            throw Refusal.malformed("ValidTo must be in the future.");
        }
        return millis;
    }

    /** Empty if the request names none. */
    private static Optional<AwsMaterial> material(@Nullable String id) {
        return Optional.ofNullable(id)
                .map(it -> AwsMaterial.withId(it).orElseThrow(() -> AwsError.of(AwsRefusal.NO_SUCH_MATERIAL)));
    }

    /** As at AWS, this also succeeds for a key without material. A staged value leaves nothing behind. */
    static AwsMessage withdraw(AwsCall call, Material request) {
        ManagedKey external = external(call, request.keyId());
        Optional<AwsMaterial> named = material(request.keyMaterialId());
        int version = named.map(AwsMaterial::version).orElse(KeyChange.OfVersions.CURRENT);
        AwsKey left = named.map(external::provided)
                .orElse(external)
                .changed(new KeyChange.Either(
                        new AwsStagedMaterial(version),
                        new KeyChange.OfVersions(List.of(version), new KeyChange.Destroy(false)),
                        new KeyChange.OfVersions(List.of(version), new KeyChange.RemoveValue())));
        return new Material(
                call.arn(left),
                left.materialId(
                        named.isPresent() ? version : left.key().current().number()));
    }

    private static ImportToken token(byte[] encoded, AwsKey key) {
        try {
            ImportToken token = Json.read(encoded, ImportToken.class);
            if (token.key.equals(key.id())) {
                return token;
            }
        } catch (Refusal _) {
            // Refused below.
        }
        throw AwsError.INVALID_IMPORT_TOKEN.because("The import token is damaged, or belongs to another key.");
    }

    private static ManagedKey external(AwsCall call, String keyId) {
        return call.managed(keyId).provided(AwsRequirement.NOT_DELETED, AwsRequirement.EXTERNAL);
    }
}
