package io.craton.hsm.kms.azure;

import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.exchange.PendingCertificate;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.azure.CertificatePolicy.Issuer;
import io.craton.hsm.kms.azure.CertificateRoutes.Enabled;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates certificates, and merges those that a CA has issued. Only a stored key can sign, so a new key or version is a
 * change of its own. It waits as for a CA until a second change gives it the certificate. A key that is to be disabled
 * can sign nothing else meanwhile.
 */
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
        Request request = call.body(Request.class);
        Pending pending = call.withLatest(present -> create(call, request, present));
        Map<String, String> headers = Map.of("content-type", "application/json", "location", call.link(pending.id()));
        return new KmsResponse(202, headers, Json.write(pending), Map.of());
    }

    private static Pending create(AzureCall call, Request request, Optional<Key> present) {
        if (present.filter(key -> !call.kind().includes(key)).isPresent()) {
            throw Refusal.conflict("A key without a certificate has this name. Choose another name.");
        }
        CertificatePolicy policy = Objects.requireNonNullElse(request.policy(), CertificatePolicy.NONE)
                .completed(call, present);
        KeySpec spec = policy.spec();
        ItemChange change = CertificateRoutes.change(request.attributes(), request.tags(), policy.contentType())
                .with(policy.stored(), WebKey.suffixOf(policy.key().kty()));
        PendingCertificate.requirePossible(call.keys(), call.name(), spec, change.disables());
        Optional<PendingCertificate> latest = present.map(it -> PendingCertificate.of(call.keys(), it));
        boolean keepsKey = Boolean.TRUE.equals(policy.key().reuseKey());
        if (latest.isPresent() && latest.get().takesLatest(spec, keepsKey)) {
            Stream<KeyChange> opening = Stream.of(latest.get().opening(change.editsOfNextVersion()));
            return issue(
                    call,
                    policy,
                    latest.get(),
                    change.disables(),
                    Stream.concat(opening, change.enabling().stream()).toList());
        }
        Attributes held = change.disables() ? PendingCertificate.HELD : Attributes.NONE;
        PendingCertificate generated =
                generate(new NewVersion(call, spec, change.withoutAttributes()), policy, held, latest);
        try {
            boolean endsHold = change.disables() && policy.issuedBy().is(Issuer.SELF);
            return issue(call, policy, generated, change.disables(), endsHold ? change.enabling() : List.of());
        } catch (Refusal refusal) {
            // An approval is for this version, so the repeated request must find it.
            if (!(refusal.reason().orElse(null) instanceof MissingApproval)
                    && !refusal.is(ItemRefusal.Plain.CERTIFICATE_CHANGED)) {
                generated.discard();
            }
            throw refusal;
        }
    }

    private static PendingCertificate generate(
            NewVersion version, CertificatePolicy policy, Attributes held, Optional<PendingCertificate> latest) {
        KeyService keys = version.call().keys();
        KeySpec spec = version.spec();
        VersionOptions next = version.options().staging(Staging.PENDING);
        VersionOptions sized = next.with(next.edits(), spec.parameters());
        Key key = latest.map(it -> keys.rotation().rotate(it.target().provided(version.fits()), sized, held, held))
                .orElseGet(() -> keys.generate(
                        version.call().name(),
                        spec,
                        policy.exposing(version.properties())
                                .withPart(ObjectClass.PRIVATE_KEY, held)
                                .withPart(ObjectClass.PUBLIC_KEY, held)));
        return PendingCertificate.changed(keys, key);
    }

    /** Signs the certificate or its request, and then makes the changes. */
    private static Pending issue(
            AzureCall call,
            CertificatePolicy policy,
            PendingCertificate version,
            boolean isDisabled,
            List<KeyChange> changes) {
        Optional<byte[]> request = Optional.empty();
        if (policy.issuedBy().is(Issuer.SELF)) {
            version.selfSign(policy.profile(), changes);
        } else {
            request = version.awaitAuthority(policy.profile(), isDisabled, changes);
        }
        // Azure always answers so, and the SDK for Python fetches the certificate only after it has polled.
        return describe(call, version.key(), policy, request, true);
    }

    static Pending get(AzureCall call) {
        PendingCertificate pending = PendingCertificate.of(call.keys(), call.live());
        CertificatePolicy policy = CertificatePolicy.of(call, pending.key(), pending.latest());
        boolean isOpen = pending.isOpen();
        return describe(
                call, pending.key(), policy, isOpen ? pending.request(policy.profile()) : Optional.empty(), isOpen);
    }

    private static Pending describe(
            AzureCall call, Key key, CertificatePolicy policy, Optional<byte[]> request, boolean isOpen) {
        return new Pending(
                call.url(key) + "/pending",
                policy.issuedBy(),
                request.map(Base64.getEncoder()::encodeToString).orElse(null),
                isOpen ? "inProgress" : "completed",
                call.url(key));
    }

    static Pending delete(AzureCall call) {
        return call.withLatest(present -> {
            PendingCertificate pending = PendingCertificate.of(call.keys(), call.live(present));
            CertificatePolicy policy = CertificatePolicy.of(call, pending.key(), pending.latest());
            // A request that can no longer be signed must still be withdrawn.
            Pending before = describe(call, pending.key(), policy, Optional.empty(), pending.isOpen());
            pending.withdraw();
            return before;
        });
    }

    static KmsResponse merge(AzureCall call) {
        Request request = call.body(Request.class);
        List<ParsedCertificate> given = AzureCall.require("x5c", request.x5c()).stream()
                .flatMap(it -> CertificateText.chain(CertificateRoutes.decoded(it)).stream())
                .toList();
        ItemChange change = CertificateRoutes.change(request.attributes(), request.tags(), null);
        Key key = call.withLatest(present ->
                PendingCertificate.of(call.keys(), call.live(present)).merge(given, change.update()));
        return KmsResponse.json(201, Json.write(Item.changed(call, key)));
    }
}
