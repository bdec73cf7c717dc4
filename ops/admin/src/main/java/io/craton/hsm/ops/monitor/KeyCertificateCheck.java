package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyCaller;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the active keys whose last certificate expires soon. It reads the certificates of all tokens in the background,
 * and only after a token or the date has changed. Thread-safe.
 */
final class KeyCertificateCheck {
    private static final Logger LOG = LoggerFactory.getLogger(KeyCertificateCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration MIN_PAUSE = Duration.ofMinutes(1);

    /** The pause in multiples of the time spent reading, so large tokens are read less often. */
    private static final int PAUSE_FACTOR = 100;

    /** Keystores have certificates that nobody checks, and their alert must end. */
    private static final int DAYS_AFTER_EXPIRY = 7;

    private static final int PAGE = 250;
    private static final int MAX_NAMED = 3;

    private record Expiring(KeyName name, LocalDate lastDay) {}

    private record Seen(long change, LocalDate day) {}

    private record NodeCaller(KeyScope scope) implements KeyCaller {
        @Override
        public <T> T call(Function<Call, T> request) {
            return request.apply(Call.withoutSession(Principal.NODE, System.nanoTime() + TIMEOUT.toNanos()));
        }
    }

    private final NodeAccess node;
    private final Duration notice;
    private final Executor executor;
    private final LongSupplier clock;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    /** A token that does not answer keeps its entry. */
    private final Map<SlotId, Finding> findings = new ConcurrentSkipListMap<>();

    private volatile long nextNanos;

    /** What the last complete round began with. */
    private volatile Optional<Seen> seen = Optional.empty();

    KeyCertificateCheck(NodeAccess node, Duration notice, Executor executor, LongSupplier clock, long nanos) {
        this.node = node;
        this.notice = notice;
        this.executor = executor;
        this.clock = clock;
        this.nextNanos = nanos;
    }

    List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    /** @param change increases with every change of a token */
    void poll(long change, long nanos) {
        HsmService hsm = node.hsm().orElse(null);
        AdminService admin = node.admin().orElse(null);
        if (hsm == null || admin == null || nanos - nextNanos < 0) {
            return;
        }
        Optional<Seen> now = Optional.of(new Seen(change, admin.time().today()));
        if (!now.equals(seen) && isRunning.compareAndSet(false, true)) {
            nextNanos = nanos + MIN_PAUSE.toNanos();
            executor.execute(() -> {
                try {
                    seen = round(hsm, admin, nanos) ? now : Optional.empty();
                } catch (RuntimeException e) {
                    LOG.warn("cannot check the certificates of keys", e);
                } finally {
                    isRunning.set(false);
                }
            });
        }
    }

    /** Returns whether every token answered. */
    private boolean round(HsmService hsm, AdminService admin, long nanos) {
        TokenSlots slots = admin.tokenSlots(System.nanoTime() + TIMEOUT.toNanos());
        findings.keySet().retainAll(slots.all());
        boolean isComplete = slots.isComplete();
        long spentNanos = 0;
        for (SlotId slot : slots.found()) {
            long from = clock.getAsLong();
            try {
                check(new KeyService(hsm, admin.time(), new NodeCaller(KeyScope.of(slot))));
                spentNanos += clock.getAsLong() - from;
            } catch (Refusal e) {
                LOG.debug("cannot read the certificates in slot {}: {}", slot.value(), e.getMessage());
                // A large token can fail on its last page. Only the final wait for an answer was no work.
                spentNanos += Math.max(0, clock.getAsLong() - from - TIMEOUT.toNanos());
                isComplete = false;
            }
        }
        nextNanos = nanos + Math.max(MIN_PAUSE.toNanos(), PAUSE_FACTOR * spentNanos);
        return isComplete;
    }

    private void check(KeyService keys) {
        Attributes certificates =
                Attributes.builder().put(ObjectClass.CERTIFICATE).build();
        List<Expiring> first = List.of();
        ObjectPage page = new ObjectPage(List.of(), FoundObjects.START, false);
        while (!page.isLast()) {
            page = keys.objects(new ObjectQuery(certificates, "", page.reached(), PAGE));
            first = Stream.concat(first.stream(), page.objects().stream().flatMap(it -> expiring(keys, it).stream()))
                    .distinct()
                    .sorted(Comparator.comparing(Expiring::lastDay))
                    .limit(MAX_NAMED + 1)
                    .toList();
        }
        if (first.isEmpty()) {
            findings.remove(keys.slot());
        } else {
            findings.put(keys.slot(), finding(keys.tokenLabel(), keys.slot(), first));
        }
    }

    private Optional<Expiring> expiring(KeyService keys, Key.Part certificate) {
        LocalDate today = keys.time().today();
        return KeyDates.date(certificate.attributes(), AttributeType.END_DATE)
                .filter(day -> !day.isAfter(today.plusDays(notice.toDays()))
                        && !day.isBefore(today.minusDays(DAYS_AFTER_EXPIRY)))
                .flatMap(day -> keys.lookUp(new KeySelector.WithHandle(certificate.handle()))
                        .map(Key::selectedVersion)
                        .filter(it -> it.stage() == Key.Stage.CURRENT && it.state() == KeyState.ACTIVE)
                        .filter(it -> it.isLocked() || it.main().is(ObjectClass.PRIVATE_KEY))
                        .filter(it -> new KeyDescription(it).certifiedUntil().equals(Optional.of(day)))
                        .map(it -> new Expiring(new KeyName(it.handle(), it.label(), true), day)));
    }

    private static Finding finding(String token, SlotId slot, List<Expiring> first) {
        return Finding.ofKeys(
                AlertKind.KEY_CERTIFICATE_EXPIRING,
                token.isBlank() ? "slot " + slot.value() : token.strip(),
                names -> first.stream()
                                .limit(MAX_NAMED)
                                .map(it -> names.apply(it.name()) + " is certified until " + it.lastDay())
                                .collect(Collectors.joining("; ", "In " + Finding.token(token, slot) + ", ", "."))
                        + (first.size() > MAX_NAMED ? " More keys are affected." : ""));
    }
}
