package io.craton.hsm.ops.rest;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.admin.TrafficHistory;
import io.craton.hsm.ops.backup.TokenBackupFiles;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Text;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.TokenResolver;
import io.craton.hsm.ops.route.UnknownOutcome;
import io.craton.hsm.ops.route.application.ApplicationResource;
import io.craton.hsm.ops.route.application.CredentialResource;
import io.craton.hsm.ops.route.application.RegistryResource;
import io.craton.hsm.ops.route.audit.AuditQueryResource;
import io.craton.hsm.ops.route.audit.AuditResource;
import io.craton.hsm.ops.route.audit.AuditVerificationResource;
import io.craton.hsm.ops.route.backup.BackupResource;
import io.craton.hsm.ops.route.backup.TokenBackupResource;
import io.craton.hsm.ops.route.backup.TokenRestoreResource;
import io.craton.hsm.ops.route.cluster.AlertResource;
import io.craton.hsm.ops.route.cluster.ClusterKeyResource;
import io.craton.hsm.ops.route.cluster.ClusterResource;
import io.craton.hsm.ops.route.cluster.DiagnosticsResource;
import io.craton.hsm.ops.route.cluster.HealthResource;
import io.craton.hsm.ops.route.cluster.KeyProtectionResource;
import io.craton.hsm.ops.route.cluster.LogResource;
import io.craton.hsm.ops.route.cluster.MechanismResource;
import io.craton.hsm.ops.route.cluster.MembersResource;
import io.craton.hsm.ops.route.cluster.NodeResource;
import io.craton.hsm.ops.route.cluster.SelfTestResource;
import io.craton.hsm.ops.route.cluster.TrafficResource;
import io.craton.hsm.ops.route.cluster.UnsealResource;
import io.craton.hsm.ops.route.key.CeremonyResource;
import io.craton.hsm.ops.route.key.InventoryResource;
import io.craton.hsm.ops.route.key.KeyRoutes;
import io.craton.hsm.ops.route.key.UsageResource;
import io.craton.hsm.ops.route.operator.ApprovalGate;
import io.craton.hsm.ops.route.operator.ApprovalResource;
import io.craton.hsm.ops.route.operator.ApprovalRuleResource;
import io.craton.hsm.ops.route.operator.BreakGlassResource;
import io.craton.hsm.ops.route.operator.ClientCertificateResource;
import io.craton.hsm.ops.route.operator.ConfigurationResource;
import io.craton.hsm.ops.route.operator.OpenIdResource;
import io.craton.hsm.ops.route.operator.OperatorCertificateResource;
import io.craton.hsm.ops.route.operator.OperatorResource;
import io.craton.hsm.ops.route.operator.ProviderResource;
import io.craton.hsm.ops.route.operator.RoleResource;
import io.craton.hsm.ops.route.operator.SignInPolicyResource;
import io.craton.hsm.ops.route.operator.SignInResource;
import io.craton.hsm.ops.route.token.DeviceResource;
import io.craton.hsm.ops.route.token.RecoveryResource;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenDeletionResource;
import io.craton.hsm.ops.route.token.TokenResource;
import io.craton.hsm.ops.route.token.UnattendedResource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Assembles all routes of the API. */
public final class Api {
    /** The path prefix of the health checks. */
    public static final String HEALTH = "/health/";

    private Api() {}

    /** The routes with an empty traffic history. */
    public static List<Route<?, ?>> routes(
            NodeConfiguration configuration, NodeAccess node, Supplier<Text> metrics, String version) {

        return routes(configuration, node, metrics, version, new TrafficHistory(TimeOfDay.CLOCK));
    }

    /**
     * @param metrics supplies the metrics in Prometheus text format
     * @param version the program version
     */
    public static List<Route<?, ?>> routes(
            NodeConfiguration configuration,
            NodeAccess node,
            Supplier<Text> metrics,
            String version,
            TrafficHistory traffic) {
        String cluster = configuration.cluster().name();
        boolean openMetrics =
                configuration.admin().map(NodeConfiguration.Admin::openMetrics).orElse(false);
        TokenBackupFiles tokenFiles = new TokenBackupFiles(configuration.node().dataDirectory());
        ApprovalGate approvals = new ApprovalGate(node);
        TokenResolver tokens = new TokenResolver(node);
        List<Route<?, ?>> routes = new ArrayList<>(Stream.of(
                        new HealthResource(node).routes(),
                        new SignInResource(node, cluster).routes(),
                        new OpenIdResource(node).routes(),
                        new ClusterResource(node, cluster).routes(),
                        new AlertResource(node, configuration.node().name()).routes(),
                        new ClusterKeyResource(node).routes(),
                        new KeyProtectionResource(node).routes(),
                        new CeremonyResource(node).routes(),
                        UnsealResource.routes(() ->
                                node.ifServing(ServingServices::keyProtection).map(KeyProtectionService::unsealing)),
                        new ClientCertificateResource(node).routes(),
                        new NodeResource(node, cluster).routes(),
                        new BackupResource(node).routes(),
                        new AuditResource(node).routes(),
                        new AuditQueryResource(node).routes(),
                        new AuditVerificationResource(node).routes(),
                        new MembersResource(node).routes(),
                        new SelfTestResource(node).routes(),
                        new MechanismResource(node).routes(),
                        new TrafficResource(traffic).routes(),
                        new ConfigurationResource(configuration, node).routes(),
                        new LogResource(configuration.node().name()).routes(),
                        new DiagnosticsResource(configuration, version).routes(),
                        new ProviderResource(configuration, node).routes(),
                        new OperatorResource(node).routes(),
                        new BreakGlassResource(node).routes(),
                        new OperatorCertificateResource(node).routes(),
                        new RoleResource(node).routes(),
                        new SignInPolicyResource(node).routes(),
                        new ApprovalRuleResource(node).routes(),
                        new ApprovalResource(node).routes(),
                        new SlotResource(node).routes(),
                        new TokenResource(node).routes(),
                        new DeviceResource(node).routes(),
                        new UnattendedResource(node).routes(),
                        new RecoveryResource(node).routes(),
                        new TokenDeletionResource(node).routes(),
                        new TokenBackupResource(
                                        node, tokenFiles, configuration.backup().allowsTokenBackups())
                                .routes(),
                        new TokenRestoreResource(
                                        node, tokenFiles, configuration.pkcs11().minPinBytes())
                                .routes(),
                        new RegistryResource(node).routes(),
                        new CredentialResource(node).routes(),
                        new ApplicationResource(node).routes(),
                        KeyRoutes.all(node),
                        new InventoryResource(node, cluster).routes(),
                        new UsageResource(node).routes())
                .flatMap(List::stream)
                .<Route<?, ?>>map(route -> tokens.before(approvals.before(UnknownOutcome.reportedBy(route))))
                .toList());
        routes.add(Route.ofText(
                AdminOperation.METRICS_READ,
                openMetrics ? Access.Open.OPEN : Access.of(AdminOperation.METRICS_READ),
                metrics));
        routes.add(Route.ofText(AdminOperation.API_DESCRIBE, Access.Open.OPEN, Api::document));
        return List.copyOf(routes);
    }

    /** The build copies the document from {@code docs/reference}, where {@code OpenApiTest} keeps it current. */
    private static Text document() {
        try (InputStream in = Objects.requireNonNull(Api.class.getResourceAsStream("admin-api.openapi.json"))) {
            return new Text("application/json", new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
