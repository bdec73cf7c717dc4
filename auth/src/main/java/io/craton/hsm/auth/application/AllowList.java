package io.craton.hsm.auth.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.EnrolledClients;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which application a client belongs to. A subject counts before a common name, and a user before a group, except
 * that imported applications keep the order of their file. A wildcard counts last, and never admits a blocked credential
 * or a certificate with the name of an application or of its subject. Immutable.
 */
public final class AllowList {
    /** An {@link Admission} or a {@link Rejection}. */
    public sealed interface Verdict permits Admission, Rejection {}

    /**
     * @param application the one that the client belonged to
     * @param reason for the log
     */
    public record Rejection(Optional<String> application, String reason) implements Verdict {}

    /** @param isBlocked whether the application no longer has the credential */
    private record Entry(Credential credential, RegisteredApplication application, boolean isBlocked) {}

    /** The name under which refused clients are counted if they belong to no application. Not a valid name. */
    public static final String UNKNOWN_APPLICATION = "(unknown)";

    private static final Rejection UNKNOWN =
            new Rejection(Optional.empty(), "no registered application has this credential");

    private final Map<Credential, Entry> entries = new HashMap<>();

    /** The entries of Unix users and groups, in the order in which they are tried. */
    private final List<Entry> local = new ArrayList<>();

    /** The common names that the wildcard does not admit: those of applications and of their subjects. */
    private final Set<String> names = new HashSet<>();

    private final Map<String, RegisteredApplication> byName = new HashMap<>();

    private final BearerCredentials bearers;

    /** A list without JWT issuers. */
    public AllowList(List<RegisteredApplication> applications) {
        this(applications, List.of());
    }

    public AllowList(List<RegisteredApplication> applications, List<JwtIssuer> issuers) {
        bearers = new BearerCredentials(applications, issuers);
        List<Entry> all = new ArrayList<>();
        for (RegisteredApplication application : applications) {
            names.add(application.name());
            byName.put(application.name(), application);
            application.credentials().forEach(it -> all.add(new Entry(it, application, false)));
            application.blocked().forEach(it -> all.add(new Entry(it, application, true)));
        }
        for (Entry entry : all) {
            entries.put(entry.credential(), entry);
            if (entry.credential() instanceof Credential.Subject(String subject)) {
                CommonName.in(subject).ifPresent(names::add);
            }
        }
        all.stream().filter(AllowList::isTriedFirst).forEach(local::add);
        all.stream()
                .filter(entry -> isLocal(entry.credential()) && !isTriedFirst(entry))
                .forEach(local::add);
    }

    BearerCredentials bearers() {
        return bearers;
    }

    /** What the sign-in token of an admitted certificate is bound to, like {@link BearerCredentials.Held#binding}. */
    Octets binding(Peer.Named peer) {

        return BearerCredentials.digest(peer.generation() + "\n" + peer.name() + "\n"
                + applicationOf(peer).unblockings());
    }

    /** The entry that has admitted a certificate. */
    RegisteredApplication applicationOf(Peer.Named peer) {
        return Optional.ofNullable(byName.get(peer.name()))
                .or(() -> wildcard(new Credential.AnyCertificate()))
                .orElseThrow();
    }

    private static boolean isTriedFirst(Entry entry) {
        return entry.credential() instanceof Credential.UnixUser
                && !entry.application().isImported();
    }

    private static boolean isLocal(Credential credential) {
        return credential instanceof Credential.UnixUser || credential instanceof Credential.UnixGroup;
    }

    /** Whether an application has a Unix user or group, so that every user must be able to open the socket. */
    public boolean namesLocalUsers() {
        return local.stream().anyMatch(entry -> !entry.isBlocked());
    }

    /** Whether a TLS handshake may accept this certificate without a CA. {@link #admit} decides on its holder. */
    public boolean isEnrolled(X509Certificate certificate) {
        Instant now = TimeOfDay.CLOCK.instant();
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant())
                && EnrolledClients.applicationFingerprint(certificate)
                        .map(Credential.Enrolled::new)
                        .filter(entries::containsKey)
                        .isPresent();
    }

    /** May look up the groups of a local user in the system's database. */
    public Verdict admit(ClientIdentity client) {
        return switch (client) {
            case ClientIdentity.Local it -> admitLocal(it);
            case ClientIdentity.Remote it -> admitRemote(it);
            case ClientIdentity.Enrolled(String fingerprint, String address) ->
                decide(Stream.ofNullable(entries.get(new Credential.Enrolled(fingerprint))), address, SlotSet.ALL)
                        .orElse(UNKNOWN);
        };
    }

    private Verdict admitLocal(ClientIdentity.Local client) {
        LocalUser user = client.user();
        Optional<Verdict> named = decide(
                local.stream().filter(entry -> matches(entry.credential(), user)), "user " + user.name(), SlotSet.ALL);
        return named.or(() -> wildcard(new Credential.AnyLocalUser())
                        .filter(_ -> client.isOwnUser())
                        .map(it -> admission(
                                new Peer.LocalUser(user.uid(), it.generation(), user.name()), it, SlotSet.ALL)))
                .orElse(UNKNOWN);
    }

    private Verdict admitRemote(ClientIdentity.Remote client) {
        String name = client.commonName();
        Optional<Verdict> named = decide(
                Stream.of(new Credential.Subject(client.subject()), new Credential.CommonName(name))
                        .flatMap(credential -> Stream.ofNullable(entries.get(credential))),
                client.address(),
                client.issued());
        return named.or(() -> wildcard(new Credential.AnyCertificate())
                        .filter(_ -> !names.contains(name))
                        .map(it -> admission(
                                new Peer.Named(name, client.address(), it.generation()), it, client.issued())))
                .orElse(UNKNOWN);
    }

    /**
     * The first match decides, also if its application is revoked. A credential that was only removed from its
     * application gives way to a later match. Empty if nothing matches.
     */
    private static Optional<Verdict> decide(Stream<Entry> matches, String origin, SlotSet issued) {
        Optional<Verdict> removed = Optional.empty();
        for (Entry entry : (Iterable<Entry>) matches::iterator) {
            RegisteredApplication application = entry.application();
            if (application.revoked()) {
                return Optional.of(new Rejection(
                        Optional.of(application.name()), "the application " + application.name() + " is revoked"));
            }
            if (!entry.isBlocked()) {
                // The grants of an application that an operator has created are its only restriction.
                return Optional.of(admission(
                        new Peer.Named(application.name(), origin, application.generation()),
                        application,
                        application.isImported() ? issued : SlotSet.ALL));
            }
            removed = Optional.of(new Rejection(
                    Optional.of(application.name()),
                    "its credential was removed from the application " + application.name()));
        }
        return removed;
    }

    private Optional<RegisteredApplication> wildcard(Credential credential) {
        return Optional.ofNullable(entries.get(credential))
                .filter(entry -> !entry.isBlocked())
                .map(Entry::application);
    }

    private static Verdict admission(Peer peer, RegisteredApplication application, SlotSet issued) {
        return new Admission(peer, application.policy(), issued, application.limits());
    }

    private static boolean matches(Credential credential, LocalUser user) {
        return credential instanceof Credential.UnixUser(String name)
                ? name.equals(user.name()) || name.equals(Integer.toUnsignedString(user.uid()))
                : credential instanceof Credential.UnixGroup(String group) && user.isIn(group);
    }
}
