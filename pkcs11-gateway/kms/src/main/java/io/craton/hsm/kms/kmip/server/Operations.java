package io.craton.hsm.kms.kmip.server;

import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.kmip.KmipCall;
import io.craton.hsm.kms.kmip.ttlv.ResultReason;
import io.craton.hsm.kms.kmip.ttlv.Ttlv;
import io.craton.hsm.kms.kmip.ttlv.Version;
import io.craton.hsm.kms.kmip.ttlv.value.Operation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The operations that the server offers. */
final class Operations {
    /** Takes a RequestPayload and returns the items of the ResponsePayload, or throws a KmipError or a Refusal. */
    interface Handler {
        List<Ttlv> handle(KmipCall call, Ttlv payload);
    }

    private final Map<Operation, Handler> table = new EnumMap<>(Operation.class);

    Operations(KmsNode node) {
        // The server itself.
        ServerOperations server = new ServerOperations(node, table.keySet());
        table.put(Operation.DISCOVER_VERSIONS, (_, payload) -> ServerOperations.discoverVersions(payload));
        table.put(Operation.QUERY, (_, payload) -> server.query(payload));
        table.put(Operation.INTEROP, (_, payload) -> ServerOperations.interop(payload));
        table.put(Operation.LOG, server::log);
        table.put(Operation.PING, (_, _) -> List.of());

        // Objects and their attributes.

        // Cryptography.
    }

    Handler handler(Ttlv operation, Version version) {
        return table.entrySet().stream()
                .filter(it -> operation.is(it.getKey()) && version.knows(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() -> ResultReason.OPERATION_NOT_SUPPORTED.because(
                        "The operation " + operation.valueName() + " is not supported in KMIP " + version + "."));
    }
}
