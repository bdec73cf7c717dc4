package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.ARN;
import static io.craton.hsm.kms.aws.AwsImportTest.announce;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each change is decided once and as a whole: beside other requests, when it fails, and when it is repeated. */
class AwsChangesTest {
    private static final int CALLERS = 6;
    private static final String OK = "ok";
    private static final String OAEP = "RSAES_OAEP_SHA_256";
    private static final String FOR_EVER = "'ExpirationModel':'KEY_MATERIAL_DOES_NOT_EXPIRE'";
    private static final String AS_NEW = "'ImportType':'NEW_KEY_MATERIAL'," + FOR_EVER;
    private static final String GRANT = "'KeyId':'k','GranteePrincipal':'user','Operations':['Encrypt']";
    private static final String PARAMETERS =
            "'KeyId':'k','WrappingAlgorithm':'" + OAEP + "','WrappingKeySpec':'RSA_2048'";

    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner");

    @Test
    void givesANameToOnlyOneOfSimultaneousKeysAndAliases() {
        String key = client.create();

        assertOneSucceeds(
                "AlreadyExistsException",
                i -> i % 3 == 0
                        ? client.alias("CreateAlias", "k", key)
                        : client.named("k", i % 3 == 1 ? "" : "'Origin':'EXTERNAL',"));

        assertThat(names()).hasSize(2);
    }

    @Test
    void carriesOutOnlyOneOfSimultaneousDeletionsOrCancellations() {
        client.named("k", "").ok();
        client.alias("CreateAlias", "a", "k").ok();

        assertOneSucceeds("KMSInvalidStateException", _ -> client.on("k", "ScheduleKeyDeletion"));
        assertOneSucceeds("KMSInvalidStateException", _ -> client.on("k", "CancelKeyDeletion"));
        assertOneSucceeds("NotFoundException", _ -> client.call("DeleteAlias", "'AliasName':'alias/a'"));
    }

    @Test
    void keepsAllSimultaneousRotationsAndTags() {
        client.named("k", "").ok();

        List<Reply> replies = atOnce(i -> i % 2 == 0 ? client.on("k", "RotateKeyOnDemand") : tag(i));

        assertThat(outcomes(replies)).containsOnly(OK);
        assertThat(client.stored("k").current().number()).isEqualTo(1 + CALLERS / 2);
        assertThat(client.stored("k").tags()).hasSize(CALLERS / 2);
    }

    @Test
    void revokesAGrantForOnlyOneOfSimultaneousRequests() {
        allowGrants();
        client.named("k", "").ok();
        String token = client.call("CreateGrant", GRANT).text("GrantToken");

        assertOneSucceeds("NotFoundException", _ -> client.call("RetireGrant", "'GrantToken':'%s'", token));
    }

    @Test
    void servesSimultaneousImportsAndKeepsTheTagsThatArriveMeanwhile() throws GeneralSecurityException {
        client.named("k", "'Origin':'EXTERNAL',").ok();
        List<Reply> parameters = atOnce(_ -> client.call("GetParametersForImport", PARAMETERS));
        assertThat(parameters.stream().map(it -> it.text("PublicKey")).distinct())
                .hasSize(1);
        KmsRequest first = importOf(parameters.getFirst(), 1, FOR_EVER);
        KmsRequest second = importOf(parameters.getFirst(), 2, AS_NEW);

        assertThat(outcomes(atOnce(i -> i % 2 == 0 ? client.send(first) : tag(i))))
                .containsOnly(OK);
        assertThat(outcomes(atOnce(i -> i % 2 == 1 ? client.on("k", "DeleteImportedKeyMaterial") : tag(i))))
                .containsOnly(OK);
        assertThat(names()).containsExactlyInAnyOrder("k", "k.import-oaep-2048");
        client.send(first).ok();
        assertThat(outcomes(atOnce(_ -> client.send(second)))).containsOnly(OK);

        assertThat(client.stored("k").tags()).hasSize(CALLERS);
        assertThat(client.stored("k").versions()).hasSize(2);
    }

