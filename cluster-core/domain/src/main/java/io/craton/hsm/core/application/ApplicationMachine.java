package io.craton.hsm.core.application;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides the changes of an {@link ApplicationRegistry}, without clocks and I/O. */
public final class ApplicationMachine {
    /** Including revoked ones. Every node holds all of them, and receives all of them after each change. */
    public static final int MAX_APPLICATIONS = 2_048;

    /** Of one application, including the blocked ones. */
    public static final int MAX_CREDENTIALS = 256;

    public static final int MAX_DESCRIPTION_CHARS = 200;

    /** Leaves room below the size limit of an agreed state, because a revocation is never refused. */
    public static final int MAX_REGISTRY_BYTES = 600 * 1024;

    /** Removing access is never refused, and can rename the author of every entry. These names must fit in that room. */
    private static final int MAX_AUTHOR_BYTES = 128;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    public sealed interface Decision {
        /** @param events empty if the registry is already as requested */
        record Accepted(List<ApplicationEvent> events) implements Decision {}

        /** @param message for the operator */
        record Refused(Reason reason, String message) implements Decision {}
    }

    public enum Reason {
        INVALID,
        NOT_FOUND,
        CONFLICT,
        FULL
    }

    private final ApplicationRegistry registry;
    private final Author author;

    private ApplicationMachine(ApplicationRegistry registry, Author author) {
        this.registry = registry;
        this.author = new Author(shortened(author.name()), author.atMillis());
    }

