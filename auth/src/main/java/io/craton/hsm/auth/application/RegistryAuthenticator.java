package io.craton.hsm.auth.application;

import io.craton.hsm.auth.application.BearerCredentials.Held;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.time.ClusterTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509TrustManager;

/** Authenticates applications by this node's copy of the registry ({@code docs/adr/0043}). Thread-safe. */
public final class RegistryAuthenticator implements ApplicationAuthenticator {
    static final Duration SIGN_IN_LIFETIME = Duration.ofHours(1);

    /** JWTs with many groups have several KiB. */
    static final int MAX_TOKEN_CHARS = 16 * 1024;

    /** @param signIn what a sign-in token for this proof would contain, with the latest possible expiry */
    private record Proven(Authenticated application, SignInTokens.Content signIn) {}

    private final AdmissionControl admission;
    private final SignInTokens signInTokens;
    private final AccessKeys accessKeys;
    private final CheckedChains chains;
    private final JwtVerifier jwts;
    private final FailureThrottle throttle;
    private final BiConsumer<String, String> failures;
    private final ClusterTime clock;

    /**
     * @param clients has the current CAs and revocation lists of the listener
     * @param failures gets the address and the reason of each failure; must not block
     * @param warnings for the node's log
     */
    public RegistryAuthenticator(
            AdmissionControl admission,
            SignInTokens signInTokens,
            AccessKeys accessKeys,
            X509TrustManager clients,
            BiConsumer<String, String> failures,
            Consumer<String> warnings,
            ClusterTime clock) {
        this.admission = admission;
        this.signInTokens = signInTokens;
        this.accessKeys = accessKeys;
        this.chains = new CheckedChains(clients);
        this.jwts = new JwtVerifier(clock, warnings);
        this.throttle = new FailureThrottle(clock);
        this.failures = failures;
        this.clock = clock;
    }

    @Override
    public Authenticated authenticate(Proof proof, String address) {
        return prove(proof, address).application();
    }

    @Override
    public SignInToken signIn(Proof proof, String address) {
        if (proof instanceof Proof.Bearer bearer && bearer.isSignInToken()) {
            throw refused(new InvalidProof("a sign-in token cannot sign in"), address);
        }
        Proven proven = prove(proof, address);
        SignInTokens.Content latest = proven.signIn();
        Instant usual = Instant.ofEpochMilli(clock.millis()).plus(SIGN_IN_LIFETIME);
        Instant expires = usual.isBefore(latest.expires()) ? usual : latest.expires();
        return new SignInToken(
                signInTokens.write(new SignInTokens.Content(expires, latest.binding(), latest.chain())),
                proven.application(),
                expires);
    }

    private Proven prove(Proof proof, String address) {
        clock.requireAgreed();
        try {
            return switch (proof) {
                case Proof.Certificate(List<X509Certificate> chain) -> ofCertificate(chain, address);
                case Proof.SignedRequest request ->
                    ofGenerated(
                            SecretKind.ACCESS_KEY,
                            request.accessKeyId(),
                            it -> accessKeys.verify(it, request),
                            address);
                case Proof.Bearer(String token)
                when token.length() > MAX_TOKEN_CHARS -> throw new InvalidProof("the token is too long");
                case Proof.Bearer(String token)
                when token.startsWith(ApiTokens.PREFIX) ->
                    ofGenerated(
                            SecretKind.API_TOKEN, ApiTokens.idOf(token), it -> ApiTokens.verify(it, token), address);
                case Proof.Bearer bearer when bearer.isSignInToken() -> ofSignIn(bearer.token(), address);
                case Proof.Bearer(String token) -> ofJwt(token, address);
            };
        } catch (InvalidProof invalid) {
            throw refused(invalid, address);
        }
    }

