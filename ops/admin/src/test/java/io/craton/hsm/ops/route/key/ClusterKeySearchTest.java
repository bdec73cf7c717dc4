package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.inventory.InventoryApi.KeyMatch;
import io.craton.hsm.ops.api.inventory.InventoryApi.KeyMatches;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterKeySearchTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void findsKeysInAllTokensButNoSecrets() {
        keys.generate("ec", "Old-Web");
        keys.generate("aes", "mail");
        keys.second().generate("aes", "web");
        KeyFixture.done(
                keys.call(AdminOperation.KEY_IMPORT, "", Map.of("secret", true, "label", "web", "file", "b25l")));

        assertThat(find("web").keys())
                .extracting(it -> it.token() + "/" + it.label())
                .containsExactly("second/web", "demo/Old-Web");
        assertThat(find("web").gaps()).isEmpty();
    }

    @Test
    void saysWhichTokensAreLockedOrSilent() {
        keys.generate("ec", "web-tls");
        keys.generate("aes", "web-data");
        keys.logOut();

        assertThat(find("web").keys()).extracting(KeyMatch::label).containsExactly("web-tls");
        assertThat(find("web").gaps())
                .containsExactly(
                        "Private and secret keys were not searched in token \"demo\", because nobody is logged in.",
                        "There was no answer from the token in slot 1.");
    }

    @Test
    void findsAnExactLabelBehindThePartThatItReads() {
        KeySpec aes = KeySpec.named("aes");
        IntStream.range(0, 513)
                .mapToObj(i -> Template.of(aes.template("key-" + i, KeyProperties.DEFAULT, ObjectClass.SECRET_KEY)))
                .forEach(it ->
                        keys.withAllSlots().ask(session -> new HsmRequest.GenerateKey(session, aes.mechanism(), it)));

        assertThat(find("key-512").keys()).hasSize(1);
        assertThat(find("-512").keys()).isEmpty();
        assertThat(find("-512").gaps()).singleElement().asString().startsWith("Only the oldest keys");
        assertThat(find("key").keys()).hasSize(ClusterKeySearch.MAX_MATCHES);
        assertThat(find("key").gaps()).singleElement().asString().startsWith("More than 20");
    }

    @Test
    void boundsTheText() {
        String longest = "x".repeat(ClusterKeySearch.MAX_CHARS);

        assertThat(find(longest).keys()).isEmpty();
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_FIND, "", Map.of("search", longest + "x"))))
                .contains("1 to 256");
    }

    private KeyMatches find(String text) {
        return new ClusterKeySearch(keys.node(), 1).find(call(), text);
    }

    private ApiCall<Empty> call() {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        return new ApiCall<>(
                "1", "192.0.2.1", List.of(), Optional.of(keys.caller.operator()), Map.of(), new Empty(), deadline);
    }
}
