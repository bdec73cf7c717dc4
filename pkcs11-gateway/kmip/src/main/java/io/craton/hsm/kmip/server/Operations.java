package io.craton.hsm.kmip.server;

import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.crypto.CipherOperations;
import io.craton.hsm.kmip.crypto.DeriveKey;
import io.craton.hsm.kmip.crypto.KeylessOperations;
import io.craton.hsm.kmip.crypto.SignatureOperations;
import io.craton.hsm.kmip.crypto.Validate;
import io.craton.hsm.kmip.management.AttributeOperations;
import io.craton.hsm.kmip.management.CreateOperations;
import io.craton.hsm.kmip.management.ImportExportOperations;
import io.craton.hsm.kmip.management.LifecycleOperations;
import io.craton.hsm.kmip.management.Locate;
import io.craton.hsm.kmip.management.RecentObjectCache;
import io.craton.hsm.kmip.management.Templates;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsNode;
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
    private final RecentObjectCache recent = new RecentObjectCache();

    Operations(KmsNode node) {
        // The server itself.
        ServerOperations server = new ServerOperations(node, table.keySet());
        table.put(Operation.DISCOVER_VERSIONS, (_, payload) -> ServerOperations.discoverVersions(payload));
        table.put(Operation.QUERY, (call, payload) -> server.query(call.version(), payload));
        table.put(Operation.INTEROP, (_, payload) -> ServerOperations.interop(payload));
        table.put(Operation.LOG, server::log);
        table.put(Operation.PING, (_, _) -> List.of());

        // Objects and their attributes.
        table.put(Operation.CREATE, CreateOperations::create);
        table.put(Operation.CREATE_KEY_PAIR, CreateOperations::createKeyPair);
        table.put(Operation.REKEY, CreateOperations::rekey);
        table.put(Operation.REKEY_KEY_PAIR, CreateOperations::rekeyPair);
        table.put(Operation.REGISTER, ImportExportOperations::register);
        table.put(Operation.IMPORT, ImportExportOperations::importObject);
        table.put(Operation.GET, ImportExportOperations::get);
        table.put(Operation.EXPORT, ImportExportOperations::export);
        table.put(Operation.LOCATE, (call, payload) -> Locate.locate(call, payload, recent));
        table.put(Operation.GET_ATTRIBUTES, (call, payload) -> AttributeOperations.get(call, payload, recent));
        table.put(Operation.GET_ATTRIBUTE_LIST, (call, payload) -> AttributeOperations.list(call, payload, recent));
        table.put(Operation.ADD_ATTRIBUTE, AttributeOperations::add);
        table.put(Operation.MODIFY_ATTRIBUTE, AttributeOperations::modify);
        table.put(Operation.SET_ATTRIBUTE, AttributeOperations::set);
        table.put(Operation.ADJUST_ATTRIBUTE, AttributeOperations::adjust);
        table.put(Operation.DELETE_ATTRIBUTE, AttributeOperations::delete);
        table.put(Operation.ACTIVATE, LifecycleOperations::activate);
        table.put(Operation.REVOKE, LifecycleOperations::revoke);
        table.put(Operation.DESTROY, (call, payload) -> LifecycleOperations.destroy(call, payload, recent));
        table.put(Operation.ARCHIVE, LifecycleOperations::archive);
        table.put(Operation.RECOVER, LifecycleOperations::recover);
        table.put(Operation.CHECK, LifecycleOperations::check);
        table.put(Operation.OBTAIN_LEASE, LifecycleOperations::obtainLease);
        table.put(Operation.GET_USAGE_ALLOCATION, LifecycleOperations::getUsageAllocation);

        // Cryptography.
        OperationStreams streams = new OperationStreams(System::nanoTime);
        CipherOperations ciphers = new CipherOperations(streams);
        SignatureOperations signatures = new SignatureOperations(streams);
        table.put(Operation.ENCRYPT, ciphers::encrypt);
        table.put(Operation.DECRYPT, ciphers::decrypt);
        table.put(Operation.SIGN, signatures::sign);
        table.put(Operation.SIGNATURE_VERIFY, signatures::verify);
        table.put(Operation.MAC, signatures::mac);
        table.put(Operation.MAC_VERIFY, signatures::verifyMac);
        table.put(Operation.HASH, (call, payload) -> KeylessOperations.hash(call, payload, streams));
        table.put(Operation.RNG_RETRIEVE, KeylessOperations::random);
        table.put(Operation.RNG_SEED, (_, payload) -> KeylessOperations.seed(payload));
        table.put(Operation.DERIVE_KEY, DeriveKey::derive);
        table.put(Operation.VALIDATE, Validate::validate);
    }

    Handler handler(Ttlv operation, ProtocolVersion version) {
        return table.entrySet().stream()
                .filter(it -> operation.is(it.getKey()) && version.knows(it.getKey()))
                .map(it -> explaining(it.getValue()))
                .findFirst()
                .orElseThrow(() -> ResultReason.OPERATION_NOT_SUPPORTED.because(
                        "The operation " + operation.valueName() + " is not supported in KMIP " + version + "."));
    }

    private Handler explaining(Handler handler) {
        return (call, payload) -> {
            try {
                return handler.handle(call, Templates.expanded(call, payload));
            } catch (KmipError error) {
                throw recent.explained(call, payload, error);
            }
        };
    }
}
