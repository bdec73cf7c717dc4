package io.craton.hsm.core.azure;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.mechanism.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Why a token refuses a request of the Key Vault API. The adapter has the words. */
public sealed interface ItemRefusal extends Reason.WithFault {
    @Override
    default Fault fault() {
        return Fault.ACTION_PROHIBITED;
    }

    /** The reasons that need no details. */
    enum Plain implements ItemRefusal {
        DISABLED_ELSEWHERE,
        TIME_OUT_OF_RANGE,
        NO_KEY_FOR_IMPORTS,
        /** Another request has changed the certificate since this one has read it. */
        CERTIFICATE_CHANGED
    }

    /** The type is as {@link KeySpec#describe} has it. */
    record UnknownType(String type) implements ItemRefusal {
        @Override
        public String name() {
            return "UNKNOWN_KEY_TYPE";
        }
    }

    /** Gives the type of the key that has the name, as {@link KeySpec#describe} has it. */
    record OtherType(String present) implements ItemRefusal {
        @Override
        public String name() {
            return "OTHER_KEY_TYPE";
        }
    }

    /** Lists what the attributes of the key permit. */
    record OtherOperations(List<Operation> possible) implements ItemRefusal {
        /** Empty if the usages include all wanted operations. */
        public static Optional<ItemRefusal> of(Set<Operation> usages, List<Operation> wanted) {
            return usages.containsAll(wanted)
                    ? Optional.empty()
                    : Optional.of(new OtherOperations(usages.stream().sorted().toList()));
        }

        @Override
        public String name() {
            return "OTHER_OPERATIONS";
        }
    }
}
