package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.List;
import java.util.Map;

/** The cluster-wide pages: nodes and self-tests. Thread-safe. */
final class ClusterPages implements Area {
    private final RouteCaller api;
    private final PageWriter writer;

    ClusterPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/nodes", (request, _) -> cluster(request, "nodes.jte"));
        routes.page("/nodes/certificates", (request, _) -> certificates(request));
        routes.page("/nodes/upgrade", (request, _) -> cluster(request, "upgrade.jte"));
        routes.page("/self-tests", this::selfTests);
        routes.change(Change.of(
                "/self-tests/run",
                AdminOperation.SELF_TEST_RUN,
                "/self-tests",
                "The self-tests of this node have run again."));
        routes.change(
                Change.of("/nodes/upgrade", AdminOperation.CLUSTER_UPGRADE, "/nodes/upgrade", "Cluster upgraded."));
        routes.change(Change.of("/nodes/{node}/drain", AdminOperation.NODE_DRAIN, "/nodes", "Drain setting changed.")
                .with(List.of("draining"), List.of("draining")));
        routes.change(Change.of(
                        "/groups/{group}/leader",
                        AdminOperation.GROUP_TRANSFER_LEADERSHIP,
                        "/nodes",
                        "Leadership transferred.")
                .with("node"));
        routes.change(Change.of("/nodes/add", AdminOperation.NODE_ADD, "/nodes", "")
                .with(List.of("name", "host", "raftPort", "actorPort"), List.of("raftPort", "actorPort")));
        routes.change(Change.of("/nodes/{node}/remove", AdminOperation.NODE_REMOVE, "/nodes", "")
                .withBody(form -> Map.of("force", form.text("force").equals("true"))));
    }

    private Page cluster(SignedInRequest request, String template) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.CLUSTER);
        return writer.answered(
                api.get(request.caller(), AdminOperation.CLUSTER_SHOW),
                frame,
                value -> writer.page(template, frame, Map.of("cluster", value)));
    }

    private Page certificates(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.CERTIFICATES);
        return writer.answered(
                api.get(request.caller(), AdminOperation.CLUSTER_SHOW),
                frame,
                value -> writer.answered(
                        api.get(request.caller(), AdminOperation.CLIENT_CERTIFICATE_LIST),
                        frame,
                        clients -> writer.page(
                                "node-certificates.jte", frame, Map.of("cluster", value, "clients", clients))));
    }

    /** The tests of a backend are listed from the first reachable node, since all nodes run the same tests. */
    private Page selfTests(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.SELF_TESTS, "Self-tests", CommandLines.SELF_TESTS);
        return writer.answered(api.get(request.caller(), AdminOperation.SELF_TEST_LIST), frame, value -> {
            JsonNode backends = firstReachable(value.path("nodes")).path("backends");
            JsonNode tests = Format.named(
                            backends, parameters.queryParam("backend").orElse(""))
                    .path("tests");
            return writer.page(
                    "self-tests.jte",
                    frame,
                    Map.of(
                            "report",
                            value,
                            "backends",
                            backends,
                            "list",
                            Listing.of("/self-tests", parameters, tests, Map.of(), "")));
        });
    }

    private static JsonNode firstReachable(JsonNode nodes) {
        for (JsonNode node : nodes) {
            if (node.path("answers").asBoolean()) {
                return node;
            }
        }
        return MissingNode.getInstance();
    }
}
