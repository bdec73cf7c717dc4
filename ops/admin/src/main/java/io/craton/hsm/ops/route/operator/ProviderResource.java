package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.ProviderCheck.Result;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.UserDirectory;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderApi.Fact;
import io.craton.hsm.ops.api.operator.ProviderApi.GroupRoles;
import io.craton.hsm.ops.api.operator.ProviderApi.Provider;
import io.craton.hsm.ops.api.operator.ProviderApi.Providers;
import io.craton.hsm.ops.api.operator.ProviderApi.TestRequest;
import io.craton.hsm.ops.api.operator.ProviderApi.TestResult;
import io.craton.hsm.ops.api.operator.ProviderSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.Operators;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.OperatorSignInService.PasswordProvider;
import io.craton.hsm.ops.operators.ProviderClient;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Lists, tests and changes the sign-in providers. No response contains a secret. */
public final class ProviderResource {

    private final NodeConfiguration configuration;
    private final NodeAccess node;
    private final SettingsRoutes settings;

    public ProviderResource(NodeConfiguration configuration, NodeAccess node) {
        this.configuration = configuration;
        this.node = node;
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        Route<ProviderSettings, ActionResult> set = settings.change(ProviderApi.SET, this::set);
        return List.of(
                settings.read(ProviderApi.LIST, this::list),
                Route.of(ProviderApi.TEST, this::test),
                Route.of(ProviderApi.TEST_SETTINGS, this::testSettings),
                set.handledBy(call -> {
                    refuseLockOut(call);
                    return set.handle(call);
                }),
                settings.change(
                        ProviderApi.REMOVE,
                        (now, call) -> remove(now, call.request().provider())));
    }

    private Providers list(OperatorSettings now) {
        List<Provider> providers = new ArrayList<>();
        operators().ifPresent(it -> providers.add(certificates(it, now)));
        now.providers().values().forEach(it -> providers.add(provider(it, now)));
        providers.add(new Provider(
                BreakGlass.ID.provider(),
                "break-glass",
                "break-glass account",
                List.of(
                        new Fact("Name", BreakGlass.ID.name()),
                        new Fact("Second factor", "none; every use is logged as a warning")),
                List.of(),
                "",
                List.of(new GroupRoles(BreakGlass.ID.name(), SettingsRoutes.labels(BreakGlass.ROLES)))));
        return new Providers(providers);
    }

    private Optional<Operators> operators() {
        return configuration.admin().map(Admin::operators);
    }

    private static Provider certificates(Operators it, OperatorSettings now) {
        return new Provider(
                CertificateProvider.NAME,
                CertificateProvider.NAME,
                "client certificates",
                List.of(
                        new Fact("Authorities", fileNames(List.of(it.authorities()))),
                        new Fact(
                                "Revocation lists",
                                it.revocationLists().isEmpty() ? "none" : fileNames(it.revocationLists()))),
                List.of(),
                "",
                groups(now, CertificateProvider.NAME));
    }

    private static Provider provider(ProviderDefinition it, OperatorSettings now) {
        String kind = switch (it.kind()) {
            case LDAP -> "LDAP directory, " + ("ldaps".equals(it.settings().get("security")) ? "LDAPS" : "StartTLS");
            case OIDC -> "OpenID Connect";
        };
        return new Provider(
                it.name(),
                it.kind().label(),
                kind,
                facts(it),
                ProviderChanges.fields(it),
                it.authorities(),
                groups(now, it.name()));
    }

    private static List<Fact> facts(ProviderDefinition it) {
        BiFunction<String, String, Fact> fact =
                (name, path) -> new Fact(name, it.settings().getOrDefault(path, ""));
        Fact authorities = new Fact("Authorities", authorities(it));
        return switch (it.kind()) {
            case LDAP ->
                List.of(
                        fact.apply("Servers", "servers"),
                        fact.apply("User search base", "people.base"),
                        fact.apply("Group search base", "groups.base"),
                        fact.apply("Service account", "account.dn"),
                        authorities);
            case OIDC ->
                List.of(
                        fact.apply("Issuer", "issuer"),
                        fact.apply("Client", "client.id"),
                        fact.apply("Redirect URI", "client.redirect"),
                        authorities);
        };
    }

    private static String authorities(ProviderDefinition it) {
        List<X509Certificate> all = CertificatesPem.read(it.authorities());
        return all.isEmpty()
                ? "those of the system"
                : all.getFirst().getSubjectX500Principal().getName()
                        + (all.size() > 1 ? " and " + (all.size() - 1) + " more" : "");
    }

