package io.craton.hsm.kms.restriction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.restriction.KeyClient.Interface;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every request of an application has one audit record, whatever its interface. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestRecordsTest {
    private final MemoryTrail trail = new MemoryTrail();
    private final KmsFixture fixture = new KmsFixture(InMemoryNode.blank(KeyPolicy.STRICT), Optional.empty(), trail);
    private final Clients owner = Clients.of(fixture, "keeper");
    private int number;

    @BeforeEach
    void repairLog() {
        trail.fails = false;
    }

    private String newKey() {
        String name = "key-" + ++number;
        owner.nativeApi().create(name);
        return name;
    }

    private String newSecret() {
        String name = "secret-" + ++number;
        assertThat(vault("keeper", "data/" + name, "{\"data\":{\"a\":\"hunter2\"}}")
                        .status())
                .isEqualTo(200);
        return name;
    }

    /** The clients of a new application with this grant. */
    private Clients limitedTo(String grant) {
        return Clients.of(fixture, "limited" + ++number, grant, grant);
    }

    private KmsResponse vault(String application, String path, String body) {
        return fixture.send(KmsFixture.request(
                body.isEmpty() ? "GET" : "POST",
                "/v1/demo/" + path,
                Map.of("x-vault-token", application + "-token"),
                body.getBytes(UTF_8)));
    }

    private List<AuditEntry> recordsOf(Runnable request) {
        trail.entries.clear();
        trail.awaited.clear();
        request.run();
        return List.copyOf(trail.entries);
    }

    private AuditEntry onlyRecordOf(Runnable request) {
        List<AuditEntry> records = recordsOf(request);
        assertThat(records).hasSize(1);
        return records.getFirst();
    }

    private static Authentication authentication(AuditEntry entry) {
        return ((Actor.Application) entry.actor()).authentication();
    }

    @ParameterizedTest
    @CsvSource({"NATIVE,native", "VAULT,vault", "AWS,aws", "XKS,aws-xks", "AZURE,azure", "KMIP,kmip"})
    void recordsTheFirstUseOnceWithItsInterfaceCredentialAndKey(Interface through, String interfaceName) {
        String key = newKey();
        Clients user = limitedTo("slot=0 keys=all allow=use");

        AuditEntry record = onlyRecordOf(() -> user.through(through).encrypt(key));

        assertThat(record.act().name()).isEqualTo("Encrypt");
        assertThat(record.act().value("slot")).contains(0);
        assertThat(record.act().value("key_label")).contains(key);
        assertThat(record.act().value("call")).isPresent();
        assertThat(record.result()).isEqualTo(AuditEntry.SUCCESS);
        assertThat(record.steps()).isEmpty();
        assertThat(authentication(record).interfaceName()).isEqualTo(interfaceName);
        assertThat(authentication(record).credential()).startsWith("token:limited" + number);
        assertThat(trail.awaited).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "VAULT", "AWS", "XKS", "AZURE", "EKM"})
    void recordsARequestForAForeignKey(Interface through) {
        String key = newKey();
        Clients stranger = limitedTo("slot=0 label=other allow=use");

        AuditEntry record = onlyRecordOf(() ->
                assertThatThrownBy(() -> stranger.through(through).encrypt(key)).isInstanceOf(KeyClient.Refused.class));

        assertThat(record.result()).isNotEqualTo(AuditEntry.SUCCESS);
        assertThat(record.act().value("slot")).contains(0);
        assertThat(record.act().value("reason")).contains("not-found-or-not-granted");
        assertThat(record.act().value("key_name"))
                .hasValueSatisfying(it -> assertThat(it.toString()).contains(key));
    }

    @Test
    void recordsTheDestructionOfASecretsLatestVersionAsThat() {
        String secret = newSecret();
        ObjectHandle version =
                fixture.keys().find(KeySelector.secret(secret)).main().handle();

        AuditEntry record = onlyRecordOf(() -> vault("keeper", "destroy/" + secret, "{\"versions\":[1]}"));

        assertThat(record.result()).isEqualTo(AuditEntry.SUCCESS);
        assertThat(record.act().name()).isEqualTo("DestroyKey");
        assertThat(record.act().value("objects")).contains(new AuditAction.Handles(List.of(version)));
    }

    @Test
    void recordsAKmipRequestForAForeignObject() {
        String key = newKey();
        String id = owner.operator().uniqueId(owner.operator().version(key, 1).main());
        Clients stranger = limitedTo("slot=0 label=other allow=use");

        AuditEntry record = onlyRecordOf(
                () -> assertThatThrownBy(() -> stranger.kmip().read(key)).isInstanceOf(KeyClient.Refused.class));

        assertThat(record.result()).isEqualTo("OBJECT_NOT_FOUND");
        assertThat(record.act().value("call")).contains("GET");
        assertThat(record.act().value("key_name")).contains(id);
        assertThat(record.act().value("slot")).contains(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "VAULT", "AWS", "XKS", "AZURE", "KMIP", "PKCS11"})
    void recordsAUseWithoutTheRight(Interface through) {
        String key = newKey();
        Clients verifier = limitedTo("slot=0 keys=all allow=verify");

        AuditEntry record = onlyRecordOf(() ->
                assertThatThrownBy(() -> verifier.through(through).encrypt(key)).isInstanceOf(KeyClient.Refused.class));

        assertThat(record.result()).isNotEqualTo(AuditEntry.SUCCESS);
        assertThat(record.act().value("reason")).contains("use-not-granted");
        assertThat(record.act().value("key_label")).contains(key);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "VAULT", "AZURE", "KMIP", "PKCS11"})
    void recordsEveryReadOfASecretBeforeTheReply(Interface through) {
        String secret = newSecret();

        AuditEntry record = onlyRecordOf(() -> owner.through(through).read(secret));

        assertThat(record.act().name()).isEqualTo("GetAttributeValue");
        assertThat(record.act().value("object_label")).contains(secret);
        assertThat(record.toString()).doesNotContain("hunter2");
        assertThat(trail.awaited).containsExactly(record);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "VAULT", "AZURE", "KMIP", "PKCS11"})
    void recordsAReadOfASecretWithoutTheRight(Interface through) {
        String secret = newSecret();
        Clients user = limitedTo("slot=0 keys=all allow=use");

        AuditEntry record = onlyRecordOf(() ->
                assertThatThrownBy(() -> user.through(through).read(secret)).isInstanceOf(KeyClient.Refused.class));

        assertThat(record.result()).isEqualTo("ATTRIBUTE_SENSITIVE");
        assertThat(record.act().value("reason")).contains("export-not-granted");
        assertThat(record.act().value("object_label")).contains(secret);
    }

    @ParameterizedTest
    @EnumSource(names = {"NATIVE", "VAULT", "KMIP"})
    void withholdsASecretWhoseReadCannotBeRecorded(Interface through) {
        String secret = newSecret();
        owner.through(through).read(secret);

        trail.fails = true;

        assertThatThrownBy(() -> owner.through(through).read(secret)).hasMessageContaining("audit log");
    }

    @Test
    void limitsTheRecordsOfRefusedRequests() {
        fixture.application("prober", "slot=0 label=other allow=use");

        List<AuditEntry> records = recordsOf(() -> {
            for (int i = 0; i < 30; i++) {
                vault("prober", "data/guess" + i, "");
            }
        });

        assertThat(records).hasSize(20);
        assertThat(trail.awaited).isEmpty();
    }

    @Test
    void recordsNoQueryThatSucceeds() {
        String key = newKey();

        assertThat(recordsOf(() ->
                        assertThat(vault("keeper", "keys/" + key, "").status()).isEqualTo(200)))
                .isEmpty();
    }

    @Test
    void countsTheItemsOfABatchInOneRecordAndReportsAFailedOne() {
        String key = newKey();
        String items = String.join(",", Collections.nCopies(50, "{\"plaintext\":\"AA==\"}"));

        AuditEntry record = onlyRecordOf(() -> vault(
                "keeper",
                "encrypt/" + key,
                "{\"partial_failure_response_code\":200,\"batch_input\":[{\"plaintext\":\"?\"}," + items + "]}"));

        assertThat(record.result()).isEqualTo("MALFORMED_REQUEST");
        assertThat(record.steps()).singleElement().satisfies(step -> {
            assertThat(step.count()).isEqualTo(50);
            assertThat(step.result()).isEqualTo(AuditEntry.SUCCESS);
        });
    }

    @Test
    void recordsAnInvalidMacAsAFailure() {
        String key = newKey();
        String wrong = "vault:v1:" + "A".repeat(43) + "=";

        AuditEntry record = onlyRecordOf(
                () -> assertThat(vault("keeper", "verify/" + key, "{\"input\":\"AA==\",\"hmac\":\"" + wrong + "\"}")
                                .status())
                        .isEqualTo(200));

        assertThat(record.result()).isEqualTo("SIGNATURE_INVALID");
        assertThat(record.act().value("key_label")).contains(key);
        assertThat(record.act().name()).isEqualTo("Verify");
    }
}
