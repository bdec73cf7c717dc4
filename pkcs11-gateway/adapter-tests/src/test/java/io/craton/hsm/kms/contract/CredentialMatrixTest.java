package io.craton.hsm.kms.contract;

import static io.craton.hsm.core.application.ApplicationInterface.AWS;
import static io.craton.hsm.core.application.ApplicationInterface.AWS_XKS;
import static io.craton.hsm.core.application.ApplicationInterface.AZURE;
import static io.craton.hsm.core.application.ApplicationInterface.AZURE_EKM;
import static io.craton.hsm.core.application.ApplicationInterface.KMIP;
import static io.craton.hsm.core.application.ApplicationInterface.NATIVE;
import static io.craton.hsm.core.application.ApplicationInterface.PKCS11;
import static io.craton.hsm.core.application.ApplicationInterface.VAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.auth.application.AccessKeys;
import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.ApiTokens;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.auth.application.IssuedSecret;
import io.craton.hsm.auth.application.LocalUser;
import io.craton.hsm.auth.application.RegistryAuthenticator;
import io.craton.hsm.auth.application.SignInTokens;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.formats.certificate.ApplicationCertificate;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.server.KmipAdapter;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.protocols.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries every kind of credential on every interface, with the node's authenticator and the real adapters. For PKCS#11 it
 * asks the {@link AllowList}, as the gateway does in its handshake.
 */
class CredentialMatrixTest {
    private static final String ADDRESS = "192.0.2.1";
    private static final String ACCESS_KEY_ID = "A".repeat(20);
    private static final KmsFixture FIXTURE = new KmsFixture().with(KmipAdapter::new);
    private static final Set<ApplicationInterface> ALL = EnumSet.allOf(ApplicationInterface.class);
    private static final Set<ApplicationInterface> WITHOUT_PIN = EnumSet.complementOf(EnumSet.of(PKCS11));
    private static final Set<ApplicationInterface> CERTIFICATES = Set.of(PKCS11, NATIVE, VAULT, AZURE_EKM, KMIP);
    private static final Set<ApplicationInterface> BEARERS = Set.of(NATIVE, VAULT, AZURE, AZURE_EKM, KMIP);

    private static X509TrustManager trust;
    private static List<X509Certificate> issued;
    private static List<X509Certificate> selfSigned;
    private static String fingerprint;
    private static ECKey issuerKey;

    /** With the interfaces whose protocol can carry it. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Kind {
        COMMON_NAME(CERTIFICATES),
        SUBJECT(CERTIFICATES),
        SELF_SIGNED(CERTIFICATES),
        UNIX_USER(Set.of(PKCS11)),
        UNIX_GROUP(Set.of(PKCS11)),
        API_TOKEN(BEARERS),
        ACCESS_KEY(Set.of(AWS, AWS_XKS)),
        JWT(BEARERS),
        SIGN_IN_WITH_API_TOKEN(BEARERS),
        SIGN_IN_WITH_CERTIFICATE(BEARERS);

        final Set<ApplicationInterface> carriers;

        Kind(Set<ApplicationInterface> carriers) {
            this.carriers = carriers;
        }

        boolean restsOnACertificate() {
            return carriers.equals(CERTIFICATES) || this == SIGN_IN_WITH_CERTIFICATE;
        }
    }

    /** What the registry has, and what the client presents. An access key signs its requests. */
    private record Client(
            Credential credential,
            List<X509Certificate> chain,
            @Nullable String bearer) {}

    @BeforeAll
    static void createCredentials(@TempDir Path directory) throws IOException, GeneralSecurityException, JOSEException {
        TlsFiles files = TestAuthority.create(directory, "applications").issue("web");
        trust = TestAuthority.foreign(files).trustManager();
        issued = PemFiles.certificates(files.certificate());
        try (var own = ApplicationCertificate.issue("web", ClientProfile.NONE, null, null, new char[0])) {
            selfSigned = PemFiles.certificates(
                    Files.write(directory.resolve("own.pem"), own.files().get("client.pem")));
            fingerprint = own.fingerprint();
        }
        issuerKey = new ECKeyGenerator(Curve.P_256).keyID("k").generate();
    }

    @ParameterizedTest
    @EnumSource
    void aCredentialWorksOnlyOnTheInterfacesOfItsApplication(Kind kind) throws JOSEException, IOException {
        Client client = client(kind);
        List<Set<ApplicationInterface>> registrations = new ArrayList<>(List.of(WITHOUT_PIN, ALL));
        ALL.forEach(one -> registrations.add(Set.of(one)));

        for (Set<ApplicationInterface> registered : registrations) {
            Set<ApplicationInterface> expected = EnumSet.copyOf(registered);
            expected.retainAll(kind.carriers);
            if (registered.contains(PKCS11) && kind.restsOnACertificate()) {
                expected.retainAll(Set.of(PKCS11));
            }
            Node node = new Node(client.credential(), registered, ALL);
            Set<ApplicationInterface> admitting = EnumSet.noneOf(ApplicationInterface.class);
            for (ApplicationInterface used : ALL) {
                if (node.admits(client, used)) {
                    admitting.add(used);
                }
            }

            assertThat(admitting).as("registered for %s", registered).isEqualTo(expected);
        }
    }

