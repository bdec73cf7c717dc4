package io.craton.hsm.ops.cluster.kms;

import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.TestCluster;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;

/** The real KMIP clients. Beside those of {@link KmsClientsIT}, PyKMIP's long check would hardly get a processor. */
@Tag("own-cluster")
@Tag("full")
class KmipClientsIT extends ClientsBehindHaproxy {
    @Override
    Stream<DynamicTest> programs(TestCluster cluster, KmsGuides guides) {
        KmipGuides kmip = new KmipGuides(cluster, guides);
        return Stream.of(
                follows("PyKMIP", kmip::pyKmip),
                follows("MongoDB with KMIP", () -> kmip.mongoDb(false)),
                follows("MongoDB with delegated KMIP", () -> kmip.mongoDb(true)));
    }
}
