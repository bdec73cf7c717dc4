package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.exchange.CertifiedKey;
import io.craton.hsm.keys.exchange.PendingCertificate;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Imports, reads and updates certificates. A certificate is a key that has one, with the same name and versions. */
final class CertificateRoutes {
    static final String PEM = "application/x-pem-file";
    static final String PKCS12 = "application/x-pkcs12";

    record Import(
            @Nullable String value,
            @Nullable String pwd,
            @Nullable CertificatePolicy policy,
            @Nullable Enabled attributes,
            @Nullable Map<String, String> tags) {
        @Override
        public String toString() {
            return "a certificate with its key";
        }
    }

    /** The dates of a certificate cannot be chosen. */
    record Enabled(@Nullable Boolean enabled) {}

    record Update(@Nullable Enabled attributes, @Nullable Map<String, String> tags) {}

    private CertificateRoutes() {}

    static Item importCertificate(AzureCall call) {
        Import request = call.body(Import.class);
        CertificatePolicy policy = Objects.requireNonNullElse(request.policy(), CertificatePolicy.NONE);
        byte[] file = decoded(AzureCall.require("value", request.value()));
        char[] password = Objects.requireNonNullElse(request.pwd(), "").toCharArray();
        try (CertifiedKey given = CertifiedKey.read(call.keys(), file, password)) {
            KeySpec spec =
                    KeySpec.named(WebKey.requireKnownType(given.attributes()).toLowerCase(Locale.ROOT));
            KeyEdit derivesPolicy = new KeyEdit.SetAzureNote(AzureNote.CERTIFICATE_POLICY, "");
            ItemChange change = change(request.attributes(), request.tags(), file[0] == Der.SEQUENCE ? PKCS12 : PEM)
                    .with(derivesPolicy, WebKey.suffixOf(policy.key().kty()));
            NewVersion version = new NewVersion(call, spec, change);
            Key key = call.withLatest(present -> {
                if (present.isEmpty()) {
                    return given.create(call.name(), policy.exposing(version.properties()));
                }
                policy.requireSameExposure(present.get());
                return given.addTo(
                        PendingCertificate.of(call.keys(), present.get()), version.fits(), version.options());
            });
            return Item.changed(call, key);
        } finally {
            Arrays.fill(file, (byte) 0);
            Arrays.fill(password, '\0');
        }
    }

    /** Some clients send PEM as it is, and others encode it like DER. */
    static byte[] decoded(String value) {
        try {
            return value.contains("-----BEGIN ")
                    ? value.getBytes(StandardCharsets.UTF_8)
                    : Base64Url.parse(value.replaceAll("\\s", "")).bytes();
        } catch (IllegalArgumentException _) {
            throw Refusal.malformed("A file or certificate must be PEM, or be encoded in Base64.");
        }
    }

    static ItemChange change(
            @Nullable Enabled attributes, @Nullable Map<String, String> tags, @Nullable String contentType) {
        Boolean enabled = attributes == null ? null : attributes.enabled();
        return new ItemChange(new ItemChange.Chosen(enabled, null, null, false), tags, Set.of(), contentType);
    }

    static Item get(AzureCall call) {
        Key key = call.live();
        return Item.of(call, key, call.version(key));
    }

    static CertificatePolicy policy(AzureCall call) {
        Key key = call.live();
        return CertificatePolicy.of(call, key, call.version(key));
    }

    static CertificatePolicy setPolicy(AzureCall call) {
        CertificatePolicy given = call.body(CertificatePolicy.class);
        Key key = call.withLatest(present -> {
            PendingCertificate latest = PendingCertificate.of(call.keys(), call.live(present));
            CertificatePolicy policy = given.completed(call, present);
            // The next request says what the policy says, also if another application signs it.
            PendingCertificate.requirePossible(call.keys(), call.name(), policy.spec(), false);
            return call.keys()
                    .changed(
                            latest.target().provided(ItemCondition.Is.LIVE),
                            new KeyChange.Edit(List.of(policy.stored()), false));
        });
        return CertificatePolicy.of(call, key, call.details(key.current()));
    }

    static Item update(AzureCall call) {
        Update request = call.body(Update.class);
        return change(request.attributes(), request.tags(), null).apply(call);
    }

    /** The secret that has the name of a certificate. */
    static Item file(AzureCall call) {
        Key key = call.live();
        VersionDetails details = call.version(key);
        Item item = Item.of(call, key, details);
        if (!item.attributes().enabled()) {
            throw new Refusal(ProblemKind.KEY_DISABLED, "The certificate or this version is disabled.");
        }
        boolean asPem = PEM.equals(item.contentType());
        byte[] file = CertifiedKey.write(call.keys(), key.selecting(details.version()), asPem);
        try {
            return item.withValue(
                    asPem
                            ? new String(file, StandardCharsets.US_ASCII)
                            : Base64.getEncoder().encodeToString(file));
        } finally {
            Arrays.fill(file, (byte) 0);
        }
    }

    /** That of the imported file, unless the request asks for PEM. Azure's default is PKCS#12. */
    static String contentType(AzureCall call, VersionDetails details) {
        boolean isPem = PEM.equals(details.contentType())
                || PEM.equals(call.request().parameters().get("outContentType"));
        return isPem ? PEM : PKCS12;
    }
}
