package io.craton.hsm.kms.contract;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.ops.dev.DevFixture;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** The contract of KMIP, with the real listener, registry and journal of development mode. */
@Tag("own-node")
class DevKmipContractIT extends KmipContractTest {
    private static final CompletableFuture<Boolean> STOP = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> STOPPED = new CompletableFuture<>();

    private static final KmsFixture FIXTURE = DevFixture.start(STOP, STOPPED);

    @Override
    KmsFixture fixture() {
        return FIXTURE;
    }

    @AfterAll
    static void stop() {
        STOP.complete(true);
        STOPPED.join();
    }
}
