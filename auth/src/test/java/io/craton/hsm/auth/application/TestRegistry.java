package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ApplicationCodec;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.ClusterTime;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.X509TrustManager;

/** The real state machine of the registry, and an authenticator that follows it under a manual clock. */
final class TestRegistry implements X509TrustManager, RenewalStore {
    static final String ADDRESS = "192.0.2.1";
    static final ApplicationInterface USED = ApplicationInterface.NATIVE;

    /** The reasons for the audit log. */
    final List<String> failures = new ArrayList<>();

    final List<String> warnings = new CopyOnWriteArrayList<>();
    final List<X509Certificate> revokedByList = new ArrayList<>();
    volatile Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /** How often a sealed secret was opened. */
    int openings;

    /** Runs once, between the check of a secret and its renewal. */
    Runnable beforeRenewal = () -> {};

    /** Stores secrets as they are. The tests of the cluster cover the sealing. */
    private final AccessKeys accessKeys = new AccessKeys((secret, _) -> Octets.wrap(secret), (stored, _) -> {
        openings++;
        return Optional.of(stored.toByteArray());
    });

    private final AdmissionControl admission = AdmissionControl.fixed(new AllowList(ApplicationRegistry.BLANK));
    private ApplicationRegistry registry = ApplicationRegistry.BLANK;

    final ApplicationAuthenticator authenticator = node("the cluster key", admission);

    ApplicationAuthenticator node(String clusterKey) {
        return node(clusterKey, admission);
    }

    ApplicationAuthenticator node(String clusterKey, AdmissionControl control) {
        SignInTokens tokens = new SignInTokens(
                message -> mac(clusterKey, message),
                (message, tag) -> MessageDigest.isEqual(mac(clusterKey, message), tag));
        control.renewIn(this);
        control.recordRejectionsWith(client -> failures.add(client.reason()));
        return new RegistryAuthenticator(control, tokens, accessKeys, this, warnings::add, ClusterTime.of(() -> now));
    }

    private static byte[] mac(String key, byte[] message) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void renewSoon(ApplicationCommand.RenewCertificate renewal) {
        change(renewal);
    }

    @Override
    public ApplicationRegistry change(ApplicationCommand.Own renewal) {
        Runnable first = beforeRenewal;
        beforeRenewal = () -> {};
        first.run();
        if (ApplicationMachine.decide(registry, renewal, new Author("", now.toEpochMilli()))
                instanceof ApplicationMachine.Decision.Accepted it) {
            registry = ApplicationCodec.decode(ApplicationCodec.encode(registry.afterAll(it.events())));
            admission.replace(new AllowList(registry));
        }
        return registry;
    }

    @Override
    public SecureRandom random() {
        return new SecureRandom();
    }

    ApplicationRegistry current() {
        return registry;
    }

    AllowList list() {
        return admission.list();
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    void change(ApplicationCommand command) {
        assertThat(ApplicationMachine.decide(registry, command, new Author("anne", now.toEpochMilli())))
                .isInstanceOfSatisfying(
                        ApplicationMachine.Decision.Accepted.class, it -> registry = registry.afterAll(it.events()));
        admission.replace(new AllowList(registry));
    }

    void create(String name, String... credentials) {
        change(new ApplicationCommand.Create(
                name,
                Settings.of(
                        Set.of(USED),
                        Stream.of(credentials).map(Credential::parse).toList())));
    }

    void add(String name, String credential) {
        change(new ApplicationCommand.Change(name, Settings.of(List.of(Credential.parse(credential)), List.of())));
    }

    void remove(String name, String credential) {
        change(new ApplicationCommand.Change(name, Settings.of(List.of(), List.of(Credential.parse(credential)))));
    }

    IssuedSecret apiToken(String name, Duration lifetime) {
        return add(name, ApiTokens.issue(new SecureRandom(), now.plus(lifetime)));
    }

    IssuedSecret accessKey(String name, Duration lifetime) {
        return add(name, accessKeys.issue(new SecureRandom(), now.plus(lifetime)));
    }

    private IssuedSecret add(String name, IssuedSecret issued) {
        change(new ApplicationCommand.Change(name, Settings.of(List.of(issued.credential()), List.of())));
        return issued;
    }

    String nameOf(String token) {
        return nameOf(new Proof.Bearer(token));
    }

    String nameOf(Proof proof) {
        return authenticator.authenticate(proof, USED, ADDRESS).peer().name();
    }

    String signIn(Proof proof) {
        return authenticator.signIn(proof, USED, ADDRESS).token();
    }

    void assertRefused(String token, String reason) {
        assertRefused(new Proof.Bearer(token), reason);
    }

    /** Only the audit log may have the reason. */
    void assertRefused(Proof proof, String reason) {
        assertFails(() -> nameOf(proof), ProblemKind.NOT_SIGNED_IN);
        assertThatThrownBy(() -> nameOf(proof))
                .hasMessageStartingWith("The credential is invalid, expired or revoked.");
        assertThat(failures.getLast()).contains(reason);
    }

    static void assertFails(Runnable request, ProblemKind kind) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.kind()).isEqualTo(kind));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (revokedByList.contains(chain[0])) {
            throw new CertificateException("revoked");
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("trusts no server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
