package io.craton.hsm.kmip.server;

import io.craton.hsm.core.Printable;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.InteropFunction;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.QueryFunction;
import io.craton.hsm.kmip.ttlv.value.RngAlgorithm;
import io.craton.hsm.kms.KmsNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operations that concern the server and no object. Thread-safe. */
final class ServerOperations {
    private static final Logger LOG = LoggerFactory.getLogger(ServerOperations.class);
    private static final String PRODUCT = "Craton HSM";

    /** For all applications together, so that they cannot fill the disk. */
    static final int MAX_LOG_LINES_PER_MINUTE = 60;

    private final KmsNode node;
    private final Set<Operation> offered;
    private long minuteStartNanos = System.nanoTime();
    private int logLines;

    ServerOperations(KmsNode node, Set<Operation> offered) {
        this.node = node;
        this.offered = offered;
    }

    static List<Ttlv> discoverVersions(Ttlv payload) {
        List<Ttlv> asked = payload.all(Tag.PROTOCOL_VERSION);
        return List.of(ProtocolVersion.values()).reversed().stream()
                .map(ProtocolVersion::item)
                .filter(it -> asked.isEmpty() || asked.contains(it))
                .toList();
    }

    /** The other functions ask for lists that are empty here. The standard fixes the order of the answers. */
    List<Ttlv> query(ProtocolVersion version, Ttlv payload) {
        List<Ttlv> asked = payload.all(Tag.QUERY_FUNCTION);
        List<Ttlv> result = new ArrayList<>();
        if (asked.contains(QueryFunction.QUERY_OPERATIONS.item())) {
            offered.forEach(it -> result.add(it.item()));
        }
        if (asked.contains(QueryFunction.QUERY_OBJECTS.item())) {
            Stream.of(ObjectType.values()).filter(version::knows).forEach(it -> result.add(it.item()));
        }
        if (asked.contains(QueryFunction.QUERY_SERVER_INFORMATION.item())) {
            result.add(Tag.VENDOR_IDENTIFICATION.of(PRODUCT));
            result.add(Tag.SERVER_INFORMATION.of(
                    Tag.SERVER_NAME.of(node.name()),
                    Tag.SERVER_VERSION.of(node.version()),
                    Tag.PRODUCT_NAME.of(PRODUCT),
                    Tag.CLUSTER_INFO.of(node.cluster())));
        }
        if (asked.contains(QueryFunction.QUERY_RNGS.item())) {
            result.add(Tag.RNG_PARAMETERS.of(RngAlgorithm.DRBG.item()));
        }
        if (asked.contains(QueryFunction.QUERY_CAPABILITIES.item())) {
            result.add(Tag.CAPABILITY_INFORMATION.of(
                    Tag.STREAMING_CAPABILITY.of(true),
                    Tag.ASYNCHRONOUS_CAPABILITY.of(false),
                    Tag.ATTESTATION_CAPABILITY.of(false),
                    Tag.BATCH_UNDO_CAPABILITY.of(false),
                    Tag.BATCH_CONTINUE_CAPABILITY.of(true)));
        }
        return result;
    }

    /** Test suites mark the beginning and the end of a case with this. */
    static List<Ttlv> interop(Ttlv payload) {
        if (payload.get(Tag.INTEROP_FUNCTION).is(InteropFunction.RESET)) {
            throw ResultReason.PERMISSION_DENIED.because("A client cannot reset the server.");
        }
        return List.of();
    }

    List<Ttlv> log(KmipCall call, Ttlv payload) {
        String message =
                Printable.of(Printable.shortened(payload.get(Tag.LOG_MESSAGE).text()));
        countLogLine();
        LOG.info(
                "the application {} reports over KMIP: {}",
                call.application().peer().name(),
                message);
        return List.of();
    }

    private synchronized void countLogLine() {
        if (System.nanoTime() - minuteStartNanos > TimeUnit.MINUTES.toNanos(1)) {
            minuteStartNanos = System.nanoTime();
            logLines = 0;
        }
        if (logLines == MAX_LOG_LINES_PER_MINUTE) {
            throw ResultReason.SERVER_LIMIT_EXCEEDED.because(
                    "The node logs at most " + MAX_LOG_LINES_PER_MINUTE + " messages a minute.");
        }
        logLines++;
    }
}
