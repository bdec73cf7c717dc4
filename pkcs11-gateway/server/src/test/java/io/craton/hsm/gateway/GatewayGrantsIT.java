package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that knows both PINs, writes its own frames, and is granted one key. Its connection stays open. */
class GatewayGrantsIT {
    private static final Slice DATA = Slice.of(new byte[16]);
    private static final Wire.MechanismUse CMAC = new Wire.MechanismUse(Ckm.AES_CMAC, Slice.EMPTY);
    private static final Wire.MechanismUse WRAP = new Wire.MechanismUse(Ckm.AES_KEY_WRAP, Slice.EMPTY);

    private final AdmissionControl admission =
            new AdmissionControl(list(AccessPolicy.UNRESTRICTED), () -> true, () -> {}, _ -> {});

    private RunningGateway gateway;
    private GatewayClient client;
    private long session;
    private long own;
    private long foreign;

    @BeforeEach
    void createKeys() throws IOException, GatewayStartException {
        gateway = RunningGateway.start(settings -> settings.withAdmission(admission));
        client = gateway.client();
        session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                .session();
        client.get(new Request.Login(session, Cku.USER, utf8("1234")), Reply.Login.class);
        foreign = client.get(generate("foreign"), Reply.GenerateKey.class).object();
        own = client.get(generate("own"), Reply.GenerateKey.class).object();
        client.get(sign(foreign), Reply.Sign.class);
        grant(Rates.UNLIMITED, "slot=0 label=own");
    }

    @AfterEach
    void disconnect() throws IOException {
        try (var _ = gateway;
                var _ = client) {
            assertThat(gateway.hsm.openSecrets()).isZero();
            assertThat(gateway.metrics().requestsFailed()).isZero();
        }
    }

    @Test
    void cannotTellAForeignKeyFromOneThatDoesNotExist() throws IOException {
        long missing = foreign + 1_000_000;

        assertThat(answers(foreign)).isEqualTo(answers(missing)).noneMatch(answer -> answer.code() == Ckr.OK);
        assertThat(client.get(new Request.FindObjects(session, List.of(), 0, 100), Reply.FindObjects.class)
                        .handles())
                .containsExactly(own);
        client.get(sign(own), Reply.Sign.class);
    }

    /** Everything that a reply shows, except its number. */
    private List<ReplyHeader> answers(long key) throws IOException {
        List<Wire.Attribute> renamed = new WireTemplate().text(Cka.LABEL, "own").attributes();
        List<ReplyHeader> answers = new ArrayList<>();
        for (Request request : List.of(
                sign(key),
                new Request.KeyFacts(session, key),
                new Request.CheckUse(session, Wire.OPERATION_SIGN, Ckm.AES_CMAC, key),
                new Request.GetObjectSize(session, key),
                new Request.GetAttributes(session, key, new long[] {Cka.VALUE}),
                new Request.WrapKey(session, WRAP, own, key),
                new Request.WrapKey(session, WRAP, key, own),
                new Request.CopyObject(session, key, renamed),
                new Request.SetAttributes(session, key, renamed),
                new Request.DestroyObject(session, key))) {
            ReplyHeader header = client.ask(request).header();
            answers.add(new ReplyHeader(header.type(), header.flags(), 0, header.code(), header.stamp()));
        }
        return answers;
    }

    @Test
    void seesASlotOnlyWhileItIsGranted() throws IOException {
        assertThat(slots()).containsExactly(0L);
        for (Request request : List.of(
                new Request.TokenInfo(1),
                new Request.MechanismList(1),
                new Request.OpenSession(1, true),
                new Request.InitToken(1, utf8("87654321"), "taken"))) {
            ReplyHeader header = client.ask(request).header();
            assertThat(List.of(header.code(), (long) header.flags(), header.stamp()))
                    .containsExactly(Ckr.SLOT_ID_INVALID, 0L, 0L);
        }

        grant(Rates.UNLIMITED, "slot=1 keys=all");

        assertThat(slots()).containsExactly(1L);
        assertThat(client.code(sign(own))).isEqualTo(Ckr.SESSION_HANDLE_INVALID);
        assertThat(client.code(new Request.CloseSession(session))).isEqualTo(Ckr.OK);
    }

    @Test
    void isToldWhyAnOperationIsDeniedAndNotToTryAnotherNode() throws IOException {
        for (Request request : List.of(
                generate("own"),
                new Request.DestroyObject(session, own),
                new Request.Login(session, Cku.SO, utf8("87654321")),
                new Request.SetPin(session, utf8("1234"), utf8("5678")))) {
            ReplyHeader header = client.ask(request).header();
            assertThat(header.code()).isEqualTo(Ckr.ACTION_PROHIBITED);
            assertThat(header.flags()).isEqualTo(ReplyHeader.RULE);
        }

        grant(new Rates(1, Rates.NO_LIMIT), "slot=0 label=own");
        client.setDeadlineMillis(1);

        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().untilAsserted(() -> {
            ReplyHeader header = client.ask(sign(own)).header();
            assertThat(header.code()).isEqualTo(Ckr.DEVICE_MEMORY);
            assertThat(header.flags()).isEqualTo(ReplyHeader.RULE);
        });
    }

    private List<Long> slots() throws IOException {
        return client.get(new Request.SlotList(), Reply.SlotList.class).slots().stream()
                .map(Wire.SlotEntry::slot)
                .toList();
    }

    private void grant(Rates rates, String... grants) {
        admission.replace(
                list(new AccessPolicy(Arrays.stream(grants).map(Grant::parse).toList(), rates)));
    }

    private static AllowList list(AccessPolicy policy) {
        return new AllowList(new ApplicationRegistry(
                1,
                List.of(new RegisteredApplication(
                        "hostile",
                        1,
                        "",
                        Set.of(ApplicationInterface.PKCS11),
                        List.of(new Credential.UnixUser(System.getProperty("user.name"))),
                        List.of(),
                        policy,
                        ResourceLimits.DEFAULT,
                        false,
                        new RegisteredApplication.Author("test", 0))),
                List.of()));
    }

    private Request generate(String label) {
        WireTemplate template = new WireTemplate()
                .number(Cka.VALUE_LEN, 32)
                .flag(Cka.TOKEN, true)
                .flag(Cka.SIGN, true)
                .flag(Cka.WRAP, true)
                .flag(Cka.SENSITIVE, false)
                .flag(Cka.EXTRACTABLE, true)
                .text(Cka.LABEL, label);
        return new Request.GenerateKey(
                session, new Wire.MechanismUse(Ckm.AES_KEY_GEN, Slice.EMPTY), template.attributes());
    }

    private Request sign(long key) {
        return new Request.Sign(session, CMAC, key, DATA, 0);
    }

    private static Slice utf8(String text) {
        return Slice.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
