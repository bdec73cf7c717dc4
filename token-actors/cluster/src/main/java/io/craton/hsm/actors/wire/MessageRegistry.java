package io.craton.hsm.actors.wire;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import io.craton.hsm.actors.access.RateReport;
import io.craton.hsm.actors.admin.AdminMessage;
import io.craton.hsm.actors.admin.AdminReply;
import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDevice;
import io.craton.hsm.actors.admin.QuestionActor;
import io.craton.hsm.actors.agreed.AgreedMessage;
import io.craton.hsm.actors.agreed.AgreedReply;
import io.craton.hsm.actors.agreed.RevisionActor;
import io.craton.hsm.actors.health.HealthExchange;
import io.craton.hsm.actors.journal.RecentChanges;
import io.craton.hsm.actors.message.WireLimits;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.actors.shard.NotLeader;
import io.craton.hsm.actors.shard.ToSlot;
import io.craton.hsm.actors.time.ClusterClock;
import io.craton.hsm.actors.time.RunHistory;
import io.craton.hsm.actors.token.LoginSecretService;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.DeletedToken;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.actors.view.TokenUsage;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.aws.AwsAlias;
import io.craton.hsm.core.aws.AwsKeyId;
import io.craton.hsm.core.aws.AwsMaterial;
import io.craton.hsm.core.aws.AwsRefusal;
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
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.core.health.HealthReport;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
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
import io.craton.hsm.core.key.UsefulLimit;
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
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitWarnings;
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
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.repeat.RepeatRefusal;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.usage.DailyCounts;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The classes allowed in messages between nodes, and their numbers. A released number is never reassigned. A released
 * record can only gain optional components at its end; see {@link RecordShape}. Immutable.
 */
public final class MessageRegistry {
    /** Lower numbers belong to Kryo's boxed primitives. */
    static final int FIRST_NUMBER = 16;

    /** A class and its number. */
    public record Entry(int number, Class<?> type) {}

    /** 16 to 99: values within messages. */
    private static final List<Entry> VALUES = List.of(
            new Entry(16, String.class),
            new Entry(17, byte[].class),
            new Entry(18, Octets.class),
            new Entry(19, Attributes.class),
            new Entry(20, Optional.class),
            new Entry(21, List.class),
            new Entry(22, ActorRef.class),
            new Entry(23, SealedMaterial.class),
            new Entry(30, ApplicationId.class),
            new Entry(31, RequestId.class),
            new Entry(32, SlotId.class),
            new Entry(33, SessionHandle.class),
            new Entry(34, ObjectHandle.class),
            new Entry(40, Role.class),
            new Entry(41, Fault.class),
            new Entry(42, Outcome.Unit.class),
            new Entry(43, Outcome.Done.class),
            new Entry(44, Outcome.Refused.class),
            new Entry(50, Mechanism.class),
            new Entry(51, Operation.class),
            new Entry(52, AttributeType.class),
            new Entry(53, ObjectClass.class),
            new Entry(54, KeyType.class));

    /** 100 to 199: routing. */
    private static final List<Entry> ROUTING =
            List.of(new Entry(100, ToSlot.class), new Entry(101, NotLeader.class), new Entry(110, Busy.class));