    @Test
    void storesOnlyOneOfSimultaneouslyImportedValues() throws GeneralSecurityException {
        Reply parameters = announce(client, "k", "", OAEP);
        KmsRequest[] imports = new KmsRequest[CALLERS];
        for (int i = 0; i < CALLERS; i++) {
            imports[i] = importOf(parameters, i, FOR_EVER);
        }

        assertOneSucceeds("IncorrectKeyMaterialException", i -> client.send(imports[i]));
    }

    @Test
    void commitsEachStepOfAnImportOnce() throws GeneralSecurityException {
        client.named("k", "'Origin':'EXTERNAL',").ok();
        assertThat(commitsOf(
                        () -> client.call("GetParametersForImport", PARAMETERS).ok()))
                .isOne();
        KmsRequest expiring = importOf(client.call("GetParametersForImport", PARAMETERS), 1, "'ValidTo':4000000000");

        assertThat(commitsOf(() -> client.send(expiring).ok())).isOne();
        assertThat(names()).containsExactlyInAnyOrder("k", "k.import-oaep-2048");
        assertOneCommand(
                () -> client.on(ARN + "key/k", "DeleteImportedKeyMaterial").ok());
    }

    @Test
    void changesAliasesGrantsAndSchedulesWithOneCommand() {
        allowGrants();
        client.named("k", "").ok();
        client.alias("CreateAlias", "a", client.create()).ok();
        String token = client.call("CreateGrant", GRANT).text("GrantToken");

        assertOneCommand(() -> client.alias("UpdateAlias", "a", "k").ok());
        assertOneCommand(() -> client.call("CreateGrant", GRANT).ok());
        assertOneCommand(
                () -> client.call("RevokeGrant", "'GrantToken':'%s'", token).ok());
        for (int days : List.of(90, 100)) {
            assertOneCommand(() -> client.call("EnableKeyRotation", "'KeyId':'k','RotationPeriodInDays':%s", days)
                    .ok());
        }
        assertThat(client.on("k", "GetKeyRotationStatus").text("RotationPeriodInDays"))
                .isEqualTo("100");
        assertOneCommand(() -> client.on("k", "DisableKeyRotation").ok());
    }

    @Test
    void writesNothingForARefusedDeletionOfMaterial() throws GeneralSecurityException {
        client.send(importOf(announce(client, "k", "", OAEP), 1, "'ValidTo':4000000000"))
                .ok();
        fixture.keys().edit(client.stored("k"), List.of(new KeyEdit.DeletionProtection(true)));

        assertThat(commitsOf(() -> client.on("k", "DeleteImportedKeyMaterial").fails("KMSInvalidState")))
                .isZero();
    }

    @Test
    void keepsTheNameOfTheImportOfARenamedKey() throws GeneralSecurityException {
        KmsRequest value = importOf(announce(client, "k", "", OAEP), 1, FOR_EVER);
        client.send(value).ok();
        fixture.loggedInOperator().rename(client.stored("k"), "orders");

        assertThat(client.on("orders", "DeleteImportedKeyMaterial").text("KeyId"))
                .isEqualTo(ARN + "key/k");

        client.send(value).ok();
        client.encrypt("k").ok();
        assertThat(client.stored("k").name()).isEqualTo("orders");
    }

    @Test
    void answersARepetitionWithTheKeyOrGrantOfItsFirstAttempt() {
        allowGrants();
        client.named("k", "").ok();

        twice(withId("CreateKey", ""));
        twice(withId("CreateKey", "'Origin':'EXTERNAL'"));
        String grant = twice(withId("CreateGrant", GRANT)).text("GrantId");

        assertThat(names()).hasSize(3);
        assertThat(client.on("k", "ListGrants").all("GrantId")).containsExactly(grant);
        assertThat(twice(withId("CreateGrant", GRANT)).text("GrantId")).isNotEqualTo(grant);
        Map<String, String> headers = Map.of("x-amz-target", "TrentService.CreateGrant", "idempotency-key", "a");
        twice(client.signed("/", "kms", headers, AwsClient.json(GRANT)));
        twice(withId("RevokeGrant", "'KeyId':'k','GrantId':'%s'", grant));
        twice(withId("CreateAlias", "'AliasName':'alias/a','TargetKeyId':'k'"));
        twice(withId("DeleteAlias", "'AliasName':'alias/a'"));
        twice(withId("ScheduleKeyDeletion", "'KeyId':'k'"));
        twice(withId("CancelKeyDeletion", "'KeyId':'k'"));
    }

