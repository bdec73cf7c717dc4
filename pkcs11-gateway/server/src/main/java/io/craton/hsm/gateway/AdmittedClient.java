package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.auth.application.Quota;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.hsm.Principal;

/** The admission of one connection, which follows the changes of the {@link AllowList}. Not thread-safe. */
final class AdmittedClient {
    private final ClientIdentity identity;
    private final Quota quota;
    private AllowList list;
    private Admission admission;
    private Principal.Application principal;

    /** @param list the list that has decided {@code admission} */
    AdmittedClient(ClientIdentity identity, Quota quota, AllowList list, Admission admission) {
        this.identity = identity;
        this.quota = quota;
        this.list = list;
        this.admission = admission;
        this.principal = principalOf(admission);
    }

    ClientIdentity identity() {
        return identity;
    }

    Quota quota() {
        return quota;
    }

    Admission admission() {
        return admission;
    }

    /** The application with its present grants. */
    Principal.Application principal() {
        return principal;
    }

    private Principal.Application principalOf(Admission admitted) {
        return new Principal.Application(
                admitted.peer().caller(),
                admitted.application().policy(),
                new Authentication(ApplicationInterface.PKCS11.text(), identity.credential(), ""));
    }

    /** Whether {@code current} admits the client as the same application. Cheap unless the list has changed. */
    boolean isStillAdmitted(AllowList current) {
        if (current == list) {
            return true;
        }
        if (!(current.admit(identity, ApplicationInterface.PKCS11) instanceof Admission next
                && next.continues(admission.peer()))) {
            return false;
        }
        list = current;
        if (!next.equals(admission)) {
            admission = next;
            principal = principalOf(next);
            quota.limitTo(next.application().limits());
        }
        return true;
    }
}
