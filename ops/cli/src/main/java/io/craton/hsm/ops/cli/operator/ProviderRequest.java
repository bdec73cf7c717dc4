package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderApi.Provider;
import io.craton.hsm.ops.api.operator.ProviderSettings;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.lang.reflect.Method;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A request that adds, changes or tests a sign-in provider. A setting has the name of its option in {@code operator
 * provider ldap} or {@code oidc}, such as {@code people-base}. Not thread-safe.
 */
public final class ProviderRequest {
    /** Leaves room for the other fields of a request. */
    private static final int MAX_PEM_CHARS = 20_000;

    final Map<String, Object> fields = new LinkedHashMap<>();

    ProviderRequest(String kind) {
        fields.put("kind", kind);
    }

    /** @throws IllegalArgumentException if the kind or a setting is unknown, or a number is malformed */
    public static ProviderRequest of(String kind, Map<String, String> settings) {
        ProviderCommands.Save command = switch (kind) {
            case "ldap" -> new ProviderCommands.Ldap();
            case "oidc" -> new ProviderCommands.Oidc();
            default -> throw new IllegalArgumentException("kind must be ldap or oidc");
        };
        // The options that are methods set the fields. The others concern the command, or name a file.
        Map<String, OptionSpec> options = new TreeMap<>();
        CommandSpec.forAnnotatedObject(command).options().stream()
                .filter(it -> it.userObject() instanceof Method)
                .forEach(it -> options.put(it.longestName().substring("--".length()), it));
        settings.forEach((setting, value) -> {
            OptionSpec option = options.get(setting);
            if (option == null) {
                throw new IllegalArgumentException("unknown setting \"" + setting + "\"; expected kind, trusted-ca, "
                        + String.join(", ", options.keySet()));
            }
            boolean isNumber = option.type() == int.class;
            if (isNumber && !value.matches("0|[1-9][0-9]{0,8}")) {
                throw new IllegalArgumentException(setting + " must be a whole number");
            }
            Object _ = option.setValue(isNumber ? Integer.valueOf(value) : value);
        });
        return command.request;
    }

    /** @throws IllegalArgumentException as {@link #of} does */
    public static void requireValid(String kind, Map<String, String> settings) {
        of(kind, settings);
    }

    /** All providers, including the client certificates and the break-glass account. */
    public static List<Provider> list(AdminClient client) throws CliException {
        return client.call(ProviderApi.LIST).value().providers();
    }

    static Optional<Provider> find(AdminClient client, String name) throws CliException {
        return list(client).stream()
                .filter(provider -> provider.name().equals(name))
                .findFirst();
    }

    /** Of an entry of {@link #list}. Empty unless it is an LDAP directory or an OpenID provider. */
    public static Map<String, String> settings(Provider provider) {
        Map<String, String> settings = new LinkedHashMap<>();
        provider.settings()
                .forEach(it ->
                        settings.put(it.name().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT), it.value()));
        return settings;
    }

    /** Sets the CAs of the provider's servers. None stands for those of the system. */
    public void trust(List<X509Certificate> authorities) throws CliException {
        String pem = CertificatesPem.write(authorities);
        if (pem.length() > MAX_PEM_CHARS) {
            throw new CliException(
                    ExitCode.USAGE, "trusted-ca has too many certificates; give only the provider's CAs");
        }
        fields.put("authorities", pem);
    }

    /** @param secret empty to keep the stored one; the caller must wipe it */
    public <R extends Record> Response<R> send(
            AdminClient client, Endpoint<ProviderSettings, R> endpoint, String name, char[] secret)
            throws CliException {
        try (Pin copy = secret.length == 0 ? null : new Pin(secret.clone())) {
            return client.call(
                    endpoint,
                    ApiJson.MAPPER.convertValue(fields, ProviderSettings.class).of(name, copy));
        }
    }
}
