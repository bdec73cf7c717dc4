package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.MessageSize;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.ToSlot;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.DeletedToken;
import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.actors.wire.Cases;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.aws.AwsAlias;
import io.craton.hsm.core.aws.AwsKeyId;
import io.craton.hsm.core.aws.AwsMaterial;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.aws.AwsStagedMaterial;
import io.craton.hsm.core.aws.SameMaterial;
import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.azure.VersionUpdate;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.CreationBasis;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyDependencies;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyExpectation;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.KindOfKey;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.key.PinnedGrants;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.SameCertificates;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.Unchanged;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lease.Invalidation;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.Restriction;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.KeyName;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitWarnings;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.limit.UseBlock;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.usage.DailyCounts;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.JSerializer;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages between nodes survive serialization unchanged. {@code MessageRegistryTest} checks that none is missing. */
class TravellingMessagesTest {
    private static final DeviceBinding DEVICE = new DeviceBinding("luna", Arrangement.SHARED);
    private static final SlotId SLOT = new SlotId(5);
    private static final SessionHandle SESSION = SessionHandle.of(SLOT, 3);
    private static final ObjectHandle OBJECT = ObjectHandle.ofToken(8);
    private static final ApplicationId APPLICATION =
            new ApplicationId(Octets.ofHex("000102030405060708090a0b0c0d0e0f"));
    private static final Revocation REVOCATION =
            new Revocation(17, 19, List.of(OBJECT), List.of(APPLICATION), List.of(APPLICATION), List.of(-1L, 6L));
    private static final Cause CAUSE = new Cause(new RequestId(APPLICATION, 12), 11);
    private static final TokenDeletion DELETION = new TokenDeletion(
            CAUSE.request(),
            new UserAndTime(new KeyUser("alice", true), 5),
            7,
            List.of(new TokenDeletion.FormerGrant(CAUSE.request().application().owner(), "slot=1 keys=all allow=use")),
            List.of(new TokenDeletion.FormerRule("access", 2)));
    private static final Octets BLOB = Octets.ofHex("c0ffee");
    private static final Attributes ATTRIBUTES = Attributes.builder()
            .put(ObjectClass.SECRET_KEY)
            .put(KeyType.AES)
            .put(AttributeType.TOKEN, true)
            .put(AttributeType.VALUE_LEN, 32)
            .put(AttributeType.LABEL, BLOB)
            .build();

    private static final Successor PLAN = new Successor(Mechanism.AES_KEY_GEN, ATTRIBUTES, Attributes.NONE);

    private final ActorTestKit kit = ActorTestKit.create();
    private static final UserAndTime BY = new UserAndTime(new KeyUser("web", false), 1_000);
    private static final UseTally USES = new UseTally(3, BY);
    private static final StateChange SUSPENSION = new StateChange(KeyState.SUSPENDED, "test", BY);

    private static final Requester REQUESTER = new Requester(
            BY.user(), List.of("slot=5 label=web allow=use"), Optional.of(new Requester.InSession(SESSION, CAUSE)));
    private static final Requester OPERATOR_WITHOUT_SESSION = new Requester(
            BY.user(),
            List.of(),
            Optional.empty(),
            Optional.of(new Requester.Unattended("0123456789abcdef", CAUSE.request())));
    private static final KeyStatus STATUS = new KeyStatus(
            true,
            new StateRecord(
                    Optional.of(SUSPENSION),
                    Optional.of(5L),
                    Optional.empty(),
                    List.of(KeyHold.VERSION),
                    2,
                    Constraints.NONE,
                    List.of(new Restriction.Author(Restriction.EXPIRY, new KeyUser("web", false)))),
            KeyValidity.UNRESTRICTED);
    private static final Key KEY = new Key(
            OBJECT,
            List.of(new Key.Version(
                    2,
                    Key.Stage.CURRENT,
                    Key.Content.REMOVED,
                    1,
                    List.of(new Key.Part(OBJECT, ATTRIBUTES, Optional.of(LimitedKey.UNLIMITED.status(9)))),
                    KeyState.SUSPENDED,
                    STATUS,
                    new KeyTotals(Optional.of(BY), Optional.of(USES)),
                    true,
                    false,
                    new KeyDependencies(
                            Optional.of(new KeyDependencies.InDevice(
                                    new DeviceBinding("hsm", Arrangement.SHARED), "craton-k-1")),
                            true,
                            true))),
            OBJECT,
            Optional.of(new RotationSchedule(3, 2, true, true, 1, Optional.of(new KeyUser("anne", true)))),
            Optional.of(new ScheduledDeletion(7, BY, 0, true)));

