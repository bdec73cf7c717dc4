package io.craton.hsm.ops.api.inventory;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import org.jspecify.annotations.Nullable;

/** The operations on the keys of all tokens. They need no PIN. */
public final class InventoryApi {
    public static final Endpoint<InventoryRequest, InventoryPage> LIST =
            new Endpoint<>(AdminOperation.KEY_INVENTORY, InventoryRequest.class, InventoryPage.class);
    public static final Endpoint<UsageRequest, UsageView> BUSIEST =
            new Endpoint<>(AdminOperation.USAGE_SHOW, UsageRequest.class, UsageView.class);

    /**
     * @param slot default: all slots
     * @param policies with commas: {@code nist}, {@code post-quantum}, {@code cnsa-2}, {@code age}, {@code unused};
     *     default: all but {@code cnsa-2}
     * @param maxAgeDays default 730
     * @param unusedDays default 90
     */
    public record InventoryRequest(
            @Nullable Integer slot,
            @Nullable String policies,
            @Nullable Integer maxAgeDays,
            @Nullable Integer unusedDays,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param days the number of days in UTC, including today; default 2 */
    public record UsageRequest(
            @Nullable Integer days, @Nullable Integer limit) {}

    private InventoryApi() {}
}
