package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.rpc.NativeClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Several callers use and change the same key at once, through all interfaces. A failure shows its seed and all calls.
 * {@code -Dcraton.seed=N} begins with that seed; the calls repeat only as far as the races end alike.
 */
class KeyModelTest {
    private static final boolean IS_LONG = Boolean.getBoolean("craton.long");
    private static final long FIRST_SEED = Long.getLong("craton.seed", IS_LONG ? System.currentTimeMillis() : 1);
    private static final int HISTORIES = Integer.getInteger("craton.histories", IS_LONG ? 500 : 6);
    private static final int MAX_EXTRA_HISTORIES = 100;
    private static final int ROUNDS = 25;

    private final KmsFixture fixture = new KmsFixture();
    private final List<Clients> callers =
            Stream.of("ann", "bob", "eve").map(it -> Clients.of(fixture, it)).toList();
    private final Clients keeper = Clients.of(fixture, "kim");
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.close();
    }

    @Test
    void answersAsTheModelDoes() {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        List<String> steps = Stream.of(KeyModel.Step.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .toList();
        System.out.println("first seed " + FIRST_SEED);

        // Races decide whether a rare step succeeds, so the histories continue until each step has.
        for (int i = 0; i < HISTORIES + (acknowledged.containsAll(steps) ? 0 : MAX_EXTRA_HISTORIES); i++) {
            new KeyHistory(FIRST_SEED + i, callers, keeper, threads, acknowledged).run(ROUNDS);
        }

        assertThat(acknowledged).containsExactlyInAnyOrderElementsOf(steps);
    }

    @Test
    void liftingOneRestrictionLiftsNoOther() {
        long seed = FIRST_SEED;
        for (Restriction staying : KeyHistory.RESTRICTIONS) {
            for (Restriction lifted : KeyHistory.RESTRICTIONS) {
                if (lifted != staying && lifted.life == Restriction.Life.LIFTABLE) {
                    new KeyHistory(seed++, callers, keeper, threads, new HashSet<>()).runPair(staying, lifted);
                }
            }
        }
    }

    @Test
    void showsTheSameTagsThroughEveryInterface() {
        Clients owner = callers.getFirst();
        String text = "a, b=c 100%25";
        owner.aws().create("orders");
        owner.operator().tag("orders", "cost centre", text);
        owner.aws().tag("orders", "other", text);
        owner.azure().send("PUT /secrets/secret", "{'value':'x','tags':{'cost centre':'%s'}}", text);
        owner.vault().client().patch("demo/metadata/secret", "{'custom_metadata':{'other':'" + text + "'}}");

        Map<String, String> expected = Map.of("cost centre", text, "other", text);
        assertThat(List.of(owner.aws().tags("orders"), owner.azure().tags("orders")))
                .containsOnly(expected);
        assertThat(List.of(
                        owner.vault().get("metadata/secret").get("custom_metadata"),
                        owner.azure().send("GET /secrets/secret", "").at("/tags")))
                .containsOnly(NativeClient.object("{'cost centre':'%s','other':'%s'}", text, text));
    }

    @Test
    void losesNoneOfFiftyConcurrentTagChangesAndUndoesNoSetting() {
        Clients owner = callers.getFirst();
        owner.vault().create("orders");
        KeyClient.Output first = owner.vault().encrypt("orders");
        owner.vault().rotate("orders");
        Restriction.VAULT_PROTECTION.lift(owner, "orders", 0);
        Map<String, String> expected = new HashMap<>();
        List<Runnable> changes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            KeyClient client = callers.get(i % callers.size())
                    .through(i % 4 == 0 ? KeyClient.Interface.OPERATOR : KeyClient.Interface.AWS);
            String number = Integer.toString(i);
            if (i % 5 == 0) {
                client.tag("orders", "old" + number, "");
                changes.add(() -> client.untag("orders", "old" + number));
            } else {
                changes.add(() -> client.tag("orders", "new" + number, number));
                expected.put("new" + number, number);
            }
        }
        changes.add(15, () -> Restriction.VAULT_PROTECTION.place(owner, "orders", 0));
        changes.add(30, () -> Restriction.VAULT_MIN_DECRYPTION.place(owner, "orders", 1));

        Phaser start = new Phaser(changes.size());
        changes.stream()
                .map(change -> CompletableFuture.runAsync(
                        () -> {
                            start.arriveAndAwaitAdvance();
                            change.run();
                        },
                        threads))
                .toList()
                .forEach(it -> it.orTimeout(2, TimeUnit.MINUTES).join());

        assertThat(owner.aws().tags("orders")).isEqualTo(expected);
        assertThatThrownBy(() -> first.check("orders")).isInstanceOf(KeyClient.Refused.class);
        assertThatThrownBy(() -> owner.vault().destroy("orders")).isInstanceOf(KeyClient.Refused.class);
    }
}
