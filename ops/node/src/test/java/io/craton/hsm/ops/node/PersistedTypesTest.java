package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.downing.DowningLease;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.journal.AgreedSnapshot;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.journal.RecentChanges;
import io.craton.hsm.actors.journal.SealedEventSerializer;
import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.NodeSystemSettings;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.UsedCertificates;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ApplicationEvent;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ProtectionState;
import io.craton.hsm.core.memory.NodeHeaps;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.backup.BackupRuns;
import io.craton.hsm.ops.backup.BackupSchedule;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MembershipEvent;
import io.craton.hsm.ops.operators.ClientCertificateService;
import java.io.NotSerializableException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks every persisted type against an actor system with the configuration and the serialization bindings of a real node. */
class PersistedTypesTest {
    /** One event of each agreed kind. The tests of the codecs cover the other events. */
    private static final List<Object> EVENTS = List.of(
            new SignInEvent.PendingDropped(List.of()),
            new OperatorSettings.Replaced(OperatorSettings.BLANK.next()),
            new ClusterLevel.Raised(2),
            new ClusterKeyEvent.Stored(Octets.wrap(new byte[8]), "n1"),
            new ApplicationEvent.Renewed(),
            new MembershipEvent.Removed("n1"),
            new ProtectionState.Replaced(ProtectionState.BLANK),
            new CertificateEvent.Renewed(),
            new AttestationKeys.Replaced(AttestationKeys.BLANK),
            new AlertEvent.BackupMade(1),
            new BackupRuns.Changed(BackupRuns.NONE),
            new BackupSchedule.Changed(BackupSchedule.NONE),
            new ClientCertificateService.Added(UsedCertificates.NONE),
            new MemberKeyService.Replaced(MemberKeys.NONE),
            new NodeHeaps.Changed(NodeHeaps.NONE),
            new DowningLease("lease", "n1", 1),
            new AuditTreeEvent.Renewed("n1"),
            new ApprovalEvent.Forgotten(List.of()));

    private static NodeSystem system;
    private static Serialization serialization;

    @BeforeAll
    static void start(@TempDir Path directory) {
        List<NodeAddress> nodes = List.of(new NodeAddress("n1", "127.0.0.1", FreePorts.take()));
        system = NodeSystem.start(
                new NodeSystemSettings(
                        "persisted",
                        "n1",
                        () -> nodes,
                        TestAuthority.tls(
                                TestAuthority.create(directory, "nodes").issue("n1")),
                        6),
                ClusterStates.sealing(ClusterKey.of(new byte[ClusterKey.BYTES])),
                new LeaseSetup());
        serialization = SerializationExtension.get(system.system());
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    @Test
    void bindsEveryPersistedClassToTheSealingSerializer() throws NotSerializableException {
        List<Class<?>> classes = Stream.<Class<?>>concat(
                        Stream.of(TokenEvent.class, SessionEvent.class, SessionState.class),
                        agreedTypes().map(PersistedType::type))
                .flatMap(PersistedTypesTest::concreteClasses)
                .toList();
        for (Class<?> type : classes) {
            assertThat(serialization.serializerFor(type)).as(type.getName()).isInstanceOf(SealedEventSerializer.class);
        }
    }

    @Test
    void givesEveryAgreedTypeItsOwnManifestAndClass() {
        assertThat(agreedTypes().map(PersistedType::manifest)).doesNotHaveDuplicates();
        assertThat(agreedTypes().flatMap(type -> concreteClasses(type.type()))).doesNotHaveDuplicates();
    }

    @Test
    void restoresAStateAndAnEventOfEveryAgreedKind() {
        RecentChanges.ChangeId change = new RecentChanges.ChangeId(7, -1);
        assertRestored(change, "agreed.change");
        for (AgreedKind<?, ?> kind : ClusterStates.AGREED) {
            assertRestored(new AgreedSnapshot<>(kind.blank(), RecentChanges.NONE.plus(change)), "agreed.snapshot");
            assertThat(EVENTS)
                    .as("the sample event of the kind %s", kind.name())
                    .filteredOn(kind.eventType().type()::isInstance)
                    .singleElement()
                    .satisfies(event -> assertRestored(event, kind.eventType().manifest()));
        }
    }

    private static void assertRestored(Object value, String expectedManifest) {
        Serializer serializer = serialization.findSerializerFor(value);
        String manifest = Serializers.manifestFor(serializer, value);
        assertThat(manifest).isEqualTo(expectedManifest);
        assertThat(serialization
                        .deserialize(serializer.toBinary(value), serializer.identifier(), manifest)
                        .get())
                .isEqualTo(value);
    }

    private static Stream<PersistedType<?>> agreedTypes() {
        return ClusterStates.AGREED.stream().flatMap(kind -> Stream.of(kind.stateType(), kind.eventType()));
    }

    private static Stream<Class<?>> concreteClasses(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(PersistedTypesTest::concreteClasses)
                : Stream.of(type);
    }
}
