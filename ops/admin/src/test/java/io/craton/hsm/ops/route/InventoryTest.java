package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.formats.inventory.Cbom;
import io.craton.hsm.formats.inventory.InventoryReport;
import java.time.Duration;
import java.util.HashMap;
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

        InventoryReport report = report(Map.of("limit", "1"));

        assertThat(report.keys())
                .extracting(
                        key -> key.path("label").asText(),
                        key -> key.path("kind").asText(),
                        key -> key.path("algorithm").asText(),
                        key -> key.path("uses").asInt())
                .containsExactly(
                        Tuple.tuple("pair", "key-pair", "EC P-256", 2),
                        Tuple.tuple("secret", "secret-key", "AES 256", 0),
                        Tuple.tuple("edwards", "key-pair", "Ed25519", 0));
        assertThat(report.gaps()).isEmpty();
    }

    @Test
    void saysWhichKeysItCannotCheckWithoutALogin() {
        keys.generate("aes", "hidden");
        keys.logOut();

        InventoryReport report = report(Map.of());

        assertThat(report.document().toString()).doesNotContain("hidden").contains("\"kind\":\"locked\"", "createdAt");
        assertThat(report.gaps())
                .containsExactly(
                        "No application is logged in to token \"demo\" (slot 0), so 1 private or secret key was not checked.");
        assertThat(Cbom.of(report).at("/compositions/0/aggregate").asText()).isEqualTo("incomplete");
    }

    @Test
    void findsOldAndUnusedKeysButLeavesDeactivatedOnesAlone() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, keys.generate("aes", "data"), Map.of()));
        assertThat(report(Map.of()).hasFinding("warning")).isFalse();

        keys.token().clockOffset(Duration.ofDays(100));

        assertThat(report(Map.of("maxAgeDays", "99")).keys())
                .extracting(key -> key.path("findings").toString())
                .containsExactly("[]", "[\"old-key\",\"unused-key\"]");
        assertThat(report(Map.of("policies", "age,cnsa-2")).hasFinding("warning"))
                .isFalse();
    }

    @Test
    void refusesUnknownPoliciesAndCursors() {
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of("policies", "nist,"))))
                .contains("post-quantum");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of("cursor", Cursor.of("-1:0")))))
                .contains("cursor");
    }

    private InventoryReport report(Map<String, String> query) {
        InventoryReport report =
                new InventoryReport(KeyFixture.done(keys.call(AdminOperation.KEY_INVENTORY, "", query)));
        while (report.next().isPresent()) {
            Map<String, String> next = new HashMap<>(query);
            next.put("cursor", report.next().get());
            report.add(KeyFixture.done(keys.call(AdminOperation.KEY_INVENTORY, "", next)));
        }
        return report;
    }
}
