package io.craton.hsm.kms.cost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.rpc.NativeClient;
import io.craton.hsm.kms.vault.VaultClient;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A request that is sent again with its ID gets its first answer, and commits nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RepeatedRequestsTest {
    private static final String KEY = "idempotency-key";
    private static final String RIGHTS = " allow=use,export,create,destroy,lifecycle";

    private final MemoryTrail trail = new MemoryTrail();
    private final Network network = new Network(trail);
    private int applications;

    /** Adds an ID to requests, and keeps the last one that has it. */
    private static final class Network extends KmsFixture {
        private Map<String, List<String>> id = Map.of();
        private @Nullable Sent last;

        Network(MemoryTrail trail) {
            super(InMemoryNode.blank(KeyPolicy.STRICT), Optional.empty(), trail);
        }

        @Override
        public KmsResponse send(KmsRequest it) {
            Map<String, List<String>> headers = new HashMap<>(it.headers());
            headers.putAll(id);
            KmsRequest request = new KmsRequest(
                    it.method(),
                    it.path(),
                    it.query(),
                    headers,
                    it.body(),
                    it.address(),
                    it.certificates(),
                    it.deadlineNanos());
            KmsResponse response = super.send(request);
            last = new Sent(request, textOf(response));
            return response;
        }

        Sent with(String header, String value, Supplier<?> request) {
            id = Map.of(header, List.of(value));
            try {
                var _ = request.get();
            } finally {
                id = Map.of();
            }
            return Objects.requireNonNull(last);
        }

        /** The answer to a repetition, which must commit nothing. */
        String repeat(Sent first) {
            List<String> answers = new ArrayList<>();
            assertThat(node().costOf(() -> answers.add(textOf(send(first.request()))))
                            .commits())
                    .as("commits of the repetition")
                    .isZero();
            return answers.getFirst();
        }

        /** Without the ID that Vault gives each answer. */
        private static String textOf(KmsResponse response) {
            return response.status() + " " + response.trailers() + " "
                    + new String(response.body(), UTF_8).replaceAll("\"request_id\":\"[^\"]*\"", "");
        }
    }

    private record Sent(KmsRequest request, String answer) {}

    enum Interface {
        NATIVE,
        VAULT,
        AWS,
        AZURE
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                        each(
                                Interface.NATIVE,
                                "create",
                                "create a pair",
                                "create with an end",
                                "import",
                                "rotate",
                                "destroy",
                                "destroy a version",
                                "write a secret",
                                "write a secret again"),
                        each(
                                Interface.VAULT,
                                "create",
                                "create a pair",
                                "create with a schedule",
                                "import",
                                "rotate",
                                "edit",
                                "edit several settings",
                                "disable a version",
                                "destroy a version",
                                "destroy",
                                "write a secret",
                                "write a secret again",
                                "write and trim a secret",
                                "patch a secret",
                                "edit a secret",
                                "disable a secret",
                                "destroy versions of a secret",
                                "destroy a secret"),
                        each(
                                Interface.AWS,
                                "create",
                                "create a pair",
                                "create without a name",
                                "create without material",
                                "import",
                                "rotate",
                                "edit",
                                "tag",
                                "schedule rotations",
                                "create an alias",
                                "destroy an alias",
                                "disable",
                                "enable",
                                "destroy later",
                                "cancel a destruction",
                                "destroy the material"),
                        each(
                                Interface.AZURE,
                                "create",
                                "create a pair",
                                "create disabled",
                                "create again",
                                "import",
                                "rotate",
                                "edit",
                                "schedule rotations",
                                "disable",
                                "destroy later",
                                "cancel a destruction",
                                "destroy",
                                "write a secret",
                                "write a secret again",
                                "write and trim a secret",
                                "write a disabled secret",
                                "disable a secret",
                                "destroy a secret later",
                                "destroy a secret"))
                .flatMap(it -> it);
    }

    private static Stream<Arguments> each(Interface via, String... changes) {
        return Stream.of(changes).map(change -> Arguments.of(via, change));
    }

    private static String headerOf(Interface via) {
        return switch (via) {
            case AWS -> "amz-sdk-invocation-id";
            case AZURE -> "x-ms-client-request-id";
            case NATIVE, VAULT -> KEY;
        };
    }

    private String newApplication() {
        int number = applications++;
        return "app" + (char) ('a' + number / 26) + (char) ('a' + number % 26);
    }

    /** With a grant for a prefix, the calling node checks the most. */
    private String credentialOf(String application) {
        return network.application(
                application, "slot=0 label=" + application + "-*" + RIGHTS, "slot=0 label=kms-wrapping-key" + RIGHTS);
    }

    private Changes through(Interface via, String application) {
        String credential = credentialOf(application);
        return switch (via) {
            case NATIVE ->
                new NativeChanges(new NativeClient(network, NativeClient.Encoding.REST, credential, KmsFixture.TOKEN));
            case VAULT -> new VaultChanges(new VaultClient(network, credential));
            case AWS -> new AwsChanges(new AwsClient(network, application));
            case AZURE -> new AzureChanges(new AzureClient(network, credential, "demo.example.org"));
        };
    }

    private Sent first(Interface via, Changes.Request request) {
        Sent first = network.with(headerOf(via), "1", request::send);
        assertThat(first.answer()).startsWith("20");
        return first;
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("changes")
    void answersARepetitionAsTheFirstAttempt(Interface via, String change) throws GeneralSecurityException {
        String application = newApplication();
        Changes.Request request = through(via, application).prepare(change, application + "-key");
        if (change.equals("create without a name")) {
            network.application(application, "slot=0 keys=all" + RIGHTS);
        }
        Sent first = first(via, request);
        trail.entries.clear();

        assertThat(network.repeat(first)).isEqualTo(first.answer());

        // AWS's import compares the material with the key first, and then asks for no change.
        if (via != Interface.AWS || !change.equals("import")) {
            assertThat(trail.entries)
                    .singleElement()
                    .satisfies(it -> assertThat(it.act().details().toString()).contains("retry"));
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "VAULT,create,rotate",
        "VAULT,rotate,rotate",
        "VAULT,write a secret,write a secret",
        "VAULT,write a secret again,write a secret",
        "AZURE,create,create",
        "AZURE,rotate,create",
        "AZURE,write a secret,write a secret"
    })
    void namesTheFirstVersionAfterLaterOnes(Interface via, String change, String later)
            throws GeneralSecurityException {
        String application = newApplication();
        Changes changes = through(via, application);
        Sent first = first(via, changes.prepare(change, application + "-key"));
        for (int i = 0; i < 2; i++) {
            assertThat(changes.prepare(later, application + "-key").send().isSuccess())
                    .isTrue();
        }

        // Azure shows when the overlap of a replaced version ends.
        assertThat(network.repeat(first).replaceAll("\"exp\":\\d+,", "")).isEqualTo(first.answer());
    }

    @Test
    void recognisesARepeatedPatchAfterItsSecretWasDeleted() {
        String application = newApplication();
        VaultClient vault = new VaultClient(network, credentialOf(application));
        String path = "demo/data/" + application + "-key";
        var _ = vault.post(path, "{'data':{'a':1}}").data();
        Sent first = network.with(KEY, "1", () -> vault.patch(path, "{'data':{'b':2}}"));

        vault.delete(path).isEmpty();
        assertThat(network.repeat(first)).startsWith("200").contains("\"version\":2");
        assertThat(network.with(KEY, "2", () -> vault.patch(path, "{'data':{'c':3}}"))
                        .answer())
                .startsWith("404");

        vault.delete(path.replace("/data/", "/metadata/")).isEmpty();
        assertThat(network.repeat(first)).contains("was carried out before");
        vault.patch(path, "{'data':{'c':3}}").isNotFound();
        vault.get(path.replace("/data/", "/metadata/")).isNotFound();
    }

    @Test
    void refusesARepetitionWhoseKeyIsGoneEvenIfAnotherHasItsName() throws GeneralSecurityException {
        String application = newApplication();
        Changes vault = through(Interface.VAULT, application);
        String name = application + "-key";
        Sent first = first(Interface.VAULT, vault.prepare("write a secret", name));
        assertThat(vault.prepare("destroy a secret", name).send().isSuccess()).isTrue();
        assertThat(vault.prepare("write a secret", name).send().isSuccess()).isTrue();

        assertThat(network.repeat(first)).startsWith("400").contains("was carried out before");
    }

    @Test
    void aRepeatedDestructionSparesANewSecretWithTheName() throws GeneralSecurityException {
        String application = newApplication();
        Changes vault = through(Interface.VAULT, application);
        Sent first = first(Interface.VAULT, vault.prepare("destroy a secret", application + "-key"));
        assertThat(vault.prepare("write a secret", application + "-key").send().isSuccess())
                .isTrue();

        assertThat(network.repeat(first)).isEqualTo(first.answer());
    }

    @ParameterizedTest
    @EnumSource
    void refusesAnIdempotencyKeyWithAnotherSecret(NativeClient.Encoding encoding) {
        String application = newApplication();
        NativeClient client = new NativeClient(network, encoding, credentialOf(application), KmsFixture.TOKEN);
        String fields = "'name':'" + application + "-key','value':'%s'";
        Sent first = network.with(KEY, "1", () -> client.call("PutSecret", fields, "AAAA"));

        Sent other = network.with(KEY, "1", () -> client.call("PutSecret", fields, "BBBB"));

        assertThat(other.answer()).contains("idempotency key belongs to another request");
        assertThat(network.repeat(first)).isEqualTo(first.answer());
    }

    @Test
    void applicationsDoNotShareIds() {
        List<String> keys = new ArrayList<>();
        for (String application : List.of(newApplication(), newApplication())) {
            network.application(application, "slot=0 keys=all" + RIGHTS);
            AwsClient client = new AwsClient(network, application);
            keys.add(network.with(KEY, "1", () -> client.call("CreateKey", "")).answer());
        }

        assertThat(keys).allMatch(it -> it.startsWith("200")).doesNotHaveDuplicates();
    }

    @Test
    void carriesOutDifferentRequestsWithOneAzureId() {
        String application = newApplication();
        AzureClient client = new AzureClient(network, credentialOf(application), "demo.example.org");
        List<String> answers = Stream.of("a", "b", "a")
                .map(value -> network.with(
                        headerOf(Interface.AZURE),
                        "fixed",
                        () -> client.send("PUT /secrets/" + application + "-key", "{'value':'%s'}", value)))
                .map(Sent::answer)
                .toList();

        assertThat(answers).allMatch(it -> it.startsWith("200")).doesNotHaveDuplicates();
    }

    @Test
    void carriesOutARepetitionOfARefusedRequest() throws GeneralSecurityException {
        String application = newApplication();
        Changes vault = through(Interface.VAULT, application);
        Changes.Request rotation = vault.prepare("rotate a missing key", application + "-key");
        assertThat(network.with(KEY, "1", rotation::send).answer()).startsWith("4");
        assertThat(vault.prepare("create", application + "-key").send().isSuccess())
                .isTrue();

        assertThat(network.with(KEY, "1", rotation::send).answer()).contains("\"latest_version\":2");
    }
}
