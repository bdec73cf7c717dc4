package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;

/** A limit on the selected part must count something. Otherwise its author would wrongly rely on it. */
public record UsefulLimit(LimitedOperation operation) implements Precondition {
    /** The key cannot do this operation, although the other half of its pair may. */
    public record Useless(LimitedOperation operation, boolean isOtherHalf) implements Reason.WithFault {
        @Override
        public String name() {
            return "USELESS_LIMIT";
        }

        @Override
        public Fault fault() {
            return Fault.ARGUMENTS_BAD;
        }

        public String text() {
            return isOtherHalf
                    ? "The other key of the pair is used to " + operation.label() + ". Select it by its handle."
                    : "The key cannot " + operation.label() + ", so this limit would have no effect.";
        }
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return key.selectedVersion().parts().stream()
                .filter(part -> part.handle().equals(key.selected()))
                .findFirst()
                .flatMap(part -> flaw(
                        part.attributes(),
                        part.limits().map(LimitStatus::limits).orElse(KeyLimits.NONE)));
    }

    /** Judges this limit for a part that already has the present ones. */
    public Optional<Useless> flaw(Attributes part, KeyLimits present) {
        ObjectClass objectClass = part.objectClass().orElse(null);
        if (!operation.isGroup() && objectClass != ObjectClass.SECRET_KEY && objectClass != operation.halfOfPair()) {
            return Optional.of(new Useless(operation, true));
        }
        boolean computesHmacs = (operation == LimitedOperation.SIGN || operation == LimitedOperation.VERIFY)
                && part.flag(AttributeType.DECRYPT)
                && part.keyType().filter(KeyType::hasHmacKey).isPresent();
        // A limit that an application has set must stay changeable, or a restore would block it for ever.
        return operation.isPermittedBy(part) || computesHmacs || present.restrict(operation)
                ? Optional.empty()
                : Optional.of(new Useless(operation, false));
    }
}
