package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.SerializerInParts;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot of a very large token is replicated in parts, and the next process recovers the token from it. Uses 100
 * 000 objects with {@code -Dcraton.long=true}.
 */
@Tag("full")
class LargeTokenTest {
    private static final Logger LOG = LoggerFactory.getLogger(LargeTokenTest.class);
    private static final int OBJECTS = Boolean.getBoolean("craton.long") ? 100_000 : 5_000;

    /** The size of the sealed attributes of a 2048-bit RSA private key. */
    private static final int ATTRIBUTES_BYTES = 400;

    private static final int MATERIAL_BYTES = 1_280;

    private static final SlotId SLOT = new SlotId(3);
    private static final String ID = PersistenceIds.resident(new GroupId(1), "token-3");
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    private ActorSystem system;

    @BeforeEach
    void start() {
        Config config = ConfigFactory.parseString("""
                pekko.loglevel = WARNING
                pekko.stdout-loglevel = OFF
                craton.raft.embedded = on
                craton.raft.directory = "%s"
                """.formatted(directory)).withFallback(ConfigFactory.load());
        system = ActorSystem.create(
                "large",
                ActorSystemSetup.create(
                        BootstrapSetup.create(config), new SealingSetup(ClusterKey.of(new byte[ClusterKey.BYTES]))));
    }

    @AfterEach
    void stop() {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Test
    void isReadFromItsSnapshotByTheNextProcess() {
        TokenState token = token();
        long begun = System.nanoTime();
        assertThat(ask(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(ID, 7, 0), token)))
                .isInstanceOf(SaveSnapshotSuccess.class);
        long savedMillis = millisSince(begun);
        long bytes = bytes(token);

        stop();
        start();
        begun = System.nanoTime();
        Object answer = ask(new SnapshotProtocol.LoadSnapshot(ID, SnapshotSelectionCriteria.latest(), Long.MAX_VALUE));
        LOG.info(
                "{} objects: a snapshot of {} MB, saved in {} ms, read in {} ms",
                OBJECTS,
                bytes / 1_000_000,
                savedMillis,
                millisSince(begun));
        assertThat(answer)
                .isInstanceOfSatisfying(
                        SnapshotProtocol.LoadSnapshotResult.class,
                        found -> assertThat(found.snapshot().get().snapshot()).isEqualTo(token));
    }

    private static TokenState token() {
        TokenEvent.Cause cause =
                new TokenEvent.Cause(new RequestId(new ApplicationId(numbered(1, ApplicationId.BYTES)), 1), 1);
        TokenState token = TokenState.blank(SLOT);
        for (int i = 1; i <= OBJECTS; i++) {
            StoredObject object = new StoredObject(
                    ObjectHandle.ofToken(i),
                    numbered(i, 16),
                    true,
                    numbered(i, ATTRIBUTES_BYTES),
                    Optional.of(new SealedMaterial(numbered(i, MATERIAL_BYTES))));
            token = TokenMachine.evolve(
                    token,
                    new TokenEvent.ObjectsCreated(
                            cause, List.of(object), new UserAndTime(new KeyUser("web", false), 0)));
        }
        return token;
    }

    private static Octets numbered(int number, int bytes) {
        return Octets.wrap(ByteBuffer.allocate(bytes).putInt(number).array());
    }

    private long bytes(TokenState token) {
        SerializerInParts serializer =
                (SerializerInParts) SerializationExtension.get(system).findSerializerFor(token);
        return serializer.toParts(token, new UUID(0, 0)).stream()
                .mapToLong(part -> part.get().length)
                .sum();
    }

    private Object ask(Object question) {
        return Patterns.ask(
                        Persistence.get(system).snapshotStoreFor("craton.raft.snapshot-store", ConfigFactory.empty()),
                        question,
                        PATIENCE)
                .toCompletableFuture()
                .join();
    }

    private static long millisSince(long begun) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    }
}
