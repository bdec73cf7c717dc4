package io.craton.hsm.ops.cluster.kms;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.microsoft.playwright.Page;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.Signer.Key;
import io.craton.hsm.ops.cluster.Signer.RefusedException;
import io.craton.hsm.ops.cluster.Signer.Signature;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications use the same keys through PKCS#11, KMIP and every protocol of the KMS listener, on different nodes. */
@Tag("cluster")
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OneKeyIT {
    private static final String P256 = "ec-p-256";
    private static final String AES = "aes-256";
    private static final int LIMIT = 100;

    private final TestCluster cluster = TestCluster.shared().withOwnToken("one-key");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<KubernetesPlugin> plugins = new ArrayList<>();
    private Path directory;
    private AdminProgram admin;
    private Signer grpc;
    private Signer.Pkcs11 pkcs11;
    private Signer.Rest rest;
    private Signer.Transit transit;
    private Signer.Aws aws;
    private Signer.Azure azure;
    private KmipApplication kmip;
    private final List<Signer> signers = new ArrayList<>();

    @BeforeAll
    void connect(@TempDir Path directory) throws IOException {
        this.directory = directory;
        admin = AdminProgram.demo(cluster, directory);
        pkcs11 = Signer.Pkcs11.start(KmsApplication.forPkcs11(cluster, cluster.token() + "-pkcs11", "use"));
        signers.add(pkcs11);
        grpc = Signer.Rpc.connect(application("grpc", "use"), "n1");
        signers.add(grpc);
        String rights = "use,create,lifecycle";
        rest = new Signer.Rest(Signer.Https.connect(application("rest", rights), "n2", HttpClient.Version.HTTP_2));
        transit = new Signer.Transit(
                Signer.Https.connect(application("transit", rights), "n3", HttpClient.Version.HTTP_1_1));
        KmsApplication ofAws = application("aws", rights);
        aws = new Signer.Aws(
                Signer.Https.connect(ofAws, "n1", HttpClient.Version.HTTP_1_1),
                AccessKey.of(admin.json("application credential create --access-key " + ofAws.name())));
        azure = new Signer.Azure(Signer.Https.connect(application("azure", "use"), "n2", HttpClient.Version.HTTP_2));
        signers.addAll(List.of(rest, transit, aws, azure));
        admin.done("application certificate " + name(rest) + " --out " + directory);
        kmip = KmipApplication.of(cluster, "n3", directory.resolve("client"));
    }

    private KmsApplication application(String name, String rights) {
        return KmsApplication.create(cluster, cluster.token() + "-" + name, rights);
    }

    @AfterAll
    void disconnect() throws IOException {
        threads.shutdownNow();
        plugins.forEach(KubernetesPlugin::close);
        for (Signer signer : signers) {
            signer.close();
            admin.doneWhenAvailable("application revoke --yes " + name(signer));
            admin.doneWhenAvailable("application delete --yes " + name(signer));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {P256, "rsa-2048", "ed25519", "ml-dsa-65"})
    void everySignatureVerifiesThroughEveryInterface(String type) throws Exception {
        Key key = create("crosswise-" + type, type);

        for (Signer signer : signersOf(key)) {
            Signature signature = signer.sign(key, name(signer));

            assertVerifiesEverywhere(signature);
            for (Signer verifier : signersOf(key)) {
                assertThat(verifier.verify(signature.withMessage("forged")))
                        .as("a forgery at %s", name(verifier))
                        .isFalse();
            }
        }
    }

    @Test
    void theKeysPageAndTheAuditLogShowEachUseOfEachApplicationOnce() throws Exception {
        Key key = create("watched", P256);
        Map<String, Long> uses = new HashMap<>();
        for (Signer signer : signers) {
            for (int i = 0; i <= signers.indexOf(signer); i++) {
                signer.sign(key, "message");
                uses.merge(name(signer), 1L, Long::sum);
            }
        }

        eventually().untilAsserted(() -> {
            Map<String, Long> shown = new HashMap<>();
            show(key)
                    .path("recentUsers")
                    .forEach(user -> shown.put(
                            user.path("name").asText(), user.path("uses").asLong()));
            assertThat(shown).isEqualTo(uses);
        });
        assertThat(audited("Sign", key)).isEqualTo(uses);
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster)) {
            Page page = browser.signIn(browser.operator("n1"), "n1");
            ConsoleBrowser.openKeys(page, cluster.token());
            ConsoleBrowser.follow(page, key.name());
            assertThat(page.locator("section[aria-labelledby=recent] tbody th").allInnerTexts())
                    .containsExactlyInAnyOrderElementsOf(uses.keySet());
        }
    }

    @Test
    void oneLimitStopsAllInterfacesAtExactlyItsNumber() throws Exception {
        Key key = create("limited", P256);
        operator("limit set " + key.name() + " --operation sign --total " + LIMIT + " --yes");
        Map<String, Long> uses = new ConcurrentHashMap<>();
        // Each has a share, however slow it is in the race.
        for (Signer signer : signers) {
            signer.sign(key, "first");
            uses.put(name(signer), 1L);
        }

        List<String> refusals =
                results(inParallel(signer -> String.valueOf(catchThrowableOfType(RefusedException.class, () -> {
                            for (int i = 0; i < LIMIT; i++) {
                                signer.sign(key, "next");
                                uses.merge(name(signer), 1L, Long::sum);
                            }
                        })
                        .getMessage())));

        assertThat(uses.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(LIMIT);
        assertThat(refusals.getFirst()).isEqualTo(Long.toHexString(Ckr.KEY_EXHAUSTED));
        assertThat(refusals.subList(1, signers.size())).allMatch(text -> text.contains("limit"));
        eventually().untilAsserted(() -> assertThat(audited("Sign", key)).isEqualTo(uses));
        // A key that is used up raises an alert.
        operator("destroy " + key.name() + " --yes");
    }

    @Test
    void oneLimitAndOneAuditTrailCoverAllEncryptionsWithAnAesKey() throws Exception {
        Key key = createForAllCiphers("counted");
        operator("limit set " + key.name() + " --operation encrypt --total " + LIMIT + " --yes");
        Map<String, Long> uses = new ConcurrentHashMap<>();
        List<Encryption> encryptions = encryptions(key);
        for (Encryption each : encryptions) {
            each.request().call();
            uses.merge(name(each.by()), 1L, Long::sum);
        }

        List<RefusedException> refusals = results(inParallel(
                encryptions,
                each -> catchThrowableOfType(RefusedException.class, () -> {
                    for (int i = 0; i < LIMIT; i++) {
                        each.request().call();
                        uses.merge(name(each.by()), 1L, Long::sum);
                    }
                })));

        assertThat(uses.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(LIMIT);
        assertThat(refusals)
                .allSatisfy(
                        it -> assertThat(it.getMessage()).containsAnyOf("limit", Long.toHexString(Ckr.KEY_EXHAUSTED)));
        eventually().untilAsserted(() -> assertThat(audited("Encrypt", key)).isEqualTo(uses));
        operator("destroy " + key.name() + " --yes");
    }

    @Test
    void aKeyThatIsDisabledThroughAwsStopsInEveryInterface() throws Exception {
        Key signing = create("switched", P256);
        Key aes = createForAllCiphers("switched-aes");
        List<Callable<?>> uses = new ArrayList<>();
        signers.forEach(signer -> uses.add(() -> signer.sign(signing, "message")));
        encryptions(aes).forEach(each -> uses.add(each.request()));
        assertThat(uses).allSatisfy(Callable::call);

        throughAws("DisableKey", signing, aes);
        assertThat(uses)
                .allSatisfy(use -> assertThatThrownBy(use::call)
                        .hasMessageMatching("(?s).*disabled.*|" + Long.toHexString(Ckr.KEY_FUNCTION_NOT_PERMITTED)));

        throughAws("EnableKey", signing, aes);
        assertThat(uses).allSatisfy(Callable::call);
    }

    @Test
    void aKeyThatIsCreatedOverKmipSignsEverywhereUntilItIsRevoked() throws Exception {
        Key key = new Key("from-kmip", "rsa-2048");
        Ttlv id = kmip.createRsa(key.name());
        assertVerifiesEverywhere(new Signature(key, "kmip", 1, ByteString.copyFrom(kmip.sign(id, "kmip"))));
        for (Signer signer : signers) {
            assertVerifiesEverywhere(signer.sign(key, "earlier"));
        }

        kmip.revoke(id);

        assertThat(refusal(pkcs11, key)).isEqualTo(Long.toHexString(Ckr.KEY_FUNCTION_NOT_PERMITTED));
        assertThat(signers.subList(1, signers.size()))
                .allSatisfy(signer -> assertThat(refusal(signer, key)).contains("deactivated"));
        assertThatThrownBy(() -> kmip.sign(id, "later")).isInstanceOf(RefusedException.class);
    }

    private void throughAws(String action, Key... keys) throws Exception {
        for (Key key : keys) {
            JsonNode described = aws.call("DescribeKey", Map.of("KeyId", "alias/" + key.name()));
            aws.call(action, Map.of("KeyId", described.requiredAt("/KeyMetadata/KeyId")));
        }
    }

    private record Encryption(Signer by, Callable<?> request) {}

    /** Through PKCS#11, KMIP, REST, Transit, AWS KMS, XKS, Azure Key Vault, EKM and the plugin for Kubernetes. */
    private List<Encryption> encryptions(Key key) throws IOException {
        plugins.add(KubernetesPlugin.start(grpc.application(), "n3", key.name(), directory));
        String name = key.name();
        String data = "QUJD".repeat(8);
        Map<String, Object> plain = Map.of("plaintext", data);
        Map<String, String> metadata = Map.of(
                "awsPrincipalArn", "arn:a", "kmsKeyArn", "arn:k", "kmsOperation", "Encrypt", "kmsRequestId", "1");
        Map<String, Object> xks =
                Map.of("requestMetadata", metadata, "encryptionAlgorithm", "AES_GCM", "plaintext", data);
        Map<String, Object> ekm = Map.of(
                "request_context", Map.of("correlation_id", "1", "pool_name", "p"), "alg", "A256KWP", "value", data);
        String xksPath = "/TOKEN/kms/xks/v1/keys/" + name + "/encrypt";
        Map<String, String> json = Map.of("content-type", "application/json");
        return List.of(
                new Encryption(pkcs11, () -> {
                    pkcs11.encrypt(key);
                    return key;
                }),
                new Encryption(grpc, plugins.getLast()::encrypt),
                new Encryption(rest, () -> kmip.encrypt(name)),
                new Encryption(rest, () -> rest.https().post("/kms/v1/tokens/TOKEN/keys/" + name + "/encrypt", plain)),
                new Encryption(transit, () -> transit.https().post("/v1/TOKEN/encrypt/" + name, plain)),
                new Encryption(aws, () -> aws.call("Encrypt", Map.of("KeyId", "alias/" + name, "Plaintext", data))),
                new Encryption(aws, () -> aws.https().postSigned(aws.accessKey(), "kms-xks-proxy", xksPath, json, xks)),
                new Encryption(azure, () -> azure.call(key, "encrypt", Map.of("alg", "A256GCM", "value", data))),
                new Encryption(
                        azure,
                        () -> azure.https().post("/ekm/TOKEN/" + name + "/wrapkey?api-version=0.1-preview", ekm)));
    }

    @Test
    void rotationsInterruptNoInterfaceAndApplyToAllAtOnce() throws Exception {
        Key key = create("rotated", P256);
        List<Signer> numbering = signers.subList(0, signers.indexOf(aws));
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean isDone = new AtomicBoolean();
        Map<String, Signature> samples = new ConcurrentHashMap<>();
        List<Future<Long>> running = inParallel(numbering, signer -> {
            long count = 0;
            for (; !isDone.get(); count++) {
                int lowest = acknowledged.get();
                Signature signature = signer.sign(key, "message-" + count);
                assertThat(signature.version()).as(name(signer)).isGreaterThanOrEqualTo(lowest);
                samples.putIfAbsent(name(signer) + signature.version(), signature);
            }
            return count;
        });

        try {
            for (int version = 1; version <= 4; version++) {
                if (version > 1) {
                    rotate(key, version - 1);
                }
                int expected = acknowledged.incrementAndGet() * numbering.size();
                eventually()
                        .until(() ->
                                samples.size() == expected || running.stream().anyMatch(Future::isDone));
            }
        } finally {
            isDone.set(true);
        }

        assertThat(results(running)).allMatch(count -> count >= 4);
        for (Signature signature : samples.values()) {
            assertVerifies(numbering, signature);
        }
        for (Signer signer : List.of(aws, azure)) {
            assertVerifiesEverywhere(
                    new Signature(key, "last", 4, signer.sign(key, "last").value()));
        }
    }

    private void rotate(Key key, int current) throws Exception {
        switch (current) {
            case 1 -> transit.https().post("/v1/TOKEN/keys/" + key.name() + "/rotate", Map.of());
            case 2 ->
                rest.https().post("/kms/v1/tokens/TOKEN/keys/" + key.name() + "/rotate", Map.of("currentVersion", 2));
            default -> operator("rotate " + key.name() + " --yes");
        }
    }

    @Test
    void aSuspendedKeySignsNowhereAndVerifiesEverywhere() throws Exception {
        Key key = create("paused", P256);
        List<Signature> earlier = results(inParallel(signer -> signer.sign(key, "earlier")));

        operator("suspend " + key.name() + " --reason test");

        assertThat(refusal(pkcs11, key)).isEqualTo(Long.toHexString(Ckr.KEY_FUNCTION_NOT_PERMITTED));
        assertThat(signers.subList(1, signers.size()))
                .allSatisfy(signer -> assertThat(refusal(signer, key)).contains("suspended"));
        assertVerifiesEverywhere(earlier.getFirst());

        operator("activate " + key.name() + " --reason test");

        assertThat(results(inParallel(signer -> signer.sign(key, "later")))).hasSameSizeAs(signers);
    }

    @Test
    void aRemovedGrantStopsOneApplicationAndHidesTheKeyFromIt() throws Exception {
        Key key = create("granted", P256);
        Key other = create("still-granted", P256);
        Key missing = new Key("missing", P256);
        for (Signer signer : signers) {
            String grant = name(signer) + " --token " + cluster.token();
            String rights = signer == rest || signer == transit || signer == aws ? "use,create,lifecycle" : "use";
            admin.done("application grant " + grant + " --key " + other.name());
            signer.sign(key, "earlier");

            admin.done("application ungrant " + grant + " --all-keys --allow " + rights);
            try {
                assertThat(refusal(signer, key).replace(key.name(), missing.name()))
                        .isEqualTo(refusal(signer, missing));
                for (Signer each : signers) {
                    each.sign(each == signer ? other : key, "meanwhile");
                }
            } finally {
                admin.done("application grant " + grant + " --all-keys --allow " + rights);
            }

            signer.sign(key, "later");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theListenersSessionsNeitherPreventNorSurviveTheDeletionOfTheToken() throws Exception {
        Key key = create("deleted", P256);
        List<Signature> earlier = results(inParallel(signer -> signer.sign(key, "earlier")));
        pkcs11.close();

        admin.doneApproved(cluster, "token delete --yes --slot " + cluster.slot());

        for (Signer signer : signers.subList(1, signers.size())) {
            assertThat(refusal(signer, key)).matches("(?s)(404|NOT_FOUND|400 .*There is no token).*");
            assertThatThrownBy(() -> signer.verify(earlier.getFirst())).isInstanceOf(RefusedException.class);
        }
    }

    private Key create(String name, String type) throws Exception {
        rest.https().post("/kms/v1/tokens/TOKEN/keys", Map.of("name", name, "type", type));
        return new Key(name, type);
    }

    /** EKM encrypts with AES key wrap, which a key from the native API does not allow. */
    private Key createForAllCiphers(String name) {
        operator("generate --type aes --usage encrypt --label " + name);
        return new Key(name, AES);
    }

    private List<Signer> signersOf(Key key) {
        return signers.stream().filter(it -> it.supports(key)).toList();
    }

    private void assertVerifiesEverywhere(Signature signature) throws Exception {
        assertVerifies(signersOf(signature.key()), signature);
    }

    private static void assertVerifies(List<Signer> verifiers, Signature signature) throws Exception {
        for (Signer verifier : verifiers) {
            assertThat(verifier.verify(signature))
                    .as("%s at %s", signature, name(verifier))
                    .isTrue();
        }
    }

    private static String refusal(Signer signer, Key key) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, () -> signer.sign(key, "refused"));
        assertThat(refused).as("the refusal of %s", name(signer)).isNotNull();
        return String.valueOf(refused.getMessage());
    }

    /** The successful operations in the logs of all nodes, by application. */
    private Map<String, Long> audited(String operation, Key key) {
        return admin.json("audit search --operation " + operation + " --result success --limit 1000 --slot "
                        + cluster.slot() + " --key " + key.name())
                .valueStream()
                .collect(groupingBy(entry -> entry.at("/actor/name").asText(), counting()));
    }

    private JsonNode show(Key key) {
        return admin.json("key show " + key.name() + login());
    }

    private void operator(String keyCommand) {
        admin.done("key " + keyCommand + login());
    }

    private String login() {
        return " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
    }

    private static String name(Signer signer) {
        return signer.application().name();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(300));
    }

    private interface Work<C, T> {
        T with(C client) throws Exception;
    }

    private <T> List<Future<T>> inParallel(Work<Signer, T> work) {
        return inParallel(signers, work);
    }

    private <C, T> List<Future<T>> inParallel(List<C> clients, Work<C, T> work) {
        return clients.stream()
                .map(client -> threads.submit(() -> work.with(client)))
                .toList();
    }

    private static <T> List<T> results(List<Future<T>> running) throws Exception {
        List<T> results = new ArrayList<>();
        for (Future<T> each : running) {
            results.add(each.get());
        }
        return results;
    }
}
