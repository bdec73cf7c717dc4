package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.audit.AuditedHsm;
import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.audit.RecordNames;
import io.craton.hsm.audit.Recorder;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.keys.lifecycle.RotationScheduler;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotationTest {
    private static final SlotId SLOT = new SlotId(0);

    private final KeyFixture keys = new KeyFixture();

    private final MemoryTrail trail = new MemoryTrail();
    private final HsmService hsm = new AuditedHsm(
            keys.token().service(),
            new Recorder(trail, Clock.systemUTC(), KeyUseAuditMode.BATCHED, new RecordNames(_ -> "demo", true)));
    private final RotationScheduler.Tokens tokens = new RotationScheduler.Tokens(
            hsm, keys.token().admin()::tokenSlots, keys.node().serving().keyGrants());
    private final RotationScheduler scheduler = new RotationScheduler(() -> Optional.of(tokens), Runnable::run, 0);
    private long rounds;

    @AfterEach
    void close() {
        keys.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec", "ed25519", "rsa", "aes", "generic-secret"})
    void givesTheLabelToASuccessorOfTheSameKind(String type) {
        String first = keys.generate(type, "key");
        List<ObjectHandle> before = find("key");
        assertThat(find("key")).as("a cached search").isEqualTo(before);

        String second = rotate(first, Map.of());

        assertThat(find("key")).hasSameSizeAs(before).contains(handle(second)).doesNotContainAnyElementsOf(before);
        assertThat(find("key.v1")).isEqualTo(before);
        JsonNode old = keys.show(first).path("key");
        JsonNode current = keys.show(second).path("key");
        for (String field : List.of("kind", "algorithm", "usages", "createdBy")) {
            assertThat(current.path(field)).as(field).isEqualTo(old.path(field));
        }
        assertThat(current.path("id")).isNotEqualTo(old.path("id"));
        assertThat(attributes(second).number(AttributeType.VENDOR_KEY_VERSION)).contains(2L);
        assertThat(column(first, "stage")).containsExactly("previous", "current");
    }

    @Test
    void deactivatesThePreviousVersionAfterTheOverlapWithoutALogin() {
        String first = keys.generate("generic-secret", "mac");
        byte[] mac = value(mac(first));
        String second = rotate(first, Map.of("overlap", "2d"));
        assertThat(mac(first).isDone()).isTrue();
        assertThat(value(mac(second))).isNotEqualTo(mac);

        keys.logOut();
        keys.token().clockOffset(Duration.ofDays(3));
        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_INVENTORY, "", Map.of()))
                        .findValuesAsText("state"))
                .containsExactly("deactivated", "unknown");

        keys.logIn();
        assertThat(mac(first)).isEqualTo(Outcome.refused(KeyRule.KEY_DEACTIVATED));
        assertThat(keys.ask(session -> new HsmRequest.Verify(session, hmac(first), Slice.of(new byte[8]), mac))
                        .isDone())
                .isTrue();
        assertThat(mac(second).isDone()).isTrue();
    }

    @Test
    void rotatesAVersionOnlyOnceWhenRequestsRace() {
        String key = keys.generate("ec", "tls");

        List<Boolean> accepted = IntStream.range(0, 4)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        4,
                        _ -> keys.ask(session -> new KeyRequest.Rotate(session, handle(key), 1, 0, Staging.IF_NEEDED))
                                .isDone()))
                .toList();

        assertThat(accepted).containsOnlyOnce(true);
        assertThat(column(key, "state")).containsExactly("deactivated", "active");
        assertThat(refusal(AdminOperation.KEY_ROTATE, key, Map.of())).contains("not the current version");
    }

    @Test
    void stagesTheSuccessorOfAKeyWithACertificateUntilItHasOneToo() {
        String first = keys.generate("ec", "www");
        ObjectHandle oldCertificate = certify(first, "www-cert");
        List<ObjectHandle> before = find("www");

        String second = rotate(first, Map.of());

        assertThat(find("www")).isEqualTo(before);
        assertThat(column(first, "label")).containsExactly("www", "www.v2");
        assertThat(refusal(AdminOperation.KEY_ROTATE, first, Map.of())).contains("is staged");
        assertThat(refusal(AdminOperation.KEY_ROTATION_COMPLETE, first, Map.of()))
                .contains("no certificate", "force the completion");

        ObjectHandle newCertificate = certify(second, "www.v2");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, first, Map.of()));

        assertThat(column(first, "label")).containsExactly("www.v1", "www");
        assertThat(find("www-cert")).containsExactly(newCertificate);
        assertThat(find("www-cert.v1")).containsExactly(oldCertificate);
    }

    @Test
    void continuesAfterAStagedVersionIsDestroyed() {
        String first = keys.generate("aes", "data");
        destroy(rotate(first, Map.of("stage", "true")));
        String second = rotate(first, Map.of("stage", "true"));
        assertThat(refusal(AdminOperation.OBJECT_DESTROY, first, Map.of())).contains("The current version cannot");

        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, second, Map.of()));
        rotate(second, Map.of());

        assertThat(column(second, "label")).containsExactly("data.v1", "data.v3", "data");
    }

    @Test
    void refusesWhatItCannotRotateSafely() {
        String key = keys.generate("ec", "tls");
        keys.set(keys.generate("ec", "other"), AttributeType.LABEL, "tls.v1");

        assertThat(refusal(AdminOperation.KEY_ROTATE, key, Map.of())).contains("Another object has the label");
        String publicKey = keys.show(key).at("/objects/1/object").asText();
        assertThat(refusal(AdminOperation.KEY_ROTATE, publicKey, Map.of())).contains("Another object has the label");
        assertThat(refusal(AdminOperation.KEY_ROTATE, generate("", Attributes.builder()), Map.of()))
                .contains("needs a label");
        assertThat(refusal(AdminOperation.KEY_ROTATE, key, Map.of("overlap", "3661d")))
                .contains("from 0s to 3660d");
        assertThat(refusal(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "59m")))
                .contains("from 1h");
        assertThat(column(key, "label")).containsExactly("tls");
    }

    @Test
    void movesTheValidityPeriodAndDoesNotRotateAKeyBeforeItsStart() {
        String active = generate(
                "active",
                Attributes.builder()
                        .put(AttributeType.START_DATE, text("20200101"))
                        .put(AttributeType.END_DATE, text("20200131")));
        String future = generate("future", Attributes.builder().put(AttributeType.START_DATE, text("29990101")));

        Attributes successor = attributes(rotate(active, Map.of()));

        assertThat(KeyDates.date(successor, AttributeType.START_DATE).map(start -> start.plusDays(30)))
                .isEqualTo(KeyDates.date(successor, AttributeType.END_DATE));
        assertThat(column(active, "state")).containsExactly("deactivated", "active");
        assertThat(refusal(AdminOperation.KEY_ROTATE, future, Map.of())).contains("pre-active");
    }

    @Test
    void rotatesOnScheduleOnceSomebodyIsLoggedInAndAlertsUntilThen() {
        String key = keys.generate("aes", "data");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "30d", "overlap", "1d")));
        poll();
        Call early = Call.withoutSession(Principal.NODE, deadline());
        assertThat(keys.token()
                        .service()
                        .ask(early, new KeyRequest.RotateIfDue(SLOT, handle(key)))
                        .reason())
                .contains(KeyRefusal.NOT_DUE);

        keys.logOut();
        keys.token().clockOffset(Duration.ofDays(100));
        poll();
        assertThat(scheduler.overdue()).singleElement().satisfies(it -> {
            assertThat(it.token()).contains("demo");
            assertThat(it.keys().getFirst().name().text()).isEqualTo("a private key (handle " + key + ")");
            assertThat(it.keys().getFirst().obstacle()).contains(KeyRefusal.NO_LOGIN);
        });

        keys.logIn();
        poll();
        poll();
        assertThat(scheduler.overdue()).isEmpty();
        assertThat(column(key, "state")).containsExactly("active", "active");
        assertThat(trail.awaited).singleElement().asString().contains("NODE", "RotateKey", "data");

        keys.token().clockOffset(Duration.ofDays(131));
        poll();
        assertThat(column(key, "state")).containsExactly("deactivated", "active", "active");

        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_REMOVE, key, Map.of()));
        keys.token().clockOffset(Duration.ofDays(200));
        poll();
        assertThat(column(key, "state")).hasSize(3);
    }

    @Test
    void rotatesOnScheduleWithoutALoginIfTheTokenIsUnattended() {
        String key = keys.generate("aes", "data");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "30d", "overlap", "1d")));
        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));
        keys.logOut();

        keys.token().clockOffset(Duration.ofDays(100));
        poll();
        poll();

        assertThat(scheduler.overdue()).isEmpty();
        keys.logIn();
        assertThat(column(key, "state")).containsExactly("active", "active");
        assertThat(keys.show("data").at("/key/createdBy").asText()).isEqualTo("the schedule");
    }

    @Test
    void destroysAKeyWhenItsDeletionIsDueWithoutALogin() {
        String key = keys.generate("ec", "old");
        rotate(key, Map.of());
        KeyChange deletion = new KeyChange.ScheduleDeletion(TimeUnit.DAYS.toMillis(7), false);
        value(keys.ask(session -> new KeyRequest.Change(KeyScope.of(session), handle(key), deletion)));
        keys.logOut();
        poll();
        assertThat(keys.token().token(SLOT).objects()).isEqualTo(4);

        keys.token().clockOffset(Duration.ofDays(8));
        poll();

        assertThat(keys.token().token(SLOT).objects()).isZero();
        assertThat(trail.awaited).singleElement().asString().contains("NODE", "DestroyKey");
        assertThat(scheduler.overdue()).isEmpty();
    }

    @Test
    void saysThatAScheduledDeletionAlsoDestroysTheNewVersion() {
        String key = keys.generate("ec", "old");
        KeyChange deletion = new KeyChange.ScheduleDeletion(TimeUnit.DAYS.toMillis(1), false);
        value(keys.ask(session -> new KeyRequest.Change(KeyScope.of(session), handle(key), deletion)));

        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, key, Map.of()))
                        .path("words")
                        .asText())
                .contains("All versions will be destroyed at");
    }

    @Test
    void doesNotRotateWithoutAnAuditRecord() {
        String key = keys.generate("aes", "data");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "30d", "first", "0")));
        trail.writable = false;

        poll();

        assertThat(column(key, "stage")).containsExactly("current");
        assertThat(scheduler.overdue()).hasSize(1);
    }

    @Test
    void triesOneKeyPerRoundAndEachInTurnWhileADeviceDoesNotAnswer() {
        for (String name : List.of("one", "two")) {
            KeyFixture.done(keys.call(
                    AdminOperation.KEY_ROTATION_SET, keys.generate("aes", name), Map.of("every", "30d", "first", "0")));
        }
        List<HsmRequest<?>> attempts = new ArrayList<>();
        HsmService withoutDevice = new ForwardingHsm(hsm) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                if (!(request instanceof KeyRequest.RotateIfDue)) {
                    return next.ask(call, request);
                }
                attempts.add(request);
                return Outcome.refused(KeyRefusal.DEVICE_UNAVAILABLE);
            }
        };
        RotationScheduler waiting = new RotationScheduler(
                () -> Optional.of(new RotationScheduler.Tokens(withoutDevice, tokens.slots(), tokens.grants())),
                Runnable::run,
                0);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            int before = attempts.size();
            rounds++;
            waiting.poll(rounds, true, TimeUnit.HOURS.toNanos(rounds));
            assertThat(attempts).hasSizeLessThanOrEqualTo(before + 1);
            return attempts.stream().distinct().count() == 2;
        });
    }

    @Test
    void continuesBehindAPageOfDisabledKeysAndKeepsShowingWhatIsOverdue() {
        KeyFixture.done(keys.call(
                AdminOperation.KEY_ROTATION_SET, keys.generate("aes", "late"), Map.of("every", "30d", "first", "0")));
        DueKeys disabled = new DueKeys(
                "demo", List.of(), Optional.of(0L), Optional.of(new HandleIndex.Entry(1, ObjectHandle.ofToken(1))));
        HsmService paged = new ForwardingHsm(hsm) {
            @Override
            @SuppressWarnings("unchecked") // R is DueKeys
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                return request instanceof KeyRequest.ListDue it && it.after().equals(HandleIndex.Entry.START)
                        ? Outcome.done((R) disabled)
                        : next.ask(call, request);
            }
        };
        RotationScheduler paging = new RotationScheduler(
                () -> Optional.of(new RotationScheduler.Tokens(paged, tokens.slots(), tokens.grants())),
                Runnable::run,
                0);
        Predicate<Boolean> isOverdueAfterRound = acts -> {
            paging.poll(1, acts, TimeUnit.HOURS.toNanos(++rounds));
            return !paging.overdue().isEmpty();
        };

        await().atMost(Duration.ofMinutes(1)).until(() -> isOverdueAfterRound.test(false));
        assertThat(isOverdueAfterRound.test(false)).isTrue();
        await().atMost(Duration.ofMinutes(1)).until(() -> !isOverdueAfterRound.test(true));
        assertThat(find("late.v1")).isNotEmpty();
    }

    @Test
    void asksNoTokenWhileNothingChangesOrIsDue() {
        AtomicInteger started = new AtomicInteger();
        RotationScheduler idle = new RotationScheduler(
                () -> Optional.of(tokens),
                round -> {
                    started.incrementAndGet();
                    round.run();
                },
                0);
        // A token that answers too late is asked again.
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            int before = started.get();
            idle.poll(1, true, TimeUnit.DAYS.toNanos(++rounds));
            return started.get() == before;
        });
        int settled = started.get();

        idle.poll(1, true, TimeUnit.DAYS.toNanos(++rounds));
        assertThat(started).hasValue(settled);
        idle.poll(2, true, TimeUnit.DAYS.toNanos(++rounds));
        assertThat(started).hasValue(settled + 1);
    }

    @Test
    void countsALimitAcrossRotations() {
        String first = generate("limited", Attributes.builder().put(AttributeType.VENDOR_USAGE_LIMITS, text("sign=2")));
        assertThat(mac(first).isDone()).isTrue();

        String second = rotate(first, Map.of());

        assertThat(mac(second).isDone()).isTrue();
        assertThat(List.of(mac(first), mac(second))).containsOnly(Outcome.refused(Fault.KEY_EXHAUSTED));
    }

    @Test
    void givesTheSuccessorOfAStatefulKeyItsOwnOneTimeKeys() {
        keys.allowStatefulSigning();
        Attributes common = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, text("firmware"))
                .build();
        Attributes scheme = common.toBuilder()
                .putAll(StatefulScheme.named(KeyType.HSS, "H5/W4").orElseThrow().attributes())
                .build();
        ObjectHandle first = value(keys.ask(session -> new HsmRequest.GenerateKeyPair(
                        session, Mechanism.HSS_KEY_PAIR_GEN, Template.of(common), Template.of(scheme))))
                .privateKey();

        ObjectHandle second = handle(rotate(KeyWording.handle(first), Map.of()));

        assertThat(KeyLimits.of(attributes(KeyWording.handle(second))).oneTimeKeys())
                .isEqualTo(32);
        OperationSpec use = new OperationSpec(Mechanism.HSS, MechanismParameters.None.NONE, second);
        assertThat(keys.ask(session -> new HsmRequest.Sign(session, use, Slice.of(new byte[8])))
                        .isDone())
                .isTrue();
    }

    @Test
    void doesNotLetARotationUndoASuspensionButReplacesACompromisedKey() {
        String key = keys.generate("aes", "data");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "30d", "first", "0")));
        changeState(AdminOperation.KEY_SUSPEND, key);
        assertThat(refusal(AdminOperation.KEY_ROTATE, key, Map.of())).contains("\"data\" is suspended", "key activate");

        changeState(AdminOperation.KEY_COMPROMISE, key);
        poll();
        assertThat(column(key, "state")).containsExactly("compromised");
        rotate(key, Map.of());

        assertThat(column(key, "state")).containsExactly("compromised", "active");
    }

    @Test
    void givesNoSuccessorALabelThatGrantsTakeForAVersionOfAnotherKey() {
        String key = generate("api.v2", Attributes.builder());

        assertThat(VersionLabels.nameOf(attributes(rotate(key, Map.of())))).isEqualTo(text("api.v2"));
    }

    @Test
    void stagesAScheduledVersionIfALaterGrantNamesTheId() {
        String key = keys.generate("aes", "key");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_SET, key, Map.of("every", "1d", "first", "0")));
        keys.grant("shop", "id=" + column(key, "id").getFirst());

        poll();

        assertThat(column(key, "stage")).containsExactly("current", "staged");
    }

    @Test
    void stagesAVersionThatAnApplicationWouldLoseUnlessTheOperatorInsists() {
        String key = keys.generate("aes", "key");
        keys.grant("shop", "label=key allow=encrypt", "id=" + column(key, "id").getFirst() + " allow=decrypt");

        String staged = rotate(key, Map.of());
        assertThat(column(key, "stage")).containsExactly("current", "staged");
        assertThat(refusal(AdminOperation.KEY_ROTATION_COMPLETE, key, Map.of())).contains("shop");

        destroy(staged);
        rotate(key, Map.of("stage", "false"));
        assertThat(column(key, "label")).containsExactly("key.v1", "key");
        assertThat(column(key, "version")).containsExactly("1", "3");
    }

    @Test
    void undoesARotationWithoutLosingAVersionOrANumber() {
        String first = keys.generate("generic-secret", "mac");
        String second = rotate(first, Map.of("overlap", "1d"));
        byte[] mac = value(mac(second));

        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_UNDO, "mac", Map.of("overlap", "0")));
        keys.token().clockOffset(Duration.ofDays(2));

        assertThat(column(first, "label")).containsExactly("mac", "mac.v2");
        assertThat(column(first, "state")).containsExactly("active", "deactivated");
        assertThat(keys.ask(session -> new HsmRequest.Verify(session, hmac(second), Slice.of(new byte[8]), mac))
                        .isDone())
                .isTrue();
        assertThat(refusal(AdminOperation.KEY_ROTATION_UNDO, "mac", Map.of())).contains("can be undone only");
        destroy(second);
        rotate(first, Map.of("overlap", "0"));
        assertThat(column(first, "version")).containsExactly("1", "3");
        assertThat(refusal(AdminOperation.KEY_ROTATION_UNDO, "mac", Map.of())).contains("can be undone only");
    }

    @Test
    void destroysTheCurrentVersionOnlyLastOrWithTheOthers() {
        String first = keys.generate("ec", "web");
        String second = rotate(first, Map.of());

        assertThat(refusal(AdminOperation.KEY_DESTROY, "web", Map.of()))
                .contains("The current version cannot be destroyed");
        assertThat(find("web"))
                .hasSize(2)
                .allSatisfy(part -> assertThat(keys.ask(session -> new HsmRequest.DestroyObject(session, part))
                                .isDone())
                        .isFalse());
        assertThat(refusal(AdminOperation.KEY_GENERATE, "", Map.of("type", "aes", "label", "web")))
                .contains("already has");

        Stream.concat(find("web.v1").stream(), find("web").stream())
                .toList()
                .forEach(part -> value(keys.ask(session -> new HsmRequest.DestroyObject(session, part))));
        assertThat(keys.generate("aes", "web")).isNotEqualTo(second);
    }

    @Test
    void letsPkcs11NeitherRenameOneVersionNorTakeTheNameOfARotatedKey() {
        String first = keys.generate("aes", "key");
        String second = rotate(first, Map.of());
        String other = keys.generate("aes", "other");
        Attributes twin = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, text("key"))
                .put(AttributeType.VALUE_LEN, 32)
                .build();

        assertThat(List.of(relabels(first, "old"), relabels(second, "new"), relabels(other, "key")))
                .containsOnly(false);
        assertThat(keys.ask(session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(twin)))
                        .isDone())
                .isFalse();
        assertThat(relabels(other, "free")).isTrue();
    }

    private boolean relabels(String key, String label) {
        Attributes change =
                Attributes.builder().put(AttributeType.LABEL, text(label)).build();
        return keys.ask(session -> new HsmRequest.SetAttributes(session, handle(key), Template.of(change)))
                .isDone();
    }

    @Test
    void renamesAllVersionsAndPartsAndKeepsTheUid() {
        String first = keys.generate("ec", "web");
        Octets uid = StableIdentity.uidOf(attributes(first));
        certify(first, "web");
        ObjectHandle ownLabel = certify(first, "chain");
        String second = rotate(first, Map.of("stage", "false"));
        rotate(second, Map.of("stage", "true"));
        keys.generate("aes", "taken");
        generate("near.v1", Attributes.builder());
        for (String label : List.of("taken", "near")) {
            assertThat(refusal(AdminOperation.KEY_RENAME, "web", Map.of("label", label)))
                    .contains("already has");
        }

        KeyFixture.done(keys.call(AdminOperation.KEY_RENAME, "web.v1", Map.of("label", "www")));

        assertThat(column(first, "label")).containsExactly("www.v1", "www", "www.v3");
        assertThat(find("www.v1")).hasSize(3);
        assertThat(find("chain.v1")).containsExactly(ownLabel);
        assertThat(Stream.of("web", "web.v1", "web.v3").map(this::find)).allMatch(List::isEmpty);
        KeyFixture.done(keys.call(AdminOperation.KEY_DESTROY, first, Map.of()));
        assertThat(column("uid:" + new String(uid.toByteArray(), StandardCharsets.US_ASCII), "label"))
                .containsExactly("www", "www.v3");
    }

    @Test
    void givesNoApplicationAKeyByRenamingItAndNamesThoseThatLoseIt() {
        keys.generate("aes", "payroll");
        keys.grant("shop", "label=shop-*");
        keys.grant("hr", "label=payroll");

        assertThat(refusal(AdminOperation.KEY_RENAME, "payroll", Map.of("label", "shop-1", "force", "true")))
                .contains("further rights", "shop");
        assertThat(refusal(AdminOperation.KEY_RENAME, "payroll", Map.of("label", "wages")))
                .contains("access ends", "hr");

        keys.grant("hr", "label=payroll", "label=wages");
        KeyFixture.done(keys.call(AdminOperation.KEY_RENAME, "payroll", Map.of("label", "wages")));
    }

    @Test
    void letsNoOtherObjectClaimTheUidOfAKey() {
        String key = rotate(keys.generate("aes", "key"), Map.of());
        Attributes claim = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.VENDOR_KEY_UID, StableIdentity.uidOf(attributes(key)))
                .build();

        ObjectHandle copy = value(
                keys.ask(session -> new HsmRequest.CopyObject(session, handle(key), Template.of(Attributes.NONE))));

        assertThat(StableIdentity.uidOf(attributes(KeyWording.handle(copy))))
                .isNotEqualTo(StableIdentity.uidOf(attributes(key)));
        assertThat(keys.ask(session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(claim)))
                        .isDone())
                .isFalse();
    }

    @Test
    void leavesTheOriginalOfARotatedCopyActive() {
        String original = keys.generate("generic-secret", "original");
        Attributes label =
                Attributes.builder().put(AttributeType.LABEL, text("copy")).build();
        ObjectHandle copy =
                value(keys.ask(session -> new HsmRequest.CopyObject(session, handle(original), Template.of(label))));

        rotate(KeyWording.handle(copy), Map.of("overlap", "0"));

        assertThat(mac(original).isDone()).isTrue();
    }

    @Test
    void keepsALimitThatWasSetWhileTheSuccessorWasStaged() {
        String first = keys.generate("generic-secret", "mac");
        String second = rotate(first, Map.of("stage", "true"));
        keys.set(first, AttributeType.VENDOR_USAGE_LIMITS, "sign=1");

        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, first, Map.of()));

        assertThat(mac(second).isDone()).isTrue();
        assertThat(mac(second)).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));
    }

    @Test
    void needsTheUserPinEvenForAKeyThatIsNotPrivate() {
        String key = generate("open", Attributes.builder().put(AttributeType.PRIVATE, false));
        keys.logOut();

        KeyFixture.refusal(keys.call(AdminOperation.KEY_ROTATE, key, Map.of()));

        assertThat(column(key, "stage")).containsExactly("current");
    }

    private void changeState(AdminOperation operation, String key) {
        KeyFixture.done(keys.json.ask(
                keys.caller, operation, Map.of("slot", "0", "key", key), Map.of(), json("{\"reason\":\"test\"}")));
    }

    private static byte[] json(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void poll() {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            rounds++;
            scheduler.poll(rounds, true, TimeUnit.HOURS.toNanos(rounds));
            return scheduler.isComplete();
        });
    }

    private String rotate(String key, Map<String, String> fields) {
        return KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, key, fields))
                .path("newest")
                .asText();
    }

    private String refusal(AdminOperation operation, String key, Map<String, String> fields) {
        return KeyFixture.refusal(keys.call(operation, key, fields));
    }

    private void destroy(String key) {
        KeyFixture.done(keys.call(AdminOperation.OBJECT_DESTROY, key, Map.of()));
    }

    private List<String> column(String key, String field) {
        return KeyFixture.done(keys.call(AdminOperation.KEY_VERSIONS, key, Map.of()))
                .path("versions")
                .findValuesAsText(field);
    }

    private List<ObjectHandle> find(String label) {
        Attributes wanted =
                Attributes.builder().put(AttributeType.LABEL, text(label)).build();
        return value(keys.ask(
                        session -> new HsmRequest.FindObjects(session, Template.of(wanted), FoundObjects.START, 10)))
                .handles();
    }

    private Attributes attributes(String key) {
        return value(keys.ask(session -> new HsmRequest.GetPublicAttributes(session, handle(key))));
    }

    private String generate(String label, Attributes.Builder more) {
        Attributes key = more.put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, text(label))
                .put(AttributeType.VALUE_LEN, 32)
                .build();
        return KeyWording.handle(value(keys.ask(
                session -> new HsmRequest.GenerateKey(session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(key)))));
    }

    private ObjectHandle certify(String key, String label) {
        Attributes certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.CERTIFICATE_TYPE, 0)
                .put(AttributeType.LABEL, text(label))
                .put(AttributeType.ID, attributes(key).bytes(AttributeType.ID).orElseThrow())
                .put(AttributeType.SUBJECT, Octets.ofHex("3000"))
                .put(AttributeType.VALUE, Octets.ofHex("3000"))
                .build();
        return value(keys.ask(session -> new HsmRequest.CreateObject(session, Template.of(certificate))));
    }

    private Outcome<byte[]> mac(String key) {
        return keys.ask(session -> new HsmRequest.Sign(session, hmac(key), Slice.of(new byte[8])));
    }

    private static OperationSpec hmac(String key) {
        return new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, handle(key));
    }

    private static <T> T value(Outcome<T> outcome) {
        if (outcome instanceof Outcome.Done<T>(T value)) {
            return value;
        }
        throw new AssertionError(outcome);
    }

    private static ObjectHandle handle(String key) {
        return new ObjectHandle(Long.parseLong(key));
    }

    private static Octets text(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    }
}