    private final ActorRef<TokenReply> replyTo =
            kit.<TokenReply>createTestProbe().ref();
    private final ActorRef<TokenMessage> token =
            kit.<TokenMessage>createTestProbe().ref();
    private final JSerializer serializer = (JSerializer) SerializationExtension.get(Adapter.toClassic(kit.system()))
            .findSerializerFor(new TokenReply.Refusal(Fault.DEVICE_ERROR));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void carriesQuestionsToATokenWrappedForItsSlot() {
        for (TokenMessage message : questions()) {
            assertTravels(message);
            assertTravels(new ToSlot(SLOT.value(), message));
        }
        assertThat(questions()).allMatch(question -> MessageSize.bytesOf(question) > 0);
    }

    @Test
    void carriesTheAnswersOfAToken() {
        answers().forEach(this::assertTravels);
    }

    @Test
    void carriesEveryCommandThatTheEdgeSends() {
        for (TokenCommand command : travelling()) {
            assertTravels(new TokenMessage.Change(command, replyTo));
        }
    }

    @Test
    void carriesEveryChangeOfAKey() {
        List<KeyChange> changes = List.of(
                new KeyChange.SetState(KeyState.ACTIVE, "test", 7),
                new KeyChange.SetLimits(new LimitChange.RemoveLimits(LimitedOperation.WRAP, true, false)),
                new KeyChange.SetLimits(new LimitChange.SetLimits(
                        LimitedOperation.SIGN, Optional.of(9L), Optional.empty(), Optional.of(1L), Optional.empty())),
                new KeyChange.CompleteRotation(1, true),
                new KeyChange.SetSchedule(3, 2, true, 1),
                new KeyChange.RemoveSchedule(),
                new KeyChange.ScheduleDeletion(5, false),
                new KeyChange.CancelDeletion(),
                new KeyChange.RepeatEdit(new KeyEdit.MinDecryptionVersion(2)),
                new KeyChange.Edit(
                        List.of(
                                new KeyEdit.MinEncryptionVersion(2),
                                new KeyEdit.DeletionProtection(true),
                                new KeyEdit.ImportOnly(true),
                                new KeyEdit.PlaintextBackup(true),
                                new KeyEdit.VaultCreation(2),
                                new KeyEdit.KeptVersions(3),
                                new KeyEdit.CheckAndSet(true),
                                new KeyEdit.VersionLifetime(4),
                                new KeyEdit.RotationPeriod(0),
                                new KeyEdit.NotBefore(5),
                                new KeyEdit.Expires(6),
                                new KeyEdit.ProcessStart(7),
                                new KeyEdit.PermittedOperations(List.of(Operation.SIGN)),
                                new KeyEdit.SoftDeletion(true),
                                new KeyEdit.SoftDeletionAt(8),
                                new KeyEdit.SetTags(Map.of("a", "b"), true),
                                new KeyEdit.RemoveTags(List.of("c")),
                                new KeyEdit.Description("d"),
                                new KeyEdit.SetAwsPolicy("{}", true),
                                new KeyEdit.AddAwsGrant("{}", "{}"),
                                new KeyEdit.RemoveAwsGrant("a"),
                                new KeyEdit.SetAzureNote(AzureNote.ROTATION_POLICY, "{}"),
                                new KeyEdit.ContentType("e")),
                        true),
                new KeyChange.SetHold(KeyHold.OPERATOR, true),
                new KeyChange.Destroy(false),
                new KeyChange.AllocateUses(LimitedOperation.PROTECT_BYTES, 16),
                new KeyChange.UseCopy(Operation.WRAP, Mechanism.AES_KEY_WRAP, 16),
                new KeyChange.Purge(),
                new KeyChange.Undelete(Optional.of("web")),
                new KeyChange.Erase(),
                new KeyChange.DestroyObject(),
                new KeyChange.MarkFetched(),
                new KeyChange.ByRule(new VersionUpdate(
                        Optional.of(1L), Optional.empty(), List.of(new KeyEdit.ContentType("e")), Optional.of(true))),
                new KeyChange.OfOlderVersions(3, new KeyChange.Destroy(false)),
                new KeyChange.RequireAbsent(KeyTarget.of(
                        KeySelector.name("web"),
                        new KeyExpectation.Uid("0a"),
                        new KeyExpectation.HasVersion(1),
                        new KeyExpectation.CurrentVersion(2),
                        new KeyExpectation.ReadableValue(),
                        new KeyExpectation.CanBeginAt(2))),
                new KeyChange.Promote(new PinnedGrants(List.of(List.of("slot=1 id=01 allow=use")))),
                new KeyChange.Rename("web"),
                new KeyChange.AssignAlias("a"),
                new KeyChange.RemoveValue(),
                new KeyChange.RequireUpsert(),
                new KeyChange.Either(AwsRequirement.DELETED, new KeyChange.AssignAlias("a"), new KeyChange.Purge()),
                new KeyChange.OfOther(
                        new AwsKeyId("k", 1)
                                .target()
                                .provided(
                                        new AwsAlias("a"),
                                        new AwsMaterial("0a", 2),
                                        new AwsStagedMaterial(2),
                                        new SameMaterial(List.of(OBJECT))),
                        new KeyChange.Purge()),
                new KeyChange.UndoRotation(2, 1),
                new KeyChange.DestroyIfDue(),
                new KeyChange.OfOther(KeyTarget.of(OBJECT).provided(Unchanged.since(KEY)), new KeyChange.MarkFetched()),
                new KeyChange.SetAttributes(ATTRIBUTES, true),
                new KeyChange.RequireUnused(BLOB, OBJECT, List.of(new KeyChange.Revision(OBJECT, 2))),
                new KeyChange.All(new KeyChange.Purge(), new KeyChange.RemoveSchedule()),
                new KeyChange.OfVersions(List.of(1, 3), new KeyChange.Destroy(false)),
                new KeyChange.OfOther(KeyTarget.of(KeySelector.name("web"), KindOfKey.KEY), new KeyChange.Purge()),
                new KeyChange.RepeatState(SUSPENSION));
        List<NewObject> objects = List.of(new NewObject(BLOB, true, BLOB, Optional.empty()));
        List<KeyCommand> commands = new ArrayList<>(List.of(
                new KeyCommand.AddVersion(
                        REQUESTER,
                        OBJECT,
                        Optional.of(new VersionOptions(1, 2, Staging.NEVER)),
                        Optional.of(PLAN),
                        objects),
                new KeyCommand.Create(
                        REQUESTER,
                        objects,
                        KeyCreation.DEFAULT
                                .followedBy(changes)
                                .basedOn(new CreationBasis.ValueOf(KeyTarget.of(OBJECT)))),
                new KeyCommand.ReplaceCertificates(
                        REQUESTER, KeyTarget.of(OBJECT).provided(new SameCertificates(List.of(OBJECT))), objects)));
        Stream.of(
                        new SecretChange.Write(Optional.of(3), List.of(), List.of(), changes, false),
                        new SecretChange.Configure(List.of(new KeyEdit.KeptVersions(2)), List.of(), true, List.of()),
                        new SecretChange.Destroy(List.of(1, 2)))
                .forEach(change ->
                        commands.add(new KeyCommand.ChangeSecret(REQUESTER, KeyTarget.of(OBJECT), change, objects)));
        changes.forEach(change -> commands.add(new KeyCommand.Apply(REQUESTER, OBJECT, change)));
        Stream.of(new CreationBasis.AliasOf(KeyTarget.of(OBJECT)), new CreationBasis.Announced(Attributes.NONE))
                .forEach(basis ->
                        commands.add(new KeyCommand.Create(REQUESTER, objects, KeyCreation.DEFAULT.basedOn(basis))));
        Stream.of(new KeySettings.OfSecrets(List.of(new KeyEdit.KeptVersions(2))), new KeySettings.OfUpsert(true))
                .forEach(change -> commands.add(new KeyCommand.Configure(REQUESTER, change)));

        commands.forEach(command -> assertTravels(new TokenMessage.ChangeKey(command, replyTo)));
        assertThat(classesOf(changes)).isEqualTo(Cases.of(KeyChange.class));
        assertThat(classesOf(commands)).isEqualTo(Cases.of(KeyCommand.class));
    }

