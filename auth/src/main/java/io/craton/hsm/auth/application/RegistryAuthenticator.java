package io.craton.hsm.auth.application;

import io.craton.hsm.auth.application.BearerCredentials.Held;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.ClusterTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509TrustManager;

/** Authenticates applications by this node's copy of the registry ({@code docs/adr/0043}). Thread-safe. */
public final class RegistryAuthenticator implements ApplicationAuthenticator {
    /** A sign-in can outlast its JWT, so the client must show its credential again every day. */
    static final Lifetime SIGN_IN_LIFETIME = new Lifetime(Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(1));

    /** JWTs with many groups have several KiB. */
    static final int MAX_TOKEN_CHARS = 16 * 1024;

    private final AdmissionControl admission;
    private final SignInTokens signInTokens;
    private final AccessKeys accessKeys;
    private final CheckedChains chains;
    private final JwtVerifier jwts;
    private final FailureThrottle throttle;
    private final ClusterTime clock;

    /**
     * @param clients has the current CAs and revocation lists of the listener
     * @param warnings for the node's log
     */
    public RegistryAuthenticator(
            AdmissionControl admission,
            SignInTokens signInTokens,
            AccessKeys accessKeys,
            X509TrustManager clients,
            Consumer<String> warnings,
            ClusterTime clock) {
        this.admission = admission;
        this.signInTokens = signInTokens;
        this.accessKeys = accessKeys;
        this.chains = new CheckedChains(clients);
        this.jwts = new JwtVerifier(clock, warnings);
        this.throttle = new FailureThrottle(clock);
        this.clock = clock;
    }

    @Override
    public Authenticated authenticate(Proof proof, ApplicationInterface used, String address) {
        return prove(proof, used, address).application();
    }

    @Override
    public SignInToken signIn(Proof proof, ApplicationInterface used, String address) {
        if (proof instanceof Proof.Bearer bearer && bearer.isSignInToken()) {
            throw refused(new InvalidProof("a sign-in token cannot sign in"), address);
        }
        Proven proven = prove(proof, used, address);
        return proven.issue(SIGN_IN_LIFETIME, proven.content().latest(), clock.instant(), signInTokens);
    }

    @Override
    public SignInToken delegate(Proof proof, Lifetime lifetime, ApplicationInterface used, String address) {
        return prove(proof, used, address).child(lifetime, clock.instant(), signInTokens);
    }

    @Override
    public Authenticated extend(Proof proof, Duration wanted, ApplicationInterface used, String address) {
        return prove(proof, used, address)
                .extendedIn(store(), wanted, clock.instant(), admission.list().signIns());
    }

    @Override
    public AuditAction revoke(Proof proof, ApplicationInterface used, String address) {
        return prove(proof, used, address).revokeIn(store());
    }

    private RenewalStore store() {
        return admission
                .renewals()
                .orElseThrow(() -> new Refusal(ProblemKind.UNAVAILABLE, "This node is starting. Try another node."));
    }

    @Override
    public Renewed renew(String shown, String address) {
        clock.requireAgreed();
        try {
            return new SecretRenewal(shown, accessKeys).in(list(), admission.renewals(), clock.instant(), address);
        } catch (InvalidProof invalid) {
            throw refused(invalid, address);
        }
    }

    private Proven prove(Proof proof, ApplicationInterface used, String address) {
        clock.requireAgreed();
        try {
            return switch (proof) {
                case Proof.Certificate(List<X509Certificate> chain) -> ofCertificate(chain, used, address);
                case Proof.SignedRequest request ->
                    ofGenerated(
                            SecretKind.ACCESS_KEY,
                            admission.list().bearers().idOfAccessKey(request.accessKeyId()),
                            it -> accessKeys.verify(it, request),
                            used,
                            address);
                case Proof.Bearer(String token)
                when token.length() > MAX_TOKEN_CHARS -> throw new InvalidProof("the token is too long");
                case Proof.Bearer(String token)
                when token.startsWith(ApiTokens.PREFIX) ->
                    ofGenerated(
                            SecretKind.API_TOKEN,
                            ApiTokens.idOf(token),
                            it -> ApiTokens.verify(it, token),
                            used,
                            address);
                case Proof.Bearer bearer when bearer.isSignInToken() -> ofSignIn(bearer.token(), used, address);
                case Proof.Bearer(String token) -> {
                    Optional<String> chosen = admission.list().bearers().idOfChosenToken(token);
                    yield chosen.isEmpty()
                            ? ofJwt(token, used, address)
                            : ofGenerated(
                                    SecretKind.API_TOKEN,
                                    chosen.get(),
                                    it -> ApiTokens.verify(it, token),
                                    used,
                                    address);
                }
            };
        } catch (InvalidProof invalid) {
            throw refused(invalid, address);
        }
    }

