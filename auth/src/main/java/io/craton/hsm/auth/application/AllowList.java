package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.EnrolledClients;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which application a client belongs to. A subject counts before a common name, and a user before a group.
 * Immutable.
 */
public final class AllowList {
    /** An {@link Admission} or a {@link Rejection}. */
    public sealed interface Verdict permits Admission, Rejection {}

    /**
     * @param application the one that the client belonged to
     * @param reason for the log
     * @param isOtherInterface whether the credential is valid, but not on this interface
     */
    public record Rejection(Optional<String> application, String reason, boolean isOtherInterface) implements Verdict {
        private static Rejection of(RegisteredApplication application, String reason) {
            return new Rejection(Optional.of(application.name()), reason, false);
        }
    }

    /** The name under which refused clients are counted if they belong to no application. Not a valid name. */
    public static final String UNKNOWN_APPLICATION = "(unknown)";

    private static final Rejection UNKNOWN =
            new Rejection(Optional.empty(), "no registered application has this credential", false);

    private static final Set<Credential> ROOT = Set.of(new Credential.UnixUser("root"), new Credential.UnixUser("0"));

    private final Map<Credential, CredentialEntry> entries = new HashMap<>();

    /** The entries of Unix users and groups, in the order in which they are tried. */
    private final List<CredentialEntry> local = new ArrayList<>();

    private final BearerCredentials bearers;
    private final SignInEnds signIns;

    public AllowList(ApplicationRegistry registry) {
        List<CredentialEntry> all = CredentialEntry.allOf(registry);
        bearers = new BearerCredentials(all, registry.issuers());
        signIns = registry.signIns();
        all.forEach(entry -> entries.put(entry.credential(), entry));
        all.stream()
                .filter(it -> it.credential() instanceof Credential.UnixUser
                        || it.credential() instanceof Credential.UnixGroup)
                .forEach(local::add);
    }

    BearerCredentials bearers() {
        return bearers;
    }

    public SignInEnds signIns() {
        return signIns;
    }

    /** Whether an application has a Unix user other than root, or a group, so that all users need the socket. */
    public boolean namesLocalUsers() {
        return local.stream().anyMatch(entry -> !entry.isBlocked() && !ROOT.contains(entry.credential()));
    }

    /** Whether a TLS handshake may accept this certificate without a CA. {@link #admit} decides on its holder. */
    public boolean isEnrolled(X509Certificate certificate) {
        Instant now = TimeOfDay.CLOCK.instant();
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(end(certificate))
                && EnrolledClients.applicationFingerprint(certificate)
                        .map(Credential.Enrolled::new)
                        .filter(entries::containsKey)
                        .isPresent();
    }

    /** Until when a certificate is accepted. That is later than it says if it is self-signed and was renewed. */
    Instant end(X509Certificate certificate) {
        long notAfterMillis = certificate.getNotAfter().getTime();
        return Instant.ofEpochMilli(EnrolledClients.applicationFingerprint(certificate)
                .flatMap(fingerprint ->
                        holderOf(fingerprint).map(it -> it.renewals().endMillis(fingerprint, notAfterMillis)))
                .orElse(notAfterMillis));
    }

    /** The renewal that a client's certificate needs now, if any. */
    Optional<ApplicationCommand.RenewCertificate> dueRenewal(ClientIdentity.Enrolled client, long nowMillis) {
        return holderOf(client.fingerprint())
                .flatMap(holder -> Optional.of(new ApplicationCommand.RenewCertificate(
                                holder.name(), client.fingerprint(), client.notAfterMillis(), client.lifetimeMillis()))
                        .filter(it -> holder.renewals().isDue(it, nowMillis)));
    }

    private Optional<RegisteredApplication> holderOf(String fingerprint) {
        return entriesOf(new Credential.Enrolled(fingerprint))
                .filter(it -> !it.isBlocked())
                .map(CredentialEntry::application)
                .findFirst();
    }

    /** May look up the groups of a local user in the system's database. */
    public Verdict admit(ClientIdentity client, ApplicationInterface used) {
        return switch (client) {
            case ClientIdentity.Local(LocalUser user) ->
                decide(local.stream().filter(entry -> matches(entry.credential(), user)), "user " + user.name(), used);
            case ClientIdentity.Remote(String subject, String name, String address) ->
                decide(entriesOf(new Credential.Subject(subject), new Credential.CommonName(name)), address, used);
            case ClientIdentity.Enrolled(String fingerprint, String address, long _, long _) ->
                decide(entriesOf(new Credential.Enrolled(fingerprint)), address, used);
        };
    }

    private Stream<CredentialEntry> entriesOf(Credential... credentials) {
        return Stream.of(credentials).flatMap(credential -> Stream.ofNullable(entries.get(credential)));
    }

    /** The first match decides on the application. If it is blocked, only another credential of that one can admit. */
    private static Verdict decide(Stream<CredentialEntry> matches, String origin, ApplicationInterface used) {
        CredentialEntry first = null;
        for (CredentialEntry entry : (Iterable<CredentialEntry>) matches::iterator) {
            first = first == null ? entry : first;
            if (!entry.isBlocked() && !first.bars(entry)) {
                return admit(entry.application(), entry.credential(), origin, used);
            }
        }
        return first == null ? UNKNOWN : Rejection.of(first.application(), first.whyBlocked());
    }

    /** The last step for every kind of credential on every interface. */
    static Verdict admit(
            RegisteredApplication application, Credential proven, String origin, ApplicationInterface used) {
        return application
                .whyNot(proven, used)
                .<Verdict>map(reason -> new Rejection(Optional.of(application.name()), reason, true))
                .orElseGet(() -> new Admission(
                        new Peer.Named(application.name(), origin, application.generation()), application));
    }

    private static boolean matches(Credential credential, LocalUser user) {
        return credential instanceof Credential.UnixUser(String name)
                ? name.equals(user.name()) || name.equals(Integer.toUnsignedString(user.uid()))
                : credential instanceof Credential.UnixGroup(String group) && user.isIn(group);
    }
}