    /** In the persisted form, a character that is not ASCII takes up to three bytes. */
    private static String shortened(String name) {
        int bytes = 0;
        for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            int character = name.codePointAt(i);
            bytes += character > 0 && character < 0x80 ? 1 : 3 * Character.charCount(character);
            if (bytes > MAX_AUTHOR_BYTES) {
                return name.substring(0, i);
            }
        }
        return name;
    }

    public static Decision decide(ApplicationRegistry registry, ApplicationCommand command, Author author) {
        try {
            return new ApplicationMachine(registry, author).decide(command);
        } catch (IllegalArgumentException e) {
            // The value types check their own ranges.
            return new Decision.Refused(Reason.INVALID, "Invalid request: " + e.getMessage() + ".");
        }
    }

    private Decision decide(ApplicationCommand command) {
        return switch (command) {
            case ApplicationCommand.Create(String name, Settings settings) -> bounded(create(name, settings));
            case ApplicationCommand.Change(String name, Settings settings) ->
                bounded(active(name, it -> change(it, settings)));
            case ApplicationCommand.AddGrant(String name, Grant grant) ->
                bounded(active(name, it -> addGrant(it, grant)));
            case ApplicationCommand.RemoveGrant(String name, Grant grant) -> active(name, it -> removeGrant(it, grant));
            case ApplicationCommand.Revoke(String name) -> existing(name, this::revoke);
            case ApplicationCommand.Delete(String name) -> existing(name, ApplicationMachine::delete);
            case ApplicationCommand.SetIssuer(JwtIssuer issuer) -> bounded(setIssuer(issuer));
            case ApplicationCommand.RemoveIssuer(String name) -> removeIssuer(name);
            case ApplicationCommand.WithdrawSlot(SlotId slot) -> withdraw(slot);
            case ApplicationCommand.Own own ->
                bounded(active(own.name(), it -> new OwnChanges(registry, it, author.atMillis()).decide(own)));
        };
    }

    /** @throws IllegalArgumentException with a message for the operator */
    public static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a name has 1 to 64 letters, digits, dots, hyphens and underscores, and starts with a letter or"
                            + " digit");
        }
    }

    private Decision create(String name, Settings settings) {
        requireName(name);
        Optional<RegisteredApplication> former = registry.find(name);
        if (former.isPresent() && !former.get().revoked()) {
            return new Decision.Refused(Reason.CONFLICT, "The application " + name + " already exists.");
        }
        RegisteredApplication blank = new RegisteredApplication(
                name,
                registry.revision() + 1,
                "",
                Set.of(),
                List.of(),
                former.map(RegisteredApplication::blocked).orElse(List.of()),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                false,
                author);
        return change(blank, settings);
    }

    private Decision change(RegisteredApplication application, Settings settings) {
        List<Credential> added = settings.addedCredentials().stream()
                .map(it -> it instanceof Credential.Generated secret ? secret.registeredAt(author.atMillis()) : it)
                .toList();
        List<Credential> removed = settings.removedCredentials();
        Optional<Decision> refusal =
                checkCredentials(application, added, removed).or(() -> checkBearers(added));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        List<Credential> credentials = union(without(application.credentials(), removed), added);
        List<Credential> blocked = without(union(application.blocked(), removed), added);
        for (SecretKind kind : SecretKind.values()) {
            if (kind.in(added).findAny().isPresent()) {
                credentials = without(
                        credentials,
                        kind.in(credentials)
                                .filter(it -> it.isExpired(author.atMillis()))
                                .toList());
            }
            if (kind.in(credentials).count() > Credential.Generated.MAX_VALID) {
                return new Decision.Refused(
                        Reason.CONFLICT,
                        "The application " + application.name() + " already has " + Credential.Generated.MAX_VALID
                                + " valid " + kind.noun()
                                + "s. Revoke one with 'craton-admin application credential revoke'.");
            }
        }
        if (!added.isEmpty() && credentials.size() + blocked.size() > MAX_CREDENTIALS) {
            return new Decision.Refused(
                    Reason.FULL,
                    "An application can have at most " + MAX_CREDENTIALS + " current and former credentials.");
        }
        return storeAndUnblock(with(application.withCredentials(credentials, blocked), settings), added);
    }

    private Decision storeAndUnblock(RegisteredApplication application, List<Credential> added) {
        List<ApplicationEvent> events = new ArrayList<>();
        events.add(new ApplicationEvent.Stored(application));
        for (RegisteredApplication other : registry.applications()) {
            List<Credential> stillBlocked = without(other.blocked(), added);
            if (!other.name().equals(application.name()) && !stillBlocked.equals(other.blocked())) {
                events.add(new ApplicationEvent.Stored(other.withCredentials(other.credentials(), stillBlocked)));
            }
        }
        return new Decision.Accepted(events);
    }

    private Optional<Decision> checkCredentials(
            RegisteredApplication application, List<Credential> added, List<Credential> removed) {
        List<Credential> unknown = without(removed, application.credentials());
        if (!unknown.isEmpty()) {
            return Optional.of(new Decision.Refused(
                    Reason.NOT_FOUND,
                    "The application " + application.name() + " has no credential "
                            + unknown.getFirst().text() + "."));
        }
        return registry.applications().stream()
                .filter(other -> !other.name().equals(application.name()))
                .flatMap(other -> added.stream()
                        .filter(it -> without(List.of(it), other.credentials()).isEmpty())
                        .<Decision>map(taken -> new Decision.Refused(
                                Reason.CONFLICT,
                                "The credential " + taken.text() + " belongs to the application " + other.name()
                                        + ".")))
                .findFirst();
    }

    private Optional<Decision> checkBearers(List<Credential> added) {
        for (Credential credential : added) {
            if (credential instanceof Credential.Generated it && it.verifier().isEmpty()) {
                throw new IllegalArgumentException(
                        "create an " + it.kind().noun() + " with 'craton-admin application credential create'");
            }
            if (credential instanceof Credential.Jwt jwt
                    && registry.issuer(jwt.issuer()).isEmpty()) {
                return Optional.of(new Decision.Refused(
                        Reason.NOT_FOUND,
                        "There is no such JWT issuer. Add it with 'craton-admin application jwt-issuer set'."));
            }
        }
        return Optional.empty();
    }

    private Decision setIssuer(JwtIssuer issuer) {
        if (registry.issuers().stream().anyMatch(it -> it.equals(issuer.withGeneration(it.generation())))) {
            return new Decision.Accepted(List.of());
        }
        List<JwtIssuer> issuers = Stream.concat(
                        issuersExcept(issuer.name()).stream(),
                        Stream.of(issuer.withGeneration(registry.revision() + 1)))
                .sorted(Comparator.comparing(JwtIssuer::name))
                .toList();
        return issuers.size() > JwtIssuer.MAX_ISSUERS
                ? new Decision.Refused(
                        Reason.FULL, "A cluster can have at most " + JwtIssuer.MAX_ISSUERS + " JWT issuers.")
                : new Decision.Accepted(List.of(new ApplicationEvent.IssuersStored(issuers)));
    }

    private Decision removeIssuer(String name) {
        return registry.issuer(name).isEmpty()
                ? new Decision.Refused(Reason.NOT_FOUND, "There is no such JWT issuer.")
                : new Decision.Accepted(List.of(new ApplicationEvent.IssuersStored(issuersExcept(name))));
    }

    private List<JwtIssuer> issuersExcept(String name) {
        return registry.issuers().stream().filter(it -> !it.name().equals(name)).toList();
    }

    private RegisteredApplication with(RegisteredApplication application, Settings settings) {
        String description = Objects.requireNonNullElse(settings.description(), application.description());
        if (description.length() > MAX_DESCRIPTION_CHARS || description.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "a description has at most " + MAX_DESCRIPTION_CHARS + " characters and no control characters");
        }
        Set<ApplicationInterface> interfaces =
                Objects.requireNonNullElse(settings.interfaces(), application.interfaces());
        if (interfaces.isEmpty()) {
            throw new IllegalArgumentException("an application needs at least one interface");
        }
        ResourceLimits limits = application.limits();
        Rates rates = application.policy().rates();
        Renewals renewals = application.renewals();
        return application
                .withRenewals(new Renewals(
                        Objects.requireNonNullElse(settings.selfRenewal(), renewals.allowed()),
                        renewals.certificates()))
                .withSettings(
                        description,
                        interfaces,
                        new AccessPolicy(
                                application.policy().grants(),
                                new Rates(
                                        Objects.requireNonNullElse(
                                                settings.signaturesPerSecond(), rates.signaturesPerSecond()),
                                        Objects.requireNonNullElse(
                                                settings.operationsPerSecond(), rates.operationsPerSecond()))),
                        new ResourceLimits(
                                Objects.requireNonNullElse(settings.connections(), limits.connections()),
                                Objects.requireNonNullElse(settings.sessions(), limits.sessions()),
                                Objects.requireNonNullElse(settings.requestMegabytes(), limits.requestMegabytes())),
                        Objects.requireNonNullElse(settings.profile(), application.profile()),
                        author);
    }

    private Decision addGrant(RegisteredApplication application, Grant grant) {
        List<Grant> grants = new ArrayList<>(application.policy().grants());
        Set<Right> rights = EnumSet.copyOf(grant.rights());
        grants.stream().filter(it -> it.hasSameKeys(grant)).forEach(it -> rights.addAll(it.rights()));
        Grant merged = new Grant(grant.slots(), grant.keys(), rights);
        grants.replaceAll(it -> it.hasSameKeys(grant) ? merged : it);
        grants.add(merged);
        return new Decision.Accepted(store(application, grants));
    }

    private Decision removeGrant(RegisteredApplication application, Grant grant) {
        List<Grant> grants = new ArrayList<>();
        for (Grant held : application.policy().grants()) {
            Set<Right> rights = EnumSet.copyOf(held.rights());
            if (held.hasSameKeys(grant)) {
                rights.removeAll(grant.rights());
            }
            if (!rights.isEmpty()) {
                grants.add(new Grant(held.slots(), held.keys(), rights));
            }
        }
        List<ApplicationEvent> events = store(application, grants);
        return events.isEmpty()
                ? new Decision.Refused(
                        Reason.NOT_FOUND,
                        "The application " + application.name()
                                + " has no such grant. Name the same slots and keys as in the grant.")
                : new Decision.Accepted(events);
    }

    private Decision withdraw(SlotId slot) {
        // Even without a grant to remove, a concurrent grant for this slot must be decided again.
        List<ApplicationEvent> events = new ArrayList<>(List.of(new ApplicationEvent.Renewed()));
        for (RegisteredApplication application : registry.applications()) {
            List<Grant> grants = new ArrayList<>();
            for (Grant grant : application.policy().grants()) {
                SlotSet slots =
                        grant.slots().isAll() ? grant.slots() : grant.slots().without(slot);
                if (!slots.isEmpty()) {
                    grants.add(new Grant(slots, grant.keys(), grant.rights()));
                }
            }
            events.addAll(store(application, grants));
        }
        return new Decision.Accepted(events);
    }

    /** No event if the application already has these grants. */
    private List<ApplicationEvent> store(RegisteredApplication application, List<Grant> grants) {
        AccessPolicy policy = new AccessPolicy(grants, application.policy().rates());
        return policy.equals(application.policy())
                ? List.of()
                : List.of(new ApplicationEvent.Stored(application.withSettings(
                        application.description(),
                        application.interfaces(),
                        policy,
                        application.limits(),
                        application.profile(),
                        author)));
    }

    private Decision revoke(RegisteredApplication application) {
        if (application.revoked()) {
            return new Decision.Accepted(List.of());
        }
        return new Decision.Accepted(List.of(new ApplicationEvent.Stored(new RegisteredApplication(
                application.name(),
                application.generation(),
                application.description(),
                application.interfaces(),
                List.of(),
                union(application.blocked(), application.credentials()),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                true,
                author))));
    }

    private static Decision delete(RegisteredApplication application) {
        return application.revoked()
                ? new Decision.Accepted(List.of(new ApplicationEvent.Deleted(application.name())))
                : new Decision.Refused(Reason.CONFLICT, "Revoke the application " + application.name() + " first.");
    }

    private Decision existing(String name, Function<RegisteredApplication, Decision> next) {
        return registry.find(name)
                .map(next)
                .orElseGet(() -> new Decision.Refused(Reason.NOT_FOUND, "There is no such application."));
    }

    private Decision active(String name, Function<RegisteredApplication, Decision> next) {
        return existing(
                name,
                application -> application.revoked()
                        ? new Decision.Refused(
                                Reason.CONFLICT, "The application " + name + " is revoked. Create it again first.")
                        : next.apply(application));
    }

    /** Refuses a change that lets the registry grow beyond its limits. */
    private Decision bounded(Decision decision) {
        if (decision instanceof Decision.Accepted(List<ApplicationEvent> events)) {
            ApplicationRegistry next = registry.afterAll(events);
            if (!fits(next) && bytes(next) > bytes(registry)) {
                return new Decision.Refused(
                        Reason.FULL,
                        "The limit of " + MAX_APPLICATIONS + " applications or " + MAX_REGISTRY_BYTES / 1024
                                + " KiB is reached. Delete revoked applications, or remove grants.");
            }
        }
        return decision;
    }

    private static boolean fits(ApplicationRegistry registry) {
        return registry.applications().size() <= MAX_APPLICATIONS && bytes(registry) <= MAX_REGISTRY_BYTES;
    }

    /** Sign-in tokens have room of their own, so that applications cannot take that of operators. */
    private static int bytes(ApplicationRegistry registry) {
        return ApplicationCodec.encode(new ApplicationRegistry(0, registry.applications(), registry.issuers())).length;
    }

    private static List<Credential> union(List<Credential> some, List<Credential> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }

    /** Compares texts, because a request names a generated credential only by its ID. */
    private static List<Credential> without(List<Credential> some, List<? extends Credential> removed) {
        List<String> texts = removed.stream().map(Credential::text).toList();
        return some.stream().filter(it -> !texts.contains(it.text())).toList();
    }
}
