package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryApi.InventoryRequest;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the keys of all tokens, and checks them against policies. */
public final class InventoryResource {
    /** The longest period that SP 800-57 Part 1 Rev. 5, table 1, suggests for most keys. */
    private static final int DEFAULT_MAX_AGE_DAYS = 730;

    private static final int DEFAULT_UNUSED_DAYS = 90;
    private static final int MAX_DAYS = 36_500;

    /** A token that has not answered by then is reported as unavailable. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Position(int slot, ObjectHandle after) {
        static Position at(int slot) {
            return new Position(slot, new ObjectHandle(0));
        }

        static Position parse(String text) {
            if (!text.matches("\\d{1,4}:\\d{1,18}")) {
                throw new IllegalArgumentException("not a position");
            }
            int colon = text.indexOf(':');
            return new Position(
                    Integer.parseInt(text.substring(0, colon)),
                    new ObjectHandle(Long.parseLong(text.substring(colon + 1))));
        }
    }

    /** @param endSlot exclusive */
    private record Query(
            List<InventoryRule> rules, int maxAgeDays, int unusedDays, Position start, int endSlot, int limit) {}

    private record Listed(KeyPage page, List<InventoryPage.InventoryKey> keys) {}

    private final NodeAccess node;
    private final String cluster;

    public InventoryResource(NodeAccess node, String cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    public List<Route<?, ?>> routes() {
        ClusterKeySearch search = new ClusterKeySearch(node);
        return List.of(
                Route.of(
                                InventoryApi.FIND,
                                call -> search.find(call, call.request().search()))
                        .keptToOwnTokens(),
                Route.of(InventoryApi.LIST, call -> {
                            HsmService hsm = node.serving().hsm();
                            Query query = query(call.request(), hsm.slots());
                            logInIfAsked(call);
                            return page(hsm, node.serving().admin(), query, call);
                        })
                        .keptToOwnTokens());
    }

    /** While anyone is logged in, an attended token describes its private keys. Other roles must not try PINs. */
    private void logInIfAsked(ApiCall<InventoryRequest> call) {
        Integer slot = call.request().slot();
        if (slot != null && call.caller().may(AdminOperation.KEY_LIST, SlotSet.of(new SlotId(slot)))) {
            call.login().keysWithOptionalPin(node, call, new SlotId(slot));
        }
    }

    private static Query query(InventoryRequest request, int slots) {
        int first = Objects.requireNonNullElse(request.slot(), 0);
        if (first < 0 || first >= slots) {
            throw Parameters.noSuch("slot");
        }
        Position start = Cursor.position(request.cursor(), Position.at(first), Position::parse)
                .filter(it -> it.slot() >= first)
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(request.limit()).orElseThrow(Cursor::invalid);
        int age = Objects.requireNonNullElse(request.maxAgeDays(), DEFAULT_MAX_AGE_DAYS);
        int unused = Objects.requireNonNullElse(request.unusedDays(), DEFAULT_UNUSED_DAYS);
        if (Math.min(age, unused) < 1 || Math.max(age, unused) > MAX_DAYS) {
            throw Refusal.malformed("A number of days must be between 1 and " + MAX_DAYS + ".");
        }
        return new Query(
                rules(request.policies()), age, unused, start, request.slot() == null ? slots : first + 1, limit);
    }

    private static List<InventoryRule> rules(@Nullable String policies) {
        List<String> known = Stream.of(InventoryRule.Policy.values())
                .map(InventoryRule.Policy::id)
                .toList();
        List<String> wanted = policies == null
                ? InventoryRule.Policy.DEFAULT.stream()
                        .map(InventoryRule.Policy::id)
                        .toList()
                : List.of(policies.split(",", -1));
        if (!known.containsAll(wanted)) {
            throw Refusal.malformed("A policy must be one of: " + String.join(", ", known) + ".");
        }
        return Stream.of(InventoryRule.values())
                .filter(rule -> wanted.contains(rule.policy().id()))
                .toList();
    }

    /** Null if the token does not answer, or refuses. */
    private @Nullable Listed keysOf(
            SlotId slot,
            ObjectHandle after,
            int limit,
            ApiCall<?> call,
            List<InventoryRule> rules,
            InventoryRule.Limits limits) {
        try {
            KeyService keys =
                    OperatorApplication.keys(node, call.withDeadline(System.nanoTime() + TIMEOUT.toNanos()), slot);
            KeyPage page = keys.page("", after, limit);
            return new Listed(
                    page,
                    page.keys().stream()
                            .flatMap(key -> key.versions().stream()
                                    .filter(version ->
                                            version.isLocked() || version.main().isKey())
                                    .map(version -> InventoryRecords.key(keys, page, key, version, rules, limits)))
                            .toList());
        } catch (Refusal e) {
            return null;
        }
    }

    /** Ends the page early if the next token might not answer before the deadline. */
    private InventoryPage page(HsmService service, AdminService admin, Query query, ApiCall<?> call) {
        Instant now = admin.time().instant();
        long deadlineNanos = call.deadlineNanos();
        InventoryRule.Limits limits = new InventoryRule.Limits(now, query.maxAgeDays(), query.unusedDays());
        List<InventoryPage.InventoryKey> keys = new ArrayList<>();
        List<Integer> unavailable = new ArrayList<>();
        SlotSet visible = call.caller().tokensFor(AdminOperation.KEY_INVENTORY);
        TokenSlots slots = admin.tokenSlots(System.nanoTime() + TIMEOUT.toNanos() / 2);
        Position at = query.start();
        while (at.slot() < query.endSlot()
                && keys.size() < query.limit()
                && (at.equals(query.start()) || deadlineNanos - System.nanoTime() > TIMEOUT.toNanos())) {
            int slot = at.slot();
            if (!visible.has(new SlotId(slot))) {
                at = Position.at(slot + 1);
            } else if (slots.silent().contains(new SlotId(slot))) {
                unavailable.add(slot);
                at = Position.at(slot + 1);
            } else if (!slots.found().contains(new SlotId(slot))
                    && (slots.isComplete() || query.endSlot() == service.slots())) {
                at = Position.at(slot + 1);
            } else if (keysOf(new SlotId(slot), at.after(), query.limit() - keys.size(), call, query.rules(), limits)
                    instanceof Listed(KeyPage found, List<InventoryPage.InventoryKey> more)) {
                keys.addAll(more);
                at = found.isLast() ? Position.at(slot + 1) : new Position(slot, found.reached());
            } else {
                unavailable.add(slot);
                at = Position.at(slot + 1);
            }
        }
        return new InventoryPage(
                cluster,
                Periods.instant(now.toEpochMilli()),
                query.rules().stream()
                        .map(rule -> InventoryRecords.check(rule, now))
                        .toList(),
                keys,
                unavailable,
                at.slot() < query.endSlot()
                        ? Cursor.of(at.slot() + ":" + at.after().value())
                        : null);
    }
}
