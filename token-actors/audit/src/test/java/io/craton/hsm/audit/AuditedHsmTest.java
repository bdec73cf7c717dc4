package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CallNames;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.secret.Secret;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every token change and key use is audited. */
class AuditedHsmTest {
    /** Requests that reveal no secret, use no key and change no token. Every other request must be recorded. */
    private static final Set<Class<?>> NOT_RECORDED = Set.of(
            HsmRequest.ListTokens.class,
            HsmRequest.GetToken.class,
            HsmRequest.OpenSession.class,
            HsmRequest.CloseSession.class,
            HsmRequest.ParkSession.class,
            HsmRequest.ResumeSession.class,
            HsmRequest.CloseAllSessions.class,
            HsmRequest.GetSession.class,
            HsmRequest.GetAccessStatus.class,
            HsmRequest.GetAttributes.class,
            HsmRequest.GetPublicAttributes.class,
            HsmRequest.FindObjects.class,
            HsmRequest.CheckObject.class,
            HsmRequest.Digest.class,
            HsmRequest.GenerateRandom.class,
            HsmRequest.UpdateOperation.class,
            HsmRequest.PresentReceipts.class,
            HsmRequest.CancelOperation.class,
            KeyRequest.Find.class,
            KeyRequest.ListPage.class,
            KeyRequest.ListObjects.class,
            KeyRequest.Search.class,
            KeyRequest.LookUp.class,
            KeyRequest.ReadState.class,
            KeyRequest.ReadLimits.class,
            KeyRequest.ListDeleted.class,
            KeyRequest.ListNames.class,
            KeyRequest.ReadSettings.class,
            KeyRequest.ListDue.class);

    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final SessionHandle SESSION = SessionHandle.of(new SlotId(3), 1);
    private static final ObjectHandle KEY = ObjectHandle.ofToken(21);
    private static final ObjectHandle SESSION_KEY = ObjectHandle.ofSession(SESSION, 1);
    private static final Principal WEB = Principal.application("web", AccessPolicy.UNRESTRICTED);
    private static final Call CALL = new Call(WEB, APPLICATION, 5, 5, Long.MAX_VALUE, 0);
    private static final Supplier<String> COMPUTATION = () -> "computed";

    /** A PIN argument that counts how often it was closed. */
    private static final class Pin implements Secret {
        private int closed;

        @Override
        public int length() {
            return 4;
        }

        @Override
        public <T> T withBytes(Function<byte[], T> reader) {
            return reader.apply("1234".getBytes(StandardCharsets.US_ASCII));
        }

        @Override
        public void close() {
            closed++;
        }
    }

    private final MemoryTrail trail = new MemoryTrail();
    private final List<Object> done = new ArrayList<>();
    private final List<Pin> pins = new ArrayList<>();
    private Outcome<?> next = Outcome.OK;
    private KeyUseAuditMode keyUses = KeyUseAuditMode.BATCHED;
    private ObjectHandle object = KEY;

    private HsmService audited() {
        HsmService service = (HsmService) Proxy.newProxyInstance(
                HsmService.class.getClassLoader(),
                new Class<?>[] {HsmService.class},
                (_, method, arguments) -> answer(method, arguments));
        return new AuditedHsm(
                service, new Recorder(trail, Clock.systemUTC(), keyUses, new RecordNames(_ -> "", false)));
    }

    private @Nullable Object answer(Method method, Object[] arguments) {
        if (method.getName().equals("ask")) {
            done.add(arguments[1]);
            return next;
        }
        done.add(method.getName());
        return switch (method.getName()) {
            case "admit" -> new ApplicationTicket(APPLICATION, Octets.EMPTY);
            case "slots" -> 4;
            case "stamp" -> 1L;
            case "sessions" -> 1;
            case "isGenuine", "isOperational", "isInApprovedMode", "hasSameToken", "isLoggedIn" -> true;
            default -> null;
        };
    }

    /** The requests that reached the service. */
    private List<Object> forwarded() {
        return done.stream().filter(HsmRequest.class::isInstance).toList();
    }

    static List<Class<?>> requests() {
        return concrete(HsmRequest.class).toList();
    }

    private static Stream<Class<?>> concrete(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(AuditedHsmTest::concrete)
                : Stream.of(type);
    }