    /** 200 to 299: token requests and replies. */
    private static final List<Entry> TOKEN = List.of(
            new Entry(200, TokenMessage.Change.class),
            new Entry(201, TokenMessage.InitializeToken.class),
            new Entry(202, TokenMessage.LogIn.class),
            new Entry(203, TokenMessage.SetUserPin.class),
            new Entry(204, TokenMessage.ChangePin.class),
            new Entry(205, TokenMessage.ChangeAttributes.class),
            new Entry(206, TokenMessage.View.class),
            new Entry(950, TokenMessage.ListSlots.class),
            new Entry(951, TokenReply.Slots.class),
            new Entry(207, TokenMessage.FindObjects.class),
            new Entry(208, TokenMessage.ReadSession.class),
            new Entry(209, TokenMessage.LeaseObject.class),
            new Entry(210, TokenMessage.RenewLease.class),
            new Entry(211, TokenMessage.ConfirmRevocation.class),
            new Entry(212, TokenMessage.AttachSession.class),
            new Entry(213, TokenMessage.GiveBackLease.class),
            new Entry(214, TokenMessage.Reseal.class),
            new Entry(215, TokenMessage.AttachApplication.class),
            new Entry(216, TokenMessage.LogInForUse.class),
            new Entry(217, TokenMessage.LendKey.class),
            new Entry(218, TokenMessage.ReserveEncryptions.class),
            // Commands that other nodes may send directly. The others are created on the token's node.
            new Entry(220, TokenCommand.OpenSession.class),
            new Entry(221, TokenCommand.CloseSession.class),
            new Entry(222, TokenCommand.CloseAllSessions.class),
            new Entry(223, TokenCommand.LogOut.class),
            new Entry(225, TokenCommand.Detach.class),
            new Entry(226, TokenCommand.CreateObjects.class),
            new Entry(227, TokenCommand.DestroyObject.class),
            new Entry(228, TokenCommand.SpendLogin.class),
            new Entry(229, TokenCommand.FindResult.class),
            new Entry(230, TokenEvent.Cause.class),
            new Entry(231, NewObject.class),
            new Entry(232, TokenCommand.End.class),
            new Entry(236, TokenMessage.LeaseSearch.class),
            new Entry(237, TokenMessage.ConfirmInvalidation.class),
            new Entry(240, TokenReply.Answer.class),
            new Entry(241, TokenReply.Refusal.class),
            new Entry(242, TokenReply.Viewed.class),
            new Entry(243, TokenReply.Found.class),
            new Entry(244, TokenReply.SessionFacts.class),
            new Entry(245, TokenReply.LeasedObject.class),
            new Entry(246, TokenReply.Renewed.class),
            new Entry(247, TokenReply.Attached.class),
            new Entry(248, TokenReply.Resealed.class),
            new Entry(249, TokenReply.Reserved.class),
            new Entry(250, Result.Nothing.class),
            new Entry(251, Result.Session.class),
            new Entry(252, Result.Objects.class),
            new Entry(253, TokenReply.Repeated.class),
            new Entry(255, TokenReply.ReservedForAnyKey.class),
            new Entry(256, TokenReply.LeasedSearch.class),
            new Entry(257, SearchGrant.class),
            new Entry(258, TokenReply.FoundSoFar.class),
            new Entry(259, HandleIndex.Entry.class),
            new Entry(260, TokenView.class),
            new Entry(261, TokenView.PinStanding.class),
            new Entry(271, TokenCommand.ReportUses.class),
            new Entry(272, TokenMessage.ReadStatistics.class),
            new Entry(273, TokenMessage.ReadBusiest.class),
            new Entry(274, TokenReply.Statistics.class),
            new Entry(275, TokenReply.Busiest.class),
            new Entry(276, KeyUser.class),
            new Entry(277, UserAndTime.class),
            new Entry(278, UseTally.class),
            new Entry(279, UsageReport.class),
            new Entry(280, UsageReport.Entry.class),
            new Entry(281, KeyStatistics.class),
            new Entry(282, KeyTotals.class),
            new Entry(283, RecentKeyUse.class),
            new Entry(284, DailyCounts.class),
            new Entry(285, DailyCounts.Day.class),
            new Entry(286, TokenUsage.class),
            new Entry(287, TokenUsage.Key.class),
            new Entry(288, TokenUsage.User.class));

    /** 300 to 399: sessions and the edge. */
    private static final List<Entry> SESSION = List.of(
            new Entry(300, EdgeMessage.Revoke.class),
            new Entry(301, EdgeMessage.Evict.class),
            new Entry(302, EdgeMessage.Settled.class),
            new Entry(305, EdgeMessage.Invalidate.class),
            new Entry(306, Invalidation.class),
            new Entry(1520, Revocation.class),
            new Entry(330, TokenMessage.FindGranted.class),
            new Entry(331, RateReport.class),
            new Entry(332, RateReport.Taken.class));

