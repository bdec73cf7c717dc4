package io.craton.hsm.core.application;

import io.craton.hsm.core.Octets;
import java.util.List;

/** A change of the {@link ApplicationRegistry}. */
public sealed interface ApplicationEvent {
    /** The first event: the entries of one node's configuration file. */
    record Imported(List<RegisteredApplication> applications, Octets fileDigest) implements ApplicationEvent {
        public Imported {
            applications = List.copyOf(applications);
        }
    }

    /** Adds an application, or replaces the one with this name. */
    record Stored(RegisteredApplication application) implements ApplicationEvent {}

    record Deleted(String name) implements ApplicationEvent {}

    /** Replaces all JWT issuers. */
    record IssuersStored(List<JwtIssuer> issuers) implements ApplicationEvent {
        public IssuersStored {
            issuers = List.copyOf(issuers);
        }
    }

    /** Changes nothing. It forces a snapshot when the cluster key is replaced. */
    record Renewed() implements ApplicationEvent {}
}
