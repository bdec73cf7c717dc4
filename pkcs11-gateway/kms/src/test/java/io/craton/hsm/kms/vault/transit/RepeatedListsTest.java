package io.craton.hsm.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A list shows every change, although the token's leader keeps the names that it has read. */
class RepeatedListsTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    private void assertListed(String path, String... names) {
        for (int time = 0; time < 2; time++) {
            assertThat(vault.list(path).data().get("keys").valueStream().map(it -> it.asText()))
                    .containsExactly(names);
        }
    }

    private Key key(String name) {
        return fixture.keys().find(KeySelector.name(name));
    }

    @Test
    void followsTheChangesOfKeys() {
        Key aes = fixture.keys().generate("aes", KeySpec.named("aes"), KeyProperties.DEFAULT);
        Key pair = fixture.keys().generate("pair", KeySpec.named("ec"), KeyProperties.DEFAULT);
        fixture.keys().generate("rotated", KeySpec.named("ec"), KeyProperties.DEFAULT);
        assertListed("transit/keys", "aes", "pair", "rotated");

        fixture.keys().generate("new", KeySpec.named("aes"), KeyProperties.DEFAULT);
        assertListed("transit/keys", "aes", "new", "pair", "rotated");

        fixture.loggedInOperator().destroy(key("new"), true);
        vault.post("transit/keys/rotated/rotate", "{}").data();
        fixture.loggedInOperator().rename(key("rotated"), "renamed");
        assertListed("transit/keys", "aes", "pair", "renamed");

        fixture.keys().destroy(aes, true);
        fixture.keys()
                .destroyObjects(
                        fixture.keys().requireDestroyable(List.of(pair.main().handle())));
        assertListed("transit/keys", "pair", "renamed");

        fixture.loggedInOperator().change(KeyTarget.of(aes), new KeyChange.Undelete(Optional.of("back")));
        fixture.keys().destroy(key("pair"), true);
        assertListed("transit/keys", "back", "renamed");
    }

    @Test
    void followsTheChangesOfSecrets() {
        for (String name : List.of("a", "b", "team/c")) {
            vault.post("secret/data/" + name, "{'data':{}}").data();
        }
        assertListed("secret/metadata", "a", "b", "team/");

        vault.post("secret/data/a", "{'data':{}}").data();
        fixture.loggedInOperator().rename(fixture.keys().find(KeySelector.secret("b")), "team/b");
        assertListed("secret/metadata", "a", "team/");
        assertListed("secret/metadata/team", "b", "c");

        vault.delete("secret/metadata/a").isEmpty();
        assertListed("secret/metadata", "team/");
    }

    @Test
    void showsNoCachedNameToAnApplicationWithoutItsGrant() {
        for (String name : List.of("own", "other")) {
            fixture.keys().generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT);
        }
        assertListed("transit/keys", "other", "own");

        VaultClient narrow = vault.as("narrow", "slot=0 label=ow* allow=use");

        assertThat(narrow.list("transit/keys").data().get("keys").valueStream().map(it -> it.asText()))
                .containsExactly("own");
    }

    @Test
    void continuesOverSeveralPages() {
        List<String> names =
                IntStream.range(1_000, 2_100).mapToObj(it -> "k" + it).toList();
        names.forEach(name -> fixture.keys().generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT));

        assertListed("transit/keys", names.toArray(String[]::new));
    }
}
