package io.craton.hsm.ops.api;

import io.craton.hsm.auth.ProviderCheck.Result;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Route.Nothing;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.Directory;
import io.craton.hsm.ops.config.NodeConfiguration.OpenId;
import io.craton.hsm.ops.config.NodeConfiguration.Operators;
import io.craton.hsm.ops.operators.CertificateProvider;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists and tests this node's sign-in providers. */
final class ProviderResource {
    record Providers(List<Provider> providers) {}

    /** @param groups the roles that each group grants */
    record Provider(String name, String kind, List<Fact> facts, List<Group> groups) {}

    record Fact(String name, String value) {}

    record Group(String group, List<String> roles) {}

    /** @param words the result, in one or two sentences */
    record Check(boolean ok, String words) {}

    private final NodeConfiguration configuration;
    private final NodeAccess node;

    ProviderResource(NodeConfiguration configuration, NodeAccess node) {
        this.configuration = configuration;
        this.node = node;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.PROVIDER_LIST,
                        Nothing.class,
                        Providers.class,
                        _ -> RouteResult.of(new Providers(providers()))),
                new Route<>(AdminOperation.PROVIDER_TEST, Nothing.class, Check.class, this::test));
    }

    private List<Provider> providers() {
        List<Provider> providers = new ArrayList<>();
        operators().ifPresent(it -> providers.add(certificates(it)));
        configuration.signIn().directories().forEach(it -> providers.add(directory(it)));
        configuration.signIn().openId().forEach(it -> providers.add(openId(it)));
        providers.add(new Provider(
                BreakGlass.ID.provider(),
                "break-glass account",
                List.of(
                        new Fact("Name", BreakGlass.ID.name()),
                        new Fact("Second factor", "none; every use is logged as a warning")),
                groups(Map.of(BreakGlass.ID.name(), BreakGlass.ROLES))));
        return providers;
    }

    private Optional<Operators> operators() {
        return configuration.admin().map(Admin::operators);
    }

    private static Provider certificates(Operators it) {
        return new Provider(
                CertificateProvider.NAME,
                "client certificates",
                List.of(
                        new Fact("Authorities", fileNames(List.of(it.authorities()))),
                        new Fact(
                                "Revocation lists",
                                it.revocationLists().isEmpty() ? "none" : fileNames(it.revocationLists()))),
                groups(it.roles()));
    }

    private static Provider directory(Directory it) {
        return new Provider(
                it.name(),
                it.security() == LdapSettings.Security.LDAPS ? "LDAP directory, LDAPS" : "LDAP directory, StartTLS",
                List.of(
                        new Fact(
                                "Servers",
                                it.servers().stream()
                                        .map(server -> server.host() + ":" + server.port())
                                        .collect(Collectors.joining(", "))),
                        new Fact("User search base", it.people().base()),
                        new Fact("Group search base", it.groups().base()),
                        new Fact("Service account", it.accountDn())),
                groups(it.roles()));
    }

    private static Provider openId(OpenId it) {
        return new Provider(
                it.name(),
                "OpenID Connect",
                List.of(
                        new Fact("Issuer", it.issuer().toString()),
                        new Fact("Client", it.clientId()),
                        new Fact("Redirect URI", it.redirect().toString())),
                groups(it.roles()));
    }

    private static String fileNames(Collection<Path> files) {
        return files.stream().map(file -> String.valueOf(file.getFileName())).collect(Collectors.joining(", "));
    }

    private static List<Group> groups(Map<String, Set<Role>> roles) {
        return roles.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new Group(
                        entry.getKey(),
                        entry.getValue().stream().sorted().map(Role::label).toList()))
                .toList();
    }

    private RouteResult<Check> test(ApiCall<Nothing> call) {
        String provider = call.parameter("provider");
        if (provider.equals(CertificateProvider.NAME) && operators().isPresent()) {
            return answer(new CertificateCheck(operators().get(), Clock.systemUTC()).check());
        }
        try {
            return ServingNode.signIn(
                    node,
                    signIn -> signIn.check(provider)
                            .map(ProviderResource::answer)
                            .orElseGet(() -> Parameters.noSuch("provider")));
        } catch (OperatorStateUnavailableException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, "The request failed: " + e.getMessage() + ".");
        }
    }

    private static RouteResult<Check> answer(Result result) {
        return RouteResult.of(new Check(result.works(), result.words()));
    }
}
