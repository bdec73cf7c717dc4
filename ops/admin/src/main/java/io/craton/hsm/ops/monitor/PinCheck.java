package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenDetails.PinStatus;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.core.limit.LimitWarnings;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds locked PINs, keys at their usage limits, and previous versions in use. Asks the leaders of the tokens only after a change, so an idle node does not. Not thread-safe. */
final class PinCheck {
    /** Limits the work on a busy cluster, where tokens change all the time. */
    static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<Optional<TokenSlots>> slots;
    private final Function<SlotId, Optional<TokenDetails>> tokens;

    /** A token whose leader is unreachable keeps its findings. */
    private final Map<SlotId, List<Finding>> found = new TreeMap<>();

    private final Map<SlotId, TokenView> views = new ConcurrentHashMap<>();

    private long readNanos;
    private long readAtChange;

    /** Whether every token responded to the last query. */
    private boolean isComplete;

    /** @param tokens reads a token, or returns empty if it cannot; called from several threads */
    PinCheck(Supplier<Optional<TokenSlots>> slots, Function<SlotId, Optional<TokenDetails>> tokens, long nanos) {
        this.slots = slots;
        this.tokens = tokens;
        this.readNanos = nanos - MIN_INTERVAL.toNanos();
    }

    static TokenSlots slots(AdminService admin) {
        return admin.tokenSlots(System.nanoTime() + TIMEOUT.toNanos());
    }

    /** Asks the leader of a token. */
    static Optional<TokenDetails> read(AdminService admin, SlotId slot) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Outcome<TokenDetails> token = admin.tokenManager().inspect(slot, deadline);
        return token instanceof Outcome.Done<TokenDetails>(TokenDetails details)
                ? Optional.of(details)
                : Optional.empty();
    }

    /** @param change increases with every change of a token */
    void refresh(long change, long nanos) {
        // This alert also ends by time alone.
        boolean awaitsEnd = findings().stream().anyMatch(it -> it.kind() == AlertKind.PREVIOUS_VERSION_IN_USE);
        if ((isComplete && change == readAtChange && !awaitsEnd) || nanos - readNanos < MIN_INTERVAL.toNanos()) {
            return;
        }
        readNanos = nanos;
        readAtChange = change;
        TokenSlots used = slots.get().orElse(null);
        if (used == null) {
            isComplete = false;
            return;
        }
        Map<SlotId, List<Finding>> read = new ConcurrentHashMap<>();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (SlotId slot : used.found()) {
                var _ = executor.submit(() -> tokens.apply(slot).ifPresent(token -> {
                    read.put(slot, check(token));
                    views.put(slot, token.description().view());
                }));
            }
        }
        found.putAll(read);
        found.keySet().retainAll(used.all());
        views.keySet().retainAll(used.all());
        isComplete = read.size() == used.all().size();
    }

    /** Names the token in a slot, as it was last read. */
    String token(SlotId slot) {
        return Finding.token(
                Optional.ofNullable(views.get(slot)).map(TokenView::label).orElse(""), slot);
    }

    /** The devices of the tokens, as they were last read. */
    List<DeviceBinding> devices() {
        return views.values().stream().flatMap(view -> view.device().stream()).toList();
    }

    boolean isComplete() {
        return isComplete;
    }

    List<Finding> findings() {
        return found.values().stream().flatMap(List::stream).toList();
    }

    private static List<Finding> check(TokenDetails token) {
        TokenView view = token.description().view();
        String name = Finding.token(view.label(), view.slot());
        String subject = view.label().isBlank() ? name : view.label().strip();
        List<String> locked = token.applicationPins().stream()
                .filter(pin -> !pin.isRevoked() && pin.triesLeft() == 0)
                .map(TokenDetails.ApplicationPinStatus::application)
                .toList();
        Stream<Finding> pins = Stream.of(
                        lockedFor(view.userPin(), token.userPin()).map(who -> "user PIN of " + name + who),
                        lockedFor(view.soPin(), token.soPin()).map(who -> "SO PIN of " + name + who),
                        locked.stream()
                                .findFirst()
                                .map(who -> "PIN of the application " + who + " in " + name + " is locked"
                                        + (locked.size() > 1
                                                ? ", and so are those of " + (locked.size() - 1) + " more"
                                                : "")))
                .flatMap(Optional::stream)
                .map(text -> Finding.shared(AlertKind.PIN_LOCKED, subject, "The " + text + "."));
        LimitWarnings limits = token.limits();
        Stream<Finding> keys = Stream.of(limits)
                .filter(it -> !it.equals(LimitWarnings.NONE))
                .map(it -> Finding.ofKeys(
                        AlertKind.KEY_USAGE_LIMIT,
                        subject,
                        names -> (keys("Blocked by a restore in " + name, it.blocked(), names)
                                        + keys("At 90 % of a limit or more in " + name, it.nearlyUsedUp(), names))
                                .strip()));
        Stream<Finding> versions = Stream.of(token.previousVersions())
                .filter(it -> !it.isEmpty())
                .map(uses -> Finding.ofKeys(
                        AlertKind.PREVIOUS_VERSION_IN_USE,
                        subject,
                        names -> "In " + name + ": "
                                + uses.stream().map(it -> inWords(it, names)).collect(Collectors.joining("; ")) + "."));
        return Stream.of(pins, keys, versions).flatMap(it -> it).toList();
    }

    private static String inWords(PreviousVersionUse use, Function<KeyName, String> names) {
        return Wording.quote(use.user()) + " uses " + names.apply(use.key())
                + (use.isPostponable()
                        ? ", which stays active while it is in use"
                        : ", with an overlap until "
                                + Instant.ofEpochMilli(use.endMillis()).truncatedTo(ChronoUnit.SECONDS));
    }

    private static String keys(String what, List<KeyName> keys, Function<KeyName, String> names) {
        String listed = keys.stream().map(names).collect(Collectors.joining(", "));
        return keys.isEmpty()
                ? ""
                : what + ": " + listed + (keys.size() == LimitWarnings.MAX_KEYS ? " and perhaps more. " : ". ");
    }

    private static Optional<String> lockedFor(PinStanding standing, PinStatus status) {
        if (standing == PinStanding.LOCKED) {
            return Optional.of(" is locked for everyone");
        }
        long owners = status.owners().stream().filter(it -> it.triesLeft() == 0).count();
        String who = owners == 1 ? "one application or operator" : owners + " applications or operators";
        return owners == 0 ? Optional.empty() : Optional.of(" is locked for " + who);
    }
}