    private Refusal refused(InvalidProof invalid, String address) {
        admission.refused(invalid.application());
        failures.accept(address, String.valueOf(invalid.getMessage()));
        if (throttle.failed(address)) {
            return FailureThrottle.refusal();
        }
        return invalid instanceof InvalidProof.WrongSignature
                ? new Refusal(ProblemKind.WRONG_SECRET, "The signature is wrong. Check the secret access key.")
                : new Refusal(
                        ProblemKind.NOT_SIGNED_IN,
                        "The credential is invalid, expired or revoked. The node's audit log has the reason.");
    }

    private AllowList list() {
        if (!admission.awaitUsableForRequest()) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE, "This node cannot confirm the list of applications. Try another node.");
        }
        return admission.list();
    }

    private Proven ofGenerated(SecretKind kind, String id, BearerCredentials.SecretCheck check, String address)
            throws InvalidProof {
        Held held = list().bearers().ofGenerated(kind, id, check, clock.instant());
        Instant expires = Instant.ofEpochMilli(((Credential.Generated) held.credential()).expiresMillis());
        return proven(held, address, expires, expires);
    }

    /** The JWTs of CI systems last only minutes, so a sign-in may outlast its JWT. */
    private Proven ofJwt(String token, String address) throws InvalidProof {
        BearerCredentials before = list().bearers();
        VerifiedJwt jwt = jwts.verify(token, before.issuers(), check -> throttle.limited(address, check));
        // The credential may have been removed while the keys were fetched.
        return proven(stillValid(before.ofJwt(jwt).binding()), address, jwt.expires(), Instant.MAX);
    }

    private Held stillValid(Octets binding) throws InvalidProof {
        return list().bearers()
                .bound(binding)
                .orElseThrow(() -> new InvalidProof("the credential was removed, or its issuer was changed"));
    }

    private Proven ofSignIn(String token, String address) throws InvalidProof {
        SignInTokens.Content content = signInTokens.read(token);
        if (!clock.instant().isBefore(content.expires())) {
            throw new InvalidProof("the sign-in token has expired");
        }
        if (content.chain().isEmpty()) {
            return proven(stillValid(content.binding()), address, content.expires(), content.expires());
        }
        Proven now = ofCertificate(content.chain(), address);
        if (!now.signIn().binding().equals(content.binding())) {
            throw new InvalidProof("the certificate of the sign-in token was removed from its application");
        }
        return new Proven(
                new Authenticated(
                        now.application().peer(),
                        now.application().policy(),
                        content.expires(),
                        now.application().profile()),
                content);
    }

    private static Proven proven(Held held, String address, Instant expires, Instant signInExpires) {
        RegisteredApplication application = held.application();
        return new Proven(
                new Authenticated(
                        new Peer.Named(application.name(), address, application.generation()),
                        application.policy(),
                        expires,
                        application.profile()),
                new SignInTokens.Content(signInExpires, held.binding(), List.of()));
    }

    private Proven ofCertificate(List<X509Certificate> chain, String address) throws InvalidProof {
        ClientIdentity identity = identity(chain, address);
        Instant now = clock.instant();
        Instant expires = chain.getFirst().getNotAfter().toInstant();
        if (now.isAfter(expires)) {
            throw new InvalidProof("the certificate has expired");
        }
        if (identity instanceof ClientIdentity.Remote) {
            chains.check(chain, now);
        }
        AllowList list = list();
        return switch (list.admit(identity)) {
            case AllowList.Rejection rejection -> throw new InvalidProof(rejection);
            case Admission admitted ->
                new Proven(
                        new Authenticated(
                                (Peer.Named) admitted.peer(),
                                admitted.policy().within(admitted.issued()),
                                expires,
                                list.applicationOf((Peer.Named) admitted.peer()).profile()),
                        new SignInTokens.Content(expires, list.binding((Peer.Named) admitted.peer()), chain));
        };
    }

    private static ClientIdentity identity(List<X509Certificate> chain, String address) throws InvalidProof {
        if (chain.isEmpty()) {
            throw new InvalidProof("the client presented no certificate");
        }
        try {
            return ClientIdentity.of(chain.getFirst(), address);
        } catch (SSLPeerUnverifiedException e) {
            throw new InvalidProof(String.valueOf(e.getMessage()));
        }
    }
}
