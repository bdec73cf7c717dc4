package io.craton.hsm.kms.azure;

import static io.craton.hsm.kms.azure.CertificateRoutes.PEM;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.azure.WebKeyTypes;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyProperties.Exposure;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.keys.certificate.CertificateProfile;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the next certificate of a name is issued. What no client has set follows from the present certificate, as in Azure.
 *
 * @param lifetimeActions have no effect
 */
@JsonNaming(SnakeCaseStrategy.class)
record CertificatePolicy(
        @Nullable KeyPolicy keyProps,
        @Nullable SecretPolicy secretProps,
        @JsonProperty("x509_props") @Nullable X509Policy x509,
        @Nullable List<Object> lifetimeActions,
        @Nullable Issuer issuer,
        @Nullable String id,
        @Nullable Object attributes) {
    static final CertificatePolicy NONE = new CertificatePolicy(null, null, null, null, null, null, null);

    @JsonNaming(SnakeCaseStrategy.class)
    record KeyPolicy(
            @Nullable Boolean exportable,
            @Nullable String kty,
            @Nullable Integer keySize,
            @Nullable String crv,
            @Nullable Boolean reuseKey) {
        KeyPolicy over(KeyPolicy old) {
            return new KeyPolicy(
                    or(exportable, old.exportable),
                    or(kty, old.kty),
                    or(keySize, old.keySize),
                    or(crv, old.crv),
                    or(reuseKey, old.reuseKey));
        }
    }

    record SecretPolicy(@Nullable String contentType) {}

    record Issuer(@Nullable String name) {
        static final Issuer SELF = new Issuer("Self");
        static final Issuer UNKNOWN = new Issuer("Unknown");

        boolean is(Issuer other) {
            return name != null && name.equalsIgnoreCase(other.name);
        }
    }

    /** The policy of a version, with what its key and its certificate have in place of the missing parts. */
    static CertificatePolicy of(AzureCall call, Key key, VersionDetails details) {
        String type = KeySpec.describe(details.attributes());
        Integer rsaBits = type.startsWith("RSA ") ? Integer.valueOf(type.substring("RSA ".length())) : null;
        KeyPolicy present = new KeyPolicy(
                details.version().main().isReadable(),
                WebKey.shownType(details),
                rsaBits,
                WebKeyTypes.curveOf(details.attributes()).orElse(null),
                false);
        SecretPolicy file = new SecretPolicy(CertificateRoutes.contentType(call, details));
        X509Policy x509 = call.certificate(details.version())
                .map(it -> X509Policy.of(CertificateProfile.of(it)))
                .orElse(null);
        Item.Shown shown = Item.Shown.of(details, true, null, null);
        String id = call.url(key) + "/policy";
        return AzureCall.note(AzureNote.CERTIFICATE_POLICY, details, CertificatePolicy.class)
                .orElse(NONE)
                .over(new CertificatePolicy(present, file, x509, List.of(), Issuer.UNKNOWN, id, shown));
    }

    /** The old policy with the parts that this one has. */
    CertificatePolicy over(CertificatePolicy old) {
        return new CertificatePolicy(
                key().over(old.key()),
                secretProps == null || secretProps.contentType == null ? old.secretProps : secretProps,
                x509 == null || old.x509 == null ? or(x509, old.x509) : x509.over(old.x509),
                or(lifetimeActions, old.lifetimeActions),
                or(issuer, old.issuer),
                old.id,
                old.attributes);
    }

    /** With the rest from the key's policy, or from Azure's defaults. Refuses a policy by which nothing can be issued. */
    CertificatePolicy completed(AzureCall call, Optional<Key> key) {
        key.ifPresent(this::requireSameExposure);
        CertificatePolicy given =
                over(key.map(it -> of(call, it, call.details(it.versions().getLast())))
                        .orElse(NONE));
        String type = Objects.requireNonNullElse(given.key().kty, "RSA");
        List<String> usages = List.of("digitalSignature", "keyEncipherment").subList(0, type.startsWith("RSA") ? 2 : 1);
        X509Policy usual =
                new X509Policy(null, null, List.of(Extensions.SERVER_AUTH, Extensions.CLIENT_AUTH), usages, 12L);
        KeyPolicy ofType = new KeyPolicy(null, type, null, null, false);
        CertificatePolicy whole = given.over(new CertificatePolicy(ofType, null, usual, null, null, null, null));
        if (!whole.issuedBy().is(Issuer.SELF) && !whole.issuedBy().is(Issuer.UNKNOWN)) {
            throw Refusal.malformed("The issuer must be Self, or Unknown for a request that you take to your CA.");
        }
        whole.profile().check();
        return whole;
    }

    Issuer issuedBy() {
        return AzureCall.require("issuer", issuer);
    }

    CertificateProfile profile() {
        return AzureCall.require("x509_props", x509).profile();
    }

    KeySpec spec() {
        return WebKey.spec(key().kty, key().keySize, key().crv, Set.of());
    }

    KeyProperties exposing(KeyProperties key) {
        return key.withExposure(Boolean.TRUE.equals(key().exportable) ? Exposure.READABLE : Exposure.NONE);
    }

    void requireSameExposure(Key present) {
        if (Boolean.valueOf(!present.main().isReadable()).equals(key().exportable)) {
            throw Refusal.conflict("The first version of a key decides whether all versions are exportable."
                    + " Leave out key_props.exportable, or choose another name.");
        }
    }

    String contentType() {
        return new SecretPolicy(PEM).equals(secretProps) ? PEM : CertificateRoutes.PKCS12;
    }

    static <T> @Nullable T or(@Nullable T given, @Nullable T old) {
        return given == null ? old : given;
    }

    KeyPolicy key() {
        return Objects.requireNonNullElse(keyProps, new KeyPolicy(null, null, null, null, null));
    }

    /** Whether a key is exportable is not stored, because only the key can say that. */
    KeyEdit stored() {
        KeyPolicy key = new KeyPolicy(null, key().kty, key().keySize, key().crv, key().reuseKey);
        return AzureCall.noting(
                AzureNote.CERTIFICATE_POLICY,
                new CertificatePolicy(key, secretProps, x509, lifetimeActions, issuer, null, null));
    }
}