    @Test
    void carriesTheConditionsAndReasonsOfKeyVault() {
        KeyTarget target = KeyTarget.of(
                        KeySelector.name("web"),
                        ItemCondition.Is.LIVE,
                        new ItemCondition.KnownType(),
                        new ItemCondition.Fingerprint(BLOB),
                        new ItemCondition.OnlyImports(ATTRIBUTES),
                        new ItemCondition.TakesVersion(KeyType.EC, List.of(Operation.SIGN)),
                        ItemCondition.AsSeen.of(KEY.current()))
                .inVersion(2);
        List<ItemRefusal> reasons = List.of(
                ItemRefusal.Plain.DISABLED_ELSEWHERE,
                new ItemRefusal.UnknownType("Ed25519"),
                new ItemRefusal.OtherType("AES 256"),
                new ItemRefusal.OtherOperations(List.of(Operation.SIGN)));

        assertTravels(
                new TokenMessage.ChangeKey(new KeyCommand.Apply(REQUESTER, target, new KeyChange.Purge()), replyTo));
        reasons.forEach(it -> assertTravels(new TokenReply.Refusal(it.fault(), Optional.of(it))));
    }

    @Test
    void carriesEveryQuestionAboutKeysAndItsAnswer() {
        List<KeyQuestion> questions = List.of(
                new KeyQuestion.Find(KeySelector.name("web")),
                new KeyQuestion.Find(new KeySelector.WithId(BLOB)),
                new KeyQuestion.Find(new KeySelector.WithUid("0a")),
                new KeyQuestion.Find(new KeySelector.WithPermanentName("web")),
                new KeyQuestion.Find(new KeySelector.WithHandle(OBJECT)),
                new KeyQuestion.ListPage(KeyGroup.KEYS, "we", OBJECT, 5),
                new KeyQuestion.ListObjects(new ObjectQuery(ATTRIBUTES, "part", OBJECT, 10)),
                new KeyQuestion.Search(BLOB, OBJECT),
                new KeyQuestion.ReadState(OBJECT),
                new KeyQuestion.PlanSuccessor(
                        KeyTarget.of(OBJECT).provided(KeyOrigin.IMPORTED), Optional.empty(), BLOB, true),
                new KeyQuestion.ListDeleted(Optional.of("web"), OBJECT),
                new KeyQuestion.ReadSettings(),
                new KeyQuestion.ListNames(NameKind.SECRET, "app/", HandleIndex.Entry.START),
                new KeyQuestion.ListDue(HandleIndex.Entry.START));
        List<KeyQuestion.Answer> answers = List.of(
                new KeyQuestion.Found(KEY),
                new KeyQuestion.Listed(new KeyPage("demo", List.of(KEY), OBJECT, true, Optional.of(DEVICE), 1, false)),
                new KeyQuestion.ObjectsListed(new ObjectPage(List.of(new Key.Part(OBJECT, ATTRIBUTES)), OBJECT, false)),
                new KeyQuestion.Searched(
                        new SearchPage(List.of(new SearchPage.Hit(KEY, ATTRIBUTES, STATUS, 5, true)), OBJECT, true)),
                new KeyQuestion.StateRead(STATUS),
                new KeyQuestion.Planned(KEY.current(), Optional.of(PLAN)),
                new KeyQuestion.NamesListed(new NamePage(List.of("db", "web/"), Optional.of(HandleIndex.Entry.START))),
                new KeyQuestion.SettingsRead(new KeySettings(3, true, 5, true)),
                new KeyQuestion.DeletedListed(new DeletedPage(
                        List.of(new DeletedPage.Entry(
                                new Key.Part(OBJECT, Attributes.NONE),
                                "web",
                                2,
                                new UserAndTime(new KeyUser("web", false), 1),
                                2)),
                        OBJECT,
                        true)),
                new KeyQuestion.DueListed(new DueKeys(
                        "demo",
                        List.of(new DueKeys.Due(OBJECT, "web", false, Optional.of(KeyRefusal.NO_LOGIN))),
                        Optional.of(5L),
                        Optional.of(new HandleIndex.Entry(7, OBJECT)))),
                new KeyQuestion.Refused(KeyRefusal.AMBIGUOUS),
                new KeyQuestion.Refused(Fault.SESSION_HANDLE_INVALID, Optional.empty()));

        questions.forEach(it -> assertTravels(new TokenMessage.AskAboutKeys(OPERATOR_WITHOUT_SESSION, it, replyTo)));
        answers.forEach(it -> assertTravels(new TokenReply.KeysRead(it)));
        assertThat(classesOf(questions)).isEqualTo(Cases.of(KeyQuestion.class));
        assertThat(classesOf(answers)).isEqualTo(Cases.of(KeyQuestion.Answer.class));
    }

