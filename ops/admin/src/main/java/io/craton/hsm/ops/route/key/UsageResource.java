package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.KeyStatisticsService;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryApi.UsageRequest;
import io.craton.hsm.ops.api.inventory.UsageView;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Shows which keys and applications are the busiest. */
public final class UsageResource {
    private static final int DEFAULT_DAYS = 2;
    private static final int DEFAULT_LIMIT = 10;
    private static final int MAX_LIMIT = 100;

    /** Tokens that have not answered by then are left out. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeAccess node;

    public UsageResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(
                        InventoryApi.BUSIEST,
                        call -> show(
                                node.serving().admin(),
                                call.request(),
                                call.caller().tokensFor(AdminOperation.USAGE_SHOW)))
                .keptToOwnTokens());
    }

    private static UsageView show(AdminService admin, UsageRequest request, SlotSet visible) {
        KeyStatisticsService statistics = admin.keyStatistics();
        int days = Objects.requireNonNullElse(request.days(), DEFAULT_DAYS);
        int limit = Objects.requireNonNullElse(request.limit(), DEFAULT_LIMIT);
        if (days < 1 || days > UsageLimits.MAX_DAYS || limit < 1 || limit > MAX_LIMIT) {
            throw Refusal.malformed("The number of days must be between 1 and " + UsageLimits.MAX_DAYS
                    + ", and the limit between 1 and " + MAX_LIMIT + ".");
        }
        LocalDate first = TimeOfDay.CLOCK.today().minusDays(days - 1L);
        Instant since = first.atStartOfDay(ZoneOffset.UTC).toInstant();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        TokenSlots slots = admin.tokenSlots(deadline - TIMEOUT.toNanos() / 2).within(visible);
        List<Outcome<TokenUsage>> tokens = slots.found().stream()
                .gather(Gatherers.mapConcurrent(
                        SlotId.MAX_SLOTS, slot -> statistics.busiest(slot, first, limit, deadline)))
                .toList();
        return merged(slots, tokens, since, limit);
    }

    private static UsageView merged(TokenSlots slots, List<Outcome<TokenUsage>> tokens, Instant since, int limit) {
        List<UsageView.BusyKey> keys = new ArrayList<>();
        Map<KeyUser, Long> users = new TreeMap<>();
        List<Integer> unavailable =
                new ArrayList<>(slots.silent().stream().map(SlotId::value).toList());
        for (int i = 0; i < tokens.size(); i++) {
            int slot = slots.found().get(i).value();
            if (tokens.get(i) instanceof Outcome.Done<TokenUsage>(TokenUsage usage)) {
                for (TokenUsage.Key key : usage.keys()) {
                    keys.add(new UsageView.BusyKey(
                            slot,
                            usage.token(),
                            KeyWording.handle(key.key()),
                            key.label().orElse(null),
                            key.uses(),
                            KeyRecords.time(key.last()),
                            key.last().user().name()));
                }
                usage.users().forEach(user -> users.merge(user.user(), user.uses(), Long::sum));
            } else {
                unavailable.add(slot);
            }
        }
        return new UsageView(
                since,
                keys.stream()
                        .sorted(Comparator.comparingLong(key -> -key.uses()))
                        .limit(limit)
                        .toList(),
                users.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .limit(limit)
                        .map(user -> new UsageView.BusyUser(
                                user.getKey().name(), KeyRecords.kind(user.getKey()), user.getValue()))
                        .toList(),
                unavailable.stream().sorted().toList());
    }
}
