package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ClientRequest;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.RetryMark;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.approvals.ApprovedAccess;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications use keys on approval, on a real node in memory. */
class UseOnApprovalTest {
    private static final byte[] FILE = "release 2.4".getBytes(StandardCharsets.UTF_8);
    private static final byte[] OTHER_FILE = "malware".getBytes(StandardCharsets.UTF_8);
    private static final Attributes SESSION_OBJECT =
            Attributes.builder().put(AttributeType.TOKEN, false).build();

    private final KeyFixture keys = new KeyFixture();
    private final ApprovalService approvals = keys.node().approvals;
    private final MemoryTrail trail = new MemoryTrail();
    private final ObjectHandle release = handle(keys.generate("ec", "release"));
    private ApprovalRules rules = ApprovalRules.NONE.with(Effect.USE, 2);

    @BeforeEach
    void start() {
        keys.node().auditIn(trail);
        keys.token().reserveNamesOf(() -> keys.node().policies);
        keys.token().useApprovalsOf(new ApprovedAccess(approvals, () -> rules, ClusterTime.of(Clock.systemUTC())));
    }

    @AfterEach
    void close() {
        keys.token().reserveNamesOf(Map::of);
        approvals.close();
        keys.close();
    }

    private static ObjectHandle handle(String key) {
        return new ObjectHandle(Long.parseLong(key));
    }

    private static OperationSpec use(Mechanism mechanism, ObjectHandle key) {
        return new OperationSpec(mechanism, MechanismParameters.None.NONE, key);
    }

    private Principal granted(String name, String rights) {
        keys.grant(name, "keys=all allow=" + rights);
        return new Principal.Application(
                Caller.application(name, "192.0.2.7"),
                requireNonNull(keys.node().policies.get(name)));
    }

    private final class Application {
        private final HsmService hsm = keys.node().served;
        private final Principal principal;
        private final ApplicationId id;
        private final SessionHandle session;
        private long sequence;
        private long moves;
        private Optional<ClientRequest> client = Optional.empty();

        Application(String name, String rights) {
            this(granted(name, rights));
        }

        Application(Principal principal) {
            this.principal = principal;
            id = hsm.admit(new Peer.Named(principal.caller().name(), "test")).application();
            session = Refusal.valueOf(ask(new HsmRequest.OpenSession(new SlotId(0), true)));
            Refusal.valueOf(ask(
                    new HsmRequest.Login(session, Role.USER, Fixture.pin("1234").into(hsm.secrets()))));
        }

        <R> Outcome<R> ask(HsmRequest<R> request) {
            sequence++;
            // The gateway gives each change a digest.
            Optional<Octets> content =
                    Optional.of(Octets.wrap(new byte[16])).filter(_ -> request instanceof HsmRequest.SetAttributes);
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            Call call = new Call(principal, id, sequence, sequence, deadline, moves, content, new RetryMark());
            return hsm.ask(client.map(call::partOf).orElse(call), request);
        }

        /** The next call has the number of the last one. */
        Application again() {
            sequence--;
            return this;
        }

        Application withIdempotencyKey(String key) {
            client = Optional.of(ClientRequest.withIdempotencyKey(key, _ -> {}));
            return this;
        }

        Outcome<byte[]> sign(byte[] data) {
            return ask(new HsmRequest.Sign(session, use(Mechanism.ECDSA_SHA256, release), Slice.of(data)));
        }

        Outcome<byte[]> signInParts(byte[] data) {
            long number = sequence;
            return ask(new HsmRequest.BeginOperation(
                            session, number, Operation.SIGN, use(Mechanism.ECDSA_SHA256, release)))
                    .flatMap(_ -> ask(new HsmRequest.UpdateOperation(session, number, Slice.of(data))))
                    .flatMap(_ -> ask(new HsmRequest.FinishOperation(session, number)));
        }

        Outcome<AccessStatus> request(ObjectHandle key, String operation, int uses, String... digests) {
            AccessTerms terms =
                    AccessTerms.inAdvance(List.of(operation), uses, Duration.ofHours(1), List.of(digests), "why");
            return ask(new HsmRequest.RequestAccess(session, key, Optional.empty(), terms));
        }

