package io.craton.hsm.ops.keyring.unseal;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.audit.AuditTrail;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.SilentConnections;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyLocks;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.keyring.unseal.UnsealService.Accepted;
import io.craton.hsm.ops.keyring.unseal.UnsealService.Reason;
import io.craton.hsm.ops.keyring.unseal.UnsealService.Refused;
import io.craton.hsm.ops.keyring.unseal.UnsealService.Result;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in this process, with real key files and TLS on loopback. */
class UnsealServiceTest {
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final Duration LIFETIME = Duration.ofMinutes(30);
    private static final Map<String, RenewableTls> TLS = new HashMap<>();

    private final List<NodeAddress> members = Stream.of("n1", "n2", "n3")
            .map(name -> new NodeAddress(name, "127.0.0.1", FreePorts.take()))
            .toList();
    private final List<AutoCloseable> started = new ArrayList<>();
    private final Map<String, SealedNode> nodes = new HashMap<>();
    private final List<AuditEntry> records = new CopyOnWriteArrayList<>();
    private final ShareSet.Split split = ShareSet.split(2, 3, ModuleRandom::fill);
    private volatile boolean isLogWritable = true;

    private final OperatorTrail trail = new OperatorTrail(
            new AuditTrail() {
                @Override
                public boolean isWritable() {
                    return isLogWritable;
                }

                @Override
                public boolean write(AuditEntry entry) {
                    return isLogWritable && records.add(entry);
                }

                @Override
                public boolean writeSoon(AuditEntry entry) {
                    return write(entry);
                }
            },
            Clock.systemUTC());

    @TempDir
    private Path directory;

    @BeforeAll
    static void issueCertificates(@TempDir Path folder) {
        TestAuthority authority = TestAuthority.create(folder, "nodes");
        Stream.of("n1", "n2", "n3", "n9").forEach(name -> TLS.put(name, TestAuthority.tls(authority.issue(name))));
        TLS.put("n3-renewed", TestAuthority.tls(authority.issue("renewed", "IP:127.0.0.1,DNS:n3")));
    }

    @BeforeEach
    void recordKeys() {
        MemberKeys keys = MemberKeys.NONE;
        for (NodeAddress member : members) {
            keys = keys.recording(member.name(), credential(member.name()));
        }
        adopt(keys);
    }

    private static RenewableTls tls(String certificate) {
        return Objects.requireNonNull(TLS.get(certificate));
    }

    private static NodeCredential credential(String certificate) {
        return NodeCredential.of(tls(certificate).current().certificate());
    }

