package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.usage.KeyHistory;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UseCount;
import io.craton.hsm.ops.route.RouteResult;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything about one key except its secret.
 *
 * @param token the label of its token
 * @param stateRecord absent for built-in and session objects
 * @param objects the main object first, each with all its public attributes
 * @param protection sentences on whether the key can leave the token, and on its origin
 * @param publicKey PEM; absent if there is none
 * @param openSshKey the public key as a line of {@code authorized_keys}; absent if OpenSSH does not know its type
 * @param days the last 30 days in UTC, oldest first
 * @param recentUsers the most recent first
 * @param permittedUsers the applications whose grants allow them to use the main object; absent while the
 *     node starts
 * @param loss sentences on what destroying all its objects means
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyDetails(
        int slot,
        String token,
        KeyEntry key,
        @Nullable KeyStateView stateRecord,
        List<ObjectView> objects,
        List<String> protection,
        @Nullable String publicKey,
        @Nullable String openSshKey,
        List<CertificateEntry> certificates,
        List<UsesOfDay> days,
        List<RecentUser> recentUsers,
        @Nullable List<String> permittedUsers,
        String loss) {

    public record UsesOfDay(String date, long uses) {}

    /** @param kind {@code application} or {@code operator} */
    public record RecentUser(String name, String kind, long uses, String lastUsedAt) {}

    static RouteResult<KeyDetails> of(
            TokenAccess access, KeyGroup group, KeyEntry.Circumstances now, Optional<List<String>> permitted) {
        ObjectHandle main = group.main().object();
        RouteResult<Optional<KeyStateView>> state = !main.isBuiltIn() && !main.isSessionObject()
                ? access.askAboutKeys(scope -> new KeyRequest.ReadState(scope, main))
                        .then(status -> RouteResult.of(Optional.of(
                                KeyStateView.of(main, status, now.time().toEpochMilli()))))
                : RouteResult.of(Optional.empty());
        return state.then(record -> of(access, group, now, permitted, record));
    }

    private static RouteResult<KeyDetails> of(
            TokenAccess access,
            KeyGroup group,
            KeyEntry.Circumstances now,
            Optional<List<String>> permitted,
            Optional<KeyStateView> state) {
        return access.token()
                .then(token -> access.statistics(group.handles(), true).then(statistics -> {
                    KeyEntry key = KeyEntry.of(group, statistics, now);
                    List<KeyHistory> histories = statistics.values().stream()
                            .map(KeyStatistics::history)
                            .toList();
                    List<RecentUser> users = users(histories);
                    Octets publicKey = KeyGroup.bytes(group.main(), AttributeType.PUBLIC_KEY_INFO);
                    return RouteResult.of(new KeyDetails(
                            access.slot().value(),
                            token.view().label(),
                            key,
                            state.orElse(null),
                            group.objects().stream()
                                    .map(object -> ObjectView.whole(object.object(), object.attributes()))
                                    .toList(),
                            KeyWords.protection(group.main().attributes()),
                            publicKey.isEmpty() ? null : PemText.of("PUBLIC KEY", publicKey.toByteArray()),
                            OpenSshKey.of(group.main()).orElse(null),
                            group.all(ObjectClass.CERTIFICATE).stream()
                                    .flatMap(it -> CertificateEntry.of(it, group.main()).stream())
                                    .toList(),
                            days(histories, now.today()),
                            users,
                            permitted.orElse(null),
                            KeyWords.loss(group, key, users)));
                }));
    }

    private static List<UsesOfDay> days(List<KeyHistory> histories, LocalDate today) {
        return today.minusDays(UsageLimits.MAX_DAYS - 1)
                .datesUntil(today.plusDays(1))
                .map(date -> {
                    int day = Math.toIntExact(date.toEpochDay());
                    return new UsesOfDay(
                            date.toString(),
                            histories.stream()
                                    .mapToLong(it -> it.days().between(day, day))
                                    .sum());
                })
                .toList();
    }

    private static List<RecentUser> users(List<KeyHistory> histories) {
        Map<KeyUser, UseCount> users = new TreeMap<>();
        histories.forEach(history ->
                history.users().forEach(count -> users.merge(count.last().user(), count, UseCount::plus)));
        return users.values().stream()
                .sorted(Comparator.comparingLong(count -> -count.last().atMillis()))
                .limit(UsageLimits.MAX_USERS_OF_KEY)
                .map(count -> new RecentUser(
                        count.last().user().name(),
                        UsageView.kind(count.last().user()),
                        count.uses(),
                        KeyEntry.time(count.last())))
                .toList();
    }
}
