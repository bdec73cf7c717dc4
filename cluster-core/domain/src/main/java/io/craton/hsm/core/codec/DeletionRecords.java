package io.craton.hsm.core.codec;

import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.codec.proto.CreatorShareProto;
import io.craton.hsm.core.codec.proto.DeletedObjectProto;
import io.craton.hsm.core.codec.proto.DeletionsErasedProto;
import io.craton.hsm.core.codec.proto.FormerGrantProto;
import io.craton.hsm.core.codec.proto.FormerRuleProto;
import io.craton.hsm.core.codec.proto.KeyDeletionProto;
import io.craton.hsm.core.codec.proto.ObjectsUndeletedProto;
import io.craton.hsm.core.codec.proto.TokenDeletionProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.DeletedObject;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.ObjectCounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The persisted form of {@link DeletedKeys}, of the events that change it, and of a {@link TokenDeletion}. */
final class DeletionRecords {
    private DeletionRecords() {}

    static void write(DeletedKeys deleted, TokenStateProto.Builder proto) {
        deleted.deletions().values().forEach(it -> proto.addDeletions(write(it)));
        deleted.objects()
                .forEach((handle, it) ->
                        proto.addDeletedObjects(write(it).toBuilder().setHandle(handle.value())));
    }

    /** @param stored the stored objects of the token */
    static DeletedKeys read(TokenStateProto proto, Set<ObjectHandle> stored) {
        Map<ObjectHandle, DeletedObject> unclaimed = new HashMap<>();
        proto.getDeletedObjectsList()
                .forEach(it -> unclaimed.put(SharedRecords.objectHandle(it.getHandle()), read(it)));
        DeletedKeys all = DeletedKeys.NONE;
        for (KeyDeletionProto entry : proto.getDeletionsList()) {
            Deletion deletion = read(entry);
            Map<ObjectHandle, DeletedObject> records = new HashMap<>();
            for (ObjectHandle object : deletion.objects()) {
                Check.that(stored.contains(object) && unclaimed.containsKey(object), "a deletion without its object");
                records.put(object, unclaimed.remove(object));
            }
            all = all.with(deletion, records, Salt.NONE);
        }
        Check.that(unclaimed.isEmpty(), "a deleted object without a deletion");
        return all;
    }

    static KeyDeletionProto write(Deletion it) {
        return KeyDeletionProto.newBuilder()
                .addAllObjects(write(it.objects()))
                .setBy(UsageRecords.write(it.by()))
                .setEraseMillis(it.eraseMillis())
                .setObjectBytes(it.bytes())
                .setQueue(it.queue())
                .build();
    }

    static Deletion read(KeyDeletionProto proto) {
        Check.known(proto);
        return new Deletion(
                handles(proto.getObjectsList()),
                UsageRecords.read(proto.getBy()),
                number(proto.getEraseMillis(), "time"),
                number(proto.getObjectBytes(), "size of objects"),
                (int) Check.within(0, DeletedKeys.QUEUES, proto.getQueue(), "queue"));
    }

    static TokenDeletionProto write(TokenDeletion it) {
        TokenDeletionProto.Builder proto = TokenDeletionProto.newBuilder()
                .setRequest(SharedRecords.write(it.request()))
                .setBy(UsageRecords.write(it.by()))
                .setEraseMillis(it.eraseMillis());
        it.grants()
                .forEach(grant -> proto.addGrants(FormerGrantProto.newBuilder()
                        .setApplication(grant.application().value().toByteString())
                        .setText(grant.text())));
        it.rules()
                .forEach(rule -> proto.addRules(
                        FormerRuleProto.newBuilder().setEffect(rule.effect()).setApprovers(rule.approvers())));
        return proto.build();
    }

