package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.inventory.Cbom;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import io.craton.hsm.ops.api.inventory.InventorySummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InventoryTest {
    private final KeyFixture keys = new KeyFixture().withAllSlots();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void listsEveryKeyOnceOnPagesOfAnySize() {
        keys.sign("web", keys.generate("ec", "pair"), Mechanism.ECDSA, 2);
        keys.generate("aes", "secret");
        keys.generate("ed25519", "edwards");

        InventoryPage report = report(Map.of("limit", "1"));

        assertThat(report.keys())
                .extracting(InventoryKey::label, InventoryKey::kind, InventoryKey::algorithm, key -> (int) key.uses())
                .containsExactly(
                        Tuple.tuple("pair", "key-pair", "EC P-256", 2),
                        Tuple.tuple("secret", "secret-key", "AES 256", 0),
                        Tuple.tuple("edwards", "key-pair", "Ed25519", 0));
        assertThat(InventorySummary.of(report).gaps()).isEmpty();
    }

    @Test
    void saysWhichKeysItCannotCheckWithoutALogin() {
        keys.generate("aes", "hidden");
        keys.logOut();

        InventoryPage report = report(Map.of());

        assertThat(report.toString()).doesNotContain("hidden");
        assertThat(report.keys()).singleElement().satisfies(key -> {
            assertThat(key.kind()).isEqualTo("locked");
            assertThat(key.createdAt()).isNotNull();
            assertThat(key.title()).isEqualTo("Key with handle " + key.key() + " (log in to see its name)");
        });
        assertThat(InventorySummary.of(report).gaps())
                .containsExactly(
                        "No application is logged in to token \"demo\", so 1 private or secret key was not checked.");
        assertThat(Cbom.of(report).at("/compositions/0/aggregate").asText()).isEqualTo("incomplete");
    }

    @Test
    void findsOldAndUnusedKeysButLeavesDeactivatedOnesAlone() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, keys.generate("aes", "data"), Map.of()));
        assertThat(InventorySummary.of(report(Map.of())).hasFinding("warning")).isFalse();

        keys.token().clockOffset(Duration.ofDays(100));

        assertThat(report(Map.of("maxAgeDays", "99")).keys())
                .extracting(InventoryKey::findings)
                .containsExactly(List.of(), List.of("old-key", "unused-key"));
        assertThat(InventorySummary.of(report(Map.of("policies", "age,cnsa-2"))).hasFinding("warning"))
                .isFalse();
    }

    @Test
    void flagsKeysWithSeveralPurposesOrUnauthenticatedModes() {
        keys.generate("aes", "default");
        keys.generateUnbound("open");
        KeyFixture.done(keys.call(
                AdminOperation.KEY_GENERATE, "", Map.of("type", "ec", "label", "both", "usage", "sign,derive")));

        assertThat(report(Map.of("policies", "purpose")).keys())
                .extracting(InventoryKey::findings)
                .containsExactly(List.of(), List.of("unauthenticated-modes"), List.of("several-purposes"));
    }

    @Test
    void refusesUnknownPoliciesAndCursors() {
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of("policies", "nist,"))))
                .contains("post-quantum");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of("cursor", Cursor.of("-1:0")))))
                .contains("cursor");
    }

    private InventoryPage report(Map<String, String> query) {
        InventoryPage report = page(query);
        while (report.next() != null) {
            Map<String, String> next = new HashMap<>(query);
            next.put("cursor", report.next());
            report = report.plus(page(next));
        }
        return report;
    }

    private InventoryPage page(Map<String, String> query) {
        return ApiJson.MAPPER.convertValue(
                KeyFixture.done(keys.call(AdminOperation.KEY_INVENTORY, "", query)), InventoryPage.class);
    }
}