    /** 400 to 499: administration. */
    private static final List<Entry> ADMIN = List.of(
            new Entry(400, AdminMessage.DescribeNode.class),
            new Entry(401, AdminMessage.TransferLeadership.class),
            new Entry(402, AdminMessage.Drain.class),
            new Entry(403, AdminMessage.AddNode.class),
            new Entry(404, AdminMessage.RemoveNode.class),
            new Entry(405, AdminMessage.StatusChanged.class),
            new Entry(406, AdminMessage.ReadIndicators.class),
            new Entry(410, AdminReply.Described.class),
            new Entry(411, AdminReply.Done.class),
            new Entry(412, AdminReply.Refused.class),
            new Entry(413, AdminReply.Members.class),
            new Entry(414, AdminReply.Indicators.class),
            new Entry(415, SessionIndicator.class),
            new Entry(420, NodeDescription.class),
            new Entry(421, NodeDescription.Group.class),
            new Entry(422, NodeDescription.Role.class),
            new Entry(423, NodeDescription.Certificate.class),
            new Entry(424, NodeDescription.Backend.class),
            new Entry(425, NodeDescription.Counter.class),
            new Entry(426, NodeDescription.SelfTest.class),
            new Entry(427, NodeDescription.RefusedFiles.class),
            new Entry(428, NodeDescription.Levels.class),
            new Entry(429, NodeDescription.CryptoStatus.class),
            new Entry(430, TokenMessage.DescribeToken.class),
            new Entry(431, TokenMessage.ListApplications.class),
            new Entry(432, TokenMessage.ListSessions.class),
            new Entry(434, TokenMessage.InspectToken.class),
            new Entry(435, TokenMessage.CreateToken.class),
            new Entry(440, TokenCommand.EvictApplication.class),
            new Entry(441, TokenCommand.EvictSession.class),
            new Entry(442, TokenCommand.UnlockPin.class),
            new Entry(443, TokenCommand.BlankToken.class),
            new Entry(444, TokenCommand.CloseParkedSession.class),
            new Entry(445, TokenCommand.ConfigureToken.class),
            new Entry(880, TokenPolicy.class),
            new Entry(881, TokenPolicy.Change.class),
            new Entry(882, KeyPolicy.class),
            new Entry(883, Exemption.class),
            new Entry(450, TokenReply.Described.class),
            new Entry(451, TokenReply.Applications.class),
            new Entry(452, TokenReply.Sessions.class),
            new Entry(454, TokenReply.Inspected.class),
            new Entry(460, TokenDescription.class),
            new Entry(461, ApplicationView.class),
            new Entry(462, SessionEntry.class),
            new Entry(464, TokenDetails.class),
            new Entry(465, TokenDetails.PinStatus.class),
            new Entry(466, TokenDetails.OwnerStatus.class),
            new Entry(467, OwnerId.class),
            new Entry(470, NodeDescription.Member.class),
            new Entry(471, NodeDescription.MemberStatus.class),
            new Entry(472, NewNode.class),
            new Entry(473, MembersAnswer.class),
            new Entry(474, MembersAnswer.Kind.class),
            new Entry(475, NodeDescription.FormerKeys.class),
            new Entry(480, QuestionActor.Question.class),
            new Entry(481, QuestionActor.Answer.class),
            new Entry(482, NodeDevice.class),
            new Entry(483, NodeDevice.Definition.class),
            new Entry(484, NodeDevice.Survey.class),
            new Entry(485, KeyDependencies.class),
            new Entry(486, KeyDependencies.InDevice.class),
            new Entry(490, OperationUse.class));

