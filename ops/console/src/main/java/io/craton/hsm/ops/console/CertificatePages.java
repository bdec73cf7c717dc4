package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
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

/** The page of operator certificates. Thread-safe. */
record CertificatePages(RouteCaller api, PageWriter writer) implements Area {
    private static final String PATH = "/operators/certificates";
    private static final int PAGE_SIZE = 12;

    @Override
    public void addTo(Routes routes) {
        routes.page(PATH, this::certificates);
        routes.change(Change.of(PATH + "/enrol", CertificateApi.CREATE, PATH, ""));
        routes.change(Change.of(PATH + "/revoke", CertificateApi.REVOKE, PATH, ""));
    }

    private Page certificates(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.OPERATORS, "Operators", "craton-admin operator certificate list");
        boolean revoked =
                parameters.queryParam("show").filter("revoked"::equals).isPresent();
        CertificateApi.OperatorCertificates found =
                writer.require(api.call(request.caller(), CertificateApi.LIST, new Empty()), frame);
        List<CertificateApi.EnrolledEntry> enrolled = found.certificates().reversed().stream()
                .filter(row -> row.state() != CertificateApi.CertificateState.REVOKED)
                .toList();
        return writer.page(
                "operator-certificates.jte",
                frame,
                Map.of(
                        "revoked", revoked,
                        "enrolled", Listing.unsorted(PATH, parameters, enrolled, PAGE_SIZE),
                        "revocations",
                                Listing.unsorted(
                                        PATH, parameters, found.revocations().reversed(), PAGE_SIZE)));
    }
}
