package io.craton.hsm.kms.vault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Requests that arrive together are answered as if they had come one after another, as in Vault. */
class SimultaneousRequestsTest {
    private static final int CLIENTS = 6;

    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    @Test
    void eachRotationAddsAVersionAndShowsIt() {
        for (String type : List.of("aes256-gcm96", "ecdsa-p256")) {
            vault.post("transit/keys/" + type, "{'type':'%s'}", type).data();

            List<Answer> answers = together(_ -> vault.post("transit/keys/" + type + "/rotate", "{}"));

            assertThat(answers)
                    .extracting(it -> it.data().get("latest_version").asInt())
                    .containsExactlyInAnyOrder(2, 3, 4, 5, 6, 7);
            assertThat(answers)
                    .allSatisfy(it -> assertThat(it.data().get("keys"))
                            .hasSize(it.data().get("latest_version").asInt()));
        }
    }

    @Test
    void allCreationsReturnTheSameKey() {
        List<Answer> answers = together(_ -> vault.post("transit/keys/k", "{'type':'ecdsa-p256'}"));

        assertThat(answers)
                .extracting(Answer::data)
                .containsOnly(vault.get("transit/keys/k").data());
    }

    @Test
    void encryptionsWithAMissingKeyCreateItOnce() {
        List<Answer> answers = together(_ -> vault.post("transit/encrypt/k", "{'plaintext':'AQ=='}"));

        assertThat(answers)
                .extracting(it -> vault.post("transit/decrypt/k", "{'ciphertext':'%s'}", it.text("ciphertext"))
                        .text("plaintext"))
                .containsOnly("AQ==");
        assertThat(fixture.keys().list("").keys()).hasSize(1);
    }

    @Test
    void onlyOneDeletionOfAKeyFindsIt() {
        vault.post("transit/keys/k", "{}").data();
        vault.post("transit/keys/k/config", "{'deletion_allowed':true}").data();

        assertThat(together(_ -> vault.delete("transit/keys/k")))
                .extracting(Answer::status)
                .containsOnly(204, 400)
                .containsOnlyOnce(204);
    }

    @Test
    void eachConfigurationShowsItsOwnSetting() {
        vault.post("transit/keys/k", "{}").data();

        List<Answer> answers =
                together(i -> vault.post("transit/keys/k/config", "{'auto_rotate_period':'%dh'}", i + 1));

        assertThat(answers)
                .extracting(it -> it.data().get("auto_rotate_period").asInt() / 3_600)
                .containsExactly(1, 2, 3, 4, 5, 6);
    }

    @Test
    void allTrimsSucceed() {
        vault.post("transit/keys/k", "{'type':'ecdsa-p256'}").data();
        together(_ -> vault.post("transit/keys/k/rotate", "{}")).forEach(Answer::data);
        vault.post("transit/keys/k/config", "{'min_decryption_version':6,'min_encryption_version':6}")
                .data();

        assertThat(together(_ -> vault.post("transit/keys/k/trim", "{'min_available_version':6}")))
                .extracting(it -> it.text("min_available_version"))
                .containsOnly("6");
    }

    @Test
    void allChangesOfTheUpsertSettingSucceed() {
        for (String isDisabled : List.of("true", "false")) {
            assertThat(together(_ -> vault.post("transit/config/keys", "{'disable_upsert':%s}", isDisabled)))
                    .extracting(it -> it.text("disable_upsert"))
                    .containsOnly(isDisabled);
            assertThat(vault.get("transit/config/keys").text("disable_upsert")).isEqualTo(isDisabled);
        }
    }

    @Test
    void patchesOfMetadataKeepEachOther() {
        together(_ -> vault.post("secret/metadata/s", "{'max_versions':3}")).forEach(Answer::isEmpty);

        together(i -> vault.patch("secret/metadata/s", "{'custom_metadata':{'t" + i + "':'x'}}"))
                .forEach(Answer::isEmpty);

        JsonNode metadata = vault.get("secret/metadata/s").data();
        assertThat(metadata.get("custom_metadata")).hasSize(CLIENTS);
        assertThat(metadata.get("max_versions").asInt()).isEqualTo(3);
    }

    @Test
    void aPatchOfMetadataDoesNotBringADeletedSecretBack() {
        for (int round = 0; round < 10; round++) {
            vault.post("secret/data/s", "{'data':{}}").data();

            List<Answer> answers = together(i -> i == 0
                    ? vault.delete("secret/metadata/s")
                    : vault.patch("secret/metadata/s", "{'max_versions':2}"));

            assertThat(answers).extracting(Answer::status).isSubsetOf(204, 404);
            vault.get("secret/metadata/s").isNotFound();
        }
    }

    private static List<Answer> together(IntFunction<Answer> request) {
        return IntStream.range(0, CLIENTS)
                .boxed()
                .gather(Gatherers.mapConcurrent(CLIENTS, request::apply))
                .toList();
    }
}