    /** 600 to 619: key states and cluster time. */
    private static final List<Entry> KEY_STATES = List.of(
            new Entry(600, ClusterClock.Ask.class),
            new Entry(601, ClusterClock.Reading.class),
            new Entry(604, TokenMessage.LeaseKeyState.class),
            new Entry(605, TokenReply.LeasedKeyState.class),
            new Entry(607, KeyState.class),
            new Entry(608, StateChange.class),
            new Entry(609, StateRecord.class),
            new Entry(610, KeyValidity.class),
            new Entry(611, KeyStatus.class),
            new Entry(616, TokenCommand.Duplicate.class),
            new Entry(618, RunHistory.Report.class),
            new Entry(619, RunHistory.Run.class));

    /** 500 to 599: cluster-wide states. */
    private static final List<Entry> AGREED = List.of(
            new Entry(500, AgreedMessage.Read.class),
            new Entry(501, AgreedMessage.Append.class),
            new Entry(502, AgreedMessage.ReadIfChanged.class),
            new Entry(503, RevisionActor.Await.class),
            new Entry(504, AgreedMessage.FindChange.class),
            new Entry(505, RecentChanges.ChangeId.class),
            new Entry(510, AgreedReply.Current.class),
            new Entry(511, AgreedReply.Appended.class),
            new Entry(512, AgreedReply.TooLarge.class),
            new Entry(513, AgreedReply.Rejected.class),
            new Entry(514, AgreedReply.Unchanged.class),
            new Entry(515, RevisionActor.Reached.class),
            new Entry(516, AgreedReply.Forgotten.class));

    private static final List<Entry> LIMITS = List.of(
            new Entry(620, LimitedOperation.class),
            new Entry(621, Limit.class),
            new Entry(622, KeyLimits.class),
            new Entry(623, UseBlock.class),
            new Entry(624, BlockRequest.class),
            new Entry(625, LimitStatus.class),
            new Entry(626, LimitStatus.Count.class),
            new Entry(627, LimitChange.SetLimits.class),
            new Entry(628, LimitChange.RemoveLimits.class),
            new Entry(860, KeyChange.AllocateUses.class),
            new Entry(1190, KeyChange.UseCopy.class),
            new Entry(629, TokenMessage.ReserveUses.class),
            new Entry(630, TokenMessage.TakeIndex.class),
            new Entry(631, TokenMessage.ReadLimits.class),
            new Entry(633, TokenReply.UsesReserved.class),
            new Entry(634, TokenReply.IndexTaken.class),
            new Entry(635, TokenReply.Limits.class),
            new Entry(636, EdgeMessage.RecallUses.class),
            new Entry(637, LimitWarnings.class),
            new Entry(979, KeyName.class),
            new Entry(650, TokenMessage.StatefulSigning.class),
            new Entry(651, TokenReply.StatefulSigningIs.class));

