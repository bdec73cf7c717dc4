package io.craton.hsm.core.application;

import java.util.List;

/** A change of the {@link ApplicationRegistry}. */
public sealed interface ApplicationEvent {
    /** Adds an application, or replaces the one with this name. */
    record Stored(RegisteredApplication application) implements ApplicationEvent {}

    record Deleted(String name) implements ApplicationEvent {}

    /** Replaces all JWT issuers. */
    record IssuersStored(List<JwtIssuer> issuers) implements ApplicationEvent {
        public IssuersStored {
            issuers = List.copyOf(issuers);
        }
    }

    /** Replaces the entries of one application, and drops those of all that are not needed at {@code atMillis}. */
    record SignInsStored(long application, List<SignInEnds.Entry> entries, long atMillis) implements ApplicationEvent {
        public SignInsStored {
            entries = List.copyOf(entries);
        }
    }

    /** Changes nothing. It forces a snapshot, or makes concurrent changes be decided again. */
    record Renewed() implements ApplicationEvent {}
}