    static TokenDeletion read(TokenDeletionProto proto) {
        Check.known(proto);
        proto.getGrantsList().forEach(Check::known);
        proto.getRulesList().forEach(Check::known);
        return new TokenDeletion(
                SharedRecords.read(proto.getRequest()),
                UsageRecords.read(proto.getBy()),
                number(proto.getEraseMillis(), "time"),
                proto.getGrantsList().stream()
                        .map(it -> new TokenDeletion.FormerGrant(
                                UnattendedRecords.owner(it.getApplication()), it.getText()))
                        .toList(),
                proto.getRulesList().stream()
                        .map(it -> new TokenDeletion.FormerRule(
                                it.getEffect(), (int) number(it.getApprovers(), "approvers")))
                        .toList());
    }

    static DeletedObjectProto write(DeletedObject it) {
        DeletedObjectProto.Builder proto = DeletedObjectProto.newBuilder()
                .setDeletion(it.deletion().value())
                .addAllParts(it.parts().stream().map(PartRecords::write).toList())
                .setState(KeyStateRecords.write(it.state()))
                .setLimitsEpoch(it.limitsEpoch())
                .setTotals(UsageRecords.write(it.totals()))
                .setWasCopied(it.wasCopied());
        it.version().ifPresent(version -> proto.setVersion(RotationRecords.write(version)));
        it.limits().ifPresent(limits -> proto.setLimits(LimitRecords.write(limits)));
        it.original().ifPresent(original -> proto.setOriginal(original.value()));
        return proto.build();
    }

    static DeletedObject read(DeletedObjectProto proto) {
        Check.known(proto);
        return new DeletedObject(
                SharedRecords.objectHandle(proto.getDeletion()),
                proto.getPartsList().stream().map(PartRecords::read).toList(),
                proto.hasVersion() ? Optional.of(RotationRecords.read(proto.getVersion())) : Optional.empty(),
                KeyStateRecords.read(proto.getState()),
                proto.hasLimits() ? Optional.of(LimitRecords.read(proto.getLimits())) : Optional.empty(),
                number(proto.getLimitsEpoch(), "epoch"),
                UsageRecords.totals(proto.getTotals()),
                proto.hasOriginal() ? Optional.of(SharedRecords.objectHandle(proto.getOriginal())) : Optional.empty(),
                proto.getWasCopied());
    }

    static CreatorShareProto write(ObjectCounts.Share size) {
        return CreatorShareProto.newBuilder()
                .setObjects(size.objects())
                .setObjectBytes(size.bytes())
                .build();
    }

    static ObjectCounts.Share read(CreatorShareProto proto) {
        Check.known(proto);
        return new ObjectCounts.Share(
                (int) Check.within(1, Integer.MAX_VALUE, proto.getObjects(), "count"),
                number(proto.getObjectBytes(), "size of objects"));
    }

    static ObjectsUndeletedProto write(TokenEvent.ObjectsUndeleted it) {
        return ObjectsUndeletedProto.newBuilder()
                .addAllObjects(write(it.objects()))
                .setEpoch(it.epoch())
                .build();
    }

    static TokenEvent read(ObjectsUndeletedProto proto) {
        Check.known(proto);
        return new TokenEvent.ObjectsUndeleted(handles(proto.getObjectsList()), number(proto.getEpoch(), "epoch"));
    }

    static DeletionsErasedProto write(TokenEvent.DeletionsErased it) {
        return DeletionsErasedProto.newBuilder()
                .addAllDeletions(write(it.deletions()))
                .setIsUrgent(it.isUrgent())
                .build();
    }

    static TokenEvent read(DeletionsErasedProto proto) {
        Check.known(proto);
        return new TokenEvent.DeletionsErased(handles(proto.getDeletionsList()), proto.getIsUrgent());
    }

    static List<Long> write(List<ObjectHandle> objects) {
        return objects.stream().map(ObjectHandle::value).toList();
    }

    /** The parts that were deleted apart from a key come back with it, which can double their number. */
    static List<ObjectHandle> handles(List<Long> values) {
        Check.within(1, 2L * Deletion.MAX_OBJECTS, values.size(), "objects");
        return values.stream().map(SharedRecords::objectHandle).toList();
    }

    private static long number(long found, String what) {
        return Check.within(0, Long.MAX_VALUE, found, what);
    }
}