    @Test
    void carriesRevocations() {
        assertTravels(new EdgeMessage.Revoke(SLOT, 4, REVOCATION, token));
        assertTravels(new EdgeMessage.Settled(SLOT, 19));
        assertTravels(
                new EdgeMessage.RecallUses(SLOT, OBJECT, LimitedOperation.SIGN, new UseBlock("n2/0011", 1, 2, 3)));
        assertTravels(new EdgeMessage.Invalidate(SLOT, new Invalidation(4, 7, 9, List.of(0L, 1L << 40)), token));
        assertTravels(new EdgeMessage.Evict(SLOT, APPLICATION, Optional.of(SESSION)));
        assertTravels(new EdgeMessage.Revoke(SLOT, 4, Revocation.everything(1), token));
    }

    /** Other nodes cannot send commands that the token creates only after a PIN check or with its own keys. */
    @Test
    void refusesCommandsThatOnlyTheTokenItselfMayGive() {
        WrappedSecret wrapped = new WrappedSecret(BLOB, 1, BLOB);
        List<TokenCommand> own = List.of(
                new TokenCommand.InitializeToken(CAUSE, true, "label", "serial", wrapped),
                new TokenCommand.CountPinTry(
                        CAUSE, new TokenCommand.PinUse.ForInitialization(), TokenLimits.MAX_PIN_TRIES_OF_OWNER),
                new TokenCommand.FailPinTry(CAUSE),
                new TokenCommand.LogInWithoutPin(CAUSE, SESSION, BLOB),
                new TokenCommand.ChangeUnattended(CAUSE, "serial", new UnattendedChange.Enabled(BLOB)),
                new TokenCommand.RestrictUnattended(new UnattendedChange.Disabled(), CAUSE.request()),
                new TokenCommand.CreateToken(
                        CAUSE, "", "label", "serial", 0, wrapped, wrapped, Optional.of(BLOB), Optional.of(DEVICE)),
                new TokenCommand.LogIn(CAUSE, SESSION, Role.USER, BLOB),
                new TokenCommand.LogInForUse(CAUSE, SESSION, OBJECT, 7, 1_000),
                new TokenCommand.SetUserPin(CAUSE, SESSION, wrapped),
                new TokenCommand.ChangePin(CAUSE, SESSION, Role.USER, wrapped),
                new TokenCommand.Attach(APPLICATION, SESSION, "n2/0011"),
                new TokenCommand.ReserveEncryptions(BLOB, 1),
                new TokenCommand.ChangeKey(
                        new KeyCommand.Apply(REQUESTER, OBJECT, new KeyChange.DestroyIfDue()),
                        new KeyClock(1, true, 0)),
                new TokenCommand.ChangeObject(
                        CAUSE, SESSION, new StoredObject(OBJECT, BLOB, false, BLOB, Optional.empty())));
        for (TokenCommand command : own) {
            assertThatThrownBy(() -> serializer.toBinary(new TokenMessage.Change(command, replyTo)))
                    .as("%s", command.getClass())
                    .isInstanceOf(IllegalArgumentException.class);
        }
        Set<Class<?>> all = classesOf(own);
        all.addAll(classesOf(travelling()));
        assertThat(all).isEqualTo(Cases.of(TokenCommand.class));
    }

