package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.temporal.ChronoUnit;

/**
 * A condition that needs an operator's attention.
 *
 * @param severity {@code critical} or {@code warning}
 * @param subjectType {@code cluster}, {@code node}, {@code token}, {@code application} or {@code certificate}
 * @param since ISO 8601
 * @param action the recommended action
 * @param runbook a path in the documentation
 */
public record AlertView(
        String id,
        String severity,
        String title,
        String subjectType,
        String subject,
        String detail,
        String since,
        String action,
        String runbook) {
    /** Without the labels of private objects, because the status of the cluster also goes into files. */
    static AlertView of(Alert alert) {
        return of(alert, alert.detail());
    }

    static AlertView withLabels(Alert alert) {
        return of(alert, alert.privateDetail());
    }

    private static AlertView of(Alert alert, String detail) {
        AlertKind kind = alert.kind();
        return new AlertView(
                kind.id(),
                kind.severity().word(),
                kind.title(),
                kind.subjectType().word(),
                alert.subject(),
                detail,
                alert.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                kind.action(),
                kind.runbook());
    }
}
