package io.craton.hsm.ops.route.application;

import io.craton.hsm.auth.application.IssuedSecret;
import io.craton.hsm.auth.application.IssuerKeys;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChanged;
import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential;
import io.craton.hsm.ops.api.application.ApplicationApi.SecretLifetime;
import io.craton.hsm.ops.api.application.JwtIssuerApi;
import io.craton.hsm.ops.api.application.JwtIssuerApi.JwtIssuerEntry;
import io.craton.hsm.ops.api.application.JwtIssuerApi.JwtIssuerRequest;
import io.craton.hsm.ops.api.application.JwtIssuerApi.JwtIssuers;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** API tokens, access keys and JWT issuers. All credentials are revoked through {@link RegistryResource}. */
public final class CredentialResource {
    static final int DEFAULT_DAYS = 90;
    static final int MAX_DAYS = 3_650;

    private static final String NAME = "name";

    private final RegistryResource registry;

    public CredentialResource(NodeAccess access) {
        this.registry = new RegistryResource(access);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                creation(SecretKind.API_TOKEN),
                creation(SecretKind.ACCESS_KEY),
                Route.of(JwtIssuerApi.LIST, this::issuers).keptToOwnTokens(),
                registry.change(JwtIssuerApi.SET, CredentialResource::setIssuer),
                registry.change(
                        JwtIssuerApi.REMOVE, call -> new ApplicationCommand.RemoveIssuer(call.parameter(NAME))));
    }

    private Route<?, ?> creation(SecretKind kind) {
        return Route.of(ApplicationApi.creation(kind), call -> create(kind, call))
                .describedBy(call -> describe(kind, call))
                .assessedBy(call -> new ApplicationAuthority(
                                call.caller(), ApplicationApi.creation(kind).operation())
                        .in(registry.serve(ApplicationService::read), call.parameter(NAME), Optional.empty()));
    }

    private NewCredential create(SecretKind kind, ApiCall<SecretLifetime> call) {
        IssuedSecret issued = issue(kind, call);
        ApplicationChanged changed = registry.execute(
                ApplicationApi.creation(kind).operation(), adding(issued, call), call, () -> describe(kind, call));
        return new NewCredential(
                issued.secret(),
                issued.credential().id(),
                Instant.ofEpochMilli(issued.credential().expiresMillis()),
                changed.unconfirmedNodes(),
                changed.words());
    }

    /** The secret that is checked here is never stored. */
    private ChangeSummary describe(SecretKind kind, ApiCall<SecretLifetime> call) {
        return RegistryWording.ofGenerated(
                kind, registry.accepting(adding(issue(kind, call), call)), call.parameter(NAME), days(call));
    }

    private IssuedSecret issue(SecretKind kind, ApiCall<SecretLifetime> call) {
        Instant expires =
                TimeOfDay.CLOCK.instant().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(days(call)));
        return registry.serve(service -> service.issue(kind, expires));
    }

    private static int days(ApiCall<SecretLifetime> call) {
        int days = Objects.requireNonNullElse(call.request().days(), DEFAULT_DAYS);
        if (days < 1 || days > MAX_DAYS) {
            throw Refusal.malformed("A credential is valid for 1 to " + MAX_DAYS + " days.");
        }
        return days;
    }

    private static ApplicationCommand adding(IssuedSecret issued, ApiCall<?> call) {
        return new ApplicationCommand.Change(
                call.parameter(NAME), ApplicationCommand.Settings.of(List.of(issued.credential()), List.of()));
    }

    private static ApplicationCommand setIssuer(ApiCall<JwtIssuerRequest> call) {
        JwtIssuerRequest request = call.request();
        JwtIssuer issuer = new JwtIssuer(
                call.parameter(NAME),
                request.issuer(),
                request.audience(),
                Objects.requireNonNullElse(request.jwksUrl(), ""),
                Objects.requireNonNullElse(request.jwks(), "").strip(),
                CertificatesPem.write(CertificatesPem.read(
                        Objects.requireNonNullElse(request.authorities(), "").strip())));
        IssuerKeys.check(issuer);
        return new ApplicationCommand.SetIssuer(issuer);
    }

    private JwtIssuers issuers(ApiCall<?> call) {
        ApplicationAuthority authority = new ApplicationAuthority(call.caller(), AdminOperation.JWT_ISSUER_LIST);
        ApplicationRegistry all = registry.serve(ApplicationService::read);
        return new JwtIssuers(all.issuers().stream()
                .map(it -> new JwtIssuerEntry(
                        it.name(),
                        it.issuer(),
                        it.audience(),
                        it.jwksUrl(),
                        it.jwks(),
                        it.authorities(),
                        it.describeKeys(),
                        usersOf(all, it.name()).stream()
                                .filter(name -> authority.covers(all.find(name).orElseThrow()))
                                .toList()))
                .toList());
    }

    /** The names of the applications with a credential of this issuer. */
    static List<String> usersOf(ApplicationRegistry all, String issuer) {
        return all.applications().stream()
                .filter(application -> application.credentials().stream()
                        .anyMatch(it ->
                                it instanceof Credential.Jwt jwt && jwt.issuer().equals(issuer)))
                .map(RegisteredApplication::name)
                .sorted()
                .toList();
    }
}
