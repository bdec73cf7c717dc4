package io.craton.hsm.ops.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.kms.rpc.v1.SignRequest;
import io.craton.hsm.kms.rpc.v1.SignResponse;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.cluster.ApprovedGuides;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Enables and inspects approved mode as described in docs/operate/approved-mode.md, using a copy of the installation. */
@Timeout(500)
@Tag("own-node")
class ApprovedModeIT {
    private static final String SIGNED = """
        eval "$("$0" env --for aws)"
        curl -sS --cacert "$AWS_CA_BUNDLE" -u "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" -w '%header{craton-fips-approved} %{http_code}' -d "$2" \\
        """;
    private static final String AWS = SIGNED + """
        --aws-sigv4 "aws:amz:$AWS_REGION:kms" -H "Content-Type: application/x-amz-json-1.1" \\
        -H "X-Amz-Target: TrentService.$1" "$AWS_ENDPOINT_URL_KMS/"
        """;
    private static final String XKS = SIGNED + """
        --aws-sigv4 "aws:amz:$AWS_REGION:kms-xks-proxy" -H "Content-Type: application/json" \\
        "$AWS_ENDPOINT_URL_KMS/kms/xks/v1$1"
        """;
    private static final String AZURE = """
        eval "$("$0" env --for azure)"
        curl -sS --cacert "$SSL_CERT_FILE" -H "Authorization: Bearer $IDENTITY_HEADER" -w '%header{craton-fips-approved} %{http_code}' \\
            --json "$2" "$AZURE_KEYVAULT_URL$1"
        """;

    private static final String SHA256_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    private static final String LIBRARY = "pkcs11-gateway/client/target/native/libcraton_hsm.so";
    private static final String IMPORT =
            "eval \"$($0/bin/craton env)\"; $0/bin/craton-admin key import --label old --token craton-demo --pin-file"
                    + " user.pin old.pem";

    @TempDir
    Path directory;

    private Path program;
    private Commands commands;
    private Path configuration;

    @BeforeEach
    void installACopy() throws IOException, InterruptedException {
        program = directory.resolve("program");
        Commands.installCopy(program);
        commands = new Commands(directory.resolve("c"), program);
        configuration = commands.home().resolve("n1/node.conf");
    }

    @AfterEach
    void leaveNothingRunning() throws IOException, InterruptedException {
        commands.craton("down").succeeds();
    }

    @Test
    void showsWhatIsApprovedAndStartsWithKnownFilesOnly(@TempDir Path hosts) throws IOException, InterruptedException {
        commands.craton("up", "--nodes", "1").succeeds();
        commands.pkcs11Tool("--keypairgen", "--key-type", "EC:prime256v1", "--label", "before", "--id", "7f")
                .succeeds();
        assertThat(shell("openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out old.pem; " + IMPORT)
                        .succeeds()
                        .out())
                .contains("old");
        shell("eval \"$($0/bin/craton env)\"; $0/bin/craton-admin token policy --token craton-demo"
                        + " --add-exemption prehashed-signing")
                .succeeds();
        // Keys are marked only once every node is known to be able to read the mark.
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> Files.exists(commands.home().resolve("n1/data/cluster-level")));
        commands.craton("down").succeeds();
        Files.writeString(
                configuration, "crypto { profile = fips }\npkcs11.max-failed-logins = 3\n", StandardOpenOption.APPEND);
        assertThat(node().fails(1).err()).contains(" has no .hmac file");

        commands.run(List.of(program.resolve("bin/craton-integrity").toString()))
                .succeeds();
        commands.craton("up").succeeds();
        looksAtTheToken();
        signaturesAreOnRecordAsApproved();
        appliesToTheKmsListener();
        appliesToTheCloudProtocols();
        appliesToOperators();
        appliesToAFileOfKeys();
        assertThat(shell(IMPORT).err()).contains("created in standard mode", "import it again");
        ApprovedGuides.follow(directory, hosts);
        assertThat(shell("for i in 1 2 3 4; do pkcs11-tool --module $0/" + LIBRARY
                                + " -l -p incorrect -O; done 2>&1 | grep -o 'CKR_PIN_[A-Z]*'")
                        .out()
                        .lines())
                .containsExactly("CKR_PIN_INCORRECT", "CKR_PIN_INCORRECT", "CKR_PIN_INCORRECT", "CKR_PIN_LOCKED");
        commands.craton("down").succeeds();

