package io.craton.hsm.kms.kmip.server;

import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.kmip.KmipCall;
import io.craton.hsm.kms.kmip.ttlv.Ttlv;
import io.craton.hsm.kms.kmip.ttlv.value.Operation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations that the server offers. */
final class Operations {
    /** Takes a RequestPayload and returns the items of the ResponsePayload, or throws a KmipError or a Refusal. */
    interface Handler {
        List<Ttlv> handle(KmipCall call, Ttlv payload);
    }

    private final Map<Operation, Handler> table = new EnumMap<>(Operation.class);

    Operations(KmsNode node) {
        // The server itself.
        table.put(Operation.PING, (_, _) -> List.of());

        // Objects and their attributes.

        // Cryptography.
    }

    Optional<Handler> handler(Operation operation) {
        return Optional.ofNullable(table.get(operation));
    }
}
