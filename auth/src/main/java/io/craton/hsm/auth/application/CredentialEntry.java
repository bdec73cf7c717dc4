package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A current or former credential of an application, and its precedence over others that the same client matches. Both
 * the admission of clients and the approvals of a change follow from it.
 *
 * @param isBlocked whether the application no longer has the credential
 * @param position in the order in which credentials are tried
 */
record CredentialEntry(Credential credential, RegisteredApplication application, boolean isBlocked, int position) {
    /** A subject comes before a common name, a user before a group, and otherwise the older application first. */
    static List<CredentialEntry> allOf(ApplicationRegistry registry) {
        List<CredentialEntry> all = new ArrayList<>();
        for (RegisteredApplication application : registry.applications()) {
            application.credentials().forEach(it -> all.add(new CredentialEntry(it, application, false, 0)));
            application.blocked().forEach(it -> all.add(new CredentialEntry(it, application, true, 0)));
        }
        all.sort(Comparator.comparing(
                it -> it.credential instanceof Credential.CommonName || it.credential instanceof Credential.UnixGroup));
        for (int i = 0; i < all.size(); i++) {
            CredentialEntry it = all.get(i);
            all.set(i, new CredentialEntry(it.credential, it.application, it.isBlocked, i));
        }
        return all;
    }

    /**
     * Whether a client that matches both entries cannot use the other. A blocked credential keeps its precedence, so
     * that stopping a client does not hand it to another application. JWTs have no order: each credential bars all
     * others, except that a removed pattern can be split into narrower ones.
     */
    boolean bars(CredentialEntry other) {
        if (isOf(other.application)) {
            return false;
        }
        if (credential instanceof Credential.Jwt own && other.credential instanceof Credential.Jwt theirs) {
            return !isBlocked || application.revoked() || !CredentialOverlap.isNarrower(theirs, own);
        }
        return position < other.position;
    }

    boolean isOf(RegisteredApplication other) {
        return application.name().equals(other.name());
    }

    /** Why a blocked entry refuses its clients, for the log. */
    String whyBlocked() {
        return application.revoked()
                ? "the application " + application.name() + " is revoked"
                : "its credential was removed from the application " + application.name();
    }
}