    /** 660 to 739: keys. */
    private static final List<Entry> KEYS = List.of(
            new Entry(660, TokenMessage.ChangeKey.class),
            new Entry(661, TokenMessage.AskAboutKeys.class),
            new Entry(1099, KeyCreation.class),
            new Entry(662, KeyRule.class),
            new Entry(663, TokenReply.KeyDone.class),
            new Entry(664, TokenReply.KeysRead.class),
            new Entry(665, Requester.class),
            new Entry(666, Requester.InSession.class),
            new Entry(1521, Requester.Unattended.class),
            new Entry(667, KeyCommand.Apply.class),
            new Entry(668, KeyCommand.AddVersion.class),
            new Entry(669, KeyCommand.ReplaceCertificates.class),
            new Entry(670, VersionOptions.class),
            new Entry(671, Staging.class),
            new Entry(672, Successor.class),
            new Entry(673, KeyChange.SetState.class),
            new Entry(674, KeyChange.SetLimits.class),
            new Entry(675, KeyChange.CompleteRotation.class),
            new Entry(676, KeyChange.SetSchedule.class),
            new Entry(677, KeyChange.RemoveSchedule.class),
            new Entry(678, KeyChange.ScheduleDeletion.class),
            new Entry(679, KeyChange.CancelDeletion.class),
            new Entry(680, KeyChange.Destroy.class),
            new Entry(1140, KeyChange.Purge.class),
            new Entry(1141, KeyChange.Rename.class),
            new Entry(1142, KeyChange.UndoRotation.class),
            new Entry(1143, KeySelector.WithUid.class),
            new Entry(1144, KeySelector.WithPermanentName.class),
            new Entry(681, KeyChange.DestroyIfDue.class),
            new Entry(1480, KeyChange.DestroyObject.class),
            new Entry(1481, UsefulLimit.class),
            new Entry(1482, UsefulLimit.Useless.class),
            new Entry(682, KeyChange.RepeatState.class),
            new Entry(683, KeyQuestion.Find.class),
            new Entry(684, KeyQuestion.ListPage.class),
            new Entry(685, KeyQuestion.ReadState.class),
            new Entry(686, KeyQuestion.PlanSuccessor.class),
            new Entry(687, KeyQuestion.ListDue.class),
            new Entry(688, KeyQuestion.Found.class),
            new Entry(689, KeyQuestion.Listed.class),
            new Entry(690, KeyQuestion.StateRead.class),
            new Entry(691, KeyQuestion.Planned.class),
            new Entry(692, KeyQuestion.DueListed.class),
            new Entry(693, KeyQuestion.Refused.class),
            new Entry(695, KeySelector.Named.class),
            new Entry(1270, NameKind.class),
            new Entry(696, KeySelector.WithId.class),
            new Entry(697, KeySelector.WithHandle.class),
            new Entry(698, Key.class),
            new Entry(699, Key.Version.class),
            new Entry(700, Key.Part.class),
            new Entry(701, Key.Stage.class),
            new Entry(702, RotationSchedule.class),
            new Entry(703, ScheduledDeletion.class),
            new Entry(704, KeyPage.class),
            new Entry(760, KeyQuestion.ListObjects.class),
            new Entry(761, KeyQuestion.ObjectsListed.class),
            new Entry(762, ObjectQuery.class),
            new Entry(763, ObjectPage.class),
            new Entry(764, KeyQuestion.Search.class),
            new Entry(765, KeyQuestion.Searched.class),
            new Entry(766, SearchPage.class),
            new Entry(767, SearchPage.Hit.class),
            new Entry(768, TokenMessage.LookUp.class),
            new Entry(769, TokenReply.LookedUp.class),
            new Entry(770, Owner.class),
            new Entry(705, KeyChangeResult.class),
            new Entry(706, KeyRefusal.class),
            new Entry(707, DueKeys.class),
            new Entry(708, DueKeys.Due.class),
            new Entry(709, KeyHold.class),
            new Entry(710, KeyChange.SetHold.class));

    /** 740 to 759: token backups. */
    private static final List<Entry> BACKUPS = List.of(new Entry(740, TokenMessage.RestoreToken.class));

    /** 800 to 819: keys in devices. */
    private static final List<Entry> DEVICE_KEYS = List.of(
            new Entry(800, Arrangement.class),
            new Entry(801, DeviceBinding.class),
            new Entry(802, DeviceEntry.class),
            new Entry(803, PendingKey.class),
            new Entry(804, PendingKey.Stage.class),
            new Entry(805, DeviceLedger.Page.class),
            new Entry(806, LedgerCommand.Intend.class),
            new Entry(807, LedgerCommand.Release.class),
            new Entry(808, TokenMessage.ChangeLedger.class),
            new Entry(809, TokenMessage.ReadLedger.class),
            new Entry(810, TokenReply.LedgerRead.class),
            new Entry(811, TokenReply.InDevice.class));

