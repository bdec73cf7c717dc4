package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The protection and the replacement of the cluster key. Thread-safe. */
public record ClusterKeyPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/nodes/cluster-key";

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, (request, _) -> page(request));
        routes.change(change(
                "protect",
                ClusterKeyApi.PROTECT,
                "Protection changed. Keep a copy of a new key file with your backups."));
        routes.change(change("begin", ClusterKeyApi.BEGIN, "The new key is being sent to all nodes."));
        routes.change(
                change("activate", ClusterKeyApi.ACTIVATE, "The new key is active. Keep a copy of the new key file."));
        routes.change(change("finish", ClusterKeyApi.FINISH, "Old keys deleted. A backup was made under the new key."));
    }

    private static Change<?, ?> change(String action, Endpoint<?, ?> endpoint, String done) {
        return Change.of(PATH + "/" + action, endpoint, PATH, done);
    }

    private Page page(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.KEY_PROTECTION);
        ClusterKeyApi.Protection protection =
                writer.require(api.call(request.caller(), ClusterKeyApi.PROTECTION_SHOW, new Empty()), frame);
        ClusterKeyApi.KeyRing keys = writer.require(api.call(request.caller(), ClusterKeyApi.SHOW, new Empty()), frame);
        return writer.page("cluster-key.jte", frame, Map.of("protection", protection, "keys", keys));
    }
}
