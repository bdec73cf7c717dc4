package io.craton.hsm.ops.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.rest.Api;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node with the real services for operator settings, sign-in and approvals, on replicated states in memory. */
public final class SettingsNode implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    public final MemoryTrail trail = new MemoryTrail();
    public final OperatorSettingsService settings;
    public final OperatorSignInService signIn;
    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    public final ApprovalService approvals;
    private final List<Route<?, ?>> routes;
    private final TestAuthority authority;
    private final CertificateProvider certificates;
    private final Map<String, List<X509Certificate>> chains = new HashMap<>();

    public SettingsNode(NodeFiles files, TestAuthority authority, MemorySettings store) throws Exception {
        this.authority = authority;
        NodeConfiguration configuration = files.load();
        Files.createDirectories(configuration.node().dataDirectory());
        settings = new OperatorSettingsService(configuration, key, trail.operators());
        signIn = OperatorSignInService.open(
                configuration, settings, store, new LocalOperators(), key, trail.operators());
        approvals = new ApprovalService(new InMemoryApprovalState(), trail.operators(), Clock.systemUTC());

        certificates = CertificateProvider.of(configuration.admin().orElseThrow(), settings);
        routes = Api.routes(
                configuration,
                new FakeNode(signIn, approvals).with(settings),
                () -> new Route.Text("text/plain", ""),
                "test");
    }

    /** The holder of a certificate with these organisational units, with the roles that they have now. */
    public RouteCaller.Caller holder(String name, String... units) {
        return holder(chains.computeIfAbsent(
                name, _ -> PemFiles.certificates(authority.issueIn(name, units).certificate())));
    }

    public RouteCaller.Caller holder(List<X509Certificate> chain) {
        var identified = (Authenticator.Identification.Identified)
                certificates.authenticator().identify(new Credentials.ClientCertificate(chain));
        return new RouteCaller.Caller(
                certificates.under(settings.current()).operator(identified.identity()), "192.0.2.1", chain);
    }

    /** @param body JSON with single quotes */
    public Reply post(RouteCaller.Caller caller, AdminOperation operation, String body) {
        return ask(caller, operation, Map.of(), body.replace('\'', '"'));
    }

    public Reply post(RouteCaller.Caller caller, AdminOperation operation, Map<String, ?> body) {
        return ask(caller, operation, Map.of(), JSON.valueToTree(body).toString());
    }

    public JsonNode get(RouteCaller.Caller caller, AdminOperation operation) {
        return ask(caller, operation, Map.of(), "").answer().orElseThrow();
    }

    /** Approves the only open request. */
    public Reply approve(RouteCaller.Caller approver) {
        String id = approvals.list().stream()
                .filter(stored -> stored.request().isOpen(System.currentTimeMillis()))
                .findFirst()
                .orElseThrow()
                .id();
        return ask(approver, AdminOperation.APPROVAL_APPROVE, Map.of("approval", id), "{}");
    }

    /** Each call has its own rate limit. */
    private Reply ask(RouteCaller.Caller caller, AdminOperation operation, Map<String, String> path, String body) {
        return new JsonCaller(routes, trail.operators())
                .ask(caller, operation, path, Map.of(), body.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        approvals.close();
        signIn.close();
        key.close();
    }
}
