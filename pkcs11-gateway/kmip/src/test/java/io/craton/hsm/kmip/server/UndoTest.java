package io.craton.hsm.kmip.server;

import static io.craton.hsm.kmip.KmipClient.item;
import static io.craton.hsm.kmip.KmipClient.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kms.KmsFixture;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A batch with the option Undo leaves nothing behind if it fails. */
class UndoTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final AtomicInteger TESTS = new AtomicInteger();
    private static final Ttlv UNDO = BatchErrorContinuationOption.UNDO.item();
    private static final Ttlv MISSING = Tag.UNIQUE_IDENTIFIER.of("missing");
    private static final Ttlv ACTIVE = Tag.ACTIVATION_DATE.of(Instant.ofEpochSecond(1));
    private static final Ttlv SUPERSEDED = Tag.REVOCATION_REASON.of(RevocationReasonCode.SUPERSEDED.item());

    private final String owner = "array-" + TESTS.incrementAndGet();
    private final KmipClient client = client("use,export,create,destroy,lifecycle");
    private final Ttlv create = item(Operation.CREATE, client.aes(ACTIVE));

    @Test
    void refusesABatchThatCouldNotBeUndoneBeforeAnythingRuns() {
        Ttlv key = client.createAes();

        for (Operation early : List.of(Operation.DESTROY, Operation.ACTIVATE, Operation.REKEY)) {
            assertThat(undo(create, item(early, key), item(Operation.GET, MISSING)))
                    .containsExactly("FEATURE_NOT_SUPPORTED", "FEATURE_NOT_SUPPORTED", "FEATURE_NOT_SUPPORTED");
        }
        assertThat(objects()).containsExactly(key);
        assertThat(client.attributesOf(key).get(State.class)).isEqualTo(State.PRE_ACTIVE);
    }

    @Test
    void carriesOutTheBatchesOfAStorageArray() {
        assertThat(undo(create, item(Operation.GET), create, item(Operation.GET)))
                .containsExactly("SUCCESS", "SUCCESS", "SUCCESS", "SUCCESS");
        List<Ttlv> keys = objects();

        assertThat(undo(each(keys, Operation.ADD_ATTRIBUTE, Tag.NEW_ATTRIBUTE.of(Tag.COMMENT.of("disk")))))
                .containsExactly("SUCCESS", "SUCCESS");
        assertThat(undo(each(keys, Operation.REVOKE, SUPERSEDED))).containsExactly("SUCCESS", "SUCCESS");
        assertThat(keys)
                .allSatisfy(it -> assertThat(client.attributesOf(it).items())
                        .contains(Tag.COMMENT.of("disk"), State.DEACTIVATED.item(), SUPERSEDED));
        assertThat(undo(each(keys, Operation.DESTROY))).containsExactly("SUCCESS", "SUCCESS");
        assertThat(objects()).isEmpty();
    }

    @Test
    void destroysWhatItHasCreatedAndDropsWhatItHasPrepared() {
        Ttlv key = client.createAes();

        assertThat(undo(create, item(Operation.PING), item(Operation.GET, MISSING), create))
                .containsExactly("OPERATION_UNDONE", "SUCCESS", "OBJECT_NOT_FOUND");
        assertThat(undo(create, item(Operation.DESTROY, key), item(Operation.DESTROY, MISSING)))
                .containsExactly("OPERATION_UNDONE", "OPERATION_UNDONE", "OBJECT_NOT_FOUND");
        assertThat(undo(item(Operation.ARCHIVE, key), item(Operation.DESTROY, key)))
                .containsExactly("OPERATION_UNDONE", "FEATURE_NOT_SUPPORTED");
        assertThat(objects()).containsExactly(key);
    }

    @Test
    void destroysNeitherKeyIfTheTokenProtectsOne() {
        Ttlv first = client.createAes();
        Ttlv second = client.createAes(name(owner));
        FIXTURE.keys()
                .edit(FIXTURE.keys().find(KeySelector.name(owner)), List.of(new KeyEdit.DeletionProtection(true)));

        assertThat(undo(each(List.of(first, second), Operation.DESTROY)))
                .containsExactly("PERMISSION_DENIED", "PERMISSION_DENIED");
        assertThat(objects()).containsExactly(second, first);
    }

    @Test
    void givesANameToOnlyOneObject() {
        List<Ttlv> keys = List.of(client.createAes(), client.createAes());

        assertThat(undo(each(keys, Operation.ADD_ATTRIBUTE, Tag.NEW_ATTRIBUTE.of(name(owner)))))
                .containsExactly("OPERATION_UNDONE", "NON_UNIQUE_NAME_ATTRIBUTE");
        assertThat(client.call(Operation.LOCATE, client.attributes(name(owner))).items())
                .isEmpty();
    }

    @Test
    void createsEarlyOnlyWhatItMayDestroy() {
        KmipClient creator = client("use,export,create");

        assertThat(outcomes(creator.batch(List.of(UNDO), create, item(Operation.GET))))
                .containsExactly("PERMISSION_DENIED");
        assertThat(objects()).isEmpty();
        assertThat(outcomes(creator.batch(List.of(UNDO), create))).containsExactly("SUCCESS");
    }

    @Test
    void changesNothingIfTheAnswerDoesNotFit() {
        Ttlv key = client.createAes();

        for (Ttlv change : List.of(create, item(Operation.DESTROY, key))) {
            assertThat(outcomes(client.batch(List.of(Tag.MAXIMUM_RESPONSE_SIZE.of(100), UNDO), change)))
                    .containsExactly("RESPONSE_TOO_LARGE");
        }
        assertThat(objects()).containsExactly(key);
    }

    @Test
    void limitsWhatOneBatchChanges() {
        List<Ttlv> keys = Stream.generate(() -> client.createAes())
                .limit(UndoBatch.MAX_UPDATES + 1)
                .toList();
        Ttlv[] creations =
                Stream.generate(() -> create).limit(UndoBatch.MAX_CREATIONS + 2).toArray(Ttlv[]::new);

        assertThat(undo(creations)).containsOnly("SERVER_LIMIT_EXCEEDED");
        assertThat(undo(each(keys, Operation.DESTROY))).containsOnly("SERVER_LIMIT_EXCEEDED");
        assertThat(undo(each(keys.subList(1, keys.size()), Operation.DESTROY))).containsOnly("SUCCESS");
        assertThat(objects()).containsExactly(keys.getFirst());
    }

    private KmipClient client(String rights) {
        return KmipClient.of(
                FIXTURE,
                FIXTURE.application(owner + "-" + rights.length(), "slot=0 owner=" + owner + " allow=" + rights));
    }

    private List<Ttlv> objects() {
        return client.call(Operation.LOCATE).items();
    }

    private static Ttlv[] each(List<Ttlv> keys, Operation operation, Ttlv... more) {
        return keys.stream()
                .map(key -> item(
                        operation,
                        Stream.concat(Stream.of(key), Stream.of(more)).toArray(Ttlv[]::new)))
                .toArray(Ttlv[]::new);
    }

    private List<String> undo(Ttlv... items) {
        return outcomes(client.batch(List.of(UNDO), items));
    }

    private static List<String> outcomes(List<Ttlv> results) {
        return results.stream()
                .map(it -> it.find(Tag.RESULT_REASON)
                        .orElseGet(() -> it.get(Tag.RESULT_STATUS))
                        .valueName())
                .toList();
    }
}
