package io.craton.hsm.core.hsm;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * On whose behalf a {@link Call} is made. The principal decides what the call may do, and the name under which it is
 * counted and audited. There is no default. Immutable.
 */
public sealed interface Principal {
    /** The node itself, for scheduled work. */
    Principal NODE = Node.ITSELF;

    /** The name in the statistics of keys. */
    Caller caller();

    AccessPolicy policy();

    /** An application whose address is not known. */
    static Application application(String name, AccessPolicy policy) {
        return new Application(Caller.application(name, ""), policy);
    }

    /** An operator outside a request of the administration API. */
    static Operator operator(String name) {
        return new Operator(Caller.operator(name), new Actor.Person(name, ""), "");
    }

    /**
     * A registered application.
     *
     * @param policy its grants and rate limits at the start of the call
     */
    record Application(Caller caller, AccessPolicy policy, Authentication authentication) implements Principal {
        /** For the steps of a request, whose record has the interface and the credential. */
        public Application(Caller caller, AccessPolicy policy) {
            this(caller, policy, Authentication.UNKNOWN);
        }

        public Application {
            if (caller.kind() != Caller.Kind.APPLICATION) {
                throw new IllegalArgumentException("the caller is not an application");
            }
        }
    }

    /**
     * An operator whose role permits a request of the administration API. The role takes the place of grants. The token
     * still asks for its PINs.
     *
     * @param person the actor in the audit log
     * @param request the ID of the API request that the call is a step of
     * @param keyUse present if that request has the approvals for using a key that demands them
     */
    record Operator(Caller caller, Actor.Person person, String request, Optional<Approval> keyUse)
            implements Principal {
        public Operator(Caller caller, Actor.Person person, String request) {
            this(caller, person, request, Optional.empty());
        }

        @Override
        public AccessPolicy policy() {
            return AccessPolicy.OPERATOR;
        }
    }

    /** A node rotates and deletes keys on their schedule. It can neither use nor export them. */
    enum Node implements Principal {
        ITSELF;

        private static final AccessPolicy POLICY = new AccessPolicy(
                List.of(
                        new Grant(SlotSet.ALL, List.of(), Set.of(Right.CREATE, Right.DESTROY, Right.LIFECYCLE)),
                        Grant.ofAllOwners(Right.CREATE, Right.DESTROY, Right.LIFECYCLE)),
                Rates.UNLIMITED);

        @Override
        public Caller caller() {
            return Caller.NODE;
        }

        @Override
        public AccessPolicy policy() {
            return POLICY;
        }
    }
}
