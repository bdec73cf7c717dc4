package io.craton.hsm.ops.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.settings.SignInPolicy;
import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.config.NodeConfiguration.Directory;
import io.craton.hsm.ops.config.NodeConfiguration.OpenId;
import io.craton.hsm.ops.config.NodeConfiguration.SignIn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Validates operator settings from the API with the readers of the configuration file. Settings are text, by their
 * paths in the file; lists are separated by commas. They are never parsed as HOCON and cannot name files. Readers throw
 * an {@link IllegalArgumentException} that lists all problems.
 */
public final class ApiSettings {
    private static final String SERVERS = "servers";
    private static final Set<String> LISTS = Set.of("claims.scopes", "second-factor");
    private static final Pattern SERVER = Pattern.compile("\\[?([^\\[\\]]+?)]?:(\\d{1,5})");

    private ApiSettings() {}

    public static Directory directory(ProviderDefinition provider) {
        return read(
                provider.settings().plus("name", provider.name()),
                section -> SignInSection.directory(section, SignInSection.reservedNames()));
    }

    public static OpenId openId(ProviderDefinition provider) {
        return read(
                provider.settings().plus("name", provider.name()),
                section -> OpenIdSection.read(section, SignInSection.reservedNames()));
    }

    /** The settings of a provider in the form of {@link #settings}, with all defaults. */
    public static PSortedMap<String, String> normalized(ProviderDefinition provider) {
        return switch (provider.kind()) {
            case LDAP -> settings(directory(provider));
            case OIDC -> settings(openId(provider));
        };
    }

    public static SignInPolicy policy(Map<String, String> settings) {
        return policy(read(settings, SignInSection::read));
    }

    public static SignInPolicy policy(SignIn signIn) {
        return new SignInPolicy(signIn.terms(), signIn.secondFactor(), signIn.certificatesNeedCode());
    }

    /** @param labels one or more */
    public static Set<Role> roles(List<String> labels) {
        return read(
                ConfigFactory.parseMap(Map.of("roles", labels)),
                section -> RoleLists.roles(section, "roles", section.strings("roles", "one or more roles")));
    }

    /** Describes the problem if too few operators could approve a change of a rule that needs this many approvals. */
    public static Optional<String> missingApprovers(OperatorSettings settings, int needed) {
        long possible = settings.possibleApprovers();
        return needed <= possible
                ? Optional.empty()
                : Optional.of("requires " + Wording.count(needed, "operator")
                        + " with the roles approver and security-officer, but the roles allow at most " + possible);
    }

    public static PSortedMap<String, String> settings(Directory it) {
        return TreePMap.from(Map.of(
                SERVERS,
                it.servers().stream().map(ApiSettings::text).collect(Collectors.joining(",")),
                "security",
                it.security() == LdapSettings.Security.LDAPS ? "ldaps" : "start-tls",
                "account.dn",
                it.accountDn(),
                "people.base",
                it.people().base(),
                "people.name-attribute",
                it.people().nameAttribute(),
                "people.object-class",
                it.people().objectClass(),
                "groups.base",
                it.groups().base(),
                "groups.member-attribute",
                it.groups().memberAttribute(),
                "groups.max-depth",
                String.valueOf(it.groups().maxDepth())));
    }

    private static String text(LdapSettings.Server server) {
        return (server.host().contains(":") ? "[" + server.host() + "]" : server.host()) + ":" + server.port();
    }

    public static PSortedMap<String, String> settings(OpenId it) {
        return TreePMap.from(Map.of(
                "issuer", it.issuer().toString(),
                "client.id", it.clientId(),
                "client.redirect", it.redirect().toString(),
                "claims.name", it.claims().name(),
                "claims.groups", it.claims().groups(),
                "claims.scopes", String.join(",", it.claims().scopes()),
                "answer-seconds", String.valueOf(it.timing().answer().toSeconds()),
                "clock-skew-seconds", String.valueOf(it.timing().skew().toSeconds()),
                "key-age-seconds", String.valueOf(it.timing().keyAge().toSeconds()),
                "outage-minutes", String.valueOf(it.timing().outage().toMinutes())));
    }

    public static PSortedMap<String, String> settings(SignInPolicy it) {
        return TreePMap.from(Map.of(
                "idle-minutes",
                        String.valueOf(
                                Duration.ofMillis(it.sessions().idleMillis()).toMinutes()),
                "absolute-minutes",
                        String.valueOf(Duration.ofMillis(it.sessions().absoluteMillis())
                                .toMinutes()),
                "second-factor",
                        it.secondFactor().requiredFor().stream()
                                .sorted()
                                .map(Role::label)
                                .collect(Collectors.joining(",")),
                "certificate.second-factor", it.certificatesNeedCode() ? "required" : "exempt"));
    }

    /** An empty value counts as absent, so that it selects the default. */
    private static <T> T read(Map<String, String> settings, Function<Section, T> reader) {
        Config config = ConfigFactory.empty();
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            if (!setting.getValue().isEmpty()) {
                config = config.withValue(
                        setting.getKey(), ConfigValueFactory.fromAnyRef(value(setting.getKey(), setting.getValue())));
            }
        }
        return read(config, reader);
    }

    private static <T> T read(Config config, Function<Section, T> reader) {
        Problems problems = new Problems(null);
        T result = reader.apply(Section.withoutFiles(config.root(), problems));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(
                    String.join(". ", problems.toException().problems()));
        }
        return result;
    }

    private static Object value(String path, String text) {
        List<String> entries = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (path.equals(SERVERS)) {
            return entries.stream().map(ApiSettings::server).toList();
        }
        return LISTS.contains(path) ? entries : text;
    }

    private static Map<String, String> server(String text) {
        Matcher server = SERVER.matcher(text);
        if (!server.matches()) {
            throw new IllegalArgumentException("servers: expected HOST:PORT for each server");
        }
        return Map.of("host", server.group(1), "port", server.group(2));
    }
}