    @Test
    void answersARepetitionOfEachStepOfAnImport() throws GeneralSecurityException {
        client.named("k", "'Origin':'EXTERNAL',").ok();
        Reply parameters = twice(withId("GetParametersForImport", PARAMETERS));

        twice(withId("ImportKeyMaterial", importFields(parameters, 1, FOR_EVER)));
        twice(withId("DeleteImportedKeyMaterial", "'KeyId':'k'"));
        client.send(importOf(parameters, 1, FOR_EVER)).ok();
        String staged = twice(withId("ImportKeyMaterial", importFields(parameters, 2, AS_NEW)))
                .text("KeyMaterialId");
        twice(withId("DeleteImportedKeyMaterial", "'KeyId':'k','KeyMaterialId':'%s'", staged));
        String next = client.send(importOf(parameters, 3, AS_NEW)).text("KeyMaterialId");
        twice(withId("RotateKeyOnDemand", "'KeyId':'k'"));

        assertThat(client.encrypt("k").text("KeyMaterialId")).isEqualTo(next);
    }

    private Reply twice(KmsRequest request) {
        Reply first = client.send(request);
        assertThat(client.send(request).ok()).isEqualTo(first.ok());
        return first;
    }

    private KmsRequest withId(String operation, String fields, Object... values) {
        Map<String, String> headers = Map.of(
                "x-amz-target",
                "TrentService." + operation,
                "amz-sdk-invocation-id",
                UUID.randomUUID().toString());
        return client.signed("/", "kms", headers, AwsClient.json(fields, values));
    }

    private KmsRequest importOf(Reply parameters, int value, String fields) throws GeneralSecurityException {
        return client.request("ImportKeyMaterial", AwsClient.json(importFields(parameters, value, fields)));
    }

    private static String importFields(Reply parameters, int value, String fields) throws GeneralSecurityException {
        byte[] material = new byte[32];
        material[0] = (byte) value;
        return "'KeyId':'k','ImportToken':'%s','EncryptedKeyMaterial':'%s',%s"
                .formatted(
                        parameters.text("ImportToken"),
                        Base64.getEncoder().encodeToString(AwsCryptographyTest.oaep(parameters, material)),
                        fields);
    }

    private Reply tag(int number) {
        return client.call("TagResource", "'KeyId':'k','Tags':[{'TagKey':'%s','TagValue':''}]", number);
    }

    private void allowGrants() {
        fixture.node()
                .setPolicy(
                        new SlotId(0), new TokenPolicy(KeyPolicy.STRICT, List.of(Exemption.UNENFORCED_AWS_POLICIES)));
    }

    private List<String> names() {
        return fixture.loggedInOperator().list("").keys().stream()
                .map(Key::name)
                .toList();
    }

    private long commitsOf(Runnable request) {
        return fixture.node().costOf(request).commits();
    }

    private void assertOneCommand(Runnable request) {
        var cost = fixture.costAfter(() -> client.call("ListKeys", "").ok(), request);
        assertThat(cost.messages()).hasSize(1);
        assertThat(cost.commits()).as("commits").isOne();
    }

    private static void assertOneSucceeds(String otherwise, IntFunction<Reply> request) {
        assertThat(outcomes(atOnce(request))).containsOnlyOnce(OK).containsOnly(OK, otherwise);
    }

    private static List<String> outcomes(List<Reply> replies) {
        return replies.stream()
                .map(it -> Json.read(it.response().body())
                        .orElseThrow()
                        .path("__type")
                        .asText(OK))
                .toList();
    }

    private static List<Reply> atOnce(IntFunction<Reply> request) {
        Phaser start = new Phaser(CALLERS);
        try (var threads = Executors.newFixedThreadPool(CALLERS)) {
            List<CompletableFuture<Reply>> replies = IntStream.range(0, CALLERS)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> {
                                start.arriveAndAwaitAdvance();
                                return request.apply(i);
                            },
                            threads))
                    .toList();
            return replies.stream().map(CompletableFuture::join).toList();
        }
    }
}
