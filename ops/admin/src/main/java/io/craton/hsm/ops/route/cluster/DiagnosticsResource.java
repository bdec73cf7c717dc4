package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.admin.ProcessFacts;
import io.craton.hsm.ops.admin.RecentLog;
import io.craton.hsm.ops.admin.ThreadDump;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.config.EffectiveSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Describes this node's process for a support bundle. Uses only local state, so it works without a majority. */
public final class DiagnosticsResource {
    /**
     * The last four fields are text for people to read; their format may change.
     *
     * @param time the node's clock, ISO 8601
     */
    record Diagnostics(
            String node,
            String version,
            String time,
            String configuration,
            String process,
            String log,
            String threads) {}

    private final NodeConfiguration configuration;
    private final String version;

    public DiagnosticsResource(NodeConfiguration configuration, String version) {
        this.configuration = configuration;
        this.version = version;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.DIAGNOSTICS_COLLECT, Nothing.class, Diagnostics.class, _ -> collect()));
    }

    private Diagnostics collect() {
        EffectiveSettings settings = configuration.settings();
        return new Diagnostics(
                configuration.node().name(),
                version,
                TimeOfDay.CLOCK.instant().toString(),
                settings.describe(),
                ProcessFacts.describe(configuration.node().dataDirectory()),
                settings.redact(RecentLog.PROCESS.text()),
                settings.redact(ThreadDump.take()));
    }
}