    static List<Method> otherMethods() {
        return Arrays.stream(HsmService.class.getMethods())
                .filter(method -> !method.getName().equals("ask"))
                .toList();
    }

    private Object argument(Class<?> type) {
        if (type == Secret.class) {
            pins.add(new Pin());
            return pins.getLast();
        }
        if (type == Template.class) {
            pins.add(new Pin());
            return Template.of(
                    Attributes.builder()
                            .put(AttributeType.SENSITIVE, true)
                            .put(AttributeType.LABEL, Octets.ofHex("5345435245544c4142454c"))
                            .build(),
                    Map.of(AttributeType.VALUE, pins.getLast()));
        }
        Map<Class<?>, Object> arguments = Map.ofEntries(
                Map.entry(Peer.class, new Peer.Named("app-33", "user 33")),
                Map.entry(SlotId.class, new SlotId(3)),
                Map.entry(SessionHandle.class, SESSION),
                Map.entry(ObjectHandle.class, object),
                Map.entry(HandleIndex.Entry.class, HandleIndex.Entry.START),
                Map.entry(KeyGroup.class, KeyGroup.ALL),
                Map.entry(Role.class, Role.USER),
                Map.entry(KeyQuestion.class, new KeyQuestion.Find(KeySelector.name("web"))),
                Map.entry(AccessPolicy.class, AccessPolicy.NONE),
                Map.entry(DeviceBinding.class, new DeviceBinding("tpm", Arrangement.SINGLE)),
                Map.entry(KeyScope.class, KeyScope.of(SESSION)),
                Map.entry(KeySelector.class, KeySelector.name("web")),
                Map.entry(KeyChange.class, new KeyChange.Destroy(true)),
                Map.entry(KeyTarget.class, KeyTarget.of(object)),
                Map.entry(KeySettings.Change.class, new KeySettings.OfUpsert(true)),
                Map.entry(SecretChange.class, new SecretChange.Destroy(List.of(1))),
                Map.entry(ObjectQuery.class, new ObjectQuery(Attributes.NONE, "", KEY, 1)),
                Map.entry(Octets.class, Octets.EMPTY),
                Map.entry(Attributes.class, Attributes.NONE),
                Map.entry(Staging.class, Staging.NEVER),
                Map.entry(NameKind.class, NameKind.KEY),
                Map.entry(Optional.class, Optional.of(true)),
                Map.entry(Mechanism.class, Mechanism.ECDSA),
                Map.entry(Operation.class, Operation.SIGN),
                Map.entry(OperationSpec.class, new OperationSpec(Mechanism.ECDSA, MechanismParameters.None.NONE, KEY)),
                Map.entry(
                        MechanismParameters.Password.class,
                        new MechanismParameters.Password(Hash.SHA_256, Octets.EMPTY, 1)),
                Map.entry(AccessTerms.class, AccessTerms.ofCall(Set.of(Right.SIGN), Mechanism.ECDSA, Optional.empty())),
                Map.entry(Slice.class, Slice.of(new byte[1])),
                Map.entry(Call.class, CALL),
                Map.entry(Supplier.class, COMPUTATION),
                Map.entry(ApplicationId.class, APPLICATION),
                Map.entry(ApplicationTicket.class, new ApplicationTicket(APPLICATION, Octets.EMPTY)),
                Map.entry(Set.class, Set.of(APPLICATION)),
                Map.entry(String.class, "the label"),
                Map.entry(List.class, List.of()),
                Map.entry(byte[].class, new byte[1]),
                Map.entry(int.class, 1),
                Map.entry(long.class, 1L),
                Map.entry(boolean.class, true));
        return Objects.requireNonNull(arguments.get(type), type.getName());
    }

    private Object[] arguments(Executable executable) {
        return Arrays.stream(executable.getParameterTypes()).map(this::argument).toArray();
    }

