package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyCertificateCheckTest {
    private final KeyFixture keys = new KeyFixture().withAllSlots();
    private final KeyCertificateCheck check =
            new KeyCertificateCheck(keys.node(), Duration.ofDays(30), Runnable::run, () -> 0, 0);
    private long changes;

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void reportsAKeyUntilItsCertificateIsRenewed() {
        String key = keys.generate("ec", "web");
        certify(key, 10);
        certify(keys.generate("ec", "lasting"), 32);

        assertThat(findings()).singleElement().satisfies(it -> {
            assertThat(it.privateDetail()).matches("In token \"demo\", key \"web\" is certified until [\\d-]+\\.");
            assertThat(it.detail()).doesNotContain("web");
        });

        certify(key, 365);
        assertThat(findings()).isEmpty();
    }

    @Test
    void needsNeitherALoginNorTheDateAttribute() {
        String key = keys.generate("ec", "web");
        certify(key, 10);
        JsonNode shown = keys.show(key);
        ObjectHandle dated = new ObjectHandle(shown.at("/certificates/0/object").asLong());
        Attributes undated = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.CERTIFICATE_TYPE, 0)
                .put(AttributeType.ID, Octets.ofHex(shown.at("/key/id").asText()))
                .put(AttributeType.SUBJECT, Octets.ofHex("3000"))
                .put(
                        AttributeType.VALUE,
                        Octets.wrap(PemText.read(
                                        "CERTIFICATE",
                                        shown.at("/certificates/0/pem").asText())
                                .orElseThrow()))
                .build();
        assertThat(keys.ask(session -> new HsmRequest.DestroyObject(session, dated))
                        .isDone())
                .isTrue();
        assertThat(keys.ask(session -> new HsmRequest.CreateObject(session, Template.of(undated)))
                        .isDone())
                .isTrue();
        keys.logOut();

        assertThat(findings()).hasSize(1);
    }

    @Test
    void namesTheThreeActiveKeysThatAreDueFirst() {
        List.of(5, 4, 3, 2, 1).forEach(days -> certify(keys.generate("ec", "key-" + days), days));
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, keys.labelled("key-1"), Map.of("reason", "unused")));

        assertThat(findings().getFirst().privateDetail())
                .containsSubsequence("key-2", "key-3", "key-4", "More keys")
                .doesNotContain("key-1", "key-5");
    }

    @Test
    void readsNothingDuringItsPauseOrWithoutAChange() {
        check.poll(0, 0);
        certify(keys.generate("ec", "web"), 10);

        check.poll(1, Duration.ofSeconds(1).toNanos());
        check.poll(0, Duration.ofDays(1).toNanos());

        assertThat(check.findings()).isEmpty();
        assertThat(findings()).hasSize(1);
    }

    @Test
    void pausesLongerAfterALongScanEvenIfItFails() {
        Fixture node = keys.node();
        HsmService failing = new ForwardingHsm(node.hsm) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
        };
        AtomicLong nanos = new AtomicLong();
        node.served = failing;
        AtomicInteger rounds = new AtomicInteger();
        KeyCertificateCheck slow = new KeyCertificateCheck(
                node,
                Duration.ofDays(30),
                round -> {
                    rounds.incrementAndGet();
                    round.run();
                },
                () -> nanos.getAndAdd(Duration.ofMinutes(1).toNanos()),
                0);

        slow.poll(1, 0);
        slow.poll(2, Duration.ofHours(1).toNanos());

        assertThat(rounds).hasValue(1);
    }

    private void certify(String key, int days) {
        KeyFixture.done(keys.call(AdminOperation.KEY_SELF_SIGN, key, Map.of("subject", "CN=test", "days", days)));
    }

    private List<Finding> findings() {
        changes++;
        check.poll(changes, Duration.ofDays(changes).toNanos());
        return check.findings();
    }
}
