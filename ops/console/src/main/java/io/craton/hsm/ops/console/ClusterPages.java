package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.BackendTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.KnownAnswer;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.operator.CertificateApi;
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
record ClusterPages(RouteCaller api, PageWriter writer) implements Area {
    @Override
    public void addTo(Routes routes) {
        routes.page("/nodes", (request, _) -> cluster(request, "nodes.jte"));
        routes.page("/nodes/certificates", (request, _) -> certificates(request));
        routes.page("/nodes/upgrade", (request, _) -> cluster(request, "upgrade.jte"));
        routes.page("/self-tests", this::selfTests);
        routes.change(Change.of(
                "/self-tests/run",
                ClusterApi.RUN_SELF_TESTS,
                "/self-tests",
                "The self-tests of this node have run again."));
        routes.change(Change.of("/nodes/upgrade", ClusterApi.UPGRADE, "/nodes/upgrade", "Cluster upgraded."));
        routes.change(Change.of("/nodes/{node}/drain", NodeApi.DRAIN, "/nodes", "Drain setting changed."));
        routes.change(
                Change.of("/groups/{group}/leader", NodeApi.TRANSFER_LEADERSHIP, "/nodes", "Leadership transferred."));
        routes.change(Change.of("/nodes/add", NodeApi.ADD, "/nodes", ""));
        routes.change(Change.of("/nodes/{node}/remove", NodeApi.REMOVE, "/nodes", "")
                .withRequest(
                        form -> new NodeApi.RemoveRequest(form.text("force").equals("true"))));
    }

    private Page cluster(SignedInRequest request, String template) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.CLUSTER);
        ClusterView cluster = writer.require(api.call(request.caller(), ClusterApi.SHOW, new Empty()), frame);
        return writer.page(template, frame, Map.of("cluster", cluster));
    }

    private Page certificates(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", CommandLines.CERTIFICATES);
        ClusterView cluster = writer.require(api.call(request.caller(), ClusterApi.SHOW, new Empty()), frame);
        CertificateApi.ClientCertificates clients =
                writer.require(api.call(request.caller(), CertificateApi.CLIENT_CERTIFICATE_LIST, new Empty()), frame);
        return writer.page("node-certificates.jte", frame, Map.of("cluster", cluster, "clients", clients));
    }

    /** The tests of a backend are listed from the first reachable node, since all nodes run the same tests. */
    private Page selfTests(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.SELF_TESTS, "Self-tests", CommandLines.SELF_TESTS);
        ClusterApi.SelfTests report =
                writer.require(api.call(request.caller(), ClusterApi.SELF_TESTS, new Empty()), frame);
        List<BackendTests> backends = report.nodes().stream()
                .filter(ClusterApi.NodeTests::answers)
                .findFirst()
                .map(ClusterApi.NodeTests::backends)
                .orElse(List.of());
        List<KnownAnswer> tests =
                Format.testsOf(backends, parameters.queryParam("backend").orElse(""));
        Listing<KnownAnswer> list = Listing.unsorted("/self-tests", parameters, tests, Listing.PAGE_SIZE);
        return writer.page("self-tests.jte", frame, Map.of("report", report, "backends", backends, "list", list));
    }
}
