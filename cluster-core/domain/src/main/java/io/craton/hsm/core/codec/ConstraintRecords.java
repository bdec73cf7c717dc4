package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.ConstraintsChangedProto;
import io.craton.hsm.core.codec.proto.ConstraintsProto;
import io.craton.hsm.core.codec.proto.KeySettingsProto;
import io.craton.hsm.core.codec.proto.ObjectConstraintsProto;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.token.TokenEvent;
import java.util.function.LongConsumer;

/** The persisted form of {@link Constraints}, of their changes, and of {@link KeySettings}. */
final class ConstraintRecords {
    private ConstraintRecords() {}

    static ConstraintsChangedProto write(TokenEvent.ConstraintsChanged event) {
        ConstraintsChangedProto.Builder proto =
                ConstraintsChangedProto.newBuilder().setRevokes(event.revokes());
        event.entries()
                .forEach(it -> proto.addEntries(ObjectConstraintsProto.newBuilder()
                        .setObject(it.object().value())
                        .setConstraints(write(it.constraints()))));
        return proto.build();
    }

    static TokenEvent read(ConstraintsChangedProto proto) {
        Check.known(proto);
        Check.within(1, VersionLedger.MAX_VERSIONS * Key.MAX_PARTS, proto.getEntriesCount(), "constrained objects");
        return new TokenEvent.ConstraintsChanged(
                proto.getEntriesList().stream().map(ConstraintRecords::read).toList(), proto.getRevokes());
    }

    private static TokenEvent.ConstraintsChanged.Entry read(ObjectConstraintsProto proto) {
        Check.known(proto);
        return new TokenEvent.ConstraintsChanged.Entry(
                SharedRecords.objectHandle(proto.getObject()), read(proto.getConstraints()));
    }

    static ConstraintsProto write(Constraints constraints) {
        KeyConstraints key = constraints.ofKey();
        VersionConstraints version = constraints.ofVersion();
        ConstraintsProto.Builder proto = ConstraintsProto.newBuilder()
                .setMinDecryptionVersion(key.minDecryptionVersion())
                .setMinEncryptionVersion(key.minEncryptionVersion())
                .setIsDeletionProtected(key.isDeletionProtected())
                .setIsImportOnly(key.isImportOnly())
                .setAllowsPlaintextBackup(key.allowsPlaintextBackup())
                .setKeptVersions(key.keptVersions())
                .setNeedsCheckAndSet(key.needsCheckAndSet())
                .setVersionLifetimeMillis(key.versionLifetimeMillis())
                .setVaultCreationMillis(key.vaultCreationMillis())
                .setNeedsApproval(key.needsApproval())
                .setEditedMillis(constraints.editedMillis())
                .setIsDeleted(version.isDeleted())
                .setPermitted(version.permitted().stream()
                        .mapToInt(ConstraintRecords::bit)
                        .sum())
                .setMinimum(version.minimum().ordinal());
        writeTime(version.notBeforeMillis(), proto::setNotBeforeMillis);
        writeTime(version.expiresMillis(), proto::setExpiresMillis);
        writeTime(version.processStartMillis(), proto::setProcessStartMillis);
        writeTime(version.deletionMillis(), proto::setDeletionMillis);
        return proto.build();
    }

    static KeySettingsProto write(KeySettings it) {
        return KeySettingsProto.newBuilder()
                .setKeptVersions(it.keptVersions())
                .setNeedsCheckAndSet(it.needsCheckAndSet())
                .setVersionLifetimeMillis(it.versionLifetimeMillis())
                .setForbidsUpsert(it.forbidsUpsert())
                .build();
    }

    static KeySettings read(KeySettingsProto proto) {
        Check.known(proto);
        return new KeySettings(
                (int) Check.within(0, KeyEdit.KeptVersions.MAX, proto.getKeptVersions(), "kept versions"),
                proto.getNeedsCheckAndSet(),
                Check.within(0, KeyConstraints.MAX_LIFETIME_MILLIS, proto.getVersionLifetimeMillis(), "lifetime"),
                proto.getForbidsUpsert());
    }

    private static int bit(Operation operation) {
        return 1 << VersionConstraints.OPERATIONS.indexOf(operation);
    }

    private static void writeTime(long millis, LongConsumer field) {
        if (millis != VersionConstraints.ALWAYS && millis != VersionConstraints.NEVER) {
            field.accept(millis);
        }
    }

    static Constraints read(ConstraintsProto proto) {
        Check.known(proto);
        return new Constraints(ofKey(proto), ofVersion(proto), time(proto.getEditedMillis()));
    }

    private static KeyConstraints ofKey(ConstraintsProto proto) {
        return new KeyConstraints(
                (int) Check.within(1, Integer.MAX_VALUE, proto.getMinDecryptionVersion(), "minimum version"),
                (int) Check.within(0, Integer.MAX_VALUE, proto.getMinEncryptionVersion(), "minimum version"),
                proto.getIsDeletionProtected(),
                proto.getIsImportOnly(),
                proto.getAllowsPlaintextBackup(),
                (int) Check.within(0, KeyEdit.KeptVersions.MAX, proto.getKeptVersions(), "kept versions"),
                proto.getNeedsCheckAndSet(),
                Check.within(0, KeyConstraints.MAX_LIFETIME_MILLIS, proto.getVersionLifetimeMillis(), "lifetime"),
                time(proto.getVaultCreationMillis()),
                proto.getNeedsApproval());
    }

    private static VersionConstraints ofVersion(ConstraintsProto proto) {
        VersionConstraints.Minimum[] minimums = VersionConstraints.Minimum.values();
        long permitted = Check.within(
                0, (1L << VersionConstraints.OPERATIONS.size()) - 1, proto.getPermitted(), "permitted operations");
        return new VersionConstraints(
                proto.hasNotBeforeMillis() ? time(proto.getNotBeforeMillis()) : VersionConstraints.ALWAYS,
                proto.hasExpiresMillis() ? time(proto.getExpiresMillis()) : VersionConstraints.NEVER,
                proto.hasProcessStartMillis() ? time(proto.getProcessStartMillis()) : VersionConstraints.ALWAYS,
                proto.hasDeletionMillis() ? time(proto.getDeletionMillis()) : VersionConstraints.NEVER,
                proto.getIsDeleted(),
                VersionConstraints.OPERATIONS.stream()
                        .filter(it -> (permitted & bit(it)) != 0)
                        .toList(),
                minimums[(int) Check.within(0, minimums.length - 1, proto.getMinimum(), "minimum")],
                proto.getNeedsApproval());
    }

    private static long time(long found) {
        return Check.within(0, KeyEdit.MAX_MILLIS, found, "time");
    }
}