    @Test
    void keepsAnActorsInternalMessagesLocal() {
        assertThatThrownBy(() -> serializer.toBinary(new TokenMessage.Internal(() -> {})))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> serializer.toBinary(EdgeMessage.Renew.RENEW))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private List<TokenMessage> questions() {
        return List.of(
                new TokenMessage.ChangeLedger(new LedgerCommand.Intend("k", DEVICE, 5, Optional.of(SESSION)), replyTo),
                new TokenMessage.ChangeLedger(new LedgerCommand.Release("k", DEVICE), replyTo),
                new TokenMessage.ReadLedger(DEVICE, "k", replyTo),
                new TokenMessage.Change(new TokenCommand.LogOut(CAUSE, SESSION), replyTo),
                new TokenMessage.InitializeToken(CAUSE, BLOB, "label", replyTo),
                new TokenMessage.LogIn(CAUSE, SESSION, Role.SECURITY_OFFICER, BLOB, true, replyTo),
                new TokenMessage.LogInForUse(CAUSE, SESSION, OBJECT, 7, BLOB, replyTo),
                new TokenMessage.LendKey(APPLICATION, SESSION, OBJECT, 7, replyTo),
                new TokenMessage.SetUserPin(CAUSE, SESSION, BLOB, replyTo),
                new TokenMessage.ChangePin(CAUSE, SESSION, BLOB, Octets.EMPTY, true, replyTo),
                new TokenMessage.LogInWithoutPin(CAUSE, SESSION, replyTo),
                new TokenMessage.SetUnattended(CAUSE, "serial", BLOB, true, replyTo),
                new TokenMessage.SetApplicationPin(CAUSE, "serial", BLOB, APPLICATION.owner(), "web", BLOB, replyTo),
                new TokenMessage.RestrictUnattended(CAUSE, new UnattendedChange.Disabled(), replyTo),
                new TokenMessage.RestrictUnattended(
                        CAUSE, new UnattendedChange.PinRevoked(APPLICATION.owner(), "web"), replyTo),
                new TokenMessage.RestrictUnattended(
                        CAUSE, new UnattendedChange.PinRemoved(APPLICATION.owner()), replyTo),
                new TokenMessage.ChangeAttributes(CAUSE, SESSION, OBJECT, ATTRIBUTES, replyTo),
                new TokenMessage.View(Optional.empty(), replyTo),
                new TokenMessage.ListSlots(replyTo),
                new TokenMessage.View(Optional.of(APPLICATION), replyTo),
                new TokenMessage.FindObjects(APPLICATION, SESSION, Attributes.NONE, OBJECT, 100, replyTo),
                new TokenMessage.LeaseSearch(APPLICATION, SESSION, ATTRIBUTES, 100, "n2", true, false, replyTo),
                new TokenMessage.ConfirmInvalidation("n3", 4, -7),
                new TokenMessage.FindGranted(
                        new TokenMessage.FindObjects(APPLICATION, SESSION, ATTRIBUTES, OBJECT, 100, replyTo),
                        List.of("slot=0 label=web allow=use"),
                        true),
                new TokenMessage.RestoreToken(Octets.wrap(new byte[] {1}), OBJECT, replyTo),
                new TokenMessage.Reseal(true, List.of(SESSION), replyTo),
                new TokenMessage.NeedsLoginSecret(BLOB, replyTo),
                new TokenMessage.ReadSession(APPLICATION, SESSION, replyTo),
                new TokenMessage.AttachSession(APPLICATION, SESSION, "n2/0011", true, replyTo),
                new TokenMessage.LeaseObject(APPLICATION, SESSION, OBJECT, "n2", true, 9, replyTo),
                new TokenMessage.ReserveEncryptions(BLOB, replyTo),
                new TokenMessage.ReserveUses(
                        new BlockRequest(OBJECT, LimitedOperation.SIGN, "n2/0011", 3, 4, 5), replyTo),
                new TokenMessage.TakeIndex(OBJECT, replyTo),
                new TokenMessage.StatefulSigning(Optional.of(true), replyTo),
                new TokenMessage.ReadLimits(OBJECT, replyTo),
                new TokenMessage.LookUp(REQUESTER, new KeyQuestion.Search(BLOB, OBJECT), replyTo),
                new TokenMessage.RenewLease("n2", "n2/0011", 9, replyTo),
                new TokenMessage.DescribeToken(replyTo),
                new TokenMessage.ChangeKey(
                        new KeyCommand.Apply(REQUESTER, OBJECT, new KeyChange.Destroy(true)), replyTo),
                new TokenMessage.AskAboutKeys(REQUESTER, new KeyQuestion.ListDue(HandleIndex.Entry.START), replyTo),
                new TokenMessage.ReadStatistics(List.of(OBJECT), true, replyTo),
                new TokenMessage.LeaseKeyState(OBJECT, "n2", 4, replyTo),
                new TokenMessage.ReadBusiest(20_000, 5, replyTo),
                new TokenMessage.InspectToken(replyTo),
                new TokenMessage.CreateToken(
                        CAUSE, "00ff", "label", 12, BLOB, BLOB, true, Optional.of(DEVICE), replyTo),
                new TokenMessage.ListApplications(Optional.of(APPLICATION), 10, replyTo),
                new TokenMessage.ListSessions(Optional.empty(), SESSION, 10, replyTo),
                new TokenMessage.AttachApplication(APPLICATION, "n2/0011/1", replyTo),
                new TokenMessage.GiveBackLease("n2", 4, 1_000_000_007, replyTo),
                new TokenMessage.ConfirmRevocation("n3", 10, 9));
    }

