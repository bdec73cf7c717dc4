package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.operators.OperatorSignInService.PasswordProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a client open for each provider in the operator settings, and replaces it when it changes. Thread-safe. */
final class ProviderPool implements SignInProviders.Source {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderPool.class);

    private final String cluster;
    private final OperatorSettingsService settings;
    private final Optional<CertificateProvider> certificate;
    private final Map<ProviderDefinition, ProviderClient> clients = new HashMap<>();
    private final OperatorSettingsService.Following following;
    private SignInProviders providers;
    private boolean closed;

    /** @throws IllegalArgumentException with a one-line message if a provider in the configuration file is unusable */
    ProviderPool(NodeConfiguration configuration, OperatorSettingsService settings, SettingsStore store) {
        this.cluster = configuration.cluster().name();
        this.settings = settings;
        AccessRules rules = settings.lastKnown();
        this.certificate = configuration.admin().map(admin -> CertificateProvider.of(admin, settings));
        this.providers = open(rules);
        this.following = settings.follow(store);
    }

    @Override
    public SignInProviders current() {
        settings.current();
        synchronized (this) {
            AccessRules rules = settings.lastKnown();
            if (!closed && !rules.equals(providers.terms().rules())) {
                providers = open(rules);
            }
            return providers;
        }
    }

    private SignInProviders open(AccessRules rules) {
        Collection<ProviderDefinition> wanted = rules.settings().providers().values();
        List.copyOf(clients.keySet()).stream()
                .filter(it -> !wanted.contains(it))
                .map(clients::remove)
                .forEach(ProviderClient::close);
        List<PasswordProvider> passwords = new ArrayList<>();
        List<OpenIdProvider> openId = new ArrayList<>();
        for (ProviderDefinition provider : wanted) {
            try {
                switch (clients.computeIfAbsent(provider, settings::open)) {
                    case ProviderClient.Ldap it ->
                        passwords.add(new PasswordProvider(it.directory(), rules.mapping(provider.name())));
                    case ProviderClient.Oidc it -> openId.add(it.provider());
                }
            } catch (IllegalArgumentException e) {
                if (rules.revision() == 0) {
                    throw new IllegalArgumentException(
                            "sign-in provider " + provider.name() + ": " + e.getMessage(), e);
                }
                // The other providers and the break-glass account must keep working.
                LOG.error("cannot use the sign-in provider {}: {}", provider.name(), e.getMessage());
            }
        }
        return new SignInProviders(
                new Settings(cluster, rules), passwords, openId, certificate.map(it -> it.under(rules)));
    }

    @Override
    public synchronized void close() {
        closed = true;
        following.close();
        clients.values().forEach(ProviderClient::close);
    }
}
