package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.hsm.FoundObjects;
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
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the active keys whose last certificate expires soon. It reads the certificates of all tokens in the background,
 * and only after a token or the date has changed. Thread-safe.
 */
final class KeyCertificateCheck {

    private static final Duration MIN_PAUSE = Duration.ofMinutes(1);

    /** Keystores have certificates that nobody checks, and their alert must end. */
    private static final int DAYS_AFTER_EXPIRY = 7;

    private static final int PAGE = 250;
    private static final int MAX_NAMED = 3;

    private record Expiring(KeyName name, LocalDate lastDay) {}

    private record Seen(long change, LocalDate day) {}

    private final NodeAccess node;
    private final Duration notice;
    private final TokenScan scan;

    KeyCertificateCheck(NodeAccess node, Duration notice, Executor executor, LongSupplier clock, long nanos) {
        this.node = node;
        this.notice = notice;
        this.scan = new TokenScan(node, this::check, MIN_PAUSE, executor, clock, nanos);
    }

    List<Finding> findings() {
        return scan.findings();
    }

    /** @param change increases with every change of a token */
    void poll(long change, long nanos) {
        node.ifServing(ServingServices::admin)
                .ifPresent(admin -> scan.poll(new Seen(change, admin.time().today()), nanos));
    }

    private Optional<Finding> check(KeyService keys) {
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
        return first.isEmpty() ? Optional.empty() : Optional.of(finding(keys, first));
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

    private static Finding finding(KeyService keys, List<Expiring> first) {
        return Finding.ofKeys(
                AlertKind.KEY_CERTIFICATE_EXPIRING,
                TokenScan.subject(keys),
                names -> first.stream()
                                .limit(MAX_NAMED)
                                .map(it -> names.apply(it.name()) + " is certified until " + it.lastDay())
                                .collect(Collectors.joining(
                                        "; ", "In " + Finding.token(keys.tokenLabel(), keys.slot()) + ", ", "."))
                        + (first.size() > MAX_NAMED ? " More keys are affected." : ""));
    }
}