    /** 1100 to 1139: the constraints and texts of keys. */
    private static final List<Entry> EDITS = List.of(
            new Entry(1100, KeyChange.Edit.class),
            new Entry(1101, KeyChange.RepeatEdit.class),
            new Entry(1102, Constraints.class),
            new Entry(1103, KeyConstraints.class),
            new Entry(1104, VersionConstraints.class),
            new Entry(1105, VersionConstraints.Minimum.class),
            new Entry(1106, KeyEdit.MinDecryptionVersion.class),
            new Entry(1107, KeyEdit.MinEncryptionVersion.class),
            new Entry(1108, KeyEdit.DeletionProtection.class),
            new Entry(1109, KeyEdit.ImportOnly.class),
            new Entry(1110, KeyEdit.PlaintextBackup.class),
            new Entry(1111, KeyEdit.KeptVersions.class),
            new Entry(1112, KeyEdit.CheckAndSet.class),
            new Entry(1113, KeyEdit.VersionLifetime.class),
            new Entry(1114, KeyEdit.NotBefore.class),
            new Entry(1115, KeyEdit.Expires.class),
            new Entry(1116, KeyEdit.ProcessStart.class),
            new Entry(1117, KeyEdit.PermittedOperations.class),
            new Entry(1118, KeyEdit.SoftDeletion.class),
            new Entry(1119, KeyEdit.SoftDeletionAt.class),
            new Entry(1120, KeyEdit.SetTags.class),
            new Entry(1121, KeyEdit.SetTags.Tag.class),
            new Entry(1122, KeyEdit.RemoveTags.class),
            new Entry(1123, KeyEdit.Description.class),
            new Entry(1124, KeyEdit.ContentType.class),
            new Entry(1130, KeyEdit.SetAwsPolicy.class),
            new Entry(1132, KeyEdit.VaultCreation.class),
            new Entry(1133, KeyEdit.SetAzureNote.class),
            new Entry(1134, AzureNote.class));

    /** 940 to 949: login secrets. */
    private static final List<Entry> LOGIN_SECRETS = List.of(
            new Entry(940, LoginSecretService.Keep.class),
            new Entry(941, LoginSecretService.Fetch.class),
            new Entry(942, LoginSecretService.Reply.class),
            new Entry(943, TokenMessage.NeedsLoginSecret.class));

    /** 980 to 999: unattended tokens. */
    private static final List<Entry> UNATTENDED = List.of(
            new Entry(980, TokenMessage.LogInWithoutPin.class), new Entry(981, TokenMessage.SetUnattended.class),
            new Entry(982, TokenMessage.SetApplicationPin.class), new Entry(983, TokenMessage.RestrictUnattended.class),
            new Entry(984, UnattendedChange.Disabled.class), new Entry(985, UnattendedChange.PinRevoked.class),
            new Entry(986, UnattendedChange.PinRemoved.class), new Entry(987, TokenDetails.ApplicationPinStatus.class));

    /** 1200 to 1219: health. */
    private static final List<Entry> HEALTH = List.of(
            new Entry(1200, HealthExchange.Envelope.class),
            new Entry(1201, HealthReport.class),
            new Entry(1202, HealthReport.Silence.class),
            new Entry(1203, HealthReport.Stall.class),
            new Entry(1204, Backlog.Work.class),
            new Entry(1205, KeyEdit.RotationPeriod.class),
            new Entry(1271, KeyEdit.ApprovalRequired.class));

    /** 1300 to 1339: commands about keys, and their reports. */
    private static final List<Entry> KEY_COMMANDS = List.of(
            new Entry(1300, KeyTarget.class),
            new Entry(1301, KindOfKey.class),
            new Entry(1302, KeyCommand.Create.class),
            new Entry(1303, KeyCommand.ChangeSecret.class),
            new Entry(1304, SecretChange.Write.class),
            new Entry(1305, SecretChange.Configure.class),
            new Entry(1306, SecretChange.Destroy.class),
            new Entry(1307, KeyChange.All.class),
            new Entry(1308, KeyChange.OfVersions.class),
            new Entry(1309, KeyChange.OfOther.class),
            new Entry(1310, KeyReport.class),
            new Entry(1311, KeyReport.Name.class),
            new Entry(1312, KeyReport.Changed.class),
            new Entry(1313, KeyReport.Created.class),
            new Entry(1314, KeyReport.Added.class),
            new Entry(1315, KeyReport.Refused.class),
            new Entry(1316, ObjectName.class),
            new Entry(1317, SameCertificates.class),
            new Entry(1340, PinnedGrants.class),
            new Entry(1341, KeyOrigin.class),
            new Entry(1342, KeyChange.Promote.class),
            new Entry(1343, ModeRefusal.class),
            new Entry(1344, KeyChange.OfOlderVersions.class),
            new Entry(1345, KeyChange.RequireAbsent.class),
            new Entry(1347, KeyExpectation.Uid.class),
            new Entry(1348, KeyExpectation.HasVersion.class),
            new Entry(1349, KeyExpectation.CurrentVersion.class),
            new Entry(1350, KeyExpectation.ReadableValue.class),
            new Entry(1351, KeyExpectation.CanBeginAt.class));

