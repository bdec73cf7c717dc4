package io.craton.hsm.ops.route.backup;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.token.TokenBackupAccess;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.ops.backup.RunningBackups;
import io.craton.hsm.ops.backup.TokenBackupFiles;
import io.craton.hsm.ops.backup.TokenBackupKey;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeAdmin;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.OperatorApplication;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pcollections.TreePMap;

/** Backs up the demo token of a real in-memory node, deletes it, and restores it. */
@SuppressWarnings("NullAway.Init")
class TokenBackupTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final Map<String, Object> WITH_PASSPHRASE = Map.of("passphrase", PASSPHRASE);
    private static final SlotId DEMO = new SlotId(0);
    private static final SlotId SECOND = new SlotId(1);

    private final KeyFixture keys = new KeyFixture();
    private final AdminService admin = keys.node().serving().admin();
    private final MemoryTrail trail = new MemoryTrail();
    private RouteCaller.Caller officer = officer("sofia");
    private JsonCaller api;
    private TokenBackupFiles files;

    @TempDir
    private Path directory;

    private static RouteCaller.Caller officer(String name) {
        return new RouteCaller.Caller(
                new Operator(
                        new OperatorId("certificate", name),
                        Set.of(Role.SECURITY_OFFICER),
                        SecondFactorUse.NOT_REQUIRED),
                "192.0.2.1");
    }

    @BeforeEach
    void allow() {
        api = routes(true);
        ((FakeAdmin) admin).allSlotsAnswer = true;
    }

    @AfterEach
    void close() {
        keys.close();
    }

    private JsonCaller routes(boolean isAllowed) {
        files = new TokenBackupFiles(directory);
        return new JsonCaller(
                Stream.concat(
                                new TokenBackupResource(keys.node(), files, isAllowed).routes().stream(),
                                new TokenRestoreResource(keys.node(), files, 4).routes().stream())
                        .toList(),
                trail.operators());
    }

    private Reply call(
            AdminOperation operation, Object variable, Map<String, Object> fields, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(fields);
        all.putAll(more);
        return api.ask(
                officer,
                operation,
                Map.of(
                        variable instanceof Integer
                                ? "slot"
                                : operation.variables().getFirst(),
                        variable.toString()),
                Map.of(),
                JSON.valueToTree(all).toString().getBytes(StandardCharsets.UTF_8));
    }

    private Reply backUp(Map<String, Object> fields) {
        return call(AdminOperation.TOKEN_BACKUP, 0, Map.of("soPin", "87654321", "userPin", "1234"), fields);
    }

    private Reply download(JsonNode backup) {
        return call(
                AdminOperation.TOKEN_BACKUP_DOWNLOAD, backup.path("digest").asText(), Map.of("offset", 0), Map.of());
    }

    private byte[] file(JsonNode backup) {
        return Base64.getDecoder().decode(done(download(backup)).path("data").asText());
    }

    private Reply restore(byte[] file, SlotId slot, Map<String, Object> fields) {
        String digest = Sha256.hex(file);
        for (int at = 0; at < file.length; at += 12_000) {
            String data = Base64.getEncoder()
                    .encodeToString(Arrays.copyOfRange(file, at, Math.min(file.length, at + 12_000)));
            done(call(
                    AdminOperation.TOKEN_BACKUP_UPLOAD, digest, Map.of("offset", at, "data", List.of(data)), Map.of()));
        }
        return call(
                AdminOperation.TOKEN_RESTORE,
                slot.value(),
                Map.of("digest", digest, "soPin", "new-so-pin", "userPin", "1234"),
                fields);
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    }

    private static <T> T value(Outcome<T> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return ((Outcome.Done<T>) outcome).value();
    }

    private static Template label(String text) {
        return Template.of(Attributes.builder()
                .put(AttributeType.LABEL, Octets.wrap(text.getBytes(StandardCharsets.UTF_8)))
                .build());
    }

    private static LimitChange limit(Optional<Long> used) {
        return new LimitChange.SetLimits(
                LimitedOperation.SIGN, Optional.of(100L), Optional.empty(), used, Optional.empty());
    }

    private void deleteToken() {
        RequestId by = new OperatorApplication(
                        keys.node().serving().hsm(), officer.operator().id())
                .request();
        value(admin.applications(DEMO, Optional.empty(), 100, deadline()))
                .entries()
                .forEach(it -> value(admin.evictApplication(DEMO, it.application(), by, deadline())));
        value(admin.blankToken(DEMO, value(admin.token(DEMO, deadline())).view().serial(), by, deadline()));
    }

    /** The user of a token, with the private and secret keys by label. */
    private final class User {
        private final HsmService hsm = keys.node().serving().hsm();
        private final OperatorApplication application =
                new OperatorApplication(hsm, new OperatorId("certificate", "user"));
        private final SessionHandle session;

        User(SlotId slot) {
            session = value(ask(new HsmRequest.OpenSession(slot, true)));
            value(ask(new HsmRequest.Login(
                    session,
                    io.craton.hsm.core.id.Role.USER,
                    Fixture.pin("1234").into(hsm.secrets()))));
        }

        <R> Outcome<R> ask(HsmRequest<R> request) {
            return hsm.ask(application.next(Principal.operator("certificate:user"), deadline()), request);
        }

        ObjectHandle key(String label) {
            Attributes wanted = Attributes.builder()
                    .put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)))
                    .put(AttributeType.SIGN, true)
                    .build();
            ObjectQuery query = new ObjectQuery(wanted, "", new ObjectHandle(0), 1);
            return value(ask(new KeyRequest.ListObjects(KeyScope.of(session), query)))
                    .objects()
                    .getFirst()
                    .handle();
        }

        Outcome<?> change(String label, KeyChange change) {
            return ask(new KeyRequest.Change(KeyScope.of(session), key(label), change));
        }

        Key find(KeySelector selector) {
            return value(ask(new KeyRequest.Find(KeyScope.of(session), selector)));
        }

        Attributes found(Octets term) {
            return value(ask(new KeyRequest.Search(KeyScope.of(session), term, new ObjectHandle(0))))
                    .hits()
                    .getFirst()
                    .attributes();
        }

        Outcome<byte[]> sign(String label) {
            OperationSpec use = new OperationSpec(Mechanism.EDDSA, MechanismParameters.None.NONE, key(label));
            return ask(new HsmRequest.Sign(session, use, Slice.of(new byte[32])));
        }

        List<VersionRecord> versions() {
            TokenBackupAccess tokens = keys.node().serving().tokenBackups().tokens();
            TokenState state = value(tokens.read(session.slot(), application.application(), deadline()))
                    .state();
            return List.copyOf(state.lifecycles().versions().versions().values());
        }

        Attributes attributes(String label) {
            return value(ask(new HsmRequest.GetPublicAttributes(session, key(label))));
        }
    }

    @Test
    void aRestoredKeySignsAsBeforeAndCountsAsImported() {
        keys.generate("ed25519", "visible-label");
        User before = new User(DEMO);
        byte[] signature = value(before.sign("visible-label"));
        assertThat(before.attributes("visible-label").flag(AttributeType.NEVER_EXTRACTABLE))
                .isTrue();
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        assertThat(new String(file, StandardCharsets.ISO_8859_1)).doesNotContain("visible-label", "demo");
        assertThat(refusal(restore(file, SECOND, WITH_PASSPHRASE))).contains("still exists in slot 0");
        done(restore(file, SECOND, Map.of("passphrase", PASSPHRASE, "dryRun", true)));
        deleteToken();

        assertThat(done(restore(file, SECOND, WITH_PASSPHRASE)).path("objects").asInt())
                .isEqualTo(2);

        User after = new User(SECOND);
        assertThat(value(after.sign("visible-label"))).isEqualTo(signature);
        Attributes attributes = after.attributes("visible-label");
        assertThat(List.of(
                        AttributeType.LOCAL,
                        AttributeType.NEVER_EXTRACTABLE,
                        AttributeType.ALWAYS_SENSITIVE,
                        AttributeType.EXTRACTABLE))
                .noneMatch(attributes::flag);
        assertThat(attributes.flag(AttributeType.SENSITIVE)).isTrue();
    }

    @Test
    void aRestoredTokenHasThePolicyOfItsBackup() {
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        assertThat(done(restore(file, SECOND, WITH_PASSPHRASE)).path("words").asText())
                .contains("Its policy is compatible, allows sha1-signing and weak-rsa.");
        assertThat(value(admin.token(SECOND, deadline())).view().policy()).isEqualTo(InMemoryNode.LENIENT);
    }

    @Test
    void aRestoredObjectKeepsItsIdentifierOwnerAndMetadata() {
        Octets group = Octets.ofHex("01");
        Attributes given = Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.VENDOR_OWNER, Octets.ofHex("6e6173"))
                .put(AttributeType.VENDOR_START_TIME, KeyDates.NEVER)
                .put(
                        AttributeType.VENDOR_METADATA,
                        new ObjectMetadata(1, List.of(ObjectMetadata.term(group)), group, group).encoded())
                .build();
        User before = new User(DEMO);
        value(before.ask(new HsmRequest.CreateObject(before.session, Template.of(given))));
        Attributes stored = before.found(group);
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));

        deleteToken();
        done(restore(file, SECOND, WITH_PASSPHRASE));

        assertThat(stored.matches(given)).isTrue();
        assertThat(List.of(group, stored.bytes(AttributeType.UNIQUE_ID).orElseThrow()))
                .map(new User(SECOND)::found)
                .containsOnly(stored);
    }

    @Test
    void statesAndLimitsTravelAndNoHandleIsReused() {
        String original = keys.generate("ed25519", "suspended");
        keys.generate("ed25519", "limited");
        User before = new User(DEMO);
        ObjectHandle limited = before.key("limited");
        value(before.ask(new HsmRequest.CopyObject(before.session, before.key("suspended"), label("copy"))));
        value(keys.token()
                .service()
                .ask(
                        Call.withoutSession(Principal.operator("anne"), deadline()),
                        new KeyRequest.Change(
                                KeyScope.of(DEMO), limited, new KeyChange.SetLimits(limit(Optional.empty())))));
        value(before.sign("limited"));
        done(keys.json.ask(
                keys.caller,
                AdminOperation.KEY_SUSPEND,
                Map.of("slot", "0", "key", original),
                Map.of(),
                "{\"reason\":\"test\"}".getBytes(StandardCharsets.UTF_8)));
        value(before.ask(new HsmRequest.DestroyObject(before.session, before.key("suspended"))));
        JsonNode backup = done(backUp(Map.of("threshold", 2, "shares", 3)));
        byte[] file = file(backup);
        deleteToken();

        done(restore(
                file,
                DEMO,
                Map.of(
                        "shares",
                        backup.at("/shares/2").asText() + ","
                                + backup.at("/shares/0").asText())));

        User after = new User(DEMO);
        assertThat(after.sign("copy").isRefused(KeyRule.KEY_SUSPENDED)).isTrue();
        assertThat(after.sign("limited")).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));
        assertThat(after.key("limited")).isGreaterThan(limited);
        value(keys.token()
                .service()
                .ask(
                        Call.withoutSession(Principal.operator("anne"), deadline()),
                        new KeyRequest.Change(
                                KeyScope.of(DEMO),
                                after.key("limited"),
                                new KeyChange.SetLimits(limit(Optional.of(99L))))));
        value(after.sign("limited"));
    }

    @Test
    void aRestoredCopyIsStillACopy() {
        keys.generate("ed25519", "kept");
        keys.generate("ed25519", "destroyed");
        User before = new User(DEMO);
        value(before.ask(new HsmRequest.CopyObject(before.session, before.key("kept"), label("copy"))));
        value(before.ask(new HsmRequest.CopyObject(before.session, before.key("destroyed"), label("orphan"))));
        value(before.ask(new HsmRequest.CopyObject(before.session, before.key("destroyed"), label("sibling"))));
        value(before.ask(new HsmRequest.DestroyObject(before.session, before.key("destroyed"))));
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        done(restore(file, DEMO, WITH_PASSPHRASE));

        User after = new User(DEMO);
        assertThat(after.change("sibling", new KeyChange.Edit(List.of(new KeyEdit.ApprovalRequired(true)), false)))
                .isEqualTo(Outcome.refused(KeyRefusal.CANNOT_NEED_APPROVAL));
        value(after.sign("sibling"));
        value(after.change("orphan", new KeyChange.SetHold(KeyHold.OPERATOR, true)));
        assertThat(after.sign("sibling").isRefused(Fault.KEY_FUNCTION_NOT_PERMITTED))
                .isTrue();

        value(after.sign("copy"));
        value(after.change("kept", new KeyChange.Destroy(true)));
        assertThat(keys.list(Map.of()).path("keys").findValuesAsText("name")).doesNotContain("kept", "copy");
    }

    @Test
    void constraintsTravel() {
        keys.generate("ed25519", "expired");
        User before = new User(DEMO);
        value(before.ask(new KeyRequest.Change(
                KeyScope.of(before.session),
                before.key("expired"),
                new KeyChange.Edit(List.of(new KeyEdit.Expires(0), new KeyEdit.DeletionProtection(true)), false))));
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        done(restore(file, DEMO, WITH_PASSPHRASE));

        User after = new User(DEMO);
        assertThat(after.sign("expired").isRefused(KeyRule.KEY_OUTSIDE_PERIOD)).isTrue();
        assertThat(after.ask(new HsmRequest.DestroyObject(after.session, after.key("expired")))
                        .isRefused(KeyRefusal.DELETION_PROTECTED))
                .isTrue();
    }

    @Test
    void versionsAndTheirScheduleTravel() {
        String first = keys.generate("ed25519", "key");
        done(keys.call(AdminOperation.KEY_ROTATION_SET, first, Map.of("every", "90d")));
        done(keys.call(AdminOperation.KEY_ROTATE, first, Map.of("overlap", "2d")));
        List<VersionRecord> before = new User(DEMO).versions();
        String uid = new User(DEMO).find(KeySelector.name("key")).uid();
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        done(restore(file, DEMO, WITH_PASSPHRASE));

        User user = new User(DEMO);
        List<VersionRecord> after = user.versions();
        assertThat(after).extracting(VersionRecord::key).containsExactly(user.key("key.v1"), user.key("key"));
        assertThat(after).extracting(VersionRecord::series).containsOnly(user.key("key.v1"));
        assertThat(user.find(new KeySelector.WithUid(uid)).selected()).isEqualTo(user.key("key"));
        assertThat(after.getLast().schedule())
                .isPresent()
                .isEqualTo(before.getLast().schedule());
    }

    @Test
    @Tag("full")
    void restoresSeveralPartsButNoStatefulPrivateKey() {
        keys.generate("ed25519", "key");
        User before = new User(DEMO);
        ObjectHandle key = before.key("key");
        for (int i = 0; i < 300; i++) {
            if (i % 100 == 0) {
                keys.generate("generic-secret", "mac " + i);
            }
            value(before.ask(new HsmRequest.CopyObject(
                    before.session, i < 200 ? before.key("mac " + i / 100 * 100) : key, label("copy " + i))));
        }
        Attributes stateful = StatefulScheme.named(KeyType.HSS, "H5/W2").orElseThrow().attributes().toBuilder()
                .put(AttributeType.TOKEN, true)
                .build();
        value(before.ask(new HsmRequest.GenerateKeyPair(
                before.session, Mechanism.HSS_KEY_PAIR_GEN, Template.of(Attributes.NONE), Template.of(stateful))));
        JsonNode backup = done(backUp(WITH_PASSPHRASE));
        assertThat(backup.path("words").asText()).endsWith("has 305 objects. It omits 1 stateful private key.");
        byte[] file = file(backup);
        deleteToken();

        done(restore(file, SECOND, WITH_PASSPHRASE));

        assertThat(value(admin.token(SECOND, deadline())).objects()).isEqualTo(305);
        value(new User(SECOND).sign("copy 299"));
    }

    @Test
    void reportsEachStepOfABackupUntilItEnds() throws IOException {
        keys.generate("ec", "pair");
        TokenBackups backups = keys.node().serving().tokenBackups();
        List<RunningBackups.Progress> seen = new ArrayList<>();
        try (TokenBackups.Source token = value(backups.open(backups.tokens().pin(DEMO)));
                TokenBackupKey key = TokenBackupKey.withShares(backups.crypto(), 2, 2)) {
            backups.write(token, key, OutputStream.nullOutputStream(), seen::add);
        }
        Supplier<Reply> shown =
                () -> api.get(officer, AdminOperation.TOKEN_BACKUP_PROGRESS, Map.of("slot", "0"), Map.of());

        JsonNode during = files.running().run(DEMO, progress -> {
            seen.forEach(progress);
            return done(shown.get());
        });

        assertThat(during).hasToString("{\"step\":\"writing\",\"done\":2,\"objects\":2}");
        assertThat(refusal(shown.get())).contains("not backing up");
    }

    /** Whoever can open a backup can edit it. */
    private byte[] forged(User user, ObjectHandle object, Octets publicKey) throws IOException {
        TokenBackups backups = keys.node().serving().tokenBackups();
        TokenState state = value(backups.read(DEMO, user.application.application(), deadline()))
                .state();
        StoredObject real = state.object(object).orElseThrow();
        Attributes claimed = AttributesCodec.decode(real.attributes().toByteArray()).toBuilder()
                .put(AttributeType.PUBLIC_KEY_INFO, publicKey)
                .build();
        StoredObject edited = new StoredObject(
                object, real.uid(), false, Octets.wrap(AttributesCodec.encode(claimed)), real.material());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Secret passphrase = Fixture.pin(PASSPHRASE).into(backups.crypto().secrets());
                TokenBackupKey key = TokenBackupKey.withPassphrase(backups.crypto(), passphrase)) {
            backups.write(
                    new TokenPart(List.of(edited), KeyLifecycles.EMPTY, TreePMap.empty(), EncryptionLedger.EMPTY)
                            .addedTo(state),
                    backups.tokens().dataKey(state).orElseThrow(),
                    key,
                    file,
                    _ -> {});
        }
        return file.toByteArray();
    }

    /** Attestations and the approvers of transfers rely on this attribute. */
    @Test
    void refusesAKeyThatClaimsAnotherPublicKey() throws IOException {
        keys.generate("ed25519", "other");
        User user = new User(DEMO);
        Octets other =
                user.attributes("other").bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
        Attributes open = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, false)
                .build();
        Attributes curve = open.toBuilder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        var pair = value(user.ask(new HsmRequest.GenerateKeyPair(
                user.session, Mechanism.EC_KEY_PAIR_GEN, Template.of(curve), Template.of(open))));

        for (ObjectHandle object : List.of(pair.privateKey(), pair.publicKey())) {
            Reply reply =
                    restore(forged(user, object, other), SECOND, Map.of("passphrase", PASSPHRASE, "dryRun", true));
            assertThat(refusal(reply)).contains("does not match its attributes");
        }
    }

    @Test
    void restoresAnAwsPolicyThatTheTokenNoLongerAccepts() {
        keys.generateWithUnenforcedAwsPolicy("orders");
        byte[] file = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        done(restore(file, DEMO, WITH_PASSPHRASE));

        assertThat(keys.show("orders").path("awsPolicy").asText()).isEqualTo("unenforced");
    }

    @Test
    void restoresEveryTypeOfKey() {
        Stream.of("rsa", "ec", "ed25519", "aes", "generic-secret").forEach(type -> keys.generate(type, type));
        User user = new User(DEMO);
        Attributes stored = Attributes.builder().put(AttributeType.TOKEN, true).build();
        Map<Mechanism, Attributes.Builder> others = Map.of(
                Mechanism.ML_KEM_KEY_PAIR_GEN, stored.toBuilder().put(AttributeType.PARAMETER_SET, 1),
                Mechanism.ML_DSA_KEY_PAIR_GEN, stored.toBuilder().put(AttributeType.PARAMETER_SET, 1),
                Mechanism.SLH_DSA_KEY_PAIR_GEN, stored.toBuilder().put(AttributeType.PARAMETER_SET, 3),
                Mechanism.CRATON_XWING_KEY_PAIR_GEN, stored.toBuilder(),
                Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN,
                        stored.toBuilder().put(AttributeType.EC_PARAMS, Octets.ofHex("06032b656e")),
                Mechanism.EC_EDWARDS_KEY_PAIR_GEN,
                        stored.toBuilder().put(AttributeType.EC_PARAMS, Octets.ofHex("06032b6571")));
        others.forEach((mechanism, publicKey) -> value(user.ask(new HsmRequest.GenerateKeyPair(
                user.session, mechanism, Template.of(publicKey.build()), Template.of(stored)))));

        done(restore(file(done(backUp(WITH_PASSPHRASE))), SECOND, Map.of("passphrase", PASSPHRASE, "dryRun", true)));
    }

    @Test
    void refusesABackupOfAnEarlierFormat() {
        byte[] earlier = file(done(backUp(WITH_PASSPHRASE)));
        earlier["CRATONBK".length()] = 2;

        assertThat(restore(earlier, SECOND, Map.of("passphrase", PASSPHRASE)).toString())
                .contains("has format 2, but this build reads only format 8");
    }

    @Test
    void refusesWrongSecretsAndDamagedFilesWithoutTouchingTheSlot() {
        keys.generate("ed25519", "key");
        JsonNode backup = done(backUp(Map.of("threshold", 2, "shares", 2)));
        JsonNode other = done(backUp(Map.of("threshold", 2, "shares", 2)));
        byte[] file = file(backup);
        String first = backup.at("/shares/0").asText();
        Map<String, Object> both =
                Map.of("shares", first + "," + backup.at("/shares/1").asText());
        byte[] withPassphrase = file(done(backUp(WITH_PASSPHRASE)));
        deleteToken();

        assertThat(refusal(restore(file, DEMO, Map.of("shares", first)))).contains("2 different shares are required");
        assertThat(refusal(restore(
                        file,
                        DEMO,
                        Map.of("shares", first + "," + other.at("/shares/1").asText()))))
                .contains("belongs to set");
        assertThat(refusal(restore(file, DEMO, WITH_PASSPHRASE))).contains("protected by shares");
        assertThat(refusal(restore(withPassphrase, DEMO, Map.of("passphrase", "wrong"))))
                .contains("incorrect");
        assertThat(refusal(restore(Arrays.copyOf(file, file.length - 50), DEMO, both)))
                .contains("truncated");
        assertThat(done(restore(file, DEMO, Map.of("shares", both.get("shares"), "dryRun", true)))
                        .path("words")
                        .asText())
                .startsWith("Would restore token \"demo\" with 2 objects");
        assertThat(value(admin.token(DEMO, deadline())).view().initialized()).isFalse();
        assertThat(trail.entries)
                .allMatch(it -> it.actor().toString().contains("sofia"))
                .extracting(it -> it.act().name())
                .filteredOn(name -> name.startsWith("token."))
                .as("one record for each request")
                .containsExactlyElementsOf(Stream.concat(
                                Collections.nCopies(3, "token.backup").stream(),
                                Collections.nCopies(6, "token.restore").stream())
                        .toList());
        assertThat(trail.entries.toString())
                .contains(backup.path("digest").asText())
                .doesNotContain(first, PASSPHRASE, "87654321");
    }

    @Test
    void needsTheConsentOfTheNodeBothPinsAndAStrongPassphrase() {
        assertThat(refusal(backUp(Map.of("passphrase", PASSPHRASE, "soPin", "wrong-pin"))))
                .contains("SO PIN failed");
        assertThat(refusal(backUp(Map.of("passphrase", PASSPHRASE, "userPin", "wrong-pin"))))
                .contains("user PIN failed");
        assertThat(refusal(backUp(Map.of("passphrase", "fifteen letters")))).contains("at least 16 characters");
        assertThat(refusal(backUp(Map.of("passphrase", "ab".repeat(20))))).contains("8 of them different");
        assertThat(refusal(backUp(Map.of("passphrase", PASSPHRASE, "userPin", PASSPHRASE))))
                .contains("not be a PIN");
        assertThat(refusal(backUp(Map.of("threshold", 1, "shares", 3)))).contains("threshold");
        JsonNode backup = done(backUp(Map.of("passphrase", "sixteen letters!")));

        officer = officer("mallory");
        assertThat(refusal(download(backup))).contains("no such file");
        api = routes(false);
        assertThat(refusal(backUp(WITH_PASSPHRASE))).contains("backup.token-backups");
    }
}
