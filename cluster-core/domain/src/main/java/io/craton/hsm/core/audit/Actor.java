package io.craton.hsm.core.audit;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;

/** The initiator of an audited operation. */
public sealed interface Actor {
    /** A process that uses the module. */
    record Application(ApplicationId id, Caller caller, Authentication authentication) implements Actor {
        public Application(ApplicationId id, Caller caller) {
            this(id, caller, Authentication.UNKNOWN);
        }
    }

    /**
     * A user of the administration API, the console or JMX.
     *
     * @param operator as {@code provider:name}; empty if the user is not authenticated
     * @param source the address
     */
    record Person(String operator, String source, Authentication authentication) implements Actor {
        public Person(String operator, String source) {
            this(operator, source, Authentication.UNKNOWN);
        }
    }

    /** The node itself. */
    enum Itself implements Actor {
        NODE
    }
}
