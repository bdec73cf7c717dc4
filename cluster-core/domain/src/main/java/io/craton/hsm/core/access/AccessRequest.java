package io.craton.hsm.core.access;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;

/**
 * Asks approvers to let an application use one version of a key for a while.
 *
 * @param key the secret or private key. A slot never reuses a handle, so no other key can take its place.
 * @param keyName for approvers, such as {@code key "release" in token "signing"}
 */
public record AccessRequest(
        String application, SlotId slot, ObjectHandle key, String keyName, AccessTerms terms, Origin origin) {
    /**
     * Who has asked. A part is empty if it is not known.
     *
     * @param operator as {@code provider:name}; empty if the application has asked
     * @param source the address or the local user
     */
    public record Origin(String operator, String interfaceName, String credential, String source) {
        public Origin {
            credential = Printable.shortened(PastedSecrets.masked(credential));
            source = Printable.shortened(source);
        }
    }

    public AccessRequest {
        keyName = PastedSecrets.masked(keyName);
    }

    /** Whether both are for the same application and key. */
    public boolean hasSameSubject(AccessRequest other) {
        return application.equals(other.application) && slot.equals(other.slot) && key.equals(other.key);
    }

    public AccessRequest with(AccessTerms other) {
        return new AccessRequest(application, slot, key, keyName, other, origin);
    }
}
