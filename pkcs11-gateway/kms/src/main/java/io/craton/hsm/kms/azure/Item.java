package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A version of a key, secret or certificate in a response. Times are seconds since the epoch. The text form omits the value.
 *
 * @param managed true for the key and the secret of a certificate
 * @param availability not in Azure's API; present only if something restricts the version. It is outside the attributes,
 *     which tools write back.
 */
record Item(
        @Nullable WebKey key,
        @Nullable String kid,
        @Nullable String id,
        @Nullable String value,
        @Nullable String contentType,
        @Nullable Boolean managed,
        @JsonUnwrapped @Nullable CertificateFields certificate,
        Shown attributes,
        Map<String, String> tags,
        @Nullable String recoveryId,
        @Nullable Long deletedDate,
        @Nullable Long scheduledPurgeDate,
        @Nullable String availability) {
    /** How long a deleted item can be recovered. This is Azure's default. */
    static final Duration RETENTION = Duration.ofDays(90);

    record Shown(
            boolean enabled,
            @Nullable Long nbf,
            @Nullable Long exp,
            long created,
            long updated,
            long recoverableDays,
            String recoveryLevel) {
        static Shown of(VersionDetails details) {
            return of(
                    details,
                    details.isEnabled(),
                    details.notBeforeSeconds().orElse(null),
                    details.expiresSeconds().orElse(null));
        }

        static Shown of(VersionDetails details, X509Certificate certificate) {
            return of(
                    details,
                    details.isEnabled(),
                    certificate.getNotBefore().toInstant().getEpochSecond(),
                    certificate.getNotAfter().toInstant().getEpochSecond());
        }

        static Shown of(VersionDetails details, boolean enabled, @Nullable Long nbf, @Nullable Long exp) {
            return new Shown(
                    enabled,
                    nbf,
                    exp,
                    details.createdSeconds(),
                    details.updatedSeconds(),
                    RETENTION.toDays(),
                    "Recoverable+Purgeable");
        }
    }

    /** Describes the selected version of a key that a change has returned. That needs nothing else from the token. */
    static Item changed(AzureCall call, Key key) {
        return of(call, key, new VersionDetails(key.selectedVersion()));
    }

    /** With the public key or the certificate, and without the value of a secret. */
    static Item of(AzureCall call, Key key, VersionDetails details) {
        return of(call, key, details, call.url(key, details), true);
    }

    static Item listed(AzureCall call, Key key, VersionDetails details, String url) {
        return of(call, key, details, url, false);
    }

    private static Item of(AzureCall call, Key key, VersionDetails details, String url, boolean isWhole) {
        ItemKind kind = call.kind();
        boolean isKey = kind == ItemKind.KEY;
        Optional<ParsedCertificate> certificate =
                kind.isOfCertificate() ? call.certificate(details.version()) : Optional.empty();
        CertificateFields fields =
                kind == ItemKind.CERTIFICATE ? CertificateFields.of(call, key, details, certificate, isWhole) : null;
        Availability now = call.keys().availability(details.version());
        Optional<ScheduledDeletion> deletion = key.deletion().filter(_ -> key.isSoftDeleted());
        return new Item(
                isKey && isWhole ? WebKey.of(call, key, details) : null,
                keyUrl(call, key, details, url, isWhole),
                isKey ? null : url,
                null,
                switch (kind) {
                    case KEY, CERTIFICATE -> null;
                    case SECRET -> details.contentType().isEmpty() ? null : details.contentType();
                    case CERTIFICATE_FILE -> CertificateRoutes.contentType(call, details);
                },
                fields == null && !details.version().certificates().isEmpty() ? true : null,
                fields,
                certificate.map(it -> Shown.of(details, it.x509())).orElseGet(() -> Shown.of(details)),
                KeyTags.of(details.attributes()),
                deletion.map(_ -> call.recoveryUrl(key)).orElse(null),
                deletion.map(it -> TimeUnit.MILLISECONDS.toSeconds(it.by().atMillis()))
                        .orElse(null),
                deletion.map(it -> TimeUnit.MILLISECONDS.toSeconds(it.dueMillis()))
                        .orElse(null),
                now.obstacles().isEmpty() ? null : now.inWords());
    }

    /** A whole key has its identifier in its JSON Web Key. */
    private static @Nullable String keyUrl(
            AzureCall call, Key key, VersionDetails details, String url, boolean isWhole) {
        return switch (call.kind()) {
            case KEY -> isWhole ? null : url;
            case SECRET -> null;
            case CERTIFICATE, CERTIFICATE_FILE ->
                isWhole ? call.as(ItemKind.KEY).url(key, details) : null;
        };
    }

    Item withValue(String secret) {
        return withValue(secret, contentType);
    }

    Item withValue(String secret, @Nullable String type) {
        return new Item(
                key,
                kid,
                id,
                secret,
                type,
                managed,
                certificate,
                attributes,
                tags,
                recoveryId,
                deletedDate,
                scheduledPurgeDate,
                availability);
    }

    @Override
    public String toString() {
        return "an item of a vault";
    }
}