    private static void adopt(MemberKeys keys) {
        TLS.values().forEach(tls -> tls.adopt(keys));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    private KeyLock shares() throws InvalidShareException {
        return KeyLocks.withShares(split.set(), split.shares());
    }

    private static KeyLock passphrase() {
        return KeyLocks.withPassphrase(secret(PASSPHRASE), PinWrap.MIN_ITERATIONS);
    }

    private static Secret secret(String text) {
        return SecretMemory.ofProcess().take(text.getBytes(StandardCharsets.UTF_8));
    }

    private String share(int number) {
        return new String(split.shares().get(number - 1).text(), StandardCharsets.US_ASCII);
    }

    private Path keyFile(String node, KeyLock lock) throws IOException {
        Path file = directory.resolve(node + ".key");
        PrivateFile.replace(file, new byte[ClusterKey.BYTES]);
        try (ClusterKey key = ClusterKey.load(file)) {
            key.protect(new KeyProtection(1, lock.method(), Optional.of(lock)));
        }
        return file;
    }

    private SealedPeers peers(String node, String certificate) {
        return new SealedPeers(node, () -> members, tls(certificate), trail);
    }

    private UnsealService sealed(String name, KeyLock lock) throws IOException {
        return sealed(name, name, lock);
    }

    private UnsealService sealed(String name, String certificate, KeyLock lock) throws IOException {
        Path file = keyFile(name, lock);
        SealedPeers peers = peers(name, certificate);
        SealedNode node = new SealedNode(file, ProtectedKeyFile.read(file).orElseThrow(), LIFETIME, peers, trail);
        int port = members.get(name.charAt(1) - '1').actorPort();
        started.add(UnsealListener.start(new InetSocketAddress("127.0.0.1", port), peers, node));
        started.add(node);
        nodes.put(name, node);
        return UnsealService.ofSealed(node, peers, trail);
    }

    private UnsealService running(String name, KeyLock lock) throws IOException {
        return UnsealService.ofRunning(keyFile(name, lock), LIFETIME, peers(name, name), trail);
    }

    private static Result submit(UnsealService service, String text) {
        try (Secret secret = secret(text)) {
            return service.submit(secret, "192.0.2.1", "");
        }
    }

    private void assertAllReleased() {
        nodes.values().forEach(node -> assertThat(node.released()).succeedsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void givesUpOnAMemberThatIsSilentOrSlow() throws Exception {
        RenewableTls tls = TestAuthority.tls(SlowPeer.files());
        SlowPeer.assertGivesUp(new byte[0], peer -> {
            List<NodeAddress> slow = List.of(new NodeAddress("peer", SlowPeer.HOST, peer.port()));
            assertThat(new SealedPeers("n1", () -> slow, tls, trail).sealed(_ -> true))
                    .isEmpty();
        });
    }

    @Test
    void addsUpSharesFromDifferentNodesAndIdentifiesAnInvalidOne() throws Exception {
        KeyLock lock = shares();
        UnsealService n1 = sealed("n1", lock);
        UnsealService n2 = sealed("n2", lock);
        UnsealService n3 = sealed("n3", lock);
        String mistyped = share(2).substring(0, share(2).length() - 1);

        assertThat(submit(n1, share(1)))
                .isEqualTo(new Accepted(1, 2, List.of(1), List.of(), List.of("n1", "n2", "n3")));
        assertThat(submit(n2, mistyped))
                .isEqualTo(new Refused(Reason.WRONG_SECRET, "share 2 is mistyped or incomplete"));
        assertThat(submit(n2, share(1)))
                .isEqualTo(new Accepted(1, 2, List.of(1), List.of(), List.of("n1", "n2", "n3")));
        assertThat(submit(n3, share(3))).isEqualTo(new Accepted(3, 2, List.of(), List.of("n1", "n2", "n3"), List.of()));

        assertAllReleased();
        assertThat(records)
                .extracting(record -> record.act().name())
                .contains("cluster-key.unseal", "ReceiveShare", "UnsealPeer", "UnsealNode");
        assertThat(records.toString()).contains("WRONG_SECRET").doesNotContain(share(1).substring(40, 80));
    }

    @Test
    void unsealsANodeThatMissedASwitchWithTheNewShares() throws Exception {
        KeyLock lock = shares();
        sealed("n3", passphrase());

        assertThat(submit(running("n1", lock), share(1)))
                .isEqualTo(new Accepted(1, 2, List.of(1), List.of(), List.of("n3")));
        assertThat(submit(running("n2", lock), share(2)))
                .isEqualTo(new Accepted(2, 2, List.of(), List.of("n3"), List.of()));

        assertAllReleased();
    }

    @Test
    void unsealsAllNodesWithThePassphraseAndLimitsGuesses() throws IOException {
        KeyLock lock = passphrase();
        UnsealService n1 = sealed("n1", lock);
        UnsealService n2 = sealed("n2", lock);
        for (int i = 0; i < GuessLimiter.SOURCE_BURST; i++) {
            assertThat(submit(n1, "guess")).isEqualTo(new Refused(Reason.WRONG_SECRET, "the passphrase is incorrect"));
        }

        assertThat(submit(n1, PASSPHRASE)).extracting("reason").isEqualTo(Reason.TOO_MANY_ATTEMPTS);
        assertThat(submit(n2, PASSPHRASE)).isEqualTo(new Accepted(0, 0, List.of(), List.of("n1", "n2"), List.of()));
        assertAllReleased();
    }

    @Test
    void silentConnectionsDoNotKeepAPeerSealed() throws IOException {
        KeyLock lock = passphrase();
        UnsealService n1 = sealed("n1", lock);
        sealed("n2", lock);

        try (SilentConnections _ = SilentConnections.to(members.get(1).actorPort())) {
            assertThat(submit(n1, PASSPHRASE)).isEqualTo(new Accepted(0, 0, List.of(), List.of("n1", "n2"), List.of()));
        }
    }

    @Test
    void doesNotCheckASecretWhileNoNodeIsSealed() throws IOException {
        UnsealService n1 = running("n1", passphrase());

        assertThat(submit(n1, PASSPHRASE))
                .isEqualTo(submit(n1, "guess"))
                .extracting("reason")
                .isEqualTo(Reason.NOT_SEALED);
    }

    @Test
    void exchangesNothingWithACertificateThatIsNotTheMembers() throws Exception {
        KeyLock lock = shares();
        UnsealService n1 = sealed("n1", lock);
        UnsealService stranger = sealed("n2", "n9", lock);

        assertThat(submit(n1, share(1))).isEqualTo(new Accepted(1, 2, List.of(1), List.of(), List.of("n1")));
        assertThat(submit(stranger, share(2))).isEqualTo(new Accepted(2, 2, List.of(2), List.of(), List.of("n2")));
        assertThat(nodes.values()).allMatch(SealedNode::isSealed);
    }

    @Test
    void sendsNothingToARevokedKeyAtTheAddressAndUnderTheNameOfAMember() throws IOException {
        KeyLock lock = passphrase();
        UnsealService n1 = sealed("n1", lock);
        sealed("n3", lock);
        adopt(tls("n1").memberKeys().revoking("n3").recording("n3", credential("n3-renewed")));

        assertThat(n1.recipients().orElseThrow().others())
                .extracting(SealedPeers.Recipient::key)
                .containsExactly(
                        credential("n2").key(), credential("n3-renewed").key());
        assertThat(submit(n1, PASSPHRASE)).isEqualTo(new Accepted(0, 0, List.of(), List.of("n1"), List.of()));
        assertThat(nodes.get("n3")).matches(SealedNode::isSealed);
    }

    @Test
    void sendsNoShareToAKeyThatIsNotRecordedYet() throws Exception {
        KeyLock lock = shares();
        UnsealService n1 = sealed("n1", lock);
        UnsealService n3 = sealed("n3", "n3-renewed", lock);

        assertThat(submit(n1, share(1))).isEqualTo(new Accepted(1, 2, List.of(1), List.of(), List.of("n1", "n3")));
        assertThat(submit(n1, share(2))).isEqualTo(new Accepted(2, 2, List.of(), List.of("n1"), List.of("n3")));

        submit(n3, share(1));
        submit(n3, share(2));
        assertAllReleased();
    }

    @Test
    void staysSealedIfTheAuditLogCannotBeWritten() throws IOException {
        UnsealService n1 = sealed("n1", passphrase());
        isLogWritable = false;

        assertThat(submit(n1, PASSPHRASE)).extracting("reason").isEqualTo(Reason.UNAVAILABLE);
        assertThat(nodes.values()).allMatch(SealedNode::isSealed);
    }
}