        refusesASourceOfRandomBytesThatIsStuck();
        refusesAWrongKnownAnswer();
        refusesFilesThatHaveChanged();
    }

    private Commands.Result shell(String script) throws IOException, InterruptedException {
        return commands.run(List.of("bash", "-c", "cd \"$CRATON_HOME\"; " + script, program.toString()));
    }

    private Commands.Result node() throws IOException, InterruptedException {
        return commands.craton("node", "--config", configuration.toString());
    }

    private void refusesASourceOfRandomBytesThatIsStuck() throws IOException, InterruptedException {
        Path stuck = NativeProgram.compile("stuck_entropy", directory, "-shared", "-fPIC");
        assertThat(commands.run(List.of(
                                "env",
                                "LD_PRELOAD=" + stuck,
                                program.resolve("bin/craton").toString(),
                                "node",
                                "--config",
                                configuration.toString()))
                        .fails(1)
                        .err())
                .contains("the entropy source failed its repetition count test");
    }

    /**
     * Corrupts a known answer in the program, as a hardware fault would, and then regenerates the file's integrity MAC.
     */
    private void refusesAWrongKnownAnswer() throws IOException, InterruptedException {
        Path target = program.resolve("ops/node/target");
        Path jar = Stream.of(Files.readString(target.resolve("classpath")).split(":"))
                .filter(name -> name.startsWith("lib/crypto-backend-module-"))
                .map(target::resolve)
                .findFirst()
                .orElseThrow();
        byte[] whole = Files.readAllBytes(jar);
        try (FileSystem classes = FileSystems.newFileSystem(jar)) {
            Path answers = classes.getPath("io/craton/hsm/crypto/selftest/KnownAnswers.class");
            String code = Files.readString(answers, StandardCharsets.ISO_8859_1);
            assertThat(code).contains(SHA256_OF_ABC);
            Files.writeString(
                    answers,
                    code.replace(SHA256_OF_ABC, "00" + SHA256_OF_ABC.substring(2)),
                    StandardCharsets.ISO_8859_1);
        }
        vouchFor(jar);
        assertThat(node().fails(1).err()).contains("self-test failed: SHA256 digest (FIPS 180-4)");
        Files.write(jar, whole);
        vouchFor(jar);
    }

    private void vouchFor(Path file) throws IOException, InterruptedException {
        commands.run(List.of(program.resolve("bin/craton-integrity").toString(), file.toString()))
                .succeeds();
    }

    private void refusesFilesThatHaveChanged() throws IOException, InterruptedException {
        Path provider = program.resolve("crypto-backend/module/target/backends/bcfips/provider.jar");
        Files.write(provider, new byte[1], StandardOpenOption.APPEND);
        assertThat(node().fails(1).err()).contains(provider + " does not match its .hmac file");

        Path library = program.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so");
        Files.write(library, new byte[1], StandardOpenOption.APPEND);
        assertThat(commands.run(List.of("pkcs11-tool", "--module", library.toString(), "--list-slots"))
                        .fails(1)
                        .err())
                .contains(library + " does not match its .hmac file", "CKR_GENERAL_ERROR");
    }

    private void looksAtTheToken() throws IOException, InterruptedException {
        Path checks = NativeProgram.compile("p11_approved", directory);
        Commands.Result result = shell(
                        "(cat client.conf; echo 'log = stderr') >logging.conf; CRATON_HSM_CONFIG=$PWD/logging.conf "
                                + checks + " $0/" + LIBRARY + " user.pin before")
                .succeeds();
        assertThat(result.err())
                .contains(
                        "approved mode does not offer",
                        "not-in-approved-mode",
                        "no-kdf-in-approved-mode",
                        "key-not-of-approved-mode");
        List<String> said = result.out().lines().toList();
        assertThat(said)
                .filteredOn(line -> line.startsWith("mechanism "))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                MechanismPolicy.APPROVED_WITH_PREHASHED.served().stream()
                                        .map(served ->
                                                Ckm.numberOf(served.mechanism().name())),
                                // An older number of CKM_AES_KEY_WRAP_KWP.
                                Stream.of(Ckm.AES_KEY_WRAP_PAD))
                        .map(number -> "mechanism " + Long.toHexString(number))
                        .toList());
        assertThat(said)
                .filteredOn(line -> !line.startsWith("mechanism "))
                .containsExactly(
                        "validation none (pre-validation) 1", "key derived 1 1", "key derived 1 1", "key before 0 0");
    }

    /** The refused signature and the GMAC are not recorded as approved. */
    private void signaturesAreOnRecordAsApproved() throws IOException, InterruptedException {
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(found("Sign"))
                        .extracting(entry -> entry.path("result").asText() + " "
                                + entry.at("/operation/Sign/fips_approved").booleanValue())
                        .containsOnly("Success true", "Success false", "KEY_FUNCTION_NOT_PERMITTED false"));
        assertThat(shell("eval \"$($0/bin/craton env)\"; $0/bin/craton-admin audit search --operation Sign")
                        .succeeds()
                        .out())
                .contains("fips_approved");
    }

    private void appliesToTheKmsListener() throws IOException, InterruptedException {
        String rest = "/kms/v1/tokens/craton-demo/keys";
        String digest = Base64.getEncoder().encodeToString(new byte[32]);
        assertThat(kms("/v1/transit/keys/web", "{'type':'ecdsa-p256'}")).endsWith("true 200");
        assertThat(kms("/v1/transit/sign/web", "{'input':'aGk='}")).endsWith("true 200");
        assertThat(kms(rest + "/web/sign", "{'message':'aGk='}")).endsWith("true 200");
        assertThat(kms("/v1/transit/encrypt/orders", "{'plaintext':'aGk='}")).endsWith("true 200");
        appliesToGrpc();

        assertThat(List.of(
                        kms("/v1/transit/sign/before", "{'input':'aGk='}"),
                        kms(rest + "/before/sign", "{'message':'aGk='}")))
                .allMatch(refusal -> refusal.matches("(?s).*approved mode.*false 4\\d\\d"));
        assertThat(List.of(
                        kms("/v1/transit/sign/web", "{'input':'" + digest + "','prehashed':true}"),
                        kms(rest + "/web/sign", "{'digest':'" + digest + "'}")))
                .allMatch(reply -> reply.endsWith("true 200"));
        assertThat(List.of(
                        kms("/v1/transit/keys/stream", "{'type':'chacha20-poly1305'}"),
                        kms(rest, "{'name':'stream','type':'chacha20'}")))
                .allMatch(refusal ->
                        refusal.matches("(?s).*approved mode.*does not offer this algorithm.*false 4\\d\\d"));
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(found("Sign"))
                        .filteredOn(entry ->
                                entry.at("/operation/Sign/fips_approved").booleanValue())
                        .filteredOn(entry -> entry.at("/actor/name").asText().equals("demo"))
                        .hasSize(6));
    }

    /** Also tests the variables of {@code craton env --for}. */
    private void appliesToTheCloudProtocols() throws IOException, InterruptedException {
        String digest = "A".repeat(43);
        String sign = "{'KeyId':'alias/%s','SigningAlgorithm':'ECDSA_SHA_256','MessageType':'%s','Message':'%s='}";
        String xks = "{'requestMetadata':{'awsPrincipalArn':'a','kmsKeyArn':'k','kmsOperation':'Encrypt',"
                + "'kmsRequestId':'1'},'encryptionAlgorithm':'AES_GCM','plaintext':'aGk=',"
                + "'ciphertextDataIntegrityValueAlgorithm':'SHA_256'}";
        String ekm =
                "{'request_context':{'correlation_id':'1','pool_name':'p'},'alg':'A256KWP','value':'" + digest + "'}";
        shell("eval \"$($0/bin/craton env)\"; $0/bin/craton-admin key generate --type aes --label azure-root"
                        + " --token craton-demo --pin-file user.pin")
                .succeeds();

        assertThat(List.of(
                        curl(AWS, "Sign", sign.formatted("web", "RAW", digest)),
                        curl(AWS, "GenerateDataKey", "{'KeyId':'alias/orders','KeySpec':'AES_256'}"),
                        curl(XKS, "/keys/orders/encrypt", xks),
                        curl(
                                XKS,
                                "/health",
                                "{'requestMetadata':{'kmsOperation':'KmsHealthCheck','kmsRequestId':'1'}}"),
                        curl(AZURE, "/keys/orders/encrypt?api-version=7.6", "{'alg':'A256GCM','value':'aGk'}"),
                        curl(AZURE, "/ekm/craton-demo/azure-root/wrapkey?api-version=0.1-preview", ekm)))
                .allMatch(reply -> reply.endsWith("200"));
        assertThat(List.of(curl(AWS, "Sign", sign.formatted("before", "RAW", digest))))
                .allMatch(refusal -> refusal.matches("(?s).*approved mode.*false 4\\d\\d"));
        assertThat(List.of(
                        curl(AWS, "Sign", sign.formatted("web", "DIGEST", digest)),
                        curl(AZURE, "/keys/web/sign?api-version=7.6", "{'alg':'ES256','value':'" + digest + "'}")))
                .allMatch(reply -> reply.endsWith("true 200"));
    }

    private void appliesToOperators() throws IOException, InterruptedException {
        String script = """
            cd "$CRATON_HOME"
            post() { curl -sS --cacert ca/ca.pem --cert operators/demo.pem --key operators/demo.key --json "$@"; }
            post "$2" -w '%header{craton-fips-approved}' "$1/tokens/slot:0/keys"
            """;
        String api = NodeConf.read(configuration).adminUrl().orElseThrow() + "/api/v1";

        assertThat(curl(script, api, "{'type':'aes','label':'of-an-operator'}")).endsWith("true");
        assertThat(curl(script, api, "{'type':'ed25519','label':'edwards'}"))
                .contains("approved mode")
                .endsWith("false");
    }

    private void appliesToAFileOfKeys() throws IOException, InterruptedException {
        String apply = """
            eval "$($0/bin/craton env)"
            cp -p user.pin craton-demo.user.pin
            echo 'tokens: {craton-demo: {keys: {applied-TYPE: {type: TYPE}}}}' >hsm.yaml
            $0/bin/craton-admin apply hsm.yaml --only keys --pin-directory . --yes
            """;

        assertThat(shell(apply.replace("TYPE", "ec-p-256")).succeeds().out()).contains("applied-", "matches hsm.yaml");
        assertThat(shell(apply.replace("TYPE", "ed25519")).err()).contains("approved mode");
    }

    private void appliesToGrpc() throws IOException {
        SignRequest web = SignRequest.newBuilder()
                .setToken("craton-demo")
                .setName("web")
                .setMessage(ByteString.copyFromUtf8("hi"))
                .build();
        assertThat(signOverGrpc(web).getSignature()).isNotEmpty();

        assertThat(signOverGrpc(web.toBuilder()
                                .setDigest(ByteString.copyFrom(new byte[32]))
                                .build())
                        .getSignature())
                .isNotEmpty();
        assertThatThrownBy(() -> signOverGrpc(web.toBuilder().setName("before").build()))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageMatching("(FAILED_PRECONDITION|INVALID_ARGUMENT): .*approved mode.*");
    }

    private SignResponse signOverGrpc(SignRequest request) throws IOException {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Bearer "
                        + Files.readString(commands.home().resolve("demo.token"))
                                .strip());
        ManagedChannel channel = Grpc.newChannelBuilder(
                        URI.create(NodeConf.read(configuration).kmsUrl().orElseThrow())
                                .getAuthority(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(
                                        commands.home().resolve("ca/ca.pem").toFile())
                                .build())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        try {
            return ClientCalls.blockingUnaryCall(
                    channel,
                    MethodDescriptor.newBuilder(
                                    ProtoUtils.marshaller(request),
                                    ProtoUtils.marshaller(SignResponse.getDefaultInstance()))
                            .setType(MethodDescriptor.MethodType.UNARY)
                            .setFullMethodName("craton.kms.v1.Kms/Sign")
                            .build(),
                    CallOptions.DEFAULT.withDeadlineAfter(Duration.ofMinutes(1)),
                    request);
        } finally {
            channel.shutdownNow();
        }
    }

    /** Posts JSON with single quotes as the demo application. Returns the body of the response, its indicator and its status. */
    private String kms(String path, String json) throws IOException, InterruptedException {
        String script = """
            eval "$("$0" env --for vault)"
            curl -sS --cacert "$VAULT_CACERT" -H "Authorization: Bearer $VAULT_TOKEN" -w '%header{craton-fips-approved} %{http_code}' \\
                --json "$2" "$VAULT_ADDR$1"
            """;
        return curl(script, path, json);
    }

    private String curl(String script, String path, String json) throws IOException, InterruptedException {
        String launcher = program.resolve("bin/craton").toString();
        return commands.run(List.of("bash", "-ec", script, launcher, path, json.replace('\'', '"')))
                .succeeds()
                .out();
    }

    private List<JsonNode> found(String operation) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        List<Path> segments = new SegmentFiles(commands.home().resolve("n1/data/audit")).list();
        new Search(null, null, null, operation, null, null, null, Search.Names.ANY)
                .in(segments, record -> found.add(record.fields()));
        return found;
    }
}
