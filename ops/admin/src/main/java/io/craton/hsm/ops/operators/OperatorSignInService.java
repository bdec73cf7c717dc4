package io.craton.hsm.ops.operators;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.AuthorizationResponse;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Credentials.DeviceCode;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.oidc.OidcAuthenticator;
import io.craton.hsm.auth.oidc.OidcDeviceAuthenticator;
import io.craton.hsm.auth.signin.BreakGlassAuthenticator;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.signin.SignInService;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.auth.totp.TotpSecrets;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs operators in on this node, using the providers in force. Logs every sign-in and refusal; a break-glass
 * sign-in is logged as a warning. Thread-safe.
 */
public final class OperatorSignInService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorSignInService.class);
    private static final String SIGN_IN = "SignIn";
    private static final Duration SWEEP_EVERY = Duration.ofMinutes(5);

    /** The provider name under which one-time codes are counted. */
    private static final String CODE = "code";

    /** Sign-ins and approvals are neither judged nor swept by a clock that may be wrong. */
    public static final Clock CLOCK =
            TimeOfDay.agreedOnly(TimeOfDay.CLOCK, () -> new OperatorStateUnavailableException(TimeOfDay.UNKNOWN));

    /** A password provider and its role mapping. */
    public record PasswordProvider(Authenticator<NameAndPassword> authenticator, RoleMapping mapping) {}

    private final OperatorState state;
    private final SignInProviders.Source inForce;
    private final TotpSecrets totpSecrets;
    private final Clock clock;
    private final OperatorTrail trail;
    private final BreakGlassAuthenticator breakGlass;
    private final ScheduledExecutorService sweeper = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-sign-in-sweep").factory());
    private final Map<String, SignInCount.Tally> counters = new ConcurrentSkipListMap<>();

    /**
     * Does not connect to any provider. {@code settings} follows {@code store} until this service is closed.
     *
     * @throws IllegalArgumentException with a one-line message if a provider in the configuration file is unusable
     */
    public static OperatorSignInService open(
            NodeConfiguration configuration,
            OperatorSettingsService settings,
            SettingsStore store,
            OperatorState state,
            ClusterKey clusterKey,
            OperatorTrail trail) {
        return new OperatorSignInService(
                state, clusterKey, new ProviderPool(configuration, settings, store), CLOCK, trail);
    }

    /** Takes ownership of {@code inForce}. */
    OperatorSignInService(
            OperatorState state,
            ClusterKey clusterKey,
            SignInProviders.Source inForce,
            Clock clock,
            OperatorTrail trail) {
        this.state = state;
        this.inForce = inForce;
        this.totpSecrets = new SealedTotpSecrets(clusterKey);
        this.clock = clock;
        this.trail = trail;
        this.breakGlass = new BreakGlassAuthenticator(state);
        long every = SWEEP_EVERY.toMillis();
        var _ = sweeper.scheduleWithFixedDelay(this::sweep, every, every, TimeUnit.MILLISECONDS);
        long often = DirectoryWatch.EVERY.toMillis();
        var _ = sweeper.scheduleWithFixedDelay(
                new DirectoryWatch(state, inForce, clock, trail), often, often, TimeUnit.MILLISECONDS);
    }

    private SignInService signIns(SignInProviders providers) {
        return new SignInService(state, providers.terms(), totpSecrets, clock, ModuleRandom.secure());
    }

    private SignInService signIns() {
        return signIns(inForce.current());
    }

    /** The revision of the operator settings. When it changes, callers that cache an operator must ask again. */
    public long revision() {
        return inForce.current().terms().rules().revision();
    }

    /** Sign-in counters for each provider and for one-time codes, since this node joined the cluster. */
    public List<SignInCount> counts() {
        return counters().entrySet().stream()
                .map(each -> each.getValue().count(each.getKey()))
                .toList();
    }

    /** Only providers in force have a counter, so that callers cannot create counters by naming others. */
    private Map<String, SignInCount.Tally> counters() {
        List<String> names = Stream.of(providers(), openIdProviders(), List.of(CODE))
                .flatMap(List::stream)
                .toList();
        counters.keySet().retainAll(names);
        names.forEach(name -> counters.putIfAbsent(name, new SignInCount.Tally()));
        return counters;
    }

    /** A correct first factor counts as accepted, even if a code is still required. */
    private SignIn counted(String provider, SignIn result) {
        SignInCount.Tally tally = counters().get(provider);
        if (tally != null && result instanceof SignIn.Refused) {
            tally.fail();
        } else if (tally != null) {
            tally.accept();
        }
        return result;
    }

    private void sweep() {
        try {
            signIns().sweep();
        } catch (OperatorStateUnavailableException e) {
            LOG.info("cannot remove expired operator sign-ins, will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("failed to remove expired operator sign-ins", e);
        }
    }

    /** The names of the password providers. The break-glass provider is last. */
    public List<String> providers() {
        return Stream.concat(
                        inForce.current().passwords().stream()
                                .map(it -> it.authenticator().provider()),
                        Stream.of(breakGlass.provider()))
                .toList();
    }

    /** The names of the OpenID providers. */
    public List<String> openIdProviders() {
        return inForce.current().openId().stream().map(OpenIdProvider::name).toList();
    }

    /** Lets security officers view and manage sign-ins. */
    public OperatorAdministration register() {
        return new OperatorAdministration(
                state, clock, inForce.current().terms().rules());
    }

    /** Tests a provider without signing anyone in. Empty if the provider is unknown or cannot be tested. */
    public Optional<ProviderCheck.Result> check(String provider) {
        SignInProviders now = inForce.current();
        Optional<OpenIdProvider> found = now.openId(provider);
        if (found.isPresent()) {
            return found.map(OpenIdProvider::check);
        }
        return password(now, provider)
                .map(PasswordProvider::authenticator)
                .flatMap(it -> it instanceof ProviderCheck checked ? Optional.of(checked.check()) : Optional.empty());
    }

    /** The LDAP directory with that name, and its role mapping. */
    public Optional<PasswordProvider> directory(String provider) {
        return inForce.current().password(provider);
    }

    private Optional<PasswordProvider> password(SignInProviders now, String provider) {
        return provider.equals(breakGlass.provider())
                ? Optional.of(new PasswordProvider(breakGlass, BreakGlassAuthenticator.MAPPING))
                : now.password(provider);
    }

    /** Checks the first factor. The caller closes {@code credentials}. */
    public SignIn signIn(String provider, NameAndPassword credentials, SourceAddress source) {
        SignInProviders now = inForce.current();
        SignIn result = password(now, provider)
                .map(it -> signIns(now).signIn(it.authenticator(), it.mapping(), credentials, source))
                .orElseGet(OperatorSignInService::unknown);
        return counted(provider, logged(result, source));
    }

    /** Signs in with the client certificate from a TLS handshake. */
    public SignIn signIn(ClientCertificate credentials, SourceAddress source) {
        SignInProviders now = inForce.current();
        return logged(
                now.certificate()
                        .map(it ->
                                signIns(now).signIn(it.authenticator(), it.mapping(), it.policy(), credentials, source))
                        .orElseGet(OperatorSignInService::unknown),
                source);
    }

    /**
     * Starts a browser sign-in. The browser visits the provider and can return to any node. Empty if the provider is
     * unknown.
     *
     * @throws IOException if the provider is unreachable
     */
    public Optional<OidcAuthenticator.Beginning> beginInBrowser(String provider) throws IOException {
        Optional<OpenIdProvider> found = inForce.current().openId(provider);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get().beginInBrowser());
    }

    /** Continues a browser sign-in with the provider's response. */
    public SignIn signIn(String provider, AuthorizationResponse credentials, SourceAddress source) {
        SignInProviders now = inForce.current();
        SignIn result = now.openId(provider)
                .map(it -> it.signIn(signIns(now), now.terms().rules().mapping(provider), credentials, source))
                .orElseGet(OperatorSignInService::unknown);
        return counted(provider, logged(result, source));
    }

    /**
     * Starts a sign-in that the operator confirms on another device. Empty if the provider is unknown or too many
     * sign-ins are pending.
     *
     * @throws IOException if the provider is unreachable or does not support the device flow
     */
    public Optional<OidcDeviceAuthenticator.Beginning> beginOnDevice(String provider, SourceAddress source)
            throws IOException {
        Optional<OpenIdProvider> found = inForce.current().openId(provider);
        return found.isEmpty() ? Optional.empty() : found.get().beginOnDevice(source);
    }

    /** Polls a device sign-in, on any node. Refused with {@link Reason#PENDING} until the operator confirms. */
    public SignIn signIn(String provider, DeviceCode credentials, SourceAddress source) {
        SignInProviders now = inForce.current();
        SignIn result = now.openId(provider)
                .map(it -> it.signIn(signIns(now), now.terms().rules().mapping(provider), credentials, source))
                .orElseGet(OperatorSignInService::unknown);
        return OpenIdProvider.isWaiting(result) ? result : counted(provider, logged(result, source));
    }

    /**
     * Ends the sessions that a provider's logout token names, on all nodes. Returns the refusal if the token is not
     * accepted.
     */
    public Optional<SignInRefusal> endAtProvider(String provider, String logoutToken) {
        Optional<OpenIdProvider> found = inForce.current().openId(provider);
        Optional<SignInRefusal> refusal = found.isEmpty()
                ? Optional.of(new SignInRefusal(Reason.UNKNOWN_PROVIDER, "unknown provider"))
                : found.get().end(signIns(), logoutToken);
        refusal.ifPresentOrElse(
                it -> LOG.warn("refused a logout token: {}, {}", it.reason(), it.detail()),
                () -> LOG.info("provider {} ended sign-ins with a logout token", provider));
        return refusal;
    }

    /** Checks the one-time code. The caller wipes it. */
    public SignIn finish(SessionToken pending, char[] code, SourceAddress source) {
        SignInService signIns = signIns();
        boolean enrols = signIns.isEnrolling(pending);
        return counted(CODE, logged(signIns.finish(pending, code, source), source, enrols));
    }

    private static SignIn unknown() {
        return SignIn.refused(Reason.UNKNOWN_PROVIDER, "unknown provider");
    }

    private SignIn logged(SignIn result, SourceAddress source) {
        return logged(result, source, false);
    }

    /** Logs and audits the result. A sign-in that cannot be audited is undone, and so is its enrolment. */
    private SignIn logged(SignIn result, SourceAddress source, boolean enrols) {
        return switch (result) {
            case SignIn.Accepted(Operator operator, SessionToken token) -> {
                if (operator.id().provider().equals(breakGlass.provider())) {
                    LOG.warn("ALARM: the break-glass account signed in from {}", source.text());
                } else {
                    LOG.info("{} signed in from {} as {}", operator.id(), source.text(), operator.roles());
                }
                Actor.Person person =
                        new Actor.Person(operator.id().toString(), source.text(), OperatorTrail.currentInterface());
                AuditAction act = AuditAction.of(
                        SIGN_IN,
                        AuditAction.detail(
                                "roles", operator.roles().stream().sorted().toList()));
                if (enrols) {
                    LOG.warn("{} enrolled a second factor from {}", operator.id(), source.text());
                    act = act.with(List.of(AuditAction.detail("second_factor", "enrolled")));
                }
                if (trail.write(person, act, AuditEntry.SUCCESS, "")) {
                    yield new SignIn.Accepted(
                            inForce.current().terms().rules().revised(operator).orElse(operator), token);
                }
                signIns().signOut(token);
                token.close();
                if (enrols) {
                    var _ = register().resetSecondFactor(operator.id());
                }
                yield SignIn.refused(Reason.NOT_RECORDED, "the audit log of this node cannot be written");
            }
            case SignIn.Refused(var refusal) -> {
                if (trail.refusedAnonymous(
                        source.text(), AuditAction.of(SIGN_IN), refusal.reason().name(), refusal.detail(), "")) {
                    LOG.warn("refused a sign-in from {}: {}, {}", source.text(), refusal.reason(), refusal.detail());
                }
                yield result;
            }
            // The result is logged after the one-time code is checked.
            case SignIn.SecondFactorNeeded _, SignIn.EnrolmentNeeded _ -> result;
        };
    }

    /** Creates a TOTP secret for an operator who has none. Empty if the pending sign-in has ended. */
    public Optional<TotpEnrolment> enrol(SessionToken pending) {
        return signIns().enrol(pending);
    }

    /** The operator of the session; empty if the session has ended. */
    public Optional<Operator> operator(SessionToken token) {
        return signIns().operator(token);
    }

    /** Like {@link #operator}, but does not reset the idle timeout. */
    public Optional<Operator> look(SessionToken token) {
        return signIns().peek(token);
    }

    /** The given token hashes whose sessions have ended. */
    public Set<Octets> over(Set<Octets> tokens) {
        return signIns().ended(tokens);
    }

    /** Whether {@code operator} has enrolled a second factor. */
    public boolean hasSecondFactor(OperatorId operator) {
        return signIns().hasSecondFactor(operator);
    }

    /**
     * Checks whether an operator who was authenticated earlier could still make a call; empty if not, or if
     * that cannot be determined. The operator must not be locked. A certificate is validated and mapped to roles again.
     * Other providers cannot be asked without the operator, so a sign-in from that time must still be active.
     *
     * @param chain the client certificate chain that the operator presented; empty if there was none
     * @param authenticatedMillis later sign-ins do not count, so ending an operator's sessions is final
     */
    public Optional<Operator> reauthorize(
            OperatorId id, List<X509Certificate> chain, long authenticatedMillis, Predicate<Operator> isAllowed) {
        OperatorAdministration.Entry entry = register().find(id);
        if (entry.lockedUntilMillis().isPresent()) {
            return Optional.empty();
        }
        Optional<Operator> signedIn = entry.sessions().stream()
                .map(OperatorAdministration.SignedIn::session)
                .filter(session -> session.openedMillis() <= authenticatedMillis)
                .map(SignInSession::operator)
                .filter(isAllowed)
                .findFirst();
        if (!id.provider().equals(CertificateProvider.NAME)) {
            return signedIn;
        }
        return inForce.current()
                .certificate()
                .flatMap(provider -> provider.holder(chain)
                        .filter(holder -> holder.id().equals(id) && isAllowed.test(holder))
                        .flatMap(holder ->
                                provider.needsCode(holder, entry.secondFactor()) ? signedIn : Optional.of(holder)));
    }

    public void signOut(SessionToken token) {
        signIns().signOut(token);
    }

    @Override
    public void close() {
        sweeper.shutdownNow();
        inForce.close();
    }
}
