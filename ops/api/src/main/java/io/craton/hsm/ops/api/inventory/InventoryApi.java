package io.craton.hsm.ops.api.inventory;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the keys of all tokens. They need no PIN. */
public final class InventoryApi {
    public static final Endpoint<InventoryRequest, InventoryPage> LIST =
            new Endpoint<>(AdminOperation.KEY_INVENTORY, InventoryRequest.class, InventoryPage.class);
    public static final Endpoint<UsageRequest, UsageView> BUSIEST =
            new Endpoint<>(AdminOperation.USAGE_SHOW, UsageRequest.class, UsageView.class);

    public static final Endpoint<FindRequest, KeyMatches> FIND =
            new Endpoint<>(AdminOperation.KEY_FIND, FindRequest.class, KeyMatches.class);

    /** @param search part of a label, ignoring case, or a whole ID in hexadecimal */
    public record FindRequest(String search) {}

    /**
     * @param keys those with exactly this label first
     * @param gaps sentences on what was not searched or is not listed
     */
    public record KeyMatches(List<KeyMatch> keys, List<String> gaps) {}

    /** @param algorithm empty while the token has no login */
    public record KeyMatch(int slot, String token, String key, String label, String algorithm) {}

    /**
     * @param slot default: all slots
     * @param policies with commas: {@code nist}, {@code post-quantum}, {@code cnsa-2}, {@code purpose}, {@code age}, {@code unused};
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
