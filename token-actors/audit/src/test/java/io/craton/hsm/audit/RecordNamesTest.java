package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.formats.query.ProcessNames;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.record.RecordFormat;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the names in the records of a real node. */
class RecordNamesTest {
    private static final Peer WEB = new Peer.Named("web", "192.0.2.1");

    private final InMemoryNode node = InMemoryNode.withDemoToken();
    private final MemoryTrail trail = new MemoryTrail();
    private HsmService hsm = audited(true);
    private final ApplicationId process = hsm.admit(WEB).application();
    private long sequence;
    private final SessionHandle session = ask(new HsmRequest.OpenSession(new SlotId(0), true));

    private HsmService audited(boolean withKeyLabels) {
        NameCachingHsm tracker = new NameCachingHsm(node.service(), new ProcessNames());
        RecordNames names = new RecordNames(tracker::token, withKeyLabels);
        return new AuditedHsm(tracker, new Recorder(trail, Clock.systemUTC(), KeyUseAuditMode.BATCHED, names));
    }

    private <R> R ask(HsmRequest<R> request) {
        sequence++;
        Call call = new Call(
                new Principal.Application(WEB.caller(), AccessPolicy.UNRESTRICTED),
                process,
                sequence,
                sequence,
                System.nanoTime() + Duration.ofMinutes(1).toNanos(),
                0);

        Outcome<R> outcome = hsm.ask(call, request);
        if (outcome instanceof Outcome.Done<R>(R value)) {
            return value;
        }
        throw new AssertionError(outcome);
    }

    private static Attributes.Builder labelled(String label) {
        return Attributes.builder().put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)));
    }

    private ObjectHandle generate(String label) {
        Attributes attributes = labelled(label)
                .put(AttributeType.ID, Octets.ofHex("d0"))
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, false)
                .put(AttributeType.SIGN, true)
                .put(AttributeType.VALUE_LEN, 32L)
                .build();
        return ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(attributes, Map.of())));
    }

    private AuditRecord sign(ObjectHandle key) {
        OperationSpec use = new OperationSpec(Mechanism.AES_CMAC, MechanismParameters.None.NONE, key);
        var _ = ask(new HsmRequest.Sign(session, use, Slice.of(new byte[16])));
        return latest();
    }

    private AuditRecord latest() {
        return AuditRecord.parse(
                        ChainHead.before("n1").add(trail.entries.getLast()).line())
                .orElseThrow();
    }

    @Test
    void namesTheOriginalOfAnAdoptionUnlessLabelsAreOff() {
        KeyRequest.Adopt adoption = new KeyRequest.Adopt(
                session,
                Octets.ofHex("6361"),
                Octets.ofHex("0a"),
                labelled("harmless").build());
        assertThatThrownBy(() -> ask(adoption)).hasMessageContaining("ACTION_PROHIBITED");
        assertThat(latest().line()).contains("\"original_label\":\"ca\",\"original_id\":\"0a\"");

        hsm = audited(false);
        assertThatThrownBy(() -> ask(adoption)).hasMessageContaining("ACTION_PROHIBITED");
        assertThat(latest().line()).contains("AdoptKey").doesNotContain("original");
    }

    @Test
    void namesTheKeyOfARefusedCreation() {
        Attributes withoutLength = labelled("wanted").build();

        assertThatThrownBy(() ->
                        ask(new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(withoutLength))))
                .hasMessageContaining("TEMPLATE_INCOMPLETE");

        assertThat(latest().newLabel()).isEqualTo("wanted");
    }

    @Test
    void namesTheApplicationTheTokenAndTheKeyFromItsCreationToItsDestruction() {
        var _ = ask(new HsmRequest.GetToken(session.slot()));
        ObjectHandle key = generate("release");
        assertThat(latest().keyLabel()).isEqualTo("release");
        AuditRecord use = sign(key);
        assertThat(use.line())
                .contains("\"application\":\"" + process + "\",\"name\":\"web\",\"source\":\"192.0.2.1\"")
                .contains("\"key\":\"" + key.value() + "\",\"key_label\":\"release\",\"key_id\":\"d0\"");
        assertThat(use.token())
                .isEqualTo(node.token(session.slot()).view().label())
                .isNotEmpty();
        assertThat(RecordFormat.cef.text(use)).contains("sproc=web", "src=192.0.2.1", "cs6=release");
        assertThat(RecordFormat.ocsf.text(use))
                .contains("\"app_name\":\"web\"", "\"ip\":\"192.0.2.1\"", "\"name\":\"release\"");
        ask(new HsmRequest.SetAttributes(
                session, key, Template.of(labelled("old").build(), Map.of())));
        assertThat(latest().keyLabel()).isEqualTo("release");
        assertThat(latest().newLabel()).isEqualTo("old");
        ask(new HsmRequest.DestroyObject(session, key));
        assertThat(latest().keyLabel()).isEqualTo("old");
    }

    @Test
    void boundsAndEscapesAHostileLabelInEveryFormat() {
        AuditRecord use = sign(generate("=cmd|\"\n\u001b[2J\u009b\u202e" + "x".repeat(1_000)));
        assertThat(use.keyLabel()).hasSize(Printable.MAX_CHARS + 1).endsWith("x…");
        for (RecordFormat format : RecordFormat.values()) {
            assertThat(format.text(use)).as(format.name()).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
        }
        assertThat(RecordFormat.csv.text(use)).contains(",\"'=cmd|\"\"");
    }

    @Test
    void canLeaveOutTheLabelsOfKeys() {
        hsm = audited(false);
        ObjectHandle key = generate("release");
        assertThat(sign(key).line()).contains("\"name\":\"web\"").doesNotContain("release", "key_id");
        ask(new HsmRequest.SetAttributes(
                session, key, Template.of(labelled("renamed").build(), Map.of())));
        assertThat(latest().line()).doesNotContain("release", "renamed");
    }
}