        String approved(ObjectHandle key, String operation, int uses, String... digests) {
            return approve(
                    Refusal.valueOf(request(key, operation, uses, digests)).id());
        }

        Optional<AccessStatus> status(String request) {
            return Refusal.valueOf(ask(new HsmRequest.GetAccessStatus(session, request, false)));
        }
    }

    @Test
    void anApprovalCoversAModeWithoutAuthenticationOnlyIfItNamesThat() {
        ObjectHandle cards = handle(keys.generateUnbound("cards"));
        requireApproval(cards);
        Application shop = new Application("shop", "encrypt,decrypt");
        AccessTerms terms =
                AccessTerms.inAdvance(List.of("encrypt", "decrypt"), 1, Duration.ofHours(1), List.of(), "one refund");
        AccessTerms named = AccessTerms.inAdvance(List.of("encrypt"), 1, Duration.ofHours(1), List.of(), "old format")
                .onlyWith("ckm_aes_ecb");
        Supplier<Outcome<byte[]>> ecb = () ->
                shop.ask(new HsmRequest.Encrypt(shop.session, use(Mechanism.AES_ECB, cards), Slice.of(new byte[32])));

        approve(Refusal.valueOf(shop.ask(new HsmRequest.RequestAccess(shop.session, cards, Optional.empty(), terms)))
                .id());
        assertThat(ecb.get().reason(MissingApproval.class)).isPresent();

        approve(Refusal.valueOf(shop.ask(new HsmRequest.RequestAccess(shop.session, cards, Optional.empty(), named)))
                .id());
        assertThat(Refusal.valueOf(ecb.get())).hasSize(32);
    }

    private String approve(String request) {
        Stream.of("alice", "bob").forEach(name -> approvals.approve(request, new OperatorId("ldap", name)));
        return request;
    }

    private static String missing(Outcome<?> outcome, Denial denial) {
        MissingApproval reason = outcome.reason(MissingApproval.class).orElseThrow(() -> new AssertionError(outcome));
        assertThat(reason.denial()).isEqualTo(denial);
        return reason.request();
    }

    private void requireApproval(ObjectHandle key) {
        assertThat(refusal(keys.call(AdminOperation.KEY_REQUIRE_APPROVAL, "" + key.value(), Map.of())))
                .contains("approval require use");
        keys.node().with(rules);
        done(keys.call(AdminOperation.KEY_REQUIRE_APPROVAL, "" + key.value(), Map.of()));
    }

