package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import java.util.List;

/** The operations on requests that wait for approval. All but {@link #LIST} have the path variable {@code approval}. */
public final class ApprovalApi {
    public static final Endpoint<Empty, Approvals> LIST =
            new Endpoint<>(AdminOperation.APPROVAL_LIST, Empty.class, Approvals.class);
    public static final Endpoint<Empty, ApprovalEntry> SHOW =
            new Endpoint<>(AdminOperation.APPROVAL_SHOW, Empty.class, ApprovalEntry.class);
    public static final Endpoint<Empty, ApprovalEntry> APPROVE =
            new Endpoint<>(AdminOperation.APPROVAL_APPROVE, Empty.class, ApprovalEntry.class);
    public static final Endpoint<Empty, ApprovalEntry> DENY =
            new Endpoint<>(AdminOperation.APPROVAL_DENY, Empty.class, ApprovalEntry.class);

    /** @param approvable the IDs of the requests that wait for an approval that the caller can give */
    public record Approvals(List<ApprovalEntry> approvals, List<String> approvable) {}

    private ApprovalApi() {}
}
