package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.admin.ProcessInfo;
import io.craton.hsm.ops.admin.RecentLog;
import io.craton.hsm.ops.admin.ThreadDump;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.Diagnostics;
import io.craton.hsm.ops.config.EffectiveSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Describes this node's process for a support bundle. Uses only local state, so it works without a majority. */
public final class DiagnosticsResource {

    private final NodeConfiguration configuration;
    private final String version;

    public DiagnosticsResource(NodeConfiguration configuration, String version) {
        this.configuration = configuration;
        this.version = version;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(NodeApi.DIAGNOSTICS_COLLECT, _ -> collect()));
    }

    private Diagnostics collect() {
        EffectiveSettings settings = configuration.settings();
        return new Diagnostics(
                configuration.node().name(),
                version,
                TimeOfDay.CLOCK.instant(),
                settings.describe(),
                ProcessInfo.describe(configuration.node().dataDirectory()),
                settings.redact(RecentLog.PROCESS.text()),
                settings.redact(ThreadDump.take()));
    }
}
