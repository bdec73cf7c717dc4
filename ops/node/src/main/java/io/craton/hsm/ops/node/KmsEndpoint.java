package io.craton.hsm.ops.node;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.kmip.server.KmipAdapter;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsListener;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.protocols.Protocols;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Wires this node's KMS listener, which is open exactly while the gateway is. */
final class KmsEndpoint {
    private final NodeConfiguration configuration;
    private final NodeFoundation foundation;
    private final KmsNode node;

    /** @param isReady whether load balancers should send requests to this node */
    KmsEndpoint(NodeConfiguration configuration, NodeFoundation foundation, BooleanSupplier isReady) {
        this.configuration = configuration;
        this.foundation = foundation;
        this.node = new KmsNode(
                configuration.cluster().name(),
                configuration.node().name(),
                ProgramVersion.number(),
                isReady,
                foundation.mode().isDevelopment());
    }

    /** Starts the listener, if one is configured and the node is prepared. */
    Optional<KmsListener> open(ApplicationService applications, HsmService audited, ClusterTime time)
            throws IOException {
        if (configuration.kms().isEmpty() || !foundation.mode().prepared().isDone()) {
            return Optional.empty();
        }
        NodeConfiguration.Kms address = configuration.kms().get();
        RenewableTls tls = foundation.certificates().gateway().orElseThrow();
        foundation
                .certificates()
                .ofApplications()
                .forEach(it -> it.alsoTrust(
                        certificate -> applications.admission().list().isEnrolled(certificate)));
        RenewableTls ofKmip = foundation.certificates().kmip().orElse(tls);
        KmsAccess access = new KmsAccess(
                applications.authenticator(tls.trustManager()),
                audited,
                time,
                new KeyGrants(applications::policies),
                foundation.audit().requests());
        Optional<KmsListener.KmipPort> kmip = configuration
                .kmip()
                .map(it -> new KmsListener.KmipPort(AdminEndpoint.listenOn(it.host(), it.port(), ofKmip), it.range()));
        List<KmsAdapter> adapters = new ArrayList<>(Protocols.of(address.interfaces(), access, node));
        if (kmip.isPresent() || address.interfaces().contains(ApplicationInterface.KMIP)) {
            adapters.addFirst(new KmipAdapter(access, node));
        }
        KmsListener listener = KmsListener.start(
                AdminEndpoint.listenOn(address.host(), address.port(), tls)
                        .withPlainHttp(foundation.mode().acceptsPlainHttp()),
                node,
                access,
                adapters,
                audited.requestMemory());
        if (kmip.isPresent()) {
            var _ = listener.listenForKmip(kmip.get());
        }
        return Optional.of(listener);
    }
}
