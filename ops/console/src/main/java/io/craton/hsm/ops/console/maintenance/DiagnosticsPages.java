package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.download.BundleArchive;
import io.craton.hsm.ops.api.download.NodeBundle;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.DeviceView;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Downloads;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.console.page.TextResult;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The support bundle, the log levels and the configuration of this node, and the checks of devices. Thread-safe. */
public record DiagnosticsPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/nodes/diagnostics";
    private static final Change<?, DeviceApi.DeviceChecked> CHECK =
            Change.of("/devices/{device}/check", DeviceApi.CHECK, PATH, "");

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, (request, _) -> page(request));
        routes.form(PATH + "/bundle", (request, _) -> bundle(request));
        routes.change(Change.of(PATH + "/log/{component}", NodeApi.LOG_SET_LEVEL, PATH, "Log level changed."));
        routes.form(
                CHECK.path(),
                (request, parameters) -> new TextResult<>(
                                "Device check",
                                "A feature that the device does not offer is no failure.",
                                DiagnosticsPages::report,
                                "device-check.txt")
                        .show(
                                api,
                                writer,
                                request,
                                CHECK,
                                parameters.path(),
                                "craton-admin device check " + CommandLines.quoted(parameters.pathParam("device"))));
    }

    /** Needed most without a majority, so it leaves out what it cannot get. */
    private Page page(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.NODES, "Nodes", "craton-admin log level");
        String configuration = api.call(request.caller(), NodeApi.CONFIGURATION, new Empty())
                .answer()
                .map(it -> ApiJson.MAPPER.valueToTree(it).toPrettyString())
                .orElse("");
        List<DeviceView> devices = api.call(request.caller(), DeviceApi.LIST, new Empty())
                .answer()
                .map(DeviceApi.DeviceList::devices)
                .orElse(List.of());
        NodeApi.NodeLog log = writer.require(api.call(request.caller(), NodeApi.LOG_SHOW, new Empty()), frame);
        return writer.page(
                "diagnostics.jte", frame, Map.of("log", log, "configuration", configuration, "devices", devices));
    }

    private FormResult bundle(SignedInRequest request) {
        if (!request.may(AdminOperation.DIAGNOSTICS_COLLECT)) {
            // The API words and records the denial.
            return FormResult.of(api.call(request.caller(), NodeApi.DIAGNOSTICS_COLLECT, new Empty()), "", PATH);
        }
        String node = writer.fragment(request, Section.NODES).node();
        NodeBundle.Source source = new BundleSource(api, request.caller());
        return new FormResult.Download("craton-support-" + node + ".zip", out -> write(source, node, out), PATH);
    }

    private static void write(NodeBundle.Source source, String node, OutputStream out) throws IOException {
        BundleArchive archive = new BundleArchive(out);
        NodeBundle bundle = new NodeBundle(archive, node);
        bundle.collect(source);
        if (!bundle.missing().isEmpty()) {
            archive.add(
                    "missing.txt",
                    bundle.missing().stream()
                            .map(it -> it.what() + ": " + it.reason() + "\n")
                            .collect(Collectors.joining()));
        }
        archive.finish();
    }

    /** Reads the files of a support bundle from this node. */
    private record BundleSource(RouteCaller api, RouteCaller.Caller caller) implements NodeBundle.Source {
        @Override
        public <R extends Record> R call(Endpoint<Empty, R> endpoint) throws IOException {
            return Downloads.part(() -> api.call(caller, endpoint, new Empty()));
        }

        @Override
        public String metrics() throws IOException {
            return call(new Endpoint<>(AdminOperation.METRICS_READ, Empty.class, Route.Text.class))
                    .text();
        }
    }

    private static String report(DeviceApi.DeviceChecked checked) {
        return "Device " + checked.device() + " on " + checked.node() + (checked.passed() ? " passed." : " FAILED.")
                + checked.tests().stream()
                        .map(it -> "\n" + it.name() + ": " + it.result() + " " + it.detail())
                        .collect(Collectors.joining());
    }
}
