package io.craton.hsm.ops.grpc;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.signin.SignInService.Terms;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.state.SessionTerms;
import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.CertificateGate;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInService;
import io.craton.hsm.ops.operators.TestSignInServices;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.ClusterOfTwo;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.TrustManager;
import org.awaitility.Awaitility;

/**
 * A node that serves gRPC, with an audit log on disk. Olga may read the log and Vera may not. Both have certificates,
 * and their passwords are their names.
 */
final class GrpcNode implements AutoCloseable {
    static final Instant START = Instant.parse("2026-12-18T12:00:00Z");

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final int SMALLEST_WINDOW = 65_535;

    final MemoryTrail trail = new MemoryTrail();
    final AuditLog log;
    final OperatorSignInService service;
    final List<Route<?, ?>> routes;
    final GrpcListener listener;

    private final Path directory;
    private final List<ManagedChannel> channels = new ArrayList<>();

    private static final class Directory implements Authenticator<NameAndPassword> {
        @Override
        public String provider() {
            return "corp";
        }

        @Override
        public Identification identify(NameAndPassword shown) {
            return shown.name().contentEquals(new String(shown.password()))
                    ? new Identification.Identified(
                            Identity.of(new OperatorId("corp", shown.name()), Set.of(shown.name())))
                    : Identification.refused(SignInRefusal.Reason.WRONG_CREDENTIALS, "wrong");
        }
    }

    /** Creates the CAs and certificates for all nodes in {@code directory}. */
    static void issue(Path directory) {
        TestAuthority.create(directory, "nodes").issue("n1");
        TestAuthority operators = TestAuthority.create(directory, "operators");
        operators.issue("olga");
        operators.issue("vera");
    }

    /** @param longestFollowing the maximum duration of a stream of new records */
    GrpcNode(Path directory, Path data, Duration longestFollowing) throws Exception {
        this.directory = directory;
        this.log = AuditLog.open(data.resolve("audit"), "n1", Clock.systemUTC());
        this.service = TestSignInServices.of(
                new InMemoryOperatorState(),
                new Terms("test", SecondFactorPolicy.NONE, SessionTerms.DEFAULT),
                new OperatorSignInService.PasswordProvider(
                        new Directory(),
                        RoleMapping.of(Map.of("olga", Set.of(Role.AUDITOR), "vera", Set.of(Role.VIEWER)))),
                Clock.systemUTC());
        ClusterOfTwo cluster = new ClusterOfTwo();
        NodeAccess node = new FakeNode(
                Optional.of(cluster.admin()),
                Optional.of(cluster.hsm()),
                Optional.of(service),
                cluster.self(),
                MemoryTrail.service(data.resolve("audit"), log));
        this.routes = Api.routes(new NodeFiles(data).load(), node, () -> new Route.Text("text/plain", ""), "test");
        this.listener = GrpcListener.start(
                new ListenerSettings("127.0.0.1", 0, tls()),
                new SessionGate(
                        node::operators,
                        new CertificateGate(TestSignInService.certificates(SecondFactorPolicy.NONE), node::operators)),
                trail.operators(),
                node,
                routes,
                longestFollowing);
    }

    /** The listener's TLS settings: a node certificate and the operators' CA. */
    private RenewableTls tls() {
        TlsFiles node = TestAuthority.files(directory, "nodes", "n1");
        return TestAuthority.foreign(
                new TlsFiles(directory.resolve("operators.pem"), node.certificate(), node.privateKey()));
    }

    /** Trusts the CA of the nodes. */
    TrustManager nodeTrust() {
        return TestAuthority.foreign(TestAuthority.files(directory, "nodes", "n1"))
                .trustManager();
    }

    /** Writes one record per number, one second apart. Every tenth is a refusal. */
    void write(int first, int last) {
        for (int i = first; i <= last; i++) {
            boolean written = log.writeSoon(new AuditEntry(
                    START.plusSeconds(i),
                    new Actor.Person("corp:anne", "192.0.2.7"),
                    Act.of("Act" + i % 3, Act.detail("slot", i % 2), Act.detail("object", Integer.toString(i))),
                    i % 10 == 0 ? "PIN_INCORRECT" : AuditEntry.SUCCESS,
                    ""));
            if (!written) {
                throw new AssertionError("the log takes nothing");
            }
        }
        Awaitility.await().until(() -> log.head().sequence() >= last);
    }

    /** A connection without a client certificate. */
    ManagedChannel anonymous() throws IOException {
        return trusting("nodes");
    }

    /** The same, to a node whose certificate is issued by {@code authority}. */
    ManagedChannel trusting(String authority) throws IOException {
        return channel(TlsChannelCredentials.newBuilder(), authority);
    }

    /** A connection with the certificate of {@code operator}. */
    ManagedChannel as(String operator) throws IOException {
        TlsFiles files = TestAuthority.files(directory, "operators", operator);
        return channel(
                TlsChannelCredentials.newBuilder()
                        .keyManager(
                                files.certificate().toFile(), files.privateKey().toFile()),
                "nodes");
    }

    private ManagedChannel channel(TlsChannelCredentials.Builder credentials, String authority) throws IOException {
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1",
                        listener.port(),
                        credentials
                                .trustManager(
                                        directory.resolve(authority + ".pem").toFile())
                                .build())
                .flowControlWindow(SMALLEST_WINDOW)
                .build();
        channels.add(channel);
        return channel;
    }

    SessionToken signIn(String name) {
        SignIn signedIn =
                service.signIn("corp", new NameAndPassword(name, name.toCharArray()), new SourceAddress("127.0.0.1"));
        return ((SignIn.Accepted) signedIn).token();
    }

    /** An interceptor that sends the token with each call. */
    static ClientInterceptor bearer(SessionToken token) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token.text());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        listener.close();
        service.close();
        log.close();
    }
}
