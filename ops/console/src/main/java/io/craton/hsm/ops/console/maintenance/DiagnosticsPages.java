package io.craton.hsm.ops.console.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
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
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The support bundle, the log levels and the configuration of this node, and the checks of devices. Thread-safe. */
public final class DiagnosticsPages implements Area {
    private static final String PATH = "/nodes/diagnostics";
    private static final Change CHECK = Change.of("/devices/{device}/check", DeviceApi.CHECK, PATH, "");

    private final RouteCaller api;
    private final PageWriter writer;

    public DiagnosticsPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, (request, _) -> page(request));
        routes.form(PATH + "/bundle", (request, _) -> bundle(request));
        routes.change(Change.of(PATH + "/log/{component}", AdminOperation.LOG_SET_LEVEL, PATH, "Log level changed.")
                .with(List.of("level", "minutes"), List.of("minutes")));
        routes.form(
                CHECK.path(),
                (request, parameters) -> TextResult.of(
                                "Device check",
                                "A feature that the device does not offer is no failure.",
                                DeviceApi.CHECK,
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
        JsonNode configuration = api.get(request.caller(), AdminOperation.CONFIGURATION_SHOW)
                .answer()
                .orElse(MissingNode.getInstance());
        List<DeviceView> devices = api.get(request.caller(), AdminOperation.DEVICE_LIST)
                .answer()
                .map(list -> Change.read(DeviceApi.LIST, list).devices())
                .orElse(List.of());
        return writer.answered(
                api.get(request.caller(), AdminOperation.LOG_SHOW),
                frame,
                log -> writer.page(
                        "diagnostics.jte",
                        frame,
                        Map.of("log", log, "configuration", configuration, "devices", devices)));
    }

    private FormResult bundle(SignedInRequest request) {
        if (!request.may(AdminOperation.DIAGNOSTICS_COLLECT)) {
            // The API words and records the denial.
            return FormResult.of(api.get(request.caller(), AdminOperation.DIAGNOSTICS_COLLECT), "", PATH);
        }
        String node = writer.fragment(request, Section.NODES).node();
        return new FormResult.Download(
                "craton-support-" + node + ".zip",
                out -> {
                    BundleArchive archive = new BundleArchive(out);
                    NodeBundle bundle = new NodeBundle(archive, node);
                    bundle.collect(new NodeBundle.Source() {
                        @Override
                        public <R extends Record> R call(Endpoint<Empty, R> endpoint) throws IOException {
                            return ApiJson.MAPPER.treeToValue(
                                    Downloads.part(() -> api.get(request.caller(), endpoint.operation())),
                                    endpoint.response());
                        }

                        @Override
                        public String metrics() throws IOException {
                            return Downloads.part(() -> api.get(request.caller(), AdminOperation.METRICS_READ))
                                    .asText();
                        }
                    });
                    if (!bundle.missing().isEmpty()) {
                        archive.add(
                                "missing.txt",
                                bundle.missing().stream()
                                        .map(it -> it.what() + ": " + it.reason() + "\n")
                                        .collect(Collectors.joining()));
                    }
                    archive.finish();
                },
                PATH);
    }

    private static String report(DeviceApi.DeviceChecked checked) {
        return "Device " + checked.device() + " on " + checked.node() + (checked.passed() ? " passed." : " FAILED.")
                + checked.tests().stream()
                        .map(it -> "\n" + it.name() + ": " + it.result() + " " + it.detail())
                        .collect(Collectors.joining());
    }
}
