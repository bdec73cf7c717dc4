package io.craton.hsm.ops.console;

import io.craton.hsm.ops.console.approval.ApprovalPages;
import io.craton.hsm.ops.console.key.AdoptionPages;
import io.craton.hsm.ops.console.key.AttestationPages;
import io.craton.hsm.ops.console.key.DeletedKeyPages;
import io.craton.hsm.ops.console.key.InventoryPages;
import io.craton.hsm.ops.console.key.KeyForms;
import io.craton.hsm.ops.console.key.KeyPages;
import io.craton.hsm.ops.console.key.KeyUsagePages;
import io.craton.hsm.ops.console.key.TransferPages;
import io.craton.hsm.ops.console.maintenance.AuditIntegrityPages;
import io.craton.hsm.ops.console.maintenance.BackupPages;
import io.craton.hsm.ops.console.maintenance.ClusterKeyPages;
import io.craton.hsm.ops.console.maintenance.DiagnosticsPages;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.http.RouteCaller;

/** The areas of the console. */
public final class Areas {
    private Areas() {}

    public static Routes routes(RouteCaller api, PageWriter writer, DashboardPages dashboard) {
        Routes routes = new Routes(api);
        new NavigationCounts(api).addTo(routes);
        new SearchPages(api, writer).addTo(routes);
        dashboard.addTo(routes);
        new ClusterPages(api, writer).addTo(routes);
        new BackupPages(api, writer).addTo(routes);
        new ClusterKeyPages(api, writer).addTo(routes);
        new DiagnosticsPages(api, writer).addTo(routes);
        new MechanismPages(api, writer).addTo(routes);

        // Keys and who uses them
        new ApplicationPages(api, writer).addTo(routes);
        new JwtIssuerPages(api, writer).addTo(routes);
        new KeyPages(api, writer).addTo(routes);
        new InventoryPages(api, writer).addTo(routes);
        new KeyForms(api, writer).addTo(routes);
        new DeletedKeyPages(api, writer).addTo(routes);
        new TransferPages(api, writer).addTo(routes);
        new AdoptionPages(api, writer).addTo(routes);
        new TokenPages(api, writer).addTo(routes);
        new SessionPages(api, writer).addTo(routes);

        // Oversight
        new ApprovalPages(api, writer).addTo(routes);
        new OperatorPages(api, writer).addTo(routes);
        new CertificatePages(api, writer).addTo(routes);
        new AuditPages(api, writer).addTo(routes);
        new AuditIntegrityPages(api, writer).addTo(routes);
        new KeyUsagePages(api, writer).addTo(routes);
        new AttestationPages(api, writer).addTo(routes);
        return routes;
    }
}
