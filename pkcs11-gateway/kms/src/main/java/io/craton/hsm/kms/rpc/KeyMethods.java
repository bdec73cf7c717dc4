package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyExpectation;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.use.PublicKeyVersion;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.rpc.v1.Certificate;
import io.craton.hsm.kms.rpc.v1.CreateKeyRequest;
import io.craton.hsm.kms.rpc.v1.DestroyKeyRequest;
import io.craton.hsm.kms.rpc.v1.DestroyKeyResponse;
import io.craton.hsm.kms.rpc.v1.GetCertificateRequest;
import io.craton.hsm.kms.rpc.v1.GetJwksRequest;
import io.craton.hsm.kms.rpc.v1.GetKeyRequest;
import io.craton.hsm.kms.rpc.v1.GetPublicKeyRequest;
import io.craton.hsm.kms.rpc.v1.ImportKeyRequest;
import io.craton.hsm.kms.rpc.v1.Jwk;
import io.craton.hsm.kms.rpc.v1.Jwks;
import io.craton.hsm.kms.rpc.v1.ListKeysRequest;
import io.craton.hsm.kms.rpc.v1.ListKeysResponse;
import io.craton.hsm.kms.rpc.v1.PublicKey;
import io.craton.hsm.kms.rpc.v1.RotateKeyRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The methods that manage keys and publish their public keys. */
final class KeyMethods {
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 250;
    private static final int MAX_UID_CHARS = 256;

    private KeyMethods() {}

    static List<RpcMethod.OnToken> all() {
        return List.of(
                RpcMethod.of(CreateKeyRequest.getDefaultInstance(), KeyMethods::create),
                RpcMethod.of(ImportKeyRequest.getDefaultInstance(), KeyMethods::importKey),
                RpcMethod.of(GetKeyRequest.getDefaultInstance(), KeyMethods::describe),
                RpcMethod.of(ListKeysRequest.getDefaultInstance(), KeyMethods::list),
                RpcMethod.of(RotateKeyRequest.getDefaultInstance(), KeyMethods::rotate),
                RpcMethod.of(DestroyKeyRequest.getDefaultInstance(), KeyMethods::destroy),
                RpcMethod.of(GetPublicKeyRequest.getDefaultInstance(), KeyMethods::publicKey),
                RpcMethod.of(GetJwksRequest.getDefaultInstance(), KeyMethods::jwks),
                RpcMethod.of(GetCertificateRequest.getDefaultInstance(), KeyMethods::certificate));
    }

    private static Message create(RpcCall call, CreateKeyRequest request) {
        return KeyMessages.of(
                call.keys(),
                call.keys()
                        .generate(
                                request.getName(),
                                KeySpec.named(request.getType()),
                                KeyMessages.properties(call, request.getOptions())));
    }

    private static Message importKey(RpcCall call, ImportKeyRequest request) {
        KeyProperties properties = KeyMessages.properties(call, request.getOptions());
        try (SuppliedKey material = material(call, request)) {
            return KeyMessages.of(call.keys(), call.keys().importKey(request.getName(), material, properties));
        }
    }

    private static SuppliedKey material(RpcCall call, ImportKeyRequest request) {
        Fields.require("secret_key or private_key", request.hasSecretKey() || request.hasPrivateKey());
        SecretStore store = call.keys().secretMemory();
        if (request.hasPrivateKey()) {
            if (!request.getType().isEmpty()) {
                throw Refusal.malformed("Leave out the field type, which follows from a private key.");
            }
            return SuppliedKey.ofPkcs8(call.bytes(request.getPrivateKey()), store);
        }
        KeySpec spec = KeySpec.named(request.getType());
        String bits = Integer.toString(request.getSecretKey().size() * Byte.SIZE);
        boolean hasSize = !spec.family().name().equalsIgnoreCase(request.getType());
        if (!spec.type().isSecret()
                || request.getSecretKey().isEmpty()
                || (hasSize && !spec.size().equals(bits))) {
            throw Refusal.malformed("A secret key of " + bits + " bits cannot have the type " + spec.name() + ".");
        }
        return SuppliedKey.ofSecretKey(spec.type(), store.take(call.bytes(request.getSecretKey())));
    }

    private static Message describe(RpcCall call, GetKeyRequest request) {
        return KeyMessages.of(call.keys(), call.find(request.getName(), request.getSecret()));
    }

