package io.craton.hsm.kmip.management;

import static io.craton.hsm.kmip.KmipClient.item;
import static io.craton.hsm.kmip.KmipClient.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectGroupMember;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kms.KmsFixture;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each operation is one commit, whatever it causes besides. */
class AtomicChangesTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final AtomicInteger TESTS = new AtomicInteger();
    private static final Ttlv ACTIVE = Tag.ACTIVATION_DATE.of(Instant.ofEpochSecond(1));
    private static final Ttlv LEAKED = Tag.REVOCATION_REASON.of(RevocationReasonCode.KEY_COMPROMISE.item());

    private final String owner = "tape-" + TESTS.incrementAndGet();
    private final KmipClient client = client(owner, "use,export,create,destroy,lifecycle");

    @Test
    void commitsAChangeTogetherWithItsAttributes() {
        Ttlv key = client.createAes(ACTIVE);
        Ttlv stop = Tag.PROTECT_STOP_DATE.of(Instant.now().plusSeconds(900));

        inOneCommit(Operation.ADD_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(stop));
        inOneCommit(Operation.ARCHIVE, key);
        assertThat(client.attributesOf(key).has(Tag.ARCHIVE_DATE)).isTrue();
        inOneCommit(Operation.RECOVER, key);
        inOneCommit(Operation.REVOKE, key, LEAKED);

        assertThat(client.attributesOf(key).items()).contains(stop, LEAKED, State.COMPROMISED.item());
    }

    @Test
    void linksASourceInTheCommitOfTheDerivedKey() {
        Ttlv[] aes = {
            CryptographicAlgorithm.AES.item(),
            Tag.CRYPTOGRAPHIC_LENGTH.of(256),
            ACTIVE,
            Tag.EXTRACTABLE.of(false),
            CryptographicUsageMask.DERIVE_KEY.item()
        };
        Ttlv type = ObjectType.SYMMETRIC_KEY.item();
        Ttlv base = client.call(Operation.CREATE, type, client.attributes(aes)).get(Tag.UNIQUE_IDENTIFIER);
        Ttlv how = Tag.DERIVATION_PARAMETERS.of(
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(HashingAlgorithm.SHA_256.item()), Tag.DERIVATION_DATA.of(new byte[8]));

        inOneCommit(
                Operation.DERIVE_KEY, type, base, DerivationMethod.NIST800_108_C.item(), how, client.attributes(aes));

        assertThat(client.attributesOf(base).items())
                .contains(KmipObject.linkTo(
                        LinkType.DERIVED_KEY_LINK, located().getFirst().text()));
    }

    @Test
    void replacesAnObjectByAnImportOrLeavesNothing() {
        Ttlv key = client.createAes(name(owner), ACTIVE);
        client.call(Operation.REVOKE, key, LEAKED);
        List<Ttlv> export = new ArrayList<>(client.call(Operation.EXPORT, key).items());
        export.add(Tag.REPLACE_EXISTING.of(true));
        Ttlv[] payload = export.toArray(Ttlv[]::new);

        inOneCommit(Operation.IMPORT, payload);
        assertThat(located()).containsExactly(key);
        client.call(Operation.DESTROY, key);

        assertThat(client(owner + "-b", "use,export,create,destroy").refused(Operation.IMPORT, payload))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(located()).isEmpty();
    }

    @Test
    void givesAFurtherNameToOneOfSeveralSimultaneousRequests() {
        client.createAes(Tag.OBJECT_GROUP.of(owner));
        List<Ttlv> keys =
                IntStream.range(0, 4).mapToObj(_ -> client.createAes()).toList();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Ttlv key : keys) {
                Ttlv add = item(Operation.ADD_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(name(owner)));
                Ttlv create = item(Operation.CREATE, client.aes(name(key.text() + "x"), name(owner)));
                threads.execute(() -> client.batch(List.of(), add));
                threads.execute(() -> client.batch(List.of(), create));
            }
        }

        assertThat(located())
                .filteredOn(it -> client.attributesOf(it).items().contains(name(owner)))
                .hasSize(1);
    }

    @Test
    void endsFreshnessWithoutRevokingWhatOthersHaveCached() {
        KmipClient other = client(owner + "-b", "use,export,create,destroy");
        Ttlv key = client.createAes(name(owner));
        Ttlv[] fresh = {ObjectGroupMember.GROUP_MEMBER_FRESH.item(), client.attributes(name(owner))};
        assertThat(other.attributesOf(key).flag(Tag.FRESH)).isTrue();
        assertThat(other.call(Operation.LOCATE, fresh).items()).containsExactly(key);

        var first = FIXTURE.node().costOf(() -> client.call(Operation.GET, key));
        var second = FIXTURE.node().costOf(() -> client.call(Operation.GET, key));

        assertThat(first.commits()).isOne();
        assertThat(first.revocations()).isZero();
        assertThat(second.commits()).isZero();
        assertThat(other.call(Operation.LOCATE, fresh).items()).isEmpty();
        assertThat(other.attributesOf(key).flag(Tag.FRESH)).isFalse();
    }

    @Test
    void keepsAnObjectStaleWhoseAttributesSaySo() {
        Ttlv key = client.createAes(Tag.FRESH.of(false));
        client.call(Operation.SET_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(Tag.COMMENT.of("old")));

        assertThat(client.attributesOf(key).flag(Tag.FRESH)).isFalse();
        assertThat(FIXTURE.node().costOf(() -> client.call(Operation.GET, key)).commits())
                .isZero();
    }

    private void inOneCommit(Operation operation, Ttlv... payload) {
        assertThat(FIXTURE.node().costOf(() -> client.call(operation, payload)).commits())
                .as(operation.name())
                .isOne();
    }

    private List<Ttlv> located() {
        return client.call(Operation.LOCATE).items();
    }

    private KmipClient client(String application, String rights) {
        return KmipClient.of(FIXTURE, FIXTURE.application(application, "slot=0 owner=" + owner + " allow=" + rights));
    }
}
