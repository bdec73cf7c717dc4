package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.ldap.LdapAuthenticator;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.auth.oidc.OidcSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.config.NodeConfiguration.Directory;
import io.craton.hsm.ops.config.NodeConfiguration.OpenId;
import java.security.cert.X509Certificate;
import java.util.Set;

/** This node's client for one provider, with the provider's secret. Thread-safe. */
public sealed interface ProviderClient extends ProviderCheck, AutoCloseable {
    /** Takes ownership of {@code secret}. */
    static ProviderClient open(ProviderDefinition provider, Secret secret) {
        try {
            Set<X509Certificate> authorities = Set.copyOf(CertificatesPem.read(provider.authorities()));
            return switch (provider.kind()) {
                case LDAP -> Ldap.open(ApiSettings.directory(provider), authorities, secret);
                case OIDC -> Oidc.open(ApiSettings.openId(provider), authorities, secret);
            };
        } catch (RuntimeException e) {
            secret.close();
            throw e;
        }
    }

    @Override
    void close();

    record Ldap(LdapAuthenticator directory, Secret password) implements ProviderClient {
        private static Ldap open(Directory it, Set<X509Certificate> authorities, Secret password) {
            return new Ldap(
                    new LdapAuthenticator(
                            new LdapSettings(
                                    it.name(),
                                    it.servers(),
                                    it.security(),
                                    authorities,
                                    new LdapSettings.ServiceAccount(it.accountDn(), password),
                                    it.people(),
                                    it.groups(),
                                    LdapSettings.Timing.DEFAULT),
                            TimeOfDay.CLOCK),
                    password);
        }

        @Override
        public Result check() {
            return directory.check();
        }

        @Override
        public void close() {
            password.close();
        }
    }

    record Oidc(OpenIdProvider provider, Secret secret) implements ProviderClient {
        private static Oidc open(OpenId it, Set<X509Certificate> authorities, Secret secret) {
            OidcSettings settings = new OidcSettings(
                    it.name(),
                    it.issuer(),
                    new OidcSettings.Client(it.clientId(), secret, it.redirect()),
                    authorities,
                    it.claims(),
                    it.timing());
            return new Oidc(new OpenIdProvider(settings, TimeOfDay.CLOCK), secret);
        }

        @Override
        public Result check() {
            return provider.check();
        }

        @Override
        public void close() {
            provider.close();
            secret.close();
        }
    }
}