    /** 1500 to 1519: the IDs that clients give their requests. */
    private static final List<Entry> REPETITIONS = List.of(
            new Entry(1500, ClientChange.class),
            new Entry(1501, ClientChange.Signature.class),
            new Entry(1502, ClientChange.Position.class),
            new Entry(1503, RepeatRefusal.class));

    /** 1360 to 1399: what the AWS API requires of keys, and its aliases, grants and imports. */
    private static final List<Entry> AWS = List.of(
            new Entry(1360, AwsRefusal.class),
            new Entry(1361, AwsRequirement.class),
            new Entry(1362, AwsKeyId.class),
            new Entry(1363, AwsAlias.class),
            new Entry(1364, AwsMaterial.class),
            new Entry(1365, AwsStagedMaterial.class),
            new Entry(1366, SameMaterial.class),
            new Entry(1369, KeyChange.Either.class),
            new Entry(1370, KeyChange.AssignAlias.class),
            new Entry(1371, KeyEdit.AddAwsGrant.class),
            new Entry(1372, KeyEdit.RemoveAwsGrant.class));

    /** 1440 to 1479: changes of single objects. */
    private static final List<Entry> OBJECT_CHANGES = List.of(
            new Entry(1440, KeyChange.SetAttributes.class),
            new Entry(1441, KeyChange.MarkFetched.class),
            new Entry(1442, KeyChange.RequireUnused.class),
            new Entry(1443, KeyChange.Revision.class),
            new Entry(1444, Unchanged.class),
            new Entry(1445, ObjectRefusal.class));
    /** 1400 to 1439: the conditions, rules and reasons of the Key Vault API. */
    private static final List<Entry> KEY_VAULT = List.of(
            new Entry(1400, KeyChange.ByRule.class),
            new Entry(1401, VersionUpdate.class),
            new Entry(1402, ItemCondition.Is.class),
            new Entry(1403, ItemCondition.KnownType.class),
            new Entry(1404, ItemCondition.Fingerprint.class),
            new Entry(1405, ItemCondition.OnlyImports.class),
            new Entry(1406, ItemCondition.TakesVersion.class),
            new Entry(1407, ItemCondition.AsSeen.class),
            new Entry(1408, ItemRefusal.Plain.class),
            new Entry(1409, ItemRefusal.UnknownType.class),
            new Entry(1410, ItemRefusal.OtherType.class),
            new Entry(1411, ItemRefusal.OtherOperations.class),
            new Entry(1600, Restriction.class),
            new Entry(1601, Restriction.Author.class),
            new Entry(1602, KeyChange.Undelete.class),
            new Entry(1603, KeyChange.Erase.class),
            new Entry(1604, KeyQuestion.ListDeleted.class),
            new Entry(1605, KeyQuestion.DeletedListed.class),
            new Entry(1606, DeletedPage.class),
            new Entry(1607, DeletedPage.Entry.class),
            new Entry(1608, PreviousVersionUse.class),
            new Entry(1609, KeyGroup.class),
            new Entry(1610, KeyQuestion.ListNames.class),
            new Entry(1611, KeyQuestion.NamesListed.class),
            new Entry(1612, NamePage.class),
            new Entry(1613, TokenCommand.DeleteToken.class),
            new Entry(1614, TokenCommand.UndeleteToken.class),
            new Entry(1615, TokenCommand.PurgeToken.class),
            new Entry(1616, TokenDeletion.class),
            new Entry(1617, TokenDeletion.FormerGrant.class),
            new Entry(1618, TokenDeletion.FormerRule.class),
            new Entry(1619, DeletedToken.class),
            new Entry(1620, Key.Content.class),
            new Entry(1621, CreationBasis.AliasOf.class),
            new Entry(1622, CreationBasis.Announced.class),
            new Entry(1623, CreationBasis.ValueOf.class),
            new Entry(1624, KeyChange.RemoveValue.class),
            new Entry(1625, KeyChange.RequireUpsert.class),
            new Entry(1626, KeySettings.class),
            new Entry(1627, KeySettings.OfSecrets.class),
            new Entry(1628, KeySettings.OfUpsert.class),
            new Entry(1629, KeyCommand.Configure.class),
            new Entry(1630, KeyQuestion.ReadSettings.class),
            new Entry(1631, KeyQuestion.SettingsRead.class));

