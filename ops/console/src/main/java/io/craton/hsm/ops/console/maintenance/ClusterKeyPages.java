package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.core.admin.AdminOperation;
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
public final class ClusterKeyPages implements Area {
    private static final String PATH = "/nodes/cluster-key";

    private final RouteCaller api;
    private final PageWriter writer;

    public ClusterKeyPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, (request, _) -> page(request));
        routes.change(change(
                        "protect",
                        AdminOperation.CLUSTER_KEY_PROTECT,
                        "Protection changed. Keep a copy of a new key file with your backups.")
                .with("method", "passphrase"));
        routes.change(change("begin", AdminOperation.CLUSTER_KEY_BEGIN, "The new key is being sent to all nodes."));
        routes.change(change(
                "activate",
                AdminOperation.CLUSTER_KEY_ACTIVATE,
                "The new key is active. Keep a copy of the new key file."));
        routes.change(
                change("finish", AdminOperation.CLUSTER_KEY_FINISH, "Old keys deleted. Create a new backup now."));
    }

    private static Change change(String action, AdminOperation operation, String done) {
        return Change.of(PATH + "/" + action, operation, PATH, done);
    }

    private Page page(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.KEY_PROTECTION);
        return writer.answered(
                api.get(request.caller(), AdminOperation.CLUSTER_KEY_PROTECTION_SHOW),
                frame,
                protection -> writer.answered(
                        api.get(request.caller(), AdminOperation.CLUSTER_KEY_SHOW),
                        frame,
                        keys -> writer.page("cluster-key.jte", frame, Map.of("protection", protection, "keys", keys))));
    }
}
