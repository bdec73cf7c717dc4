package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.crypto.custody.SoftwareCustodian;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.ops.backup.TokenBackupKey;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a large token from another cluster while nodes are killed. */
@Tag("long")
@Tag("own-cluster")
@Timeout(900)
class TokenRestoreIT {
    private static final int KEYS = 20_000;
    private static final String PIN = "pin of the restored token";

    /** The fourth slot is in the same group as the demo token. */
    private static final int SLOT = 3;

    /** A restore has one entry for every 128 objects. */
    private static final int ENTRIES_BEFORE_KILL = 20;

    @TempDir
    private Path directory;

    @Test
    void restoresAllObjectsOrNoneWhenANodeDies() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), PIN);
        String restore = "token restore " + backup() + " --slot " + SLOT + " --share-file "
                + directory.resolve("share-1") + " --share-file " + directory.resolve("share-2") + " --so-pin-file "
                + secret + " --pin-file " + secret;
        try (TestCluster cluster = TestCluster.up(3)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);

            cluster.lead("n2");
            interrupted(cluster, admin, restore + " --endpoint " + ApiClient.url(cluster.home(), "n1"), "n1");
            JsonNode token = token(admin);
            assertThat(token.path("objects").asInt())
                    .isEqualTo(token.path("initialized").asBoolean() ? KEYS : 0);
            System.out.println("initialised after the loss of the requested node: " + token.path("initialized"));
            if (token.path("initialized").asBoolean()) {
                admin.doneApproved(cluster, "token delete --yes --slot " + SLOT);
                admin.doneApproved(cluster, "token purge --yes --slot " + SLOT);
            }

            cluster.craton("start", "n1");
            cluster.lead("n2");
            long start = System.nanoTime();
            AdminProgram.Ended ended =
                    interrupted(cluster, admin, restore + " --endpoint " + ApiClient.url(cluster.home(), "n3"), "n2");
            System.out.println("restore with the loss of the leader: " + (System.nanoTime() - start) / 1_000_000
                    + " ms, " + ended);
            if (!token(admin).path("initialized").asBoolean()) {
                admin.doneWhenAvailable(restore);
            }

            assertThat(token(admin).path("objects").asInt()).isEqualTo(KEYS);
            assertThat(admin.done("key list --slot " + SLOT + " --pin-file " + secret + " --search key-" + KEYS))
                    .contains("key-" + KEYS);
        }
    }

    private static AdminProgram.Ended interrupted(
            TestCluster cluster, AdminProgram admin, String command, String victim) {
        long pid = cluster.pid(victim);
        try (ApiClient api = ApiClient.demo(cluster.home(), "n2")) {
            long before = committed(api);
            CompletableFuture<AdminProgram.Ended> running =
                    CompletableFuture.supplyAsync(() -> admin.run(command), Thread.ofVirtual()::start);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    .until(() -> running.isDone() || committed(api) > before + ENTRIES_BEFORE_KILL);
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            AdminProgram.Ended ended = running.join();
            assertThat(ended.exitCode()).as(ended.err()).isIn(ExitCode.OK, ExitCode.UNAVAILABLE);
            return ended;
        }
    }

    private static long committed(ApiClient api) {
        return api.get("/api/v1/cluster")
                .at("/groups")
                .valueStream()
                .filter(group -> group.path("name").asText().equals("g1"))
                .mapToLong(group -> group.path("committedIndex").asLong())
                .sum();
    }

    private static JsonNode token(AdminProgram admin) {
        admin.doneWhenAvailable("token show --slot " + SLOT);
        return admin.json("token show --slot " + SLOT).path("token");
    }

    /** Writes the backup of a token that exists only in this process. */
    private Path backup() throws IOException {
        InMemoryNode.Internals node = InMemoryNode.blank().internals();
        SlotId slot = new SlotId(0);
        Cause cause = new Cause(new RequestId(new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES])), 1), 0);

        List<StoredObject> keys = IntStream.rangeClosed(1, KEYS)
                .mapToObj(number -> key(node.key(), slot, number))
                .toList();
        TokenState token = TokenState.blank(slot);
        for (TokenEvent event : List.of(
                new TokenEvent.TokenInitialized(
                        cause, "large", "0123456789abcdef", new WrappedSecret(Octets.EMPTY, 1, Octets.EMPTY)),
                new TokenEvent.ObjectsCreated(
                        Optional.of(cause), keys, new UserAndTime(new KeyUser("web", false), 0)))) {
            token = TokenMachine.evolve(token, event);
        }
        Path file = directory.resolve("large.token");
        try (TokenBackupKey key = TokenBackupKey.withShares(node.crypto(), 2, 2);
                DataKey dataKey = DataKey.generate(node.crypto()::random);
                OutputStream out = Files.newOutputStream(file)) {
            new TokenBackups(
                            node.tokens(),
                            node.crypto(),
                            new SoftwareCustodian(node.crypto()),
                            node.key(),
                            "other",
                            "test",
                            0)
                    .write(token, dataKey, key, out, _ -> {});
            Files.writeString(directory.resolve("share-1"), key.shares().getFirst());
            Files.writeString(directory.resolve("share-2"), key.shares().getLast());
        }
        return file;
    }

    private static StoredObject key(ClusterKey clusterKey, SlotId slot, int number) {
        Octets uid = Octets.ofHex("%032x".formatted(number));
        Attributes attributes = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32L)
                .put(AttributeType.LABEL, Octets.wrap(("key-" + number).getBytes(StandardCharsets.UTF_8)))
                .build();
        return new StoredObject(
                ObjectHandle.ofToken(number),
                uid,
                false,
                Octets.wrap(AttributesCodec.encode(attributes)),
                Optional.of(new SealedMaterial(
                        clusterKey.sealer(Purpose.OBJECT).seal(new byte[32], SealContext.of(slot, uid, true)))));
    }
}
