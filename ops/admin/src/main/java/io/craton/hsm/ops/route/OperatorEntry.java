package io.craton.hsm.ops.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.signin.OperatorAdministration.Entry;
import io.craton.hsm.auth.signin.OperatorAdministration.SignedIn;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInSession;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sign-in state of an operator. Times are in ISO 8601 format.
 *
 * @param roles without those from the groups of a provider, unless the operator is signed in
 * @param failures failed attempts since the last success, within the last hour
 * @param lockedUntil absent if the operator is not locked
 * @param secondFactor whether a second factor is enrolled
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OperatorEntry(
        String provider,
        String name,
        List<String> roles,
        List<Session> sessions,
        int failures,
        @Nullable String lockedUntil,
        boolean secondFactor) {

    /**
     * @param id identifies the session; not a secret
     * @param secondFactor {@code shown}, {@code not-required} or {@code exempt}
     * @param lastUsed accurate to one minute
     * @param endsAt when the session expires even if it is in use
     */
    public record Session(
            String id,
            List<String> roles,
            String secondFactor,
            String source,
            String openedAt,
            String lastUsed,
            String endsAt) {
        static Session of(SignedIn signedIn) {
            SignInSession session = signedIn.session();
            SessionTimeouts terms = session.timeouts();
            return new Session(
                    signedIn.id(),
                    session.operator().roles().stream()
                            .sorted()
                            .map(Role::label)
                            .toList(),
                    session.operator()
                            .secondFactor()
                            .name()
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-'),
                    session.source(),
                    time(session.openedMillis()),
                    time(session.seenMillis()),
                    time(session.openedMillis() + terms.absoluteMillis()));
        }
    }

    public static OperatorEntry of(Entry entry, Set<Role> known) {
        Stream<Role> signedIn = entry.sessions().stream().flatMap(it -> it.session().operator().roles().stream());
        return new OperatorEntry(
                entry.id().provider(),
                entry.id().name(),
                Stream.concat(known.stream(), signedIn)
                        .distinct()
                        .sorted()
                        .map(Role::label)
                        .toList(),
                entry.sessions().stream().map(Session::of).toList(),
                entry.failures(),
                time(entry.lockedUntilMillis()),
                entry.secondFactor());
    }

    private static @Nullable String time(OptionalLong millis) {
        return millis.isPresent() ? time(millis.getAsLong()) : null;
    }

    /** ISO 8601, truncated to seconds. */
    public static String time(long millis) {
        return Instant.ofEpochSecond(Math.floorDiv(millis, 1_000L)).toString();
    }
}
