package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.crypto.CryptoModule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives new keys a random CKA_ID, by which programs tell the versions of a key apart. Thread-safe. */
final class KeyIds {
    private static final int BYTES = 16;

    private final CryptoModule crypto;

    KeyIds(CryptoModule crypto) {
        this.crypto = crypto;
    }

    Octets next() {
        byte[] id = new byte[BYTES];
        crypto.random(id);
        return Octets.wrap(id);
    }

    /**
     * Gives an ID to a secret token key whose template does not mention one. Key pairs get none: programs find the
     * certificate of a key by its ID, and a certificate that is stored without one would no longer match. The result
     * shares its material with the draft.
     */
    Draft withDefault(Draft draft, Template template) {
        return draft.isOnToken()
                        && draft.attributes().objectClass().equals(Optional.of(ObjectClass.SECRET_KEY))
                        && !template.attributes().has(AttributeType.ID)
                ? completed(draft, null)
                : draft;
    }

    /**
     * Gives an ID to each key without one. A key pair and its certificates share theirs. The results share their
     * material with the given drafts.
     */
    List<Draft> completed(List<Draft> drafts) {
        Map<Octets, Octets> byPublicKey = new HashMap<>();
        List<Draft> halves = drafts.stream()
                .filter(it -> isKey(it) && !publicKey(it).isEmpty())
                .toList();
        for (Draft half : halves) {
            byPublicKey.computeIfAbsent(
                    publicKey(half),
                    info -> Stream.concat(halves.stream(), drafts.stream())
                            .filter(other -> publicKey(other).equals(info))
                            .map(KeyIds::id)
                            .filter(id -> !id.isEmpty())
                            .findFirst()
                            .orElseGet(this::next));
        }
        return drafts.stream()
                .map(draft -> completed(draft, byPublicKey.get(publicKey(draft))))
                .toList();
    }

    private Draft completed(Draft draft, @Nullable Octets shared) {
        if (!id(draft).isEmpty() || (shared == null && !isKey(draft))) {
            return draft;
        }
        return new Draft(
                draft.attributes().toBuilder()
                        .put(AttributeType.ID, shared == null ? next() : shared)
                        .build(),
                draft.material());
    }

    private static boolean isKey(Draft draft) {
        return draft.attributes().objectClass().filter(ObjectClass::isKey).isPresent();
    }

    private static Octets id(Draft draft) {
        return draft.attributes().bytes(AttributeType.ID).orElse(Octets.EMPTY);
    }

    private static Octets publicKey(Draft draft) {
        return draft.attributes().bytes(AttributeType.PUBLIC_KEY_INFO).orElse(Octets.EMPTY);
    }
}