    private Application withGrants(String... grants) {
        keys.grant("ci", grants);
        return new Application(new Principal.Application(
                Caller.application("ci", "192.0.2.7"),
                requireNonNull(keys.node().policies.get("ci"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "label=release allow=use,on-approval",
                "label=release allow=sign,on-approval",
                "keys=all allow=use;label=release allow=on-approval",
                "label=release allow=on-approval;label=rel* allow=use",
                "key-type=ec allow=sign;label=release allow=on-approval"
            })
    void noWiderRightCancelsTheApproval(String grants) {
        Application ci = withGrants(grants.split(";"));

        approve(missing(ci.sign(FILE), Denial.APPROVAL_PENDING));

        assertThat(ci.sign(FILE).isDone()).isTrue();
        assertThat(ci.sign(FILE).isDone()).isFalse();
    }

    @Test
    void anApplicationCannotRenameAKeyOutOfItsApproval() {
        Application ci = withGrants("keys=all allow=use,create,destroy", "label=release allow=on-approval");
        Template name = Template.of(
                Attributes.builder().putText(AttributeType.LABEL, "free").build());

        assertThat(ci.ask(new HsmRequest.SetAttributes(ci.session, release, name))
                        .isDone())
                .isFalse();
        assertThat(ci.ask(new HsmRequest.CopyObject(ci.session, release, Template.of(SESSION_OBJECT)))
                        .isDone())
                .isFalse();
    }

    @Test
    void aRefusedCallAsksOnceAndIsThenAllowedOnce() {
        Application ci = new Application("ci", "on-approval");
        String request = missing(ci.sign(FILE), Denial.APPROVAL_PENDING);
        approvals.approve(request, new OperatorId("ldap", "alice"));

        assertThat(missing(ci.sign(FILE), Denial.APPROVAL_PENDING)).isEqualTo(request);
        assertThat(missing(ci.sign(OTHER_FILE), Denial.APPROVAL_QUEUED)).isEqualTo(request);
        assertThat(approvals.list()).hasSize(1);

        approve(request);
        assertThat(ci.sign(OTHER_FILE).isDone()).isFalse();
        assertThat(new Application("web", "on-approval").sign(FILE).isDone()).isFalse();
        assertThat(ci.sign(FILE).isDone()).isTrue();
        assertThat(ci.sign(FILE).isDone()).isFalse();
    }

    @Test
    void aRepeatedCallCostsNoSecondUseButAllowsNothingElse() {
        Application ci = new Application("ci", "on-approval");
        ci.approved(release, "sign", 1);
        assertThat(ci.sign(FILE).isDone()).isTrue();
        trail.awaited.clear();

        assertThat(ci.again().sign(FILE).isDone()).isTrue();

        assertThat(trail.awaited)
                .singleElement()
                .satisfies(it -> assertThat(it.act().details().toString()).contains("retry", "ldap:alice"));
        assertThat(ci.again().sign(OTHER_FILE).isDone()).isFalse();
        assertThat(ci.again()
                        .ask(new HsmRequest.Sign(ci.session, use(Mechanism.ECDSA_SHA384, release), Slice.of(FILE)))
                        .isDone())
                .isFalse();
        assertThat(ci.sign(FILE).isDone()).isFalse();
    }

    @Test
    void aRepeatedEncryptionMustHaveTheSameDataAndParameters() {
        ObjectHandle aes = handle(keys.generate("aes", "archive"));
        Application ci = new Application("ci", "on-approval");
        ci.approved(aes, "encrypt", 1);
        BiPredicate<String, byte[]> encrypts = (aad, data) -> ci.ask(new HsmRequest.Encrypt(
                        ci.session,
                        new OperationSpec(
                                Mechanism.AES_GCM, new MechanismParameters.GcmNewIv(Octets.ofHex(aad), 128), aes),
                        Slice.of(data)))
                .isDone();
        assertThat(encrypts.test("01", FILE)).isTrue();

        ci.again();
        assertThat(encrypts.test("01", FILE)).isTrue();
        ci.again();
        assertThat(encrypts.test("02", FILE)).isFalse();
        ci.again();
        assertThat(encrypts.test("01", OTHER_FILE)).isFalse();
    }

    @Test
    void aSignatureInPartsThatIsSentAgainAfterAMoveCostsNoSecondUse() {
        Application ci = new Application("ci", "on-approval");
        ci.approved(release, "sign", 1);
        assertThat(ci.signInParts(FILE).isDone()).isTrue();
        assertThat(ci.signInParts(FILE).isDone()).isFalse();

        ci.moves++;

        assertThat(ci.signInParts(OTHER_FILE).isDone()).isFalse();
        assertThat(ci.signInParts(FILE).isDone()).isTrue();
        assertThat(ci.signInParts(FILE).isDone()).isFalse();
    }

    @Test
    void aBatchThatIsRepeatedInAnotherSessionCostsOneUseForEachItem() {
        Application first = new Application("ci", "on-approval");
        String request = first.approved(release, "sign", 5);

        for (Application attempt : List.of(first, new Application(first.principal))) {
            attempt.withIdempotencyKey("batch");
            assertThat(List.of(attempt.sign(FILE), attempt.sign(FILE))).allMatch(Outcome::isDone);
            assertThat(first.status(request).orElseThrow().usesLeft()).isEqualTo(3);
        }

        assertThat(first.withIdempotencyKey("another").sign(FILE).isDone()).isTrue();
        assertThat(first.status(request).orElseThrow().usesLeft()).isEqualTo(2);
    }

    @Test
    void aRepeatedChangeSucceedsAlthoughItsFirstAttemptHasMadeItImpossible() {
        Application ci = withGrants("label=release allow=use,create,destroy");
        Supplier<Outcome<?>> revise = () -> ci.ask(new HsmRequest.SetAttributes(
                ci.session,
                release,
                Template.of(Attributes.builder()
                        .put(
                                AttributeType.VENDOR_METADATA,
                                new ObjectMetadata(1, List.of(), Octets.EMPTY, Octets.EMPTY).encoded())
                        .build())));
        assertThat(revise.get()).matches(Outcome::isDone);

        ci.again();

        assertThat(revise.get()).matches(Outcome::isDone);
        assertThat(revise.get().isDone()).isFalse();
    }

    @Test
    void everySignatureIsOnDiskWithItsDigestAndApproversBeforeItIsReturned() {
        Application ci = new Application("ci", "on-approval");
        String request = ci.approved(release, "sign", 3);
        trail.awaited.clear();

        assertThat(List.of(ci.sign(FILE), ci.signInParts(FILE))).allMatch(Outcome::isDone);

        assertThat(trail.awaited)
                .hasSize(2)
                .allSatisfy(entry -> assertThat(entry.act().details().toString())
                        .contains(request, Sha256.hex(FILE), "ldap:alice", "ldap:bob"));
        trail.fails = true;
        assertThat(ci.sign(FILE).isDone()).isFalse();
    }

    @Test
    void anOperatorsUseIsOnDiskWithItsApprovers() {
        requireApproval(release);
        Approval approval = new Approval("0123456789ab", List.of("ldap:alice"));
        Application olga = new Application(new Principal.Operator(
                Caller.operator("olga"), new Actor.Person("olga", ""), "", Optional.of(approval)));
        trail.awaited.clear();

        assertThat(olga.sign(FILE).isDone()).isTrue();

        assertThat(trail.awaited)
                .singleElement()
                .satisfies(entry -> assertThat(entry.act().details().toString())
                        .contains(approval.id(), Sha256.hex(FILE), "ldap:alice"));
    }

    @Test
    void theEndOfAnApplicationEndsOnlyItsOwnRights() {
        Application ci = new Application("ci", "on-approval");
        Application other = new Application("other", "on-approval");
        String request = ci.approved(release, "sign", 3);
        other.approved(release, "sign", 3);

        assertThat(approvals.denyAll(it -> it.isFor("ci"), new OperatorId("ldap", "olga")))
                .containsExactly(request);

        assertThat(List.of(ci.sign(FILE), other.sign(FILE)))
                .map(Outcome::isDone)
                .containsExactly(false, true);
    }

    @Test
    void aSignatureInPartsIsHeldToItsDigestAndToAnEarlyEnd() {
        Application ci = new Application("ci", "on-approval");
        String request = ci.approved(release, "sign", 2, Sha256.hex(FILE));

        assertThat(ci.signInParts(OTHER_FILE).isDone()).isFalse();
        assertThat(ci.signInParts(FILE).isDone()).isTrue();

        Refusal.valueOf(ci.ask(
                new HsmRequest.BeginOperation(ci.session, 99, Operation.SIGN, use(Mechanism.ECDSA_SHA256, release))));
        Refusal.valueOf(ci.ask(new HsmRequest.UpdateOperation(ci.session, 99, Slice.of(FILE))));
        approvals.deny(request, new OperatorId("ldap", "carol"));
        assertThat(ci.ask(new HsmRequest.FinishOperation(ci.session, 99)).isDone())
                .isFalse();
        assertThat(ci.status(request).orElseThrow().usesLeft()).isZero();
    }

    @Test
    void aFailedSignatureCostsNothingButAFailedDecryptionDoes() {
        ObjectHandle aes = handle(keys.generate("aes", "archive"));
        Application ci = new Application("ci", "on-approval");
        String signing = ci.approved(release, "sign", 1);
        String decrypting = ci.approved(aes, "decrypt", 1);
        OperationSpec gcm = new OperationSpec(
                Mechanism.AES_GCM, new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128), aes);

        assertThat(ci.ask(new HsmRequest.Sign(ci.session, use(Mechanism.SHA256_RSA_PKCS, release), Slice.of(FILE)))
                        .isDone())
                .isFalse();
        assertThat(ci.ask(new HsmRequest.BeginOperation(ci.session, 1, Operation.DECRYPT, gcm))
                        .isRefused(KeyRule.KEY_NEEDS_APPROVAL))
                .isTrue();
        assertThat(ci.ask(new HsmRequest.Decrypt(ci.session, gcm, Slice.of(new byte[32])))
                        .isDone())
                .isFalse();

        assertThat(ci.status(signing).orElseThrow().state()).isEqualTo(AccessStatus.State.ACTIVE);
        assertThat(ci.status(decrypting).orElseThrow().state()).isEqualTo(AccessStatus.State.USED);
    }

    @Test
    void aDenialRefusesFurtherCallsButTheEndOfARightLetsThemAskAgain() {
        Application ci = new Application("ci", "on-approval");
        OperatorId carol = new OperatorId("ldap", "carol");
        approvals.deny(ci.approved(release, "sign", 5), carol);

        String request = missing(ci.sign(FILE), Denial.APPROVAL_PENDING);
        approvals.deny(request, carol);

        assertThat(missing(ci.sign(FILE), Denial.APPROVAL_DENIED)).isEqualTo(request);
    }

    @Test
    void aRightLapsesWhenTheRuleBecomesStricter() {
        Application ci = new Application("ci", "on-approval");
        ci.approved(release, "sign", 1);

        rules = rules.with(Effect.USE, 3);

        missing(ci.sign(FILE), Denial.APPROVAL_PENDING);
    }

    @Test
    void onlyAnApplicationWithTheGrantCanAskOrSeeItsRequest() {
        Application web = new Application("web", "verify");
        String request = new Application("ci", "on-approval").approved(release, "sign", 1);

        assertThat(Denial.of(web.sign(FILE))).contains(Denial.USE_NOT_GRANTED);
        assertThat(Denial.of(web.request(release, "sign", 1))).contains(Denial.USE_NOT_GRANTED);
        assertThat(web.status(request)).isEmpty();
        assertThat(refusal(keys.call(
                        AdminOperation.ACCESS_REQUEST,
                        "" + release.value(),
                        Map.of("application", "web", "reason", "why"))))
                .contains("\"web\" cannot ask");
        assertThat(approvals.list()).hasSize(1);
    }

    @Test
    void anOperatorCannotApproveTheRequestThatTheyMadeForAnApplication() {
        keys.grant("ci", "keys=all allow=on-approval");

        String request = done(keys.call(
                        AdminOperation.ACCESS_REQUEST,
                        "" + release.value(),
                        Map.of("application", "ci", "reason", "why")))
                .path("approval")
                .asText();

        assertThat(approvals.approve(request, keys.caller.operator().id()))
                .isEqualTo(CommandResult.refused(ApprovalCommand.Fault.OWN_REQUEST));
    }

    @Test
    void theConstraintBindsEveryGrantEveryOperatorAndRunningOperations() {
        Application ci = new Application("ci", "use,export,create,lifecycle");
        Refusal.valueOf(ci.ask(
                new HsmRequest.BeginOperation(ci.session, 1, Operation.SIGN, use(Mechanism.ECDSA_SHA256, release))));

        requireApproval(release);

        assertThat(ci.ask(new HsmRequest.FinishOperation(ci.session, 1)).isDone())
                .isFalse();
        KeyChange lift = new KeyChange.Edit(List.of(new KeyEdit.ApprovalRequired(false)), false);
        assertThat(ci.ask(new KeyRequest.Change(KeyScope.of(ci.session), release, lift))
                        .isDone())
                .isFalse();
        String key = "" + release.value();
        assertThat(refusal(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=x"))))
                .contains("constraints");
        assertThat(keys.call(AdminOperation.KEY_CONSTRAINT_REMOVE, key, Map.of("kind", "approval"))
                        .answer())
                .isEmpty();
        approve(missing(ci.sign(FILE), Denial.APPROVAL_PENDING));
        assertThat(ci.sign(FILE).isDone()).isTrue();

        done(keys.call(AdminOperation.KEY_ROTATE, key, Map.of()));
        ObjectHandle next = handle(keys.labelled("release"));
        assertThat(next).isNotEqualTo(release);
        missing(
                ci.ask(new HsmRequest.Sign(ci.session, use(Mechanism.ECDSA_SHA256, next), Slice.of(FILE))),
                Denial.APPROVAL_PENDING);
    }

    /** Each way works first, so that only the constraint can be what refuses it. */
    @Test
    void noWayLeadsAroundTheConstraint() {
        Application ci = new Application("ci", "use,export,create");
        Attributes open = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.WRAP, true)
                .put(AttributeType.DERIVE, true)
                .build();
        Supplier<ObjectHandle> generate = () -> Refusal.valueOf(
                ci.ask(new HsmRequest.GenerateKey(ci.session, Mechanism.AES_KEY_GEN, Template.of(open))));
        ObjectHandle key = generate.get();
        ObjectHandle other = generate.get();
        ObjectHandle copy =
                Refusal.valueOf(ci.ask(new HsmRequest.CopyObject(ci.session, key, Template.of(SESSION_OBJECT))));
        Map<String, Supplier<Outcome<?>>> ways = new LinkedHashMap<>();
        for (ObjectHandle it : List.of(key, copy)) {
            String of = it.equals(key) ? " the key" : " an earlier copy";
            ways.put(
                    "wrap" + of,
                    () -> ci.ask(new HsmRequest.WrapKey(ci.session, use(Mechanism.AES_KEY_WRAP, other), it)));
            ways.put(
                    "wrap with" + of,
                    () -> ci.ask(new HsmRequest.WrapKey(ci.session, use(Mechanism.AES_KEY_WRAP, it), other)));
            ways.put(
                    "derive from" + of,
                    () -> ci.ask(new HsmRequest.DeriveKey(
                            ci.session, use(Mechanism.SHA256_KEY_DERIVATION, it), Template.of(SESSION_OBJECT))));
            ways.put(
                    "encrypt with" + of,
                    () -> ci.ask(
                            new HsmRequest.Encrypt(ci.session, use(Mechanism.AES_ECB, it), Slice.of(new byte[16]))));
            ways.put(
                    "read" + of,
                    () -> ci.ask(new HsmRequest.GetAttributes(ci.session, it, List.of(AttributeType.VALUE)))
                            .flatMap(answers -> answers.getFirst() instanceof AttributeAnswer.Sensitive
                                    ? Outcome.refused(Fault.ATTRIBUTE_SENSITIVE)
                                    : Outcome.OK));
            ways.put("copy" + of, () -> ci.ask(new HsmRequest.CopyObject(ci.session, it, Template.of(SESSION_OBJECT))));
        }
        ways.forEach((name, way) -> assertThat(way.get()).as(name).matches(Outcome::isDone));

        requireApproval(key);
        ci.approved(key, "sign", 9);

        ways.forEach((name, way) -> assertThat(way.get()).as(name).matches(it -> !it.isDone()));
    }

    @Test
    void showsWhyAnEarlierCopyCannotBeUsed() {
        ObjectHandle original = handle(keys.generate("aes", "original"));
        ObjectHandle copy = Refusal.valueOf(
                keys.ask(session -> new HsmRequest.CopyObject(session, original, Template.of(Attributes.NONE))));

        requireApproval(original);

        assertThat(reasons(original)).isEmpty();
        assertThat(reasons(copy)).containsExactly("original-needs-approval");
    }

    private List<String> reasons(ObjectHandle key) {
        return keys.show(Long.toString(key.value()))
                .findPath("reasons")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }
}
