package io.craton.hsm.core.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The applications of the cluster. Names are unique, and a credential belongs to at most one application. Immutable.
 *
 * @param revision increases with every change
 * @param applications in the order in which they were created
 */
public record ApplicationRegistry(
        long revision, List<RegisteredApplication> applications, List<JwtIssuer> issuers, SignInEnds signIns) {
    public static final ApplicationRegistry BLANK = new ApplicationRegistry(0, List.of(), List.of());

    public ApplicationRegistry {
        applications = List.copyOf(applications);
        issuers = List.copyOf(issuers);
    }

    /** Without renewed or revoked sign-in tokens. */
    public ApplicationRegistry(long revision, List<RegisteredApplication> applications, List<JwtIssuer> issuers) {
        this(revision, applications, issuers, SignInEnds.NONE);
    }

    public Optional<JwtIssuer> issuer(String name) {
        return issuers.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    public Optional<RegisteredApplication> find(String name) {
        return applications.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    public ApplicationRegistry after(ApplicationEvent event) {
        return switch (event) {
            case ApplicationEvent.Stored(RegisteredApplication application) -> next(with(application));
            case ApplicationEvent.Deleted(String name) ->
                next(applications.stream().filter(it -> !it.name().equals(name)).toList());
            case ApplicationEvent.IssuersStored(List<JwtIssuer> stored) ->
                new ApplicationRegistry(revision + 1, applications, stored, signIns);
            case ApplicationEvent.SignInsStored(long application, List<SignInEnds.Entry> entries, long atMillis) ->
                new ApplicationRegistry(
                        revision + 1,
                        applications,
                        issuers,
                        signIns.at(atMillis).with(application, entries));
            case ApplicationEvent.Renewed _ -> this;
        };
    }

    public ApplicationRegistry afterAll(List<ApplicationEvent> events) {
        ApplicationRegistry registry = this;
        for (ApplicationEvent event : events) {
            registry = registry.after(event);
        }
        return registry;
    }

    private List<RegisteredApplication> with(RegisteredApplication application) {
        List<RegisteredApplication> all = new ArrayList<>(applications);
        find(application.name())
                .ifPresentOrElse(former -> all.set(all.indexOf(former), application), () -> all.add(application));
        return all;
    }

    private ApplicationRegistry next(List<RegisteredApplication> changed) {
        return new ApplicationRegistry(revision + 1, changed, issuers, signIns);
    }
}
