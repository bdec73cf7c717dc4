package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.ops.api.ApiEnum;
import java.time.Instant;

/**
 * A condition that needs an operator's attention.
 *
 * @param subjectType {@code cluster}, {@code node}, {@code token}, {@code application} or {@code certificate}
 * @param action the recommended action
 * @param runbook a path in the documentation
 */
public record AlertView(
        String id,
        Severity severity,
        String title,
        String subjectType,
        String subject,
        String detail,
        Instant since,
        String action,
        String runbook) {

    public enum Severity implements ApiEnum {
        /** Applications are affected, or the next failure will affect them. */
        CRITICAL,
        /** Action is needed soon. */
        WARNING,
        /** Only for a list without alerts. */
        NONE
    }
}
