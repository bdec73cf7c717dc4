package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectVaultTest {
    private static final SlotId SLOT = new SlotId(3);
    private static final Attributes LABELLED =
            Attributes.builder().put(AttributeType.LABEL, Octets.ofHex("61")).build();

    @Test
    void findsResealedObjects() {
        try (ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
                ObjectVault vault =
                        new ObjectVault(SLOT, key, new LoginKeys(SLOT, key, LoginSecrets.inMemory(), _ -> {}))) {
            TokenState before = TokenState.blank(SLOT)
                    .withObjects(objects().stream()
                            .map(vault.keys(TokenState.blank(SLOT)).reader()::indexed)
                            .toList());
            assertThat(search(vault, before)).hasSize(3);

            TokenEvent resealed = new TokenEvent.Resealed(objects(), Optional.empty(), Optional.empty());
            TokenState after = TokenMachine.evolve(before, resealed);

            assertThat(search(vault, after)).hasSize(3);
        }
    }

    @Test
    void describesALongSecretWithoutItsValueAndKeepsThatInAChange() {
        Attributes secret = LABELLED.toBuilder()
                .put(ObjectClass.DATA)
                .put(AttributeType.VALUE, Octets.wrap(new byte[20_000]))
                .build();
        StoredObject first = objects().getFirst();
        try (ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
                ObjectVault vault =
                        new ObjectVault(SLOT, key, new LoginKeys(SLOT, key, LoginSecrets.inMemory(), _ -> {}))) {
            StoredObject stored = vault.withAttributes(first, secret, TokenState.blank(SLOT));
            TokenState state = TokenState.blank(SLOT).withObjects(List.of(stored));

            Attributes described =
                    vault.keys(state).part(first.handle()).orElseThrow().attributes();

            assertThat(described)
                    .isEqualTo(secret.toBuilder().remove(AttributeType.VALUE).build());
            assertThat(state.outline(first.handle()).orElseThrow().bytes()).isEqualTo(stored.bytes());
            assertThat(vault.attributes(vault.withAttributes(stored, described, state), state))
                    .contains(secret);
            assertThat(state.withObjects(List.of(first)).outline(first.handle()))
                    .contains(first);
        }
    }

    private static List<Attributes> search(ObjectVault vault, TokenState state) {
        List<Attributes> found = new ArrayList<>();
        for (ObjectHandle handle : vault.keys(state)
                .candidates(LABELLED, FoundObjects.START, false)
                .toList()) {
            vault.attributes(state.object(handle).orElseThrow(), state).ifPresent(found::add);
        }
        return found;
    }

    private static List<StoredObject> objects() {
        Octets attributes = Octets.wrap(AttributesCodec.encode(LABELLED));
        return IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new StoredObject(
                        ObjectHandle.ofToken(number), Octets.wrap(new byte[16]), false, attributes, Optional.empty()))
                .toList();
    }
}