    private static Message list(RpcCall call, ListKeysRequest request) {
        KmsRequest.reserveResult(KmsRequest.PAGE_BYTES);
        int size = request.getPageSize() == 0 ? DEFAULT_PAGE : Math.min(request.getPageSize(), MAX_PAGE);
        KeyPage page = call.keys().page(request.getSearch(), after(request.getPageToken()), size);
        ListKeysResponse.Builder response =
                ListKeysResponse.newBuilder().setNextPageToken(page.isLast() ? "" : KeyWording.handle(page.reached()));
        page.keys().forEach(key -> response.addKeys(KeyMessages.summary(call.keys(), key)));
        return response.build();
    }

    private static ObjectHandle after(String pageToken) {
        try {
            return pageToken.isEmpty() ? FoundObjects.START : new ObjectHandle(Long.parseUnsignedLong(pageToken));
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("The field page_token must be the next_page_token of the previous page.");
        }
    }

    private static Message rotate(RpcCall call, RotateKeyRequest request) {
        Fields.require("current_version", request.getCurrentVersion() != 0);
        VersionOptions next =
                VersionOptions.NEXT.after(request.getCurrentVersion()).staging(Staging.IF_NEEDED);
        VersionOptions options = request.hasOverlapSeconds()
                ? next.overlap(Duration.ofSeconds(request.getOverlapSeconds()))
                : next.defaultOverlap(Overlap.DEFAULT.period());
        return KeyMessages.of(
                call.keys(),
                call.change(
                        request.getName(), false, key -> call.keys().rotation().rotate(key, options)));
    }

    private static Message destroy(RpcCall call, DestroyKeyRequest request) {
        Fields.require("uid", !request.getUid().isEmpty());
        if (request.getUid().length() > MAX_UID_CHARS) {
            throw Refusal.malformed("The field uid must be the uid of a key.");
        }
        return call.change(request.getName(), request.getSecret(), key -> {
            Precondition seen = new KeyExpectation.Uid(request.getUid());
            Precondition exists = new KeyExpectation.HasVersion(request.getVersion());
            if (!request.hasVersion()) {
                call.keys().change(key.provided(seen), new KeyChange.Destroy(true));
            } else if (request.getSecret()) {
                // This keeps the number of the current version, on which a repeated PutSecret relies.
                call.keys().secrets().destroy(request.getName(), request.getVersion(), seen, exists);
            } else {
                KeyChange version =
                        new KeyChange.OfVersions(List.of(request.getVersion()), new KeyChange.Destroy(false));
                call.keys().change(key.provided(seen, exists), version);
            }
            return DestroyKeyResponse.getDefaultInstance();
        });
    }

    private static Message publicKey(RpcCall call, GetPublicKeyRequest request) {
        PublicKeyVersion key = call.keys().publicKey(call.find(request.getName()), request.getVersion());
        PublicKey.Builder response =
                PublicKey.newBuilder().setVersion(key.version()).setPem(key.pem());
        key.jwk().map(KeyMethods::jwk).ifPresent(response::setJwk);
        return response.build();
    }

    /** Verifiers trust every key in the set, and cannot see its state. */
    private static Message jwks(RpcCall call, GetJwksRequest request) {
        Jwks.Builder response = Jwks.newBuilder();
        call.keys().publicKeys(call.find(request.getName())).reversed().stream()
                .filter(key -> EnumSet.of(KeyState.PRE_ACTIVE, KeyState.ACTIVE, KeyState.DEACTIVATED)
                        .contains(key.state()))
                .flatMap(key -> key.jwk().stream())
                .forEach(members -> response.addKeys(jwk(members)));
        return response.build();
    }

    private static Jwk jwk(Map<String, String> members) {
        Jwk.Builder jwk = Jwk.newBuilder();
        members.forEach((name, value) -> jwk.setField(Jwk.getDescriptor().findFieldByName(name), value));
        return jwk.build();
    }

    private static Message certificate(RpcCall call, GetCertificateRequest request) {
        Key key = call.find(request.getName());
        Key.Version version = request.getVersion() == 0 ? key.current() : call.version(key, request.getVersion());
        List<ParsedCertificate> chain = new KeyCertificates(call.keys()).chain(key.selecting(version));
        if (chain.isEmpty()) {
            throw Refusal.conflict(
                    "Version " + version.number() + " of " + call.keys().inWords(key) + " has no certificate.");
        }
        return Certificate.newBuilder()
                .setVersion(version.number())
                .setPem(chain.stream().map(ParsedCertificate::pem).collect(Collectors.joining()))
                .build();
    }
}