    private Refusal refused(InvalidProof invalid, String address) {
        admission.rejected(invalid.from(address));
        if (throttle.failed(address)) {
            return FailureThrottle.refusal();
        }
        return switch (invalid) {
            case InvalidProof.WrongSignature _ ->
                new Refusal(ProblemKind.WRONG_SECRET, "The signature is wrong. Check the secret access key.");
            case InvalidProof.OtherInterface _ ->
                new Refusal(
                        ProblemKind.NOT_ALLOWED, "The credential does not work here: " + invalid.getMessage() + ".");
            case InvalidProof _ ->
                new Refusal(
                        ProblemKind.NOT_SIGNED_IN,
                        "The credential is invalid, expired or revoked. The node's audit log has the reason.");
        };
    }

    private AllowList list() {
        if (!admission.awaitUsableForRequest()) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE, "This node cannot confirm the list of applications. Try another node.");
        }
        return admission.list();
    }

    private Proven ofGenerated(
            SecretKind kind, String id, BearerCredentials.SecretCheck check, ApplicationInterface used, String address)
            throws InvalidProof {
        Held held;
        try {
            held = list().bearers().ofGenerated(kind, id, check, clock.instant());
        } catch (InvalidProof invalid) {
            throw kind.isId(id) ? invalid.with(kind.prefix() + id) : invalid;
        }
        Instant expires = Instant.ofEpochMilli(((Credential.Generated) held.credential()).expiresMillis());
        return proven(held, "", used, address, expires, expires);
    }

    /** The JWTs of CI systems last only minutes, so a sign-in may outlast its JWT. */
    private Proven ofJwt(String token, ApplicationInterface used, String address) throws InvalidProof {
        BearerCredentials before = list().bearers();
        VerifiedJwt jwt = jwts.verify(token, before.issuers(), check -> throttle.limited(address, check));
        // The credential may have been removed while the keys were fetched.
        return proven(
                stillValid(before.ofJwt(jwt).binding()),
                Printable.shortened(jwt.subject()),
                used,
                address,
                jwt.expires(),
                Instant.MAX);
    }

    private Held stillValid(Octets binding) throws InvalidProof {
        return list().bearers()
                .bound(binding)
                .orElseThrow(() -> new InvalidProof("the credential was removed, or its issuer was changed"));
    }

    private Proven ofSignIn(String token, ApplicationInterface used, String address) throws InvalidProof {
        SignInTokens.Content content = signInTokens.read(token);
        Proven credential = content.chain().isEmpty()
                ? proven(
                        stillValid(content.binding()),
                        content.subject(),
                        used,
                        address,
                        content.latest(),
                        content.latest())
                : ofCertificate(content.chain(), used, address);
        if (!credential.content().binding().equals(content.binding())) {
            throw new InvalidProof("the certificate of the sign-in token was removed from its application");
        }
        Proven signedIn = credential.as(content, admission.list().signIns());
        if (!clock.instant().isBefore(signedIn.expires())) {
            throw new InvalidProof(
                            signedIn.application().peer().name(),
                            "the sign-in token or an ancestor "
                                    + (signedIn.expires().equals(Instant.EPOCH) ? "was revoked" : "has expired"))
                    .with(signedIn.application().credential());
        }
        return signedIn;
    }

    private static Proven proven(
            Held held,
            String subject,
            ApplicationInterface used,
            String address,
            Instant expires,
            Instant signInExpires)
            throws InvalidProof {
        String credential = held.credential() instanceof Credential.Jwt jwt
                ? "jwt:" + jwt.issuer()
                : held.credential().text();
        Admission admitted =
                admitted(AllowList.admit(held.application(), held.credential(), address, used), credential);
        return new Proven(
                authenticated(admitted, expires, credential, subject),
                new SignInTokens.Content(List.of(), signInExpires, Duration.ZERO, held.binding(), subject, List.of()),
                held.credential() instanceof Credential.Generated secret ? secret : null);
    }

    private static Admission admitted(AllowList.Verdict verdict, String credential) throws InvalidProof {
        return switch (verdict) {
            case AllowList.Rejection rejection ->
                throw InvalidProof.of(rejection).with(credential);
            case Admission admitted -> admitted;
        };
    }

    private static Authenticated authenticated(Admission admitted, Instant expires, String credential, String subject) {
        RegisteredApplication application = admitted.application();
        return new Authenticated(
                admitted.peer(), application.policy(), expires, application.profile(), credential, subject, false);
    }

    private Proven ofCertificate(List<X509Certificate> chain, ApplicationInterface used, String address)
            throws InvalidProof {
        ClientIdentity identity = identity(chain, address);
        Instant now = clock.instant();
        AllowList list = list();
        Instant expires = list.end(chain.getFirst());
        if (now.isAfter(expires)) {
            throw new InvalidProof("the certificate has expired");
        }
        if (identity instanceof ClientIdentity.Remote) {
            chains.check(chain, now);
        }
        Admission admitted = admitted(list.admit(identity, used), identity.credential());
        admission.inUse(identity, clock);
        RegisteredApplication application = admitted.application();
        // Like that of a bearer credential, it is never valid again once the certificate has been removed.
        Octets binding = BearerCredentials.digest(
                application.generation() + "\n" + application.name() + "\n" + application.unblockings());
        return new Proven(
                authenticated(admitted, expires, identity.credential(), ""),
                new SignInTokens.Content(List.of(), expires, Duration.ZERO, binding, "", chain),
                null);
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