    private static List<TokenReply> answers() {
        TokenView view = new TokenView(
                SLOT,
                true,
                "label",
                "00ff",
                true,
                PinStanding.FINAL_TRY,
                PinStanding.CLEAR,
                3,
                2,
                100,
                4,
                255,
                21,
                Optional.of(DEVICE),
                TokenPolicy.DEFAULT,
                false);
        return List.of(
                new TokenReply.Answer(Result.NOTHING),
                new TokenReply.Answer(new Result.Session(SESSION)),
                new TokenReply.Answer(new Result.Objects(List.of(OBJECT, ObjectHandle.ofToken(9)))),
                new TokenReply.Refusal(Fault.PIN_LOCKED),
                new TokenReply.Repeated(new TokenReply.Answer(Result.NOTHING)),
                new TokenReply.Viewed(view),
                new TokenReply.InDevice(DEVICE, new TokenReply.Answer(new Result.Session(SESSION))),
                new TokenReply.LedgerRead(new DeviceLedger.Page(
                        Collections.nCopies(
                                DeviceLedger.MAX_BATCH,
                                new DeviceEntry("k", Octets.wrap(new byte[DeviceEntry.MAX_DESCRIPTION_BYTES]))),
                        List.of(PendingKey.tombstone("t", DEVICE)),
                        Optional.of("t"))),
                new TokenReply.Slots(List.of(new SlotId(0), new SlotId(255))),
                new TokenReply.Found(List.of(OBJECT)),
                new TokenReply.FoundSoFar(List.of(OBJECT), OBJECT),
                new TokenReply.LeasedSearch(List.of(OBJECT), new SearchGrant(4, -7, true, List.of(1L, 1L << 40))),
                new TokenReply.SessionFacts(true, Optional.of(Role.USER), 4, 21),
                new TokenReply.SessionFacts(false, Optional.empty(), 4, 21),
                new TokenReply.LeasedObject(
                        OBJECT,
                        true,
                        BLOB,
                        ATTRIBUTES,
                        VersionConstraints.NONE.following(
                                new KeyConstraints(1, 2, false, false, false, 0, false, 0, 0, true), 1),
                        true,
                        OBJECT,
                        Optional.of(new SealedMaterial(BLOB)),
                        List.of(OBJECT),
                        Optional.empty(),
                        4,
                        21,
                        List.of(REVOCATION)),
                new TokenReply.Refusal(Fault.ACTION_PROHIBITED, Optional.of(KeyRefusal.NOT_DUE)),
                new TokenReply.Refusal(Fault.ATTRIBUTE_READ_ONLY, Optional.of(KeyRule.KEY_GAINS_USE)),
                new TokenReply.KeyDone(
                        new KeyChangeResult(
                                Optional.of(KEY),
                                List.of(OBJECT),
                                new KeyReport(
                                        Optional.of(OBJECT),
                                        List.of(new KeyReport.Name(OBJECT, new ObjectName("web", "01"))),
                                        List.of(
                                                new KeyReport.Created(List.of(), List.of(OBJECT)),
                                                new KeyReport.Added(
                                                        OBJECT,
                                                        new VersionOptions(1, 0, Staging.NEVER),
                                                        2,
                                                        List.of(OBJECT)),
                                                new KeyReport.Changed(OBJECT, new KeyChange.Purge(), List.of(OBJECT))),
                                        Optional.of(new KeyReport.Refused(
                                                OBJECT,
                                                new KeyChange.Purge(),
                                                Fault.ACTION_PROHIBITED,
                                                Optional.of(KeyRefusal.NOT_GRANTED))))),
                        Optional.of(new TokenReply.Refusal(Fault.DEVICE_MEMORY))),
                new TokenReply.KeysRead(new KeyQuestion.Found(KEY)),
                new TokenReply.LeasedKeyState(OBJECT, KeyValidity.UNRESTRICTED, true, 3, 4, List.of(REVOCATION)),
                new TokenReply.Resealed(3),
                new TokenReply.Refusal(Fault.ACTION_PROHIBITED, Optional.of(ObjectRefusal.OUTDATED)),
                new TokenReply.LookedUp(
                        new KeyQuestion.Searched(new SearchPage(List.of(), OBJECT, true)),
                        new TokenReply.LeasedObject(
                                OBJECT,
                                false,
                                BLOB,
                                ATTRIBUTES,
                                VersionConstraints.NONE,
                                false,
                                OBJECT,
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                4,
                                21,
                                List.of()),
                        List.of(-1L, 6L),
                        500),
                new TokenReply.Statistics(List.of(new KeyStatistics(
                        OBJECT,
                        new KeyTotals(Optional.of(BY), Optional.of(USES)),
                        new RecentKeyUse(new DailyCounts(List.of(new DailyCounts.Day(2, 3))), List.of(USES))))),
                new TokenReply.Busiest(new TokenUsage(
                        "token",
                        List.of(new TokenUsage.Key(OBJECT, Optional.of("key"), 3, BY)),
                        List.of(new TokenUsage.User(BY.user(), 3)))),
                new TokenReply.Reserved(1 << 20),
                new TokenReply.UsesReserved(0, 7, Optional.of(Fault.KEY_EXHAUSTED)),
                new TokenReply.IndexTaken(3),
                new TokenReply.StatefulSigningIs(true),
                new TokenReply.Limits(LimitedKey.UNLIMITED
                        .with(KeyLimits.parse("sign=5/day,one-time-keys=32").orElseThrow())
                        .status(9)),
                new TokenReply.ReservedForAnyKey(256, List.of(Octets.wrap(new byte[16]))),
                new TokenReply.Renewed(
                        4,
                        21,
                        -7,
                        new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.values())),
                        List.of(REVOCATION)),
                new TokenReply.Described(new TokenDescription(view, 9, 4, 2, 1, 3, 0, 1, 5, true)),
                new TokenReply.Inspected(new TokenDetails(
                        new TokenDescription(view, 9, 4, 2, 1, 3, 0, 1, 5, true),
                        4,
                        new TokenDetails.PinStatus(
                                7, List.of(new TokenDetails.OwnerStatus(APPLICATION.owner(), 3, 2, 400))),
                        new TokenDetails.PinStatus(10, List.of()),
                        new LimitWarnings(List.of(new KeyName(OBJECT, "web", true)), List.of()),
                        List.of(new PreviousVersionUse(new KeyName(OBJECT, "web.v1", true), "shop", 5, true)),
                        true,
                        List.of(new TokenDetails.ApplicationPinStatus(APPLICATION.owner(), "web", false, 1, 4)),
                        Optional.of(new DeletedToken("shop", "00ff", 3, 2, DELETION)))),
                new TokenReply.Applications(
                        List.of(new ApplicationView(APPLICATION, Optional.of(Role.USER), List.of("n2"), 3, 2)), true),
                new TokenReply.Sessions(List.of(new SessionEntry(SESSION, APPLICATION, true)), false),
                new TokenReply.Attached(
                        new TokenReply.SessionFacts(true, Optional.of(Role.USER), 4, 21),
                        List.of(SESSION),
                        Optional.of(DEVICE)));
    }

    /** A full page of handles is one message, and so are all the sessions an application can have. */
    @Test
    void carriesTheLongestLists() {
        assertTravels(new TokenReply.Attached(
                new TokenReply.SessionFacts(true, Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE),
                LongStream.rangeClosed(1, TokenLimits.MAX_SESSIONS)
                        .mapToObj(number -> SessionHandle.of(SLOT, number))
                        .toList(),
                Optional.of(DEVICE)));
        List<ObjectHandle> page = new ArrayList<>();
        for (int i = 1; i <= SearchStep.MAX_OBJECTS; i++) {
            page.add(ObjectHandle.ofToken(Long.MAX_VALUE / 2 - i));
        }
        assertTravels(new TokenReply.Found(List.copyOf(page)));
    }

    @Test
    void carriesTheLargestKeyStatistics() {
        UserAndTime by = new UserAndTime(
                new KeyUser(Character.toString(0x1F511).repeat(UsageLimits.MAX_NAME_CHARACTERS), true), 1);
        UseTally uses = new UseTally(Long.MAX_VALUE, by);
        KeyTotals totals = new KeyTotals(Optional.of(by), Optional.of(uses));
        RecentKeyUse history = new RecentKeyUse(
                new DailyCounts(Collections.nCopies(UsageLimits.MAX_DAYS, new DailyCounts.Day(1, 1))),
                Collections.nCopies(UsageLimits.MAX_USERS_OF_KEY, uses));
        assertTravels(new TokenReply.Statistics(Collections.nCopies(
                TokenMessage.ReadStatistics.maxKeys(true), new KeyStatistics(OBJECT, totals, history))));
        assertTravels(new TokenReply.Statistics(Collections.nCopies(
                TokenMessage.ReadStatistics.maxKeys(false), new KeyStatistics(OBJECT, totals, RecentKeyUse.NONE))));
        assertTravels(new TokenMessage.Change(
                new TokenCommand.ReportUses(new UsageReport(
                        "n2/0011",
                        1,
                        Collections.nCopies(UsageLimits.MAX_REPORT_ENTRIES, new UsageReport.Entry(OBJECT, uses)))),
                replyTo));
    }

    private static List<TokenCommand> travelling() {
        NewObject object = new NewObject(BLOB, true, BLOB, Optional.of(new SealedMaterial(BLOB)));
        return List.of(
                new TokenCommand.OpenSession(CAUSE, true, "n2/0011"),
                new TokenCommand.CloseSession(CAUSE, SESSION),
                new TokenCommand.CloseAllSessions(CAUSE),
                new TokenCommand.LogOut(CAUSE, SESSION),
                new TokenCommand.SpendLogin(APPLICATION, SESSION, OBJECT, 7, BLOB, 1_000),
                new TokenCommand.Detach(APPLICATION, "n2/0011"),
                new TokenCommand.End(APPLICATION, "n2/0011"),
                new TokenCommand.EvictApplication(APPLICATION, CAUSE.request()),
                new TokenCommand.EvictSession(SESSION, CAUSE.request()),
                new TokenCommand.CloseParkedSession(SESSION, CAUSE.request()),
                new TokenCommand.UnlockPin(Role.SECURITY_OFFICER, CAUSE.request()),
                new TokenCommand.BlankToken("00ff", CAUSE.request()),
                new TokenCommand.DeleteToken("00ff", DELETION),
                new TokenCommand.UndeleteToken("00ff", "shop", CAUSE.request()),
                new TokenCommand.PurgeToken("00ff", CAUSE.request()),
                new TokenCommand.ConfigureToken(
                        "00ff", "label", 12, TokenPolicy.Change.to(TokenPolicy.DEFAULT), CAUSE.request()),
                new TokenCommand.CreateObjects(CAUSE, SESSION, List.of(object, object), BY),
                new TokenCommand.ReportUses(
                        new UsageReport("n2/0011", 1, List.of(new UsageReport.Entry(OBJECT, USES)))),
                new TokenCommand.Duplicate(OBJECT, true),
                new TokenCommand.FindResult(new Cause(CAUSE.request(), 11, Optional.of(BLOB))),
                new TokenCommand.DestroyObject(CAUSE, SESSION, OBJECT, new UserAndTime(new KeyUser("web", false), 1)));
    }

    private void assertTravels(ClusterMessage message) {
        byte[] bytes = serializer.toBinary(message);
        assertThat(serializer.fromBinary(bytes)).isEqualTo(message);
    }

    private static Set<Class<?>> classesOf(List<?> messages) {
        Set<Class<?>> classes = new HashSet<>();
        messages.forEach(message -> classes.add(message.getClass()));
        return classes;
    }
}
