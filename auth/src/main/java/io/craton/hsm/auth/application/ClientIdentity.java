package io.craton.hsm.auth.application;

import io.craton.hsm.core.id.SlotSet;

/** What a connection proves about its process. The {@link AllowList} decides which application that is. */
public sealed interface ClientIdentity {
    /** @param isOwnUser whether the process could open the socket with mode 0660 */
    record Local(LocalUser user, boolean isOwnUser) implements ClientIdentity {}

    /**
     * The holder of a verified certificate.
     *
     * @param issued the slots that the certificate names
     */
    record Remote(String subject, String commonName, SlotSet issued, String address) implements ClientIdentity {}

    /** The holder of a self-signed certificate. Its subject proves nothing. */
    record Enrolled(String fingerprint, String address) implements ClientIdentity {}
}
