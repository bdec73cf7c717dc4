package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.TokenTraffic;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each request of the Key Vault API is made as a whole or not at all, also beside other requests. */
class AzureChangesTest {
    private static final int AT_ONCE = 4;
    private static final String DISABLED = "'attributes':{'enabled':false}";
    private static final String AES = "'key':{'kty':'oct','k':'" + "A".repeat(43) + "'}";
    private static final String SELF =
            "'policy':{'key_props':{'kty':'EC'},'x509_props':{'subject':'CN=www'},'issuer':{'name':'Self'}}";
    private static final String CREATE_CERTIFICATE = "POST /certificates/www/create";

    private final KmsFixture fixture = new KmsFixture();
    private final AzureClient client = AzureClient.of(fixture);

    private static List<Reply> atOnce(IntFunction<Reply> request) {
        CyclicBarrier start = new CyclicBarrier(AT_ONCE);
        List<Future<Reply>> replies;
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
            replies = IntStream.range(0, AT_ONCE)
                    .mapToObj(index -> threads.submit(() -> {
                        start.await(1, TimeUnit.MINUTES);
                        return request.apply(index);
                    }))
                    .toList();
        }
        return replies.stream().map(Future::resultNow).toList();
    }

    private List<Integer> statusesAtOnce(String line) {
        return atOnce(_ -> client.send(line)).stream()
                .map(it -> it.response().status())
                .toList();
    }

    private Reply inOneCommand(String line, String body) {
        List<Reply> reply = new ArrayList<>();
        TokenTraffic.Cost cost =
                fixture.costAfter(() -> client.list("/keys"), () -> reply.add(client.send(line, body)));
        assertThat(cost.messages()).as(line).containsExactly("ChangeKey");
        assertThat(cost.commits()).as(line).isOne();
        return reply.getFirst();
    }

    private Key stored(String name) {
        return fixture.keys().find(KeySelector.name(name));
    }

    @Test
    void createsADisabledItemAndUpdatesAnOldVersionInOneCommand() {
        Map.of("POST /keys/a/create", "'kty':'EC'", "PUT /keys/b", AES, "PUT /secrets/c", "'value':'x'")
                .forEach((line, members) -> {
                    String body = "{" + members + "," + DISABLED + "}";
                    String first = inOneCommand(line, body).id();
                    client.send("GET " + first).isError(403, "Disabled");
                    List<String> second = new ArrayList<>();
                    assertThat(fixture.node()
                                    .costOf(() ->
                                            second.add(client.send(line, body).id()))
                                    .commits())
                            .isOne();
                    client.send("GET " + second.getFirst()).isError(403, "Disabled");

                    String note = "long ".repeat(40);
                    Reply updated = inOneCommand(
                            "PATCH " + first, "{'tags':{'a':'" + note + "'},'attributes':{'enabled':true,'exp':9}}");

                    assertThat(updated.id()).isEqualTo(first);
                    assertThat(List.of("/tags/a", "/attributes/enabled", "/attributes/exp"))
                            .map(updated::text)
                            .containsExactly(note, "true", "9");
                });
    }

    @Test
    void changesDeletesRecoversAndPurgesACertificateInOneCommandEach() {
        client.send(CREATE_CERTIFICATE, "{" + SELF + "}").id();
        String certificate = client.send("GET /certificates/www").text("/cer");

        inOneCommand("PUT /keys/www/rotationpolicy", "{'attributes':{'expiryTime':'P1Y'}}")
                .id();
        assertThat(List.of(
                        inOneCommand("PATCH /certificates/www", "{'tags':{'a':'1'}," + DISABLED + "}"),
                        inOneCommand("DELETE /certificates/www", ""),
                        inOneCommand("POST /deletedcertificates/www/recover", ""),
                        inOneCommand("DELETE /certificates/www", "")))
                .map(it -> it.text("/cer"))
                .containsOnly(certificate);
        inOneCommand("DELETE /deletedcertificates/www", "").at("");
    }

    @Test
    void keepsNoPartOfARefusedUpdate() {
        String key = client.create("a", "'kty':'EC'");
        fixture.keys().changed(KeyTarget.of(stored("a")), new KeyChange.SetHold(KeyHold.APPLICATION, true));

        client.send("PATCH " + key, "{'tags':{'a':'1'},'attributes':{'enabled':true}}")
                .isError(403, "another interface");
        client.as("editor", "slot=0 label=a allow=create,destroy")
                .send("PATCH " + key, "{'tags':{'a':'1'}," + DISABLED + "}")
                .isError(403, "lifecycle");
        client.send("PATCH " + key, "{'tags':{'a':'1'},'attributes':{'exp':-1}}")
                .isError(400, "1970");

        assertThat(stored("a").tags()).isEmpty();
    }

    @Test
    void letsAReaderSendBackWhatItHasRead() {
        fixture.keys().generate("a", KeySpec.named("ec"), KeyProperties.DEFAULT.withDates("1950-01-01", "9999-12-31"));
        Reply read = client.send("GET /keys/a");

        Reply written = client.as("reader", "slot=0 label=a allow=verify")
                .send(
                        "PATCH " + read.id(),
                        "{'tags':{},'key_ops':%s,'attributes':%s}",
                        read.at("/key/key_ops"),
                        read.at("/attributes"));

        assertThat(written.json()).isEqualTo(read.json());
        assertThat(stored("a").current().constraints()).isEqualTo(VersionConstraints.NONE);
    }

    @Test
    void updatesNoOtherVersionWithTheSameNameAndNumber() {
        String purged = client.create("a", "'kty':'EC'");
        client.send("DELETE /keys/a").id();
        client.send("DELETE /deletedkeys/a").at("");
        String key = client.create("a", "'kty':'EC'");

        for (String id : List.of(purged, key.replace("/00000001", "/00000002"), "/keys/a/1")) {
            client.send("PATCH " + id, "{" + DISABLED + "}").isError(404, "KeyNotFound");
        }
        client.send("GET " + key).id();
    }

    @Test
    void givesEachOfSimultaneousCreationsItsOwnVersion() {
        Map.of("POST /keys/a/create", "'kty':'EC'", "PUT /keys/b", AES, "PUT /secrets/c", "'value':'x'")
                .forEach((line, members) -> {
                    List<Reply> replies =
                            atOnce(index -> client.send(line, "{" + members + ",'tags':{'n':'%d'}}", index));

                    assertThat(replies).map(Reply::id).as(line).doesNotHaveDuplicates();
                    assertThat(replies).map(it -> it.text("/tags/n")).containsExactly("0", "1", "2", "3");
                    assertThat(replies)
                            .map(it -> client.send("GET " + it.id()).text("/tags/n"))
                            .containsExactly("0", "1", "2", "3");
                });
        assertThat(atOnce(_ -> client.send("POST /keys/a/rotate")))
                .map(Reply::id)
                .doesNotHaveDuplicates();
        assertThat(stored("a").versions()).hasSize(2 * AT_ONCE);
    }

    @Test
    void letsOneOfSimultaneousDeletionsRecoveriesAndPurgesSucceed() {
        client.send("PUT /secrets/a", "{'value':'x'}").id();

        for (String line : List.of("DELETE /secrets/a", "POST /deletedsecrets/a/recover", "DELETE /secrets/a")) {
            assertThat(statusesAtOnce(line)).as(line).containsExactlyInAnyOrder(200, 404, 404, 404);
        }
        assertThat(statusesAtOnce("DELETE /deletedsecrets/a")).containsExactlyInAnyOrder(204, 404, 404, 404);
    }

    @Test
    void givesEachOfSimultaneousCertificatesItsOwnVersion() {
        atOnce(index -> client.send(CREATE_CERTIFICATE, "{" + SELF + ",'tags':{'n':'%d'}}", index))
                .forEach(Reply::id);

        assertThat(client.list("/certificates/www/versions"))
                .map(it -> client.send("GET /certificates/www/" + it))
                .allMatch(it -> !it.text("/cer").isEmpty())
                .map(it -> it.text("/tags/n"))
                .containsExactlyInAnyOrder("0", "1", "2", "3");
        assertThat(stored("www").inStage(Key.Stage.STAGED)).isEmpty();
    }

    @Test
    void keepsAllOfSimultaneousChangesOfAPolicy() {
        client.send(CREATE_CERTIFICATE, "{" + SELF + "}").id();
        List<String> changes = List.of(
                "{'key_props':{'crv':'P-384'}}",
                "{'x509_props':{'validity_months':3}}",
                "{'x509_props':{'subject':'CN=shop'}}",
                "{'issuer':{'name':'Unknown'}}");

        atOnce(index -> client.send("PATCH /certificates/www/policy", changes.get(index)))
                .forEach(Reply::id);

        assertThat(List.of("/key_props/crv", "/x509_props/validity_months", "/x509_props/subject", "/issuer/name"))
                .map(client.send("GET /certificates/www/policy")::text)
                .containsExactly("P-384", "3", "CN=shop", "Unknown");
    }

    @Test
    void destroysTheKeyOrVersionOfACertificateThatItCannotComplete() {
        client.as("web", "slot=0 label=www allow=create,sign,destroy")
                .send(CREATE_CERTIFICATE, "{" + SELF + "," + DISABLED + "}")
                .isError(403, "lifecycle");
        assertThat(fixture.keys().list("").keys()).isEmpty();

        client.send(CREATE_CERTIFICATE, "{" + SELF + "}").id();
        LimitChange noSignatures = new LimitChange.SetLimits(
                LimitedOperation.SIGN, Optional.of(0L), Optional.empty(), Optional.empty(), Optional.empty());
        fixture.keys().changed(KeyTarget.of(stored("www")), new KeyChange.SetLimits(noSignatures));

        client.send(CREATE_CERTIFICATE, "{}").isError(403, "Forbidden");
        assertThat(stored("www").versions()).hasSize(1);
    }
}
