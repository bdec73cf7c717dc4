package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** An application on n2 that is logged in, and an operator on n1 who changes the states of its keys. */
public final class StateFixture {
    public static final byte[] DATA = new byte[32];

    final FakeCluster cluster;
    final SlotId slot;
    public final TestApplication app;
    public final SessionHandle session;

    public StateFixture(FakeCluster cluster, SlotId slot) {
        this.cluster = cluster;
        this.slot = slot;
        this.app = new TestApplication(cluster, "n2");
        this.session = app.openLoggedIn(slot);
    }

    /** A date relative to today. Tests stay a day away from today, so that midnight does not matter. */
    public static Octets day(int offset) {
        return text(LocalDate.now(ZoneOffset.UTC).plusDays(offset).format(DateTimeFormatter.BASIC_ISO_DATE));
    }

    public static Attributes with(AttributeType type, Octets value) {
        return Attributes.builder().put(type, value).build();
    }

    public static Attributes.Builder flags(AttributeType... types) {
        Attributes.Builder all = Attributes.builder();
        Stream.of(types).forEach(type -> all.put(type, true));
        return all;
    }

    public static OperationSpec use(Mechanism mechanism, ObjectHandle key) {
        return new OperationSpec(mechanism, None.NONE, key);
    }

    public <R> Outcome<R> ask(HsmRequest<R> request) {
        return app.at().ask(app.call(), request);
    }

    ObjectHandle aes(Attributes.Builder template) {
        return done(ask(new HsmRequest.GenerateKey(
                session,
                Mechanism.AES_KEY_GEN,
                Template.of(template.put(AttributeType.VALUE_LEN, 32).build()))));
    }

    public ObjectHandle macKey(boolean onToken, Attributes dates) {
        return aes(flags(AttributeType.SIGN, AttributeType.VERIFY)
                .put(AttributeType.TOKEN, onToken)
                .putAll(dates));
    }

    public Outcome<byte[]> mac(ObjectHandle key) {
        return app.sign(session, Mechanism.AES_CMAC, key, DATA);
    }

    public Outcome<Outcome.Unit> set(ObjectHandle key, Attributes changes) {
        return ask(new HsmRequest.SetAttributes(session, key, Template.of(changes)));
    }

    public Outcome<ObjectHandle> copy(ObjectHandle key, boolean onToken, Attributes changes) {
        return ask(new HsmRequest.CopyObject(
                session,
                key,
                Template.of(
                        changes.toBuilder().put(AttributeType.TOKEN, onToken).build())));
    }

    /** The value of CKA_VENDOR_KEY_STATE. */
    public KeyState stateOf(ObjectHandle key) {
        AttributeAnswer answer = done(ask(
                        new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VENDOR_KEY_STATE))))
                .getFirst();
        return KeyState.withId(((AttributeValue.Number) ((AttributeAnswer.Value) answer).value()).value())
                .orElseThrow();
    }

    public long changedMillis(ObjectHandle key) {
        return done(asOperator(new KeyRequest.ReadState(KeyScope.of(slot), key)))
                .record()
                .last()
                .map(StateChange::atMillis)
                .orElse(0L);
    }

    public Outcome<List<ObjectHandle>> change(ObjectHandle key, KeyState to) {
        return change(key, to, changedMillis(key));
    }

    public Outcome<List<ObjectHandle>> change(ObjectHandle key, KeyState to, long liftsMillis) {
        return asOperator(
                        new KeyRequest.Change(KeyScope.of(slot), key, new KeyChange.SetState(to, "test", liftsMillis)))
                .map(KeyChangeResult::objects);
    }

    <R> Outcome<R> asOperator(KeyRequest<R> request) {
        return cluster.service("n1").ask(Call.withoutSession(Principal.operator("alice"), deadline()), request);
    }

    /** Brings an active key into a state, the pre-active one by its start date. */
    void bringInto(KeyState state, ObjectHandle key) {
        switch (state) {
            case ACTIVE -> {}
            case PRE_ACTIVE -> done(set(key, with(AttributeType.START_DATE, day(3))));
            case SUSPENDED, DEACTIVATED, COMPROMISED -> done(change(key, state));
            case DISABLED ->
                done(asOperator(
                        new KeyRequest.Change(KeyScope.of(slot), key, new KeyChange.SetHold(KeyHold.OPERATOR, true))));
            case RESTRICTED ->
                done(asOperator(new KeyRequest.Change(
                        KeyScope.of(slot), key, new KeyChange.Edit(List.of(new KeyEdit.Expires(0)), false))));
            case DESTROYED -> done(ask(new HsmRequest.DestroyObject(session, key)));
        }
    }

    private static long deadline() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }
}
