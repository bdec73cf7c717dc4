package io.craton.hsm.kms.azure;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.exchange.PendingCertificate;
import io.craton.hsm.keys.use.VersionDetails;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.azure.CertificatePolicy.Issuer;
import io.craton.hsm.kms.azure.CertificateRoutes.Enabled;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates certificates, and merges those that a CA has issued. Repeating a request that has failed completes it. */
final class CertificateIssuance {
    /** A creation has the policy, and a merge the certificates. */
    record Request(
            @Nullable CertificatePolicy policy,
            @Nullable List<String> x5c,
            @Nullable Enabled attributes,
            @Nullable Map<String, String> tags) {}

    /** @param csr in standard Base64 */
    record Pending(String id, Issuer issuer, @Nullable String csr, String status, String target) {}

    private CertificateIssuance() {}

    static KmsResponse create(AzureCall call) {
        KeyService keys = call.keys();
        Request request = call.body(Request.class);
        Optional<Key> present = call.as(ItemKind.KEY).lookUp();
        if (present.filter(key -> !call.kind().includes(key)).isPresent()) {
            throw Refusal.conflict("A key without a certificate has this name. Choose another name.");
        }
        CertificatePolicy policy = Objects.requireNonNullElse(request.policy(), CertificatePolicy.NONE)
                .completed(call, present);
        KeySpec spec = policy.spec();
        PendingCertificate.requirePossible(keys, call.name(), spec);
        ItemChange change = CertificateRoutes.change(request.attributes(), request.tags(), policy.contentType())
                .with(policy.stored(), WebKey.suffixOf(policy.key().kty()));
        boolean keepsKey = Boolean.TRUE.equals(policy.key().reuseKey());
        Key key = KeyRoutes.store(
                call,
                spec,
                change,
                it -> keys.generate(call.name(), spec, policy.exposing(it)),
                (old, edits) -> new PendingCertificate(keys, old).open(spec, keepsKey, edits));
        PendingCertificate opened = new PendingCertificate(keys, key);
        PendingCertificate after = policy.issuedBy().is(Issuer.SELF) ? opened.selfSign(policy.profile()) : opened;
        // Azure always answers so, and the SDK for Python fetches the certificate only after it has polled.
        Pending pending = describe(call, after, true, true);
        change.enabledAsChosen(call, after.key());
        Map<String, String> headers = Map.of("content-type", "application/json", "location", call.link(pending.id()));
        return new KmsResponse(202, headers, Json.write(pending), Map.of());
    }

    static Pending get(AzureCall call) {
        return describe(call, new PendingCertificate(call.keys(), call.live()), false, true);
    }

    private static Pending describe(AzureCall call, PendingCertificate pending, boolean isNew, boolean signs) {
        Key key = pending.key();
        CertificatePolicy policy = CertificatePolicy.of(call, key, call.details(key.selectedVersion()));
        String request = Optional.of(pending)
                .filter(_ -> signs)
                .flatMap(it -> it.request(policy.profile()))
                .map(Base64.getEncoder()::encodeToString)
                .orElse(null);
        String status = isNew || pending.isOpen() ? "inProgress" : "completed";
        return new Pending(call.url(key) + "/pending", policy.issuedBy(), request, status, call.url(key));
    }

    static Pending delete(AzureCall call) {
        PendingCertificate pending = new PendingCertificate(call.keys(), call.live());
        // A request that can no longer be signed must still be withdrawn.
        Pending before = describe(call, pending, false, false);
        pending.withdraw();
        return before;
    }

    static KmsResponse merge(AzureCall call) {
        Request request = call.body(Request.class);
        List<ParsedCertificate> given = AzureCall.require("x5c", request.x5c()).stream()
                .flatMap(it -> CertificateText.chain(CertificateRoutes.decoded(it)).stream())
                .toList();
        ItemChange change = CertificateRoutes.change(request.attributes(), request.tags(), null);
        Key present = call.live();
        if (change.disables()) {
            call.keys().require(Right.LIFECYCLE, present, "disable a certificate");
        }
        Key key = new PendingCertificate(call.keys(), present).merge(given).key();
        VersionDetails merged = call.details(key.selectedVersion());
        return KmsResponse.json(201, Json.write(change.apply(call, key, merged)));
    }
}
