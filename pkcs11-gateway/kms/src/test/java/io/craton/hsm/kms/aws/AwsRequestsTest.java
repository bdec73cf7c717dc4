package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.ALL_RIGHTS;
import static io.craton.hsm.kms.aws.AwsClient.ARN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class AwsRequestsTest {
    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner");
    private final KmsRequest list = client.request("ListKeys", new byte[0]);

    @Test
    void refusesARequestThatWasChangedAfterItWasSigned() {
        client.send(list).ok();

        client.send(list.withBody(AwsClient.json("'Limit':1"))).fails("InvalidSignature");
        with(list, "x-amz-target", "TrentService.CreateKey").fails("InvalidSignature");
        with(list, "host", "other.example.org").fails("InvalidSignature");
        withAuthorization("/demo/", "/other/").fails("InvalidSignature");
        Map<String, String> unsignedBody =
                Map.of("x-amz-target", "TrentService.ListKeys", "x-amz-content-sha256", Sha256.hex(new byte[0]));
        client.send(client.signed("/", "kms", unsignedBody, new byte[0]).withBody(AwsClient.json("")))
                .fails("InvalidSignature");
    }

    @Test
    void namesWhatIsWrongWithASignature() {
        with(list, "authorization").fails("MissingAuthenticationToken");
        with(list, "authorization", "Bearer " + KmsFixture.OWNER).fails("IncompleteSignature");
        with(list, "x-amz-date", "20261399T000000Z").fails("IncompleteSignature", "X-Amz-Date");
        withAuthorization(";x-amz-target", "").fails("IncompleteSignature", "x-amz-target");
        withAuthorization("host;", "").fails("IncompleteSignature", "host");
        withAuthorization("host;", "host;host;").fails("IncompleteSignature");
        withAuthorization("/kms/", "/s3/").fails("InvalidSignature", "scoped");
        withAuthorization("/\\d{8}/", "/20010101/").fails("InvalidSignature", "scoped");
        new AwsClient(fixture, "stranger").call("ListKeys", "").fails("UnrecognizedClient");
    }

    @Test
    void joinsAndTrimsTheValuesOfSignedHeaders() {
        KmsRequest request = client.signed(
                "/", "kms", Map.of("x-amz-target", "TrentService.ListKeys", "x-note", "a b,c"), new byte[0]);

        with(request, "x-note", " a \t b", "c ").ok();
    }

    @Test
    void allowsFiveMinutesOfSkew() {
        Instant signed = Instant.parse("2026-01-31T12:00:00Z");
        Duration skew = Duration.between(fixture.access().time().instant(), signed);
        KmsRequest request = new AwsClient(fixture, "owner", "demo", skew)
                .signed("/", "kms", Map.of("x-amz-date", "20260131T120000Z"), new byte[0]);

        assertThat(List.of(-300, 300))
                .map(it ->
                        SignatureV4.of(request, "kms", signed.plusSeconds(it)).region())
                .containsOnly("demo");
        assertThatThrownBy(() -> SignatureV4.of(request, "kms", signed.plusSeconds(301)))
                .hasMessageStartingWith("Signature expired");
        assertThatThrownBy(() -> SignatureV4.of(request, "kms", signed.minusSeconds(301)))
                .hasMessageStartingWith("Signature not yet current");
    }

    @Test
    void answersOnlyGetCallerIdentityOfSts() {
        assertThat(sts(client, "GetCallerIdentity")).contains("<Arn>arn:aws:iam::000000000000:user/owner</Arn>");
        assertThat(sts(client, "AssumeRole")).contains("<Code>InvalidAction</Code>");
        assertThat(sts(new AwsClient(fixture, "stranger"), "GetCallerIdentity"))
                .contains("<Code>InvalidClientTokenId</Code>");
    }

    @Test
    void refusesUnsupportedOperationsAndOptionsByName() {
        String key = client.create();
        String dataKey = "'KeyId':'" + key + "','KeySpec':'AES_256',";

        client.on(key, "ReplicateKey").fails("UnsupportedOperation", "every region");
        client.call("CreateKey", "'Origin':'AWS_CLOUDHSM'").fails("Validation", "Origin");
        client.call("GenerateDataKey", dataKey + "'GrantTokens':['x']").ok();
        client.call("GenerateDataKey", dataKey + "'Recipient':{}").fails("Validation", "Recipient");
        client.call("GenerateDataKey", dataKey + "'DryRun':false,'GrantTokens':[]")
                .ok();
        client.on(key, "Encrypt").fails("Validation", "Plaintext needs a value");
        assertThat(client.on(key, "ListKeyPolicies").ok().at("/PolicyNames/0").asText())
                .isEqualTo("default");
        assertThat(Json.readObject(client.on(key, "GetKeyPolicy").text("Policy").getBytes(UTF_8)))
                .isPresent();
        assertThat(client.call("ListKeys", "").all("KeyId")).containsExactly(key);
    }

    /** ExAws adds these two to every request. */
    @Test
    void ignoresTheFieldsThatAwsDoesNotKnow() {
        String key = client.create();

        for (AwsOperation<?> operation : AwsOperation.ALL) {
            String fields = "'Action':'%s','Version':'2014-11-01','KeyId':'%s'";
            assertThat(client.call(operation.name(), fields, operation.name(), "missing")
                            .body())
                    .doesNotContain("The field Action", "The field Version");
        }
        client.call("GenerateDataKey", "'Action':'a','KeyId':'%s','KeySpec':'AES_256','Recipient':null,'New':[{}]", key)
                .ok();
        client.call("GenerateRandom", "'NumberOfBytes':1,'CustomKeyStoreId':'a'")
                .fails("Validation", "device");
        client.call("CreateKey", "'XksKeyId':'a'").fails("Validation", "XksKeyId");
    }

    /** SPIRE deletes the keys of other servers whose aliases were not updated for two weeks. */
    @Test
    void recordsEachUpdateOfAnAliasAlsoToTheSameKey() {
        String key = client.create();
        String assignment = "'AliasName':'alias/SPIRE_SERVER/example_org/a/x509-CA-A','TargetKeyId':'" + key + "'";
        client.call("CreateAlias", assignment).ok();
        JsonNode created = client.on(key, "ListAliases").ok().at("/Aliases/0");
        assertThat(created.get("LastUpdatedDate")).isEqualTo(created.get("CreationDate"));

        Awaitility.await().untilAsserted(() -> {
            client.call("UpdateAlias", assignment).ok();
            JsonNode updated = client.on(key, "ListAliases").ok().at("/Aliases/0");
            assertThat(updated.get("CreationDate")).isEqualTo(created.get("CreationDate"));
            assertThat(updated.get("LastUpdatedDate").asLong())
                    .isGreaterThan(created.get("CreationDate").asLong() + 1);
        });
    }

    @Test
    void documentsEveryOperationAndSurvivesMissingFields() throws IOException {
        String reference = Files.readString(Repository.resolve("docs/reference/aws-api.md"));

        assertThat(AwsOperation.ALL).allSatisfy(it -> {
            assertThat(client.call(it.name(), "").response().status()).isIn(200, 400);
            assertThat(client.on(client.create(), it.name()).response().status())
                    .isIn(200, 400);
            assertThat(reference).contains("`" + it.name() + "`");
        });
    }

    @Test
    void neverTakesAnArnOfAnotherTokenForItsOwn() {
        fixture.addUnattendedToken(1, "payroll");
        AwsClient both = client.as("both", "slot=0,1 keys=all" + ALL_RIGHTS);
        String own = both.named("k", "").text("Arn");
        String foreign = both.in("payroll").named("k", "").text("Arn");

        String regional = client.in("eu-west-1").encrypt("k").text("KeyId");
        assertThat(regional).isEqualTo("arn:aws:kms:eu-west-1:000000000000:key/k");
        client.in("eu-west-1").encrypt(regional).ok();
        assertThat(client.in("eu-west-1").encrypt(own).text("KeyId")).isEqualTo(own);
        client.in("us-east-1").encrypt(regional).fails("NotFound");
        client.in("payroll").encrypt(foreign).fails("NotFound");
        both.encrypt(foreign).fails("NotFound");
        client.encrypt("arn:aws:s3:::k").fails("InvalidArn");
        client.decrypt(both.in("payroll").encrypt(foreign).bytes("CiphertextBlob"))
                .fails("NotFound");
    }

    @Test
    void givesATokenWithAnyLabelAValidRegion() {
        fixture.addUnattendedToken(1, "My: token");
        AwsClient other = client.as("other", "slot=1 keys=all" + ALL_RIGHTS);

        assertThat(other.encrypt(other.named("k", "").text("Arn")).text("KeyId"))
                .matches("arn:aws:kms:token-\\w{16}:0+:key/k");
    }

    @Test
    void needsOneRequestToTheTokenForEveryFormOfKeyId() {
        String key = client.create();
        String signer = client.create("ECC_NIST_P256", "SIGN_VERIFY");
        client.alias("CreateAlias", "a", key).ok();
        Runnable work = () -> {
            List.of(key, "alias/" + key, "alias/a", ARN + "alias/a")
                    .forEach(it -> client.encrypt(it).ok());
            client.decrypt(client.encrypt(ARN + "key/" + key).bytes("CiphertextBlob"))
                    .ok();
            client.sign(signer, "ECDSA_SHA_256").ok();
        };

        fixture.assertRequestsOnceCached(
                work, "Encrypt", "Encrypt", "Encrypt", "Encrypt", "Encrypt", "Decrypt", "Sign");
    }

    private static String sts(AwsClient caller, String action) {
        return caller.send(caller.signed(
                        "/", "sts", Map.of(), ("Action=" + action + "&Version=2011-06-15").getBytes(UTF_8)))
                .body();
    }

    private Reply withAuthorization(String pattern, String replacement) {
        return with(
                list,
                "authorization",
                list.header("authorization").orElseThrow().replaceFirst(pattern, replacement));
    }

    private Reply with(KmsRequest request, String header, String... values) {
        Map<String, List<String>> headers = new HashMap<>(request.headers());
        headers.put(header, List.of(values));
        return client.send(new KmsRequest(
                "POST", "/", "", headers, request.body(), request.address(), List.of(), request.deadlineNanos()));
    }

    @Test
    void choosesAmongSeveralTokensByThePathInAnyRegion() {
        fixture.addUnattendedToken(1, "payroll");
        AwsClient both = client.as("both", "slot=0,1 keys=all" + ALL_RIGHTS);
        String key = both.in("payroll").create();
        Map<String, String> list = Map.of("x-amz-target", "TrentService.ListKeys");
        BiFunction<AwsClient, String, Reply> at =
                (caller, path) -> caller.send(caller.in("eu-west-1").signed(path, "kms", list, new byte[0]));

        assertThat(List.of("/aws/payroll", "/aws/payroll/"))
                .flatMap(it -> at.apply(both, it).all("KeyArn"))
                .containsExactlyElementsOf(Collections.nCopies(2, "arn:aws:kms:eu-west-1:000000000000:key/" + key));
        assertThat(at.apply(both, "/aws/demo").all("KeyArn")).isEmpty();
        at.apply(both, "/").fails("AccessDenied", "/aws/TOKEN");
        assertThat(at.apply(client, "/aws/payroll").body())
                .contains("AccessDenied")
                .isEqualTo(at.apply(client, "/aws/missing").body().replace("missing", "payroll"));
    }

    @Test
    void answersWithThePartitionAndTheAccountOfTheRequest() {
        String key = client.create();
        String other = client.create();
        AwsClient china = client.in("cn-north-1");
        String arn = "arn:aws-cn:kms:cn-north-1:111122223333:key/" + key;

        assertThat(china.encrypt(key).text("KeyId")).isEqualTo(arn.replace("111122223333", "000000000000"));
        assertThat(sts(china, "GetCallerIdentity")).contains("arn:aws-cn:iam::");
        assertThat(china.on(arn, "DescribeKey").text("AWSAccountId")).isEqualTo("111122223333");
        Reply moved = china.call(
                "ReEncrypt",
                "'SourceKeyId':'%s','DestinationKeyId':'%s','CiphertextBlob':'%s'",
                arn,
                other,
                china.encrypt(arn).bytes("CiphertextBlob"));
        assertThat(moved.text("SourceKeyId")).isEqualTo(arn);
        assertThat(moved.text("KeyId")).endsWith(":000000000000:key/" + other);
        china.on(arn.replace("key/", "alias/"), "DisableKey").fails("InvalidArn");
    }

    @Test
    void answersADryRunWithItsVerdictAndNoResult() {
        String key = client.create();
        String fields = "'KeyId':'%s','KeySpec':'AES_256','DryRun':true";

        client.call("GenerateDataKey", fields, key).fails("DryRunOperation");
        client.as("reader", "slot=0 keys=all allow=decrypt")
                .call("GenerateDataKey", fields, key)
                .fails("AccessDenied");
        client.on(key, "DisableKey").ok();
        client.call("GenerateDataKey", fields, key).fails("Disabled");
    }

    @Test
    void spendsNoLimitedUseOnADryRun() {
        String key = client.create();
        Optional<Long> none = Optional.empty();
        fixture.loggedInOperator()
                .limits()
                .apply(
                        TokenObject.of(client.stored(key).main()),
                        new LimitChange.SetLimits(LimitedOperation.ENCRYPT, Optional.of(1L), none, none, none));
        String fields = "'KeyId':'%s','KeySpec':'AES_256','DryRun':true";

        client.call("GenerateDataKey", fields, key).fails("DryRunOperation");
        client.as("reader", "slot=0 keys=all allow=decrypt")
                .call("GenerateDataKey", fields, key)
                .fails("AccessDenied");
        client.encrypt(key).ok();
        client.call("GenerateDataKey", fields, key).fails("KMSInvalidState");
    }

    @Test
    void checksTheRightToDecryptWithoutACiphertext() {
        String key = client.create();
        String dryRun = "'DryRun':true,'DryRunModifiers':['IGNORE_CIPHERTEXT']";
        String decrypt = dryRun + ",'KeyId':'" + key + "'";
        String reEncrypt = dryRun + ",'SourceKeyId':'" + key + "','DestinationKeyId':'" + key + "'";

        client.call("Decrypt", decrypt).fails("DryRunOperation");
        client.call("ReEncrypt", reEncrypt).fails("DryRunOperation");
        client.call("Decrypt", dryRun).fails("Validation");
        client.call("Decrypt", decrypt.replace("true", "false")).fails("Validation", "CiphertextBlob");
        client.as("writer", "slot=0 keys=all allow=encrypt")
                .call("Decrypt", decrypt)
                .fails("AccessDenied");
        client.as("reader", "slot=0 keys=all allow=decrypt")
                .call("ReEncrypt", reEncrypt)
                .fails("AccessDenied");
        client.on(key, "DisableKey").ok();
        client.call("Decrypt", decrypt).fails("Disabled");
    }

    @Test
    void acceptsAPresignedUrlUntilItExpires() {
        Function<String, String> sent =
                url -> client.send(KmsFixture.request("GET", url, Map.of("host", "kms"), new byte[0]))
                        .body();

        assertThat(sent.apply(presigned(10, 60))).contains(":user/owner</Arn>");
        assertThat(sent.apply(presigned(10, 60).replace("Expires=60", "Expires=61")))
                .contains("SignatureDoesNotMatch");
        assertThat(sent.apply(presigned(10, 60).replace("%2Fsts%2F", "%2Fkms%2F")))
                .contains("needs the header X-Amz-Target");
        assertThat(sent.apply(presigned(70, 60))).contains("Signature expired");
        assertThat(sent.apply(presigned(310, 900))).contains("Signature expired");
    }

    private String presigned(int ageSeconds, int lifetimeSeconds) {
        String time = AwsClient.TIME.format(fixture.access().time().instant().minusSeconds(ageSeconds));
        String scope = time.substring(0, 8) + "/demo/sts/aws4_request";
        String signing = "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential="
                + (KmsFixture.accessKeyId("owner") + "/" + scope).replace("/", "%2F") + "&X-Amz-Date=" + time
                + "&X-Amz-Expires=" + lifetimeSeconds + "&X-Amz-Security-Token=a%20%2A~&X-Amz-SignedHeaders=host";
        String action = "Action=GetCallerIdentity&Version=2011-06-15";
        String canonical = "GET\n/\n" + action + "&" + signing + "\nhost:kms\n\nhost\n" + Sha256.hex(new byte[0]);
        String signature = KmsFixture.signature(
                scope, String.join("\n", "AWS4-HMAC-SHA256", time, scope, Sha256.hex(canonical.getBytes(UTF_8))));
        return "/?" + signing + "&X-Amz-Signature=" + signature + "&" + action;
    }

    @Test
    void ignoresASessionToken() {
        with(list, "x-amz-security-token", "testing").ok();
    }
}
