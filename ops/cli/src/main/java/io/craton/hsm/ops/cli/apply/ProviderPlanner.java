package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.operator.ProviderRequest;
import io.craton.hsm.ops.program.CliException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Plans the changes of the LDAP directories and OpenID providers. It does not test their settings: a test needs no
 * approval, and would send the secret to whichever server the file names.
 */
final class ProviderPlanner {
    private final AdminClient client;
    private final Secrets secrets;
    private final Plan plan;
    private final Map<String, DesiredState.Provider> wanted;
    private final Map<String, ProviderApi.Provider> present = new LinkedHashMap<>();
    private final Map<String, Plan.Change> saves = new HashMap<>();

    ProviderPlanner(AdminClient client, Secrets secrets, Plan plan, Map<String, DesiredState.Provider> wanted) {
        this.client = client;
        this.secrets = secrets;
        this.plan = plan;
        this.wanted = wanted;
    }

    /** Adds and changes the providers of the file. */
    void plan() throws CliException {
        AdminClient.whileLimited(() -> ProviderRequest.list(client)).forEach(it -> present.put(it.name(), it));
        for (var provider : wanted.entrySet()) {
            plan(provider.getKey(), provider.getValue());
        }
    }

    private void plan(String name, DesiredState.Provider provider) throws CliException {
        Plan.Subject subject = subject(name);
        ProviderApi.Provider stored = present.get(name);
        if (stored != null && !stored.type().equals(provider.kind())) {
            subject.conflict("a provider of another kind has this name");
            return;
        }
        Map<String, String> held = stored == null ? Map.of() : ProviderRequest.settings(stored);
        Differences differences = new Differences();
        provider.settings().forEach((setting, value) -> {
            // The cluster stores lists without spaces.
            if (!value.replaceAll("\\s*,\\s*", ",").equals(held.get(setting))) {
                differences.of(setting, held.get(setting), value);
            }
        });
        ProviderRequest request = ProviderRequest.of(provider.kind(), provider.settings());
        List<X509Certificate> authorities = provider.authorities();
        String trusted = stored == null ? null : words(CertificatesPem.read(stored.authorities()));
        if (authorities != null
                && differences.of(DesiredState.Provider.TRUSTED_CA, trusted, words(authorities)) != null) {
            request.trust(authorities);
        }
        if (stored != null && !differences.exist()) {
            return;
        }
        if (stored != null) {
            subject.warn("this signs out its operators, and its secret goes to the servers in the new settings.");
        }
        secrets.need(() -> secret(name));
        saves.put(
                name,
                subject.add(
                        stored == null ? Plan.Action.add : Plan.Action.change,
                        stored == null ? differences.after("add") : differences.toString(),
                        () -> save(name, request)));
    }

    /** A CA can have any name, so the checksum decides whether they differ. */
    private static String words(List<X509Certificate> authorities) {
        if (authorities.isEmpty()) {
            return "those of the system";
        }
        byte[] pem = CertificatesPem.write(authorities).getBytes(StandardCharsets.US_ASCII);
        return authorities.stream()
                .map(it -> it.getSubjectX500Principal().getName())
                .collect(Collectors.joining("; ", "", " (checksum " + Sha256.hex(pem) + ")"));
    }

    private Response<ActionResult> save(String name, ProviderRequest request) throws CliException {
        char[] secret = secret(name).copy();
        try {
            return request.send(client, ProviderApi.SET, name, secret);
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    private Pin secret(String name) throws CliException {
        return secrets.read(name, ".secret", "password or client secret of provider " + Wording.quote(name), false);
    }

    /** The change that adds or changes the provider, if any. */
    List<Plan.Change> change(String name) {
        Plan.Change change = saves.get(name);
        return change == null ? List.of() : List.of(change);
    }

    /** Removes the other providers, once the operators who replace theirs have their roles. */
    void prune(List<DesiredState.Assignment> roles) {
        List<Plan.Change> replacements = plan.changes(Section.providers, Section.roles);
        present.forEach((name, stored) -> {
            if (wanted.containsKey(name) || ProviderRequest.settings(stored).isEmpty()) {
                return;
            }
            if (roles.stream().anyMatch(it -> it.providerName().equals(name))) {
                subject(name).conflict("--prune would remove it, but the file gives roles to its operators");
            } else {
                subject(name)
                        .add(
                                Plan.Action.remove,
                                "remove: this deletes its secret and its roles, and signs out its operators",
                                () -> client.call(ProviderApi.REMOVE, new ProviderApi.Removal(name)))
                        .after(replacements);
            }
        });
    }

    private Plan.Subject subject(String name) {
        return plan.subject(Section.providers, "provider " + Wording.quote(name));
    }
}