    @Test
    void coversEveryKindOfCredential() throws JOSEException {
        List<Class<?>> covered = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            covered.add(client(kind).credential().getClass());
        }

        assertThat(covered).contains(Credential.class.getPermittedSubclasses());
    }

    @Test
    void theClientAndTheAuditLogLearnWhyAValidCredentialIsRefused() throws JOSEException {
        Client client = client(Kind.SELF_SIGNED);
        Node node = new Node(client.credential(), Set.of(PKCS11), ALL);

        KmsResponse response = node.send(client, "GET", "/kms/v1/tokens/demo/keys", Map.of(), new byte[0]);

        String reason = "the application web is not registered for the interface native; an operator can change that"
                + " with craton-admin application set";
        assertThat(response.status()).isEqualTo(403);
        assertThat(new String(response.body(), UTF_8)).contains(reason);
        assertThat(node.failures).containsExactly(reason);
    }

    @ParameterizedTest
    @EnumSource(names = "PKCS11", mode = EnumSource.Mode.EXCLUDE)
    void anInterfaceThatIsNotConfiguredIsNotServed(ApplicationInterface absent) throws JOSEException, IOException {
        Client client = client(Kind.ACCESS_KEY.carriers.contains(absent) ? Kind.ACCESS_KEY : Kind.API_TOKEN);

        assertThat(new Node(client.credential(), ALL, EnumSet.complementOf(EnumSet.of(absent))).admits(client, absent))
                .isFalse();
        assertThat(new Node(client.credential(), ALL, Set.of(absent)).admits(client, absent))
                .isTrue();
    }

    private static Client client(Kind kind) throws JOSEException {
        Instant expires = FIXTURE.access().now().plusSeconds(600);
        IssuedSecret token = ApiTokens.issue(new SecureRandom(), expires);
        return switch (kind) {
            case COMMON_NAME -> new Client(Credential.parse("cn:web"), issued, null);
            case SUBJECT ->
                new Client(
                        Credential.parse("subject:"
                                + issued.getFirst().getSubjectX500Principal().getName()),
                        issued,
                        null);
            case SELF_SIGNED -> new Client(Credential.parse("certificate:" + fingerprint), selfSigned, null);
            case UNIX_USER -> new Client(Credential.parse("user:www"), List.of(), null);
            case UNIX_GROUP -> new Client(Credential.parse("group:staff"), List.of(), null);
            case API_TOKEN -> new Client(token.credential(), List.of(), token.secret());
            case ACCESS_KEY ->
                new Client(
                        new Credential.Generated(
                                SecretKind.ACCESS_KEY,
                                ACCESS_KEY_ID,
                                Octets.wrap(KmsFixture.SECRET_ACCESS_KEY.getBytes(UTF_8)),
                                expires.toEpochMilli()),
                        List.of(),
                        null);
            case JWT -> new Client(Credential.parse("jwt:ci,sub=web"), List.of(), jwt(expires));
            case SIGN_IN_WITH_API_TOKEN -> signedIn(token.credential(), new Proof.Bearer(token.secret()));
            case SIGN_IN_WITH_CERTIFICATE -> signedIn(Credential.parse("cn:web"), new Proof.Certificate(issued));
        };
    }

    /** At a time when the application was registered for Vault. */
    private static Client signedIn(Credential credential, Proof proof) {
        Node node = new Node(credential, Set.of(VAULT), ALL);
        return new Client(
                credential,
                List.of(),
                node.authenticator.signIn(proof, VAULT, ADDRESS).token());
    }

    private static String jwt(Instant expires) throws JOSEException {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(),
                new JWTClaimsSet.Builder()
                        .issuer("https://ci")
                        .audience("craton")
                        .subject("web")
                        .expirationTime(Date.from(expires))
                        .build());
        jwt.sign(new ECDSASigner(issuerKey));
        return jwt.serialize();
    }

    /** The listeners of a node whose only application may do everything. Its secrets are stored as they are. */
    private static final class Node {
        final List<String> failures = new ArrayList<>();
        final AllowList list;
        final RegistryAuthenticator authenticator;
        final List<KmsAdapter> adapters;

        Node(Credential credential, Set<ApplicationInterface> registered, Set<ApplicationInterface> configured) {
            var web = new RegisteredApplication(
                    "web",
                    1,
                    "",
                    registered,
                    List.of(credential),
                    List.of(),
                    AccessPolicy.UNRESTRICTED,
                    ResourceLimits.DEFAULT,
                    false,
                    new RegisteredApplication.Author("anne", 0));
            var issuer = new JwtIssuer("ci", "https://ci", "craton", "", new JWKSet(issuerKey).toString(), "");
            var time = FIXTURE.access().time();
            list = new AllowList(new ApplicationRegistry(1, List.of(web), List.of(issuer)));
            AdmissionControl admission = AdmissionControl.fixed(list);
            admission.recordRejectionsWith(client -> failures.add(client.reason()));
            authenticator = new RegistryAuthenticator(
                    admission,
                    new SignInTokens(_ -> new byte[32], (_, _) -> true),
                    new AccessKeys(
                            (secret, _) -> Octets.wrap(secret), (stored, _) -> Optional.of(stored.toByteArray())),
                    trust,
                    failures::add,
                    time);
            var access =
                    new KmsAccess(authenticator, FIXTURE.node().service(), time, new KeyGrants(Map::of), _ -> true);
            adapters = new ArrayList<>(Protocols.of(configured, access, KmsFixture.NODE));
            if (configured.contains(KMIP)) {
                adapters.addFirst(new KmipAdapter(access, KmsFixture.NODE));
            }
        }

        /** Whether a request that needs the token succeeds. */
        boolean admits(Client client, ApplicationInterface used) throws SSLPeerUnverifiedException {
            byte[] empty = "{}".getBytes(UTF_8);
            AwsClient aws = new AwsClient(FIXTURE, "web");
            return switch (used) {
                case PKCS11 ->
                    list.admit(
                                    client.chain().isEmpty()
                                            ? new ClientIdentity.Local(new LocalUser(33, "www", "staff"))
                                            : ClientIdentity.of(client.chain().getFirst(), ADDRESS),
                                    PKCS11)
                            instanceof Admission;
                case NATIVE -> isOk(send(client, "GET", "/kms/v1/tokens/demo/keys", Map.of(), new byte[0]));
                case VAULT ->
                    isOk(send(
                            client, "POST", "/v1/transit/random/8", Map.of("content-type", "application/json"), empty));
                case AWS -> isOk(send(client, aws.request("ListKeys", empty)));
                case AWS_XKS ->
                    isOk(send(
                            client,
                            aws.signed(
                                    "/kms/xks/v1/health",
                                    "kms-xks-proxy",
                                    Map.of(),
                                    "{\"requestMetadata\":{\"kmsRequestId\":\"1\",\"kmsOperation\":\"KmsHealthCheck\"}}"
                                            .getBytes(UTF_8))));
                case AZURE ->
                    isOk(send(
                            client, "GET", "/keys?api-version=7.6", Map.of("host", "vault.example.org"), new byte[0]));
                case AZURE_EKM ->
                    isOk(send(
                            client,
                            "POST",
                            "/ekm/demo/info?api-version=0.1-preview",
                            Map.of("host", "vault.example.org", "content-type", "application/json"),
                            "{\"request_context\":{\"correlation_id\":\"1\",\"pool_name\":\"p\"}}".getBytes(UTF_8)));
                case KMIP -> locates(client);
            };
        }

        private boolean locates(Client client) {
            Map<String, String> headers = Map.of("content-type", "application/octet-stream");
            try {
                new KmipClient(
                                message -> send(client, "POST", "/kmip", headers, message)
                                        .body(),
                                ProtocolVersion.V2_1)
                        .call(Operation.LOCATE);
                return true;
            } catch (KmipError _) {
                return false;
            }
        }

        private static boolean isOk(KmsResponse response) {
            assertThat(response.status()).as(new String(response.body(), UTF_8)).isIn(200, 400, 401, 403, 404);
            return response.status() == 200;
        }

        KmsResponse send(Client client, String method, String target, Map<String, String> headers, byte[] body) {
            return send(client, KmsFixture.request(method, target, headers, body));
        }

        private KmsResponse send(Client client, KmsRequest plain) {
            Map<String, List<String>> headers = new HashMap<>(plain.headers());
            headers.computeIfPresent(
                    "authorization",
                    (_, signed) -> List.of(signed.getFirst().replace(KmsFixture.accessKeyId("web"), ACCESS_KEY_ID)));
            if (client.bearer() != null) {
                headers.put("authorization", List.of("Bearer " + client.bearer()));
            }
            KmsRequest request = new KmsRequest(
                    plain.method(),
                    plain.path(),
                    plain.query(),
                    headers,
                    plain.body(),
                    ADDRESS,
                    client.chain(),
                    plain.deadlineNanos());
            return adapters.stream().anyMatch(it -> it.serves(request))
                    ? FIXTURE.send(adapters, request)
                    : KmsResponse.json(404, new byte[0]);
        }
    }
}
