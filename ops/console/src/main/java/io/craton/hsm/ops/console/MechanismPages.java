package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.MechanismView;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The mechanisms by family: those in use, or the catalogue. Thread-safe. */
record MechanismPages(RouteCaller api, PageWriter writer) implements Area {
    private static final String IN_USE = "/mechanisms";
    private static final String ALL = "/mechanisms/all";

    @Override
    public void addTo(Routes routes) {
        routes.page(IN_USE, (request, parameters) -> page(request, parameters, IN_USE));
        routes.page(ALL, (request, parameters) -> page(request, parameters, ALL));
    }

    private Page page(SignedInRequest request, PageParameters parameters, String path) {
        boolean inUse = path.equals(IN_USE);
        Frame frame = writer.frame(
                request, Section.MECHANISMS, "Mechanisms", CommandLines.MECHANISMS + (inUse ? " --in-use" : ""));
        MechanismView catalogue = writer.require(api.call(request.caller(), ClusterApi.MECHANISMS, new Empty()), frame);
        List<MechanismView.Entry> all = catalogue.mechanisms();
        List<MechanismView.Entry> shown = all.stream()
                .filter(each -> inUse ? !each.uses().isEmpty() : matches(each, parameters))
                .sorted(Comparator.comparing(MechanismFamily::of))
                .toList();
        return writer.page(
                "mechanisms.jte",
                frame,
                Map.of(
                        "all",
                        all,
                        "inUse",
                        inUse,
                        "list",
                        Listing.unsorted(path, parameters, shown, Listing.PAGE_SIZE)));
    }

    private static boolean matches(MechanismView.Entry mechanism, PageParameters parameters) {
        Optional<String> part =
                parameters.queryParam("name").map(text -> text.strip().toUpperCase(Locale.ROOT));
        return part.map(("CKM_" + mechanism.name())::contains).orElse(true)
                && parameters
                        .queryParam("family")
                        .map(MechanismFamily.of(mechanism).name()::equals)
                        .orElse(true);
    }
}
