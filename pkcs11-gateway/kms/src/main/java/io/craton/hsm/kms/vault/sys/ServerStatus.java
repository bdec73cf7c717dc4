package io.craton.hsm.kms.vault.sys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Describes a node as an active Vault server without standbys. A node that cannot serve requests is sealed. */
public final class ServerStatus {
    /** Clients choose features by the version, so it starts with that of the API. */
    private static final String API_VERSION = "2.0.1+craton.";

    private final KmsNode node;

    public ServerStatus(KmsNode node) {
        this.node = node;
    }

    /** These paths need no credential. */
    public void addTo(Routes open) {
        open.read("sys/health", this::health)
                .read("sys/seal-status", _ -> Reply.bare(200, sealStatus()))
                .read("sys/leader", _ -> Reply.bare(200, leader()))
                .read("sys/init", _ -> Reply.bare(200, Reply.object().put("initialized", true)));
    }

    private Reply health(VaultCall call) {
        boolean isServing = node.isServing().getAsBoolean();
        int active = status(call.parameters(), "activecode", 200);
        int sealed = status(call.parameters(), "sealedcode", 503);
        return Reply.bare(
                isServing ? active : sealed,
                server(isServing)
                        .put("standby", false)
                        .put("performance_standby", false)
                        .put("replication_performance_mode", "disabled")
                        .put("replication_dr_mode", "disabled")
                        .put("server_time_utc", TimeOfDay.CLOCK.instant().getEpochSecond())
                        .put("enterprise", false)
                        .put("echo_duration_ms", 0)
                        .put("clock_skew_ms", 0)
                        .put("replication_primary_canary_age_ms", 0));
    }

    private static int status(Parameters query, String name, int usual) {
        int status = query.number(name, usual);
        if (status < 200 || status > 599) {
            throw Refusal.malformed("The parameter \"" + name + "\" must be between 200 and 599.");
        }
        return status;
    }

    private ObjectNode sealStatus() {
        return server(node.isServing().getAsBoolean())
                .put("type", "craton")
                .put("t", 0)
                .put("n", 0)
                .put("progress", 0)
                .put("nonce", "")
                .put("build_date", "")
                .put("migration", false)
                .put("recovery_seal", false)
                .put("storage_type", "raft");
    }

    private ObjectNode server(boolean isServing) {
        return Reply.object()
                .put("initialized", true)
                .put("sealed", !isServing)
                .put("version", API_VERSION + node.version())
                .put("cluster_name", node.cluster())
                .put("cluster_id", idOf(node.cluster()));
    }

    /** An ID that is the same on every node. */
    static String idOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Every node answers every request, so no client needs to look for a leader. */
    private static ObjectNode leader() {
        return Reply.object()
                .put("ha_enabled", false)
                .put("is_self", false)
                .put("active_time", "0001-01-01T00:00:00Z")
                .put("leader_address", "")
                .put("leader_cluster_address", "")
                .put("performance_standby", false)
                .put("performance_standby_last_remote_wal", 0);
    }
}
