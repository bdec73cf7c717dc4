package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.ShownAsDigest;
import org.jspecify.annotations.Nullable;

/**
 * A request to add or change a sign-in provider. An empty text gives a setting its default again. Fields that are omitted stay as they are, and an empty text selects
 * the default.
 *
 * @param kind {@code ldap} or {@code oidc}; required for a new provider
 * @param servers {@code HOST:PORT}, separated by commas
 * @param scopes separated by commas
 * @param authorities the CA certificates as PEM
 * @param secret the password of the service account, or the client secret
 */
public record ProviderSettings(
        String provider,
        @Nullable String kind,
        @Nullable String servers,
        @Nullable String security,
        @Nullable String accountDn,
        @Nullable String peopleBase,
        @Nullable String nameAttribute,
        @Nullable String objectClass,
        @Nullable String groupsBase,
        @Nullable String memberAttribute,
        @Nullable Integer maxDepth,
        @Nullable String issuer,
        @Nullable String clientId,
        @Nullable String redirect,
        @Nullable String nameClaim,
        @Nullable String groupsClaim,
        @Nullable String scopes,
        @Nullable Integer answerSeconds,
        @Nullable Integer clockSkewSeconds,
        @Nullable Integer keyAgeSeconds,
        @Nullable Integer outageMinutes,
        @ShownAsDigest @Nullable String authorities,
        @Nullable Pin secret)
        implements AuditedRequest {
    /** These settings for a provider and its secret. */
    public ProviderSettings of(String name, @Nullable Pin newSecret) {
        return new ProviderSettings(
                name,
                kind,
                servers,
                security,
                accountDn,
                peopleBase,
                nameAttribute,
                objectClass,
                groupsBase,
                memberAttribute,
                maxDepth,
                issuer,
                clientId,
                redirect,
                nameClaim,
                groupsClaim,
                scopes,
                answerSeconds,
                clockSkewSeconds,
                keyAgeSeconds,
                outageMinutes,
                authorities,
                newSecret);
    }
}