    private static final MessageRegistry STANDARD = new MessageRegistry(Stream.of(
                    VALUES,
                    ROUTING,
                    TOKEN,
                    SESSION,
                    ADMIN,
                    AGREED,
                    KEY_STATES,
                    LIMITS,
                    KEYS,
                    KEY_COMMANDS,
                    OBJECT_CHANGES,
                    KEY_VAULT,
                    AWS,
                    REPETITIONS,
                    EDITS,
                    BACKUPS,
                    DEVICE_KEYS,
                    UNATTENDED,
                    LOGIN_SECRETS,
                    HEALTH)
            .flatMap(List::stream)
            .toList());

    private final List<Entry> entries;

    private MessageRegistry(List<Entry> entries) {
        Map<Integer, Class<?>> byNumber = new HashMap<>();
        Map<Class<?>, Integer> byType = new HashMap<>();
        for (Entry entry : entries) {
            if (entry.number() < FIRST_NUMBER) {
                throw new IllegalArgumentException("number " + entry.number() + " is reserved for Kryo");
            }
            if (byNumber.put(entry.number(), entry.type()) != null
                    || byType.put(entry.type(), entry.number()) != null) {
                throw new IllegalArgumentException("duplicate number or class: " + entry);
            }
        }
        this.entries = List.copyOf(entries);
    }

    /** The messages of this version. */
    public static MessageRegistry standard() {
        return STANDARD;
    }

    /** A registry with additional classes. */
    public MessageRegistry plus(Entry... more) {
        List<Entry> all = new ArrayList<>(entries);
        all.addAll(List.of(more));
        return new MessageRegistry(all);
    }

    public List<Entry> entries() {
        return entries;
    }

    /** A Kryo that knows only these classes. Not thread-safe. */
    Kryo kryo(ActorReferences references) {
        Kryo kryo = new Kryo(new FixedClasses(), null);
        kryo.setRegistrationRequired(true);
        kryo.setReferences(false);
        kryo.setMaxDepth(WireLimits.MAX_DEPTH);
        Map<Class<?>, Serializer<?>> builtIn = BuiltInShapes.all(references);
        // Kryo's own String serializer does not check lengths.
        kryo.register(
                String.class,
                shape(String.class, builtIn),
                kryo.getRegistration(String.class).getId());
        for (Entry entry : entries) {
            kryo.register(entry.type(), shape(entry.type(), builtIn), entry.number());
        }
        return kryo;
    }

    private static Serializer<?> shape(Class<?> type, Map<Class<?>, Serializer<?>> builtIn) {
        Serializer<?> shape = builtIn.get(type);
        if (shape != null) {
            return shape;
        } else if (type.isEnum()) {
            return new EnumShape(type);
        } else if (type.isRecord()) {
            return new RecordShape(type);
        }
        throw new IllegalArgumentException(type.getName() + " is neither a record nor an enum");
    }
}
