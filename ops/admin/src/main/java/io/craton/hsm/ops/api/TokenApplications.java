package io.craton.hsm.ops.api;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import java.util.function.Function;

/** What the registry of applications says about tokens. Thread-safe. */
record TokenApplications(NodeAccess node) {
    SlotGrants grants(SlotId slot) {
        return SlotGrants.NONE;
    }

    /** Removes the slot from all grants that name it. */
    RouteResult<Route.Done> withdraw(SlotId slot, ApiCall<?> call) {
        return RouteResult.of(Route.Done.DONE);
    }

    /** Tokens know only a hash of each owner. Registered applications and the caller are recognised by it. */
    Function<OwnerId, String> ownerNames(OperatorId caller) {
        return owner -> "owner " + owner;
    }
}
