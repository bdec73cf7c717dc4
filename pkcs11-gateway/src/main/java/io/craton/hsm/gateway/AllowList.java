package io.craton.hsm.gateway;

import io.craton.hsm.actors.Peer;
import io.craton.hsm.gateway.request.SlotSet;
import java.util.List;
import java.util.Optional;

/**
 * Decides who may use a gateway. Remote applications must be listed. Any local process that can open the socket sees
 * every slot, unless an entry names users or groups; then only those are admitted. The first matching entry applies.
 */
public record AllowList(List<Application> applications) {
    public static final AllowList EMPTY = new AllowList(List.of());

    /** An admitted peer and the slots that it may see. */
    record Admission(Peer peer, SlotSet slots) {}

    public AllowList {
        applications = List.copyOf(applications);
    }

    /** Whether this list decides which local processes are admitted. Otherwise the mode of the socket does. */
    boolean namesLocalUsers() {
        return applications.stream().anyMatch(Application::isLocal);
    }

    Optional<Admission> admit(LocalUser user) {
        if (!namesLocalUsers()) {
            return Optional.of(new Admission(new Peer.LocalUser(user.uid()), SlotSet.ALL));
        }
        return applications.stream()
                .filter(application -> application.matches(user))
                .findFirst()
                .map(application -> new Admission(
                        new Peer.Named(application.name(), "user " + Integer.toUnsignedString(user.uid())),
                        application.slots()));
    }

    /**
     * @param name the common name of a verified certificate
     * @param address the client's address
     */
    Optional<Admission> admit(String name, String address) {
        return entry(name)
                .or(() -> entry(Application.ANY))
                .map(application -> new Admission(new Peer.Named(name, address), application.slots()));
    }

    private Optional<Application> entry(String name) {
        return applications.stream()
                .filter(application -> application.name().equals(name))
                .findFirst();
    }
}