    private static String fileNames(Collection<Path> files) {
        return files.stream().map(file -> String.valueOf(file.getFileName())).collect(Collectors.joining(", "));
    }

    private static List<GroupRoles> groups(OperatorSettings now, String provider) {
        return now.rolesAt(provider).entrySet().stream()
                .filter(entry -> entry.getKey().kind() == Assignee.Kind.GROUP)
                .map(entry -> new GroupRoles(entry.getKey().name(), SettingsRoutes.labels(entry.getValue())))
                .toList();
    }

    private Edit set(OperatorSettings now, ApiCall<ProviderSettings> call) {
        OperatorSettingsService service = node.local().operatorSettings();
        ProviderDefinition next = new ProviderChanges(call.request()).appliedTo(now, service.secrets());
        // Opening checks the remaining settings, and does not connect.
        service.open(next).close();
        Optional<ProviderDefinition> stored = now.provider(next.name());
        boolean onlySecret = stored.filter(next::hasSameSettings).isPresent();
        Fact address = facts(next).getFirst();
        String words = onlySecret
                ? "Replace the secret of the sign-in provider " + next.name()
                : (stored.isEmpty() ? "Add" : "Change") + " the sign-in provider " + next.name() + " at "
                        + Wording.quote(address.value())
                        + (stored.isEmpty() ? "" : ": ends its sessions and keeps its role assignments");
        String done = stored.isEmpty()
                ? " added. Its operators can sign in once you grant them roles."
                : onlySecret ? " changed." : " changed. Its operators must sign in again.";
        return new Edit(
                now.with(next),
                ChangeSummary.of(words).basedOn(stored.map(ProviderDefinition::revision)),
                "Provider " + next.name() + done);
    }

    /** Operators must not replace the settings of the provider that they depend on with ones that do not work. */
    private void refuseLockOut(ApiCall<ProviderSettings> call) {
        if (!call.caller().id().provider().equals(call.request().provider())) {
            return;
        }
        TestResult check = testSettings(call);
        if (!check.ok()) {
            throw Refusal.conflict(
                    "You signed in with this provider, and it does not work with these settings. " + check.words());
        }
    }

    private static Edit remove(OperatorSettings now, String name) {
        ProviderDefinition stored = now.provider(name)
                .orElseThrow(() ->
                        new Refusal(ProblemKind.NOT_FOUND, "There is no such LDAP directory or OpenID provider."));
        String assignments = Wording.count(now.rolesAt(name).size(), "role assignment");
        return new Edit(
                now.withoutProvider(name),
                ChangeSummary.of("Remove the sign-in provider " + name + ": deletes " + assignments
                                + " and ends its sessions")
                        .basedOn(stored.revision()),
                "Provider " + name + " removed with " + assignments + ". Its operators are signed out.");
    }

    private TestResult testSettings(ApiCall<ProviderSettings> call) {
        return settings.with(service -> {
            try (ProviderClient client = service.open(new ProviderChanges(call.request())
                    .appliedTo(service.current().settings(), service.secrets()))) {
                return answer(client.check());
            }
        });
    }

    private TestResult test(ApiCall<TestRequest> call) {
        String provider = call.parameter("provider");
        String user = call.request().user();
        if (user != null) {
            return Refusals.ofSignIn(node, signIn -> testUser(signIn, provider, user));
        }
        if (provider.equals(CertificateProvider.NAME) && operators().isPresent()) {
            return answer(new CertificateCheck(operators().get(), TimeOfDay.CLOCK).check());
        }
        try {
            return answer(node.serving().signIn().check(provider).orElseThrow(() -> Parameters.noSuch("provider")));
        } catch (OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    private static TestResult testUser(OperatorSignInService signIn, String provider, String user) {
        if (signIn.directory(provider).orElse(null)
                instanceof PasswordProvider(UserDirectory directory, RoleMapping mapping)) {
            return UserCheck.of(directory, mapping, user);
        }
        throw new Refusal(
                ProblemKind.NOT_FOUND,
                "There is no LDAP directory with this name, and other providers cannot be asked about a user."
                        + " If a user has no role, the node logs their groups when they try to sign in.");
    }

    private static TestResult answer(Result result) {
        return new TestResult(result.works(), result.words(), List.of());
    }
}