    private HsmRequest<?> request(Class<?> type) throws ReflectiveOperationException {
        // Reflection has no order. The shorter forms of a request fill in its options.
        Class<?>[] components = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Constructor<?> constructor = Stream.of(type.getConstructors())
                .filter(it -> !Arrays.equals(it.getParameterTypes(), components))
                .min(Comparator.comparing(Constructor::toString))
                .orElse(type.getConstructor(components));
        Object[] arguments = arguments(constructor);
        if (type == KeyRequest.Unwrap.class) {
            // Its predecessor is the only option that is not a Boolean.
            arguments[arguments.length - 1] = Optional.empty();
        }
        return (HsmRequest<?>) constructor.newInstance(arguments);
    }

    /** A successful result, of the right type wherever the audit log reads it. */
    private Outcome<?> result(HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.GenerateKeyPair _ -> Outcome.done(new KeyPairHandles(object, object));
            case HsmRequest.DeriveTlsKeys _ -> Outcome.done(new TlsKeys(List.of(object), new byte[0]));
            case HsmRequest.EncapsulateKey _ -> Outcome.done(new EncapsulatedKey(object, new byte[1]));
            case HsmRequest.CreateObjects _, KeyRequest.Unwrap _, KeyRequest.Adopt _ -> Outcome.done(List.of(object));
            case HsmRequest.DestroyObject _,
                    HsmRequest.SetAttributes _,
                    HsmRequest.InitToken _,
                    HsmRequest.InitPin _,
                    HsmRequest.SetPin _,
                    HsmRequest.Login _,
                    HsmRequest.LoginForUse _,
                    HsmRequest.LoginWithoutPin _,
                    HsmRequest.Logout _ -> Outcome.OK;
            case HsmRequest.WrapKey _ -> Outcome.done(new byte[1]);
            case KeyRequest.StatefulSigning _ -> Outcome.done(true);
            case KeyRequest.Changing _ ->
                Outcome.done(new KeyChangeResult(Optional.empty(), List.of(object), KeyReport.NONE));
            case HsmRequest.GetAttributes _ -> Outcome.done(List.of());
            default -> Outcome.done(object);
        };
    }

    @ParameterizedTest
    @MethodSource("requests")
    void auditsTokenChangesAndKeyUses(Class<?> type) throws Exception {
        HsmRequest<?> request = request(type);
        next = result(request);

        Object answer = audited().ask(CALL, request);

        assertThat(forwarded()).containsExactly(request);
        assertThat(answer).isEqualTo(next);
        assertRecorded(NOT_RECORDED.contains(type) ? 0 : 1);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void recordsTheReasonOfEveryDeniedRequestButNotAFlood(Class<?> type) throws Exception {
        keyUses = KeyUseAuditMode.LEFT_OUT;
        Call call = new Call(Principal.application("web", AccessPolicy.NONE), APPLICATION, 5, 5, Long.MAX_VALUE, 0);
        next = Outcome.refused(Fault.SESSION_HANDLE_INVALID, Denial.SLOT_NOT_GRANTED);
        HsmService audited = audited();

        for (int i = 0; i <= DenialLimiter.MAX_RECORDS; i++) {
            assertThat((Object) audited.ask(call, request(type))).isEqualTo(next);
        }

        assertThat(trail.awaited).isEmpty();
        assertThat(trail.entries)
                .hasSize(DenialLimiter.MAX_RECORDS)
                .allSatisfy(entry ->
                        assertThat(entry.act().details()).contains(AuditAction.detail("reason", "slot-not-granted")));
    }

    /** The changes that are answered before their record is on disk, if they concern only session objects. */
    static List<Class<?>> lagging() {
        return List.of(
                HsmRequest.CreateObject.class,
                HsmRequest.GenerateKey.class,
                HsmRequest.GenerateKeyPair.class,
                HsmRequest.DerivePasswordKey.class,
                HsmRequest.UnwrapKey.class,
                HsmRequest.DeriveKey.class,
                HsmRequest.DeriveTlsKeys.class,
                HsmRequest.DecapsulateKey.class,
                HsmRequest.DestroyObject.class);
    }

    private boolean waitsForTheDisk(HsmRequest<?> request, Outcome<?> outcome) {
        trail.entries.clear();
        trail.awaited.clear();
        next = outcome;
        assertThat(audited().ask(CALL, request)).isEqualTo(outcome);
        assertThat(trail.entries).hasSize(1);
        return !trail.awaited.isEmpty();
    }

    @ParameterizedTest
    @MethodSource("lagging")
    void waitsForTheDiskUnlessASessionObjectIsCreatedOrDestroyed(Class<?> type) throws Exception {
        HsmRequest<?> onToken = request(type);
        assertThat(waitsForTheDisk(onToken, result(onToken))).isTrue();

        object = SESSION_KEY;
        HsmRequest<?> inSession = request(type);
        assertThat(waitsForTheDisk(inSession, Outcome.refused(Fault.DEVICE_ERROR)))
                .isTrue();
        for (KeyUseAuditMode setting : KeyUseAuditMode.values()) {
            keyUses = setting;
            assertThat(waitsForTheDisk(inSession, result(inSession)))
                    .isEqualTo(setting.name().endsWith("BEFORE_REPLY"));
        }
    }

    @Test
    void waitsForTheDiskBeforeASessionKeyIsRevealedCopiedOrChanged() throws Exception {
        object = SESSION_KEY;
        OperationSpec data = new OperationSpec(Mechanism.HKDF_DATA, MechanismParameters.None.NONE, KEY);

        for (HsmRequest<?> request : List.of(
                request(HsmRequest.WrapKey.class),
                request(HsmRequest.EncapsulateKey.class),
                request(HsmRequest.CopyObject.class),
                request(HsmRequest.SetAttributes.class),
                new HsmRequest.DeriveKey(SESSION, data, Template.of(Attributes.NONE)))) {
            assertThat(waitsForTheDisk(request, result(request)))
                    .as("%s", request)
                    .isTrue();
        }
    }

    @Test
    void waitsForTheDiskIfOneKeyOfAPairIsOnTheToken() throws Exception {
        HsmRequest<?> request = request(HsmRequest.GenerateKeyPair.class);

        assertThat(waitsForTheDisk(request, Outcome.done(new KeyPairHandles(SESSION_KEY, KEY))))
                .isTrue();
        assertThat(waitsForTheDisk(request, Outcome.done(new KeyPairHandles(KEY, SESSION_KEY))))
                .isTrue();
    }

    @Test
    void recordsEachStepOfAChangeByNameWithTheKeyThatTheLeaderHasFound() {
        ObjectHandle older = ObjectHandle.ofToken(7);
        KeyChange.Single disable = new KeyChange.SetHold(KeyHold.APPLICATION, true);
        KeyChange.Single destroy = new KeyChange.Destroy(false);
        List<KeyReport.Step> steps = List.of(
                new KeyReport.Changed(KEY, disable, List.of(KEY)),
                new KeyReport.Changed(older, destroy, List.of(older)));
        KeyChangeResult result = new KeyChangeResult(
                Optional.empty(),
                List.of(KEY, older),
                new KeyReport(Optional.of(KEY), List.of(), steps, Optional.empty()));
        Call call = CALL.until(Long.MAX_VALUE);
        call.names().noteChange(result);
        next = Outcome.done(result);

        var _ = audited().ask(call, byUid(new KeyChange.All(disable, new KeyChange.OfVersions(List.of(1), destroy))));

        assertThat(trail.entries)
                .map(it -> it.act().name() + " " + it.act().value("key").orElseThrow())
                .containsExactly("DisableKey " + KEY, "DestroyKey " + older);
    }

    @Test
    void recordsEveryStepOfAnUnansweredChangeWithItsSelector() {
        next = Outcome.refused(Fault.DEVICE_ERROR);
        KeyChange both =
                new KeyChange.All(new KeyChange.SetHold(KeyHold.APPLICATION, true), new KeyChange.Destroy(true));

        var _ = audited().ask(CALL, byUid(both));

        assertThat(trail.entries)
                .map(it -> it.act().name() + " " + it.act().value("selector").orElseThrow() + " " + it.result())
                .containsExactly("DisableKey uid:0a " + AuditEntry.UNKNOWN, "DestroyKey uid:0a " + AuditEntry.UNKNOWN);
    }

    private static KeyRequest.Change byUid(KeyChange change) {
        return new KeyRequest.Change(KeyScope.of(SESSION), KeyTarget.of(new KeySelector.WithUid("0a")), change);
    }

    private void assertRecorded(int entries) {
        assertThat(trail.entries).hasSize(entries).allSatisfy(entry -> {
            assertThat(entry.result()).isEqualTo(AuditEntry.SUCCESS);
            assertThat(entry.actor())
                    .isInstanceOfSatisfying(
                            Actor.Application.class, it -> assertThat(it.id()).isEqualTo(APPLICATION));
            assertThat(entry.toString()).doesNotContain("label").doesNotContain("SECRETLABEL");
        });
    }

    @ParameterizedTest
    @MethodSource("otherMethods")
    void forwardsEveryOtherMethodAndRecordsOnlyNewApplications(Method method) throws Exception {
        method.invoke(audited(), arguments(method));
        assertRecorded(method.getName().equals("admit") ? 1 : 0);

        trail.writable = false;
        method.invoke(audited(), arguments(method));

        assertThat(done).containsExactly(method.getName(), method.getName());
    }

    @ParameterizedTest
    @MethodSource("requests")
    void doesNothingThatCannotBeAudited(Class<?> type) throws Exception {
        HsmRequest<?> request = request(type);
        trail.writable = false;
        next = result(request);

        Object answer = audited().ask(CALL, request);

        if (NOT_RECORDED.contains(type)) {
            assertThat(forwarded()).containsExactly(request);
            return;
        }
        assertThat(forwarded()).isEmpty();
        assertThat(answer).isEqualTo(Outcome.refused(Fault.NO_MAJORITY, NodeRefusal.AUDIT_LOG_FAILED));
        assertThat(pins).allSatisfy(pin -> assertThat(pin.closed).isEqualTo(1));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void withholdsResultsThatWereNotAudited(Class<?> type) throws Exception {
        HsmRequest<?> request = request(type);
        trail.fails = true;
        next = result(request);

        Object answer = audited().ask(CALL, request);

        assertThat(answer)
                .isEqualTo(
                        NOT_RECORDED.contains(type)
                                ? next
                                : Outcome.refused(Fault.NO_MAJORITY, NodeRefusal.AUDIT_LOG_FAILED));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void closingARequestWipesAllItsSecrets(Class<?> type) throws Exception {
        request(type).close();

        assertThat(pins).allSatisfy(pin -> assertThat(pin.closed).isEqualTo(1));
    }

    @Test
    void auditsKeyMaterialReadsBeforeAnswering() {
        List<AttributeType> asked = List.of(AttributeType.KEY_TYPE, AttributeType.VALUE);
        Pin value = new Pin();
        next = Outcome.done(List.of(new AttributeAnswer.Absent(), new AttributeAnswer.Material(value)));
        keyUses = KeyUseAuditMode.LEFT_OUT;
        assertThat(audited().ask(CALL, new HsmRequest.GetAttributes(SESSION, KEY, asked)))
                .isEqualTo(next);
        assertThat(trail.entries)
                .singleElement()
                .satisfies(entry -> assertThat(entry.act())
                        .isEqualTo(AuditAction.of(
                                "GetAttributeValue",
                                AuditAction.detail("slot", 3),
                                AuditAction.detail("object", KEY),
                                AuditAction.detail("read", "VALUE"))));
        assertThat(value.closed).isZero();

        trail.fails = true;
        assertThat(audited().ask(CALL, new HsmRequest.GetAttributes(SESSION, KEY, asked)))
                .isEqualTo(Outcome.refused(Fault.NO_MAJORITY, NodeRefusal.AUDIT_LOG_FAILED));
        assertThat(value.closed).isEqualTo(1);

        next = Outcome.done(List.of(new AttributeAnswer.Absent(), new AttributeAnswer.Sensitive()));
        assertThat(audited().ask(CALL, new HsmRequest.GetAttributes(SESSION, KEY, asked)))
                .isEqualTo(next);
    }

    @Test
    void auditsTheReadOfASecretButNotThatOfACertificate() {
        HsmRequest.GetAttributes read = new HsmRequest.GetAttributes(SESSION, KEY, List.of(AttributeType.VALUE));
        next = Outcome.done(List.of(new AttributeAnswer.Value(new AttributeValue.Bytes(Octets.wrap(new byte[1])))));
        Call call = new Call(WEB, APPLICATION, 5, 5, Long.MAX_VALUE, 0);
        audited().ask(call, read);
        assertThat(trail.entries).isEmpty();

        assertThat(audited().ask(call, new HsmRequest.GetAttributes(SESSION, KEY, read.types(), true)))
                .isEqualTo(next);
        assertThat(trail.entries)
                .singleElement()
                .satisfies(entry -> assertThat(entry.act().name()).isEqualTo("GetAttributeValue"));
    }

    @Test
    void omitsOnlyKeyUsesWhenConfigured() {
        keyUses = KeyUseAuditMode.LEFT_OUT;
        OperationSpec use = new OperationSpec(Mechanism.ECDSA, MechanismParameters.None.NONE, KEY);
        assertThat(audited().ask(CALL, new HsmRequest.Sign(SESSION, use, Slice.of(new byte[1]))))
                .isEqualTo(next);
        assertThat(trail.entries).isEmpty();
        audited().ask(CALL, new HsmRequest.DestroyObject(SESSION, KEY));
        assertThat(trail.entries)
                .singleElement()
                .satisfies(entry -> assertThat(entry.act().name()).isEqualTo("DestroyObject"));
    }

    @Test
    void reportsWhatWasRefusedAndWhy() {
        next = Outcome.refused(Fault.PIN_INCORRECT);
        audited().ask(CALL, new HsmRequest.Login(SESSION, Role.USER, new Pin()));
        assertThat(trail.entries).singleElement().satisfies(entry -> {
            assertThat(entry.result()).isEqualTo("PIN_INCORRECT");
            assertThat(entry.act())
                    .isEqualTo(AuditAction.of(
                            "Login", AuditAction.detail("slot", 3), AuditAction.detail("role", Role.USER)));
            assertThat(entry.request()).isEqualTo("5");
        });
    }

    @Test
    void reportsWhatWasAnsweredFromTheRecordOfAnEarlierAttempt() {
        Call call = new Call(WEB, APPLICATION, 6, 6, Long.MAX_VALUE, 0);
        call.retry().set();
        audited().ask(call, new HsmRequest.DestroyObject(SESSION, KEY));
        assertThat(trail.entries)
                .singleElement()
                .satisfies(entry -> assertThat(entry.act())
                        .isEqualTo(AuditAction.of(
                                "DestroyObject",
                                AuditAction.detail("slot", 3),
                                AuditAction.detail("object", KEY),
                                AuditAction.detail("retry", true))));
    }

    @Test
    void reportsWhichUsesOfMechanismsAreApprovedServices() {
        OperationSpec signing = new OperationSpec(Mechanism.SHA256_RSA_PKCS, MechanismParameters.None.NONE, KEY);
        Call call = new Call(WEB, APPLICATION, 6, 6, Long.MAX_VALUE, 0);
        call.indicator().note(true);
        audited().ask(call, new HsmRequest.FinishOperation(SESSION, 1));
        call.indicator().note(false);
        next = Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED, ModeRefusal.KEY_NOT_OF_APPROVED_MODE);
        audited().ask(call, new HsmRequest.Sign(SESSION, signing, Slice.of(new byte[1])));

        assertThat(trail.entries).extracting(entry -> entry.act().approved()).containsExactly(true, false);
        assertThat(trail.entries.getLast().act().details())
                .contains(AuditAction.detail("mode", "key-not-of-approved-mode"));
    }

    @Test
    void recordsTheStateOfAKeyThatIsNotActive() {
        OperationSpec use = new OperationSpec(Mechanism.SHA256_RSA_PKCS, MechanismParameters.None.NONE, KEY);
        Call call = new Call(WEB, APPLICATION, 6, 6, Long.MAX_VALUE, 0);
        call.names().noteState(KeyState.DEACTIVATED);

        audited().ask(call, new HsmRequest.BeginOperation(SESSION, 1, Operation.VERIFY, use));

        assertThat(trail.entries.getFirst().act().details()).contains(AuditAction.detail("key_state", "deactivated"));
    }

    @Test
    void recordsTheReadOfADataObjectButNotItsValue() {
        next = Outcome.done(List.of(new AttributeAnswer.Value(AttributeValue.of(Octets.ofHex("c0ffee")))));
        Call call = new Call(WEB, APPLICATION, 3, 3, Long.MAX_VALUE, 0);
        call.names().noteValueAccess(CallNames.ValueAccess.STORED_SECRET);

        audited().ask(call, new HsmRequest.GetAttributes(SESSION, KEY, List.of(AttributeType.VALUE)));

        assertThat(trail.awaited).singleElement().satisfies(entry -> {
            assertThat(entry.act().details()).contains(AuditAction.detail("read", "VALUE"));
            assertThat(entry.toString()).doesNotContain("c0ffee");
        });
    }

    private static final Actor.Person ANNE = new Actor.Person("certificate:anne", "192.0.2.1");

    private static Call callOfAnne() {
        Principal operator = new Principal.Operator(Caller.operator(ANNE.operator()), ANNE, "api-request");
        return new Call(operator, APPLICATION, 3, 3, Long.MAX_VALUE, 0);
    }

    @Test
    void recordsTheCallsOfAnOperatorAsStepsOfOneRecord() {
        RequestTrace trace = new RequestTrace("api");
        trace.during(() -> List.of(
                audited().ask(callOfAnne(), new HsmRequest.Login(SESSION, Role.USER, new Pin())),
                audited().ask(callOfAnne(), new HsmRequest.DestroyObject(SESSION, KEY)),
                audited().ask(callOfAnne(), new HsmRequest.Logout(SESSION))));
        assertThat(trail.entries).isEmpty();

        assertThat(trail.operators()
                        .write(ANNE, AuditAction.of("key.destroy"), AuditEntry.SUCCESS, "api-request", trace))
                .isTrue();

        assertThat(trail.awaited).singleElement().satisfies(entry -> {
            assertThat(entry.act()).isEqualTo(AuditAction.of("key.destroy", AuditAction.detail("slot", 3)));
            assertThat(entry.steps()).extracting(it -> it.act().name()).containsExactly("DestroyObject");
        });
    }

    @Test
    void continuesInFurtherRecordsIfTheStepsDoNotFitIntoALine() {
        RequestTrace trace = new RequestTrace("api");
        HsmService audited = audited();
        trace.during(() -> IntStream.rangeClosed(1, 1_000)
                .mapToObj(
                        i -> audited.ask(callOfAnne(), new HsmRequest.DestroyObject(SESSION, ObjectHandle.ofToken(i))))
                .toList());

        trail.operators().write(ANNE, AuditAction.of("key.destroy"), AuditEntry.SUCCESS, "api-request", trace);

        assertThat(trail.entries).hasSizeGreaterThan(2).allSatisfy(entry -> {
            assertThat(entry.act().value("slot")).contains(3);
            assertThat(entry.steps().stream().mapToInt(Step::bytes).sum())
                    .isLessThan(RequestSummary.MAX_STEP_BYTES + 200);
        });
        assertThat(trail.entries).flatExtracting(AuditEntry::steps).hasSize(1_000);
        assertThat(trail.entries)
                .extracting(it -> it.act().name())
                .containsOnlyOnce("key.destroy")
                .endsWith("key.destroy");
    }

    @Test
    void recordsTheCallsOfAnOperatorByThemselvesWhenTheirRequestHasEnded() {
        audited().ask(callOfAnne(), new HsmRequest.DestroyObject(SESSION, KEY));

        assertThat(trail.entries).singleElement().satisfies(entry -> {
            assertThat(entry.actor()).isEqualTo(ANNE);
            assertThat(entry.request()).isEqualTo("api-request");
        });
    }

    @Test
    void recordsScheduledWorkUnderTheNode() {
        audited()
                .ask(
                        new Call(Principal.NODE, APPLICATION, 1, 1, Long.MAX_VALUE, 0),
                        new HsmRequest.DestroyObject(SESSION, KEY));

        assertThat(trail.entries).extracting(AuditEntry::actor).containsExactly(Actor.Itself.NODE);
    }

    @Test
    void recordsAChangeWithoutAnAnswerAsUnknown() {
        next = Outcome.refused(Fault.DEVICE_ERROR);

        assertThat(audited().ask(CALL, new HsmRequest.DestroyObject(SESSION, KEY)))
                .isEqualTo(next);
        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly(AuditEntry.UNKNOWN);
    }
}
