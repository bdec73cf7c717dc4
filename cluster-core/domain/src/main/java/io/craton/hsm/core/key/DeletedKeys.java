package io.craton.hsm.core.key;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.ObjectCounts;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The objects of a token that are deleted but not yet erased. They stay among the stored objects, where only this ledger hides
 * them. Immutable.
 *
 * <p>Objects that their own creator deletes within a day wait in queues of limited size, so that a program which does this all the
 * time cannot fill the disk. It then displaces only objects of its own that lived about as briefly.
 *
 * @param byTime the deletions, by the time of their erasure
 * @param byMain deleted public keys and certificates, by the key that they belonged to
 * @param queues the deletions, by a number that stands for their user and their queue
 */
public record DeletedKeys(
        Table<ObjectHandle, DeletedObject> objects,
        Table<ObjectHandle, Deletion> deletions,
        HandleIndex byTime,
        HandleIndex byMain,
        HandleIndex queues,
        Table<Long, ObjectCounts.Share> queueSizes) {
    public static final DeletedKeys NONE = new DeletedKeys(
            TokenTable.DELETED_OBJECTS.byHandle(),
            TokenTable.DELETED_KEYS.byHandle(),
            TokenTable.DELETED_BY_TIME.index(),
            TokenTable.DELETED_PARTS.index(),
            TokenTable.DELETED_QUEUES.index(),
            TokenTable.DELETED_QUEUE_SIZES.keyedBy(
                    it -> ByteBuffer.allocate(Long.BYTES).putLong(it).array(),
                    it -> ByteBuffer.wrap(it).getLong()));

    /** The objects and the bytes of one queue. */
    public static final int MAX_QUEUED = 10_000;

    public static final long MAX_QUEUED_BYTES = 32L << 20;

    /** The longest life of an object in each queue. */
    private static final List<Duration> LIVES = List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1));

    public static final int QUEUES = LIVES.size();

    /** The queue, from 1, in which an object with this creation waits. 0 if there is none. */
    public static int queueFor(Optional<UserAndTime> created, UserAndTime deleted) {
        long lifeMillis = created.filter(it -> it.user().equals(deleted.user()))
                .map(it -> deleted.atMillis() - it.atMillis())
                .orElse(Long.MAX_VALUE);
        return IntStream.rangeClosed(1, QUEUES)
                .filter(queue -> lifeMillis < LIVES.get(queue - 1).toMillis())
                .findFirst()
                .orElse(0);
    }

    public boolean has(ObjectHandle object) {
        return objects.containsKey(object);
    }

    public Optional<Deletion> deletionOf(ObjectHandle object) {
        return objects.find(object).flatMap(it -> deletions.find(it.deletion()));
    }

    /** The deletions whose time is up, the oldest first. */
    public Stream<ObjectHandle> due(long nowMillis) {
        return byTime.after(HandleIndex.Entry.START)
                .takeWhile(it -> it.group() <= nowMillis)
                .map(HandleIndex.Entry::member);
    }

    /** The deletions that must be erased to make room for a new one. */
    public List<ObjectHandle> displacedBy(Deletion added, Salt salt) {
        List<ObjectHandle> displaced = new ArrayList<>();
        if (added.queue() == 0) {
            return displaced;
        }
        long queue = queueOf(added, salt);
        ObjectCounts.Share size = resized(queue, added, 1);
        for (Iterator<ObjectHandle> oldest = queues.members(queue).iterator();
                (size.objects() > MAX_QUEUED || size.bytes() > MAX_QUEUED_BYTES) && oldest.hasNext(); ) {
            Deletion next = deletions.find(oldest.next()).orElseThrow();
            size = new ObjectCounts.Share(size.objects() - next.objects().size(), size.bytes() - next.bytes());
            displaced.add(next.id());
        }
        return displaced;
    }

    public DeletedKeys with(Deletion deletion, Map<ObjectHandle, DeletedObject> records, Salt salt) {
        HandleIndex parts = byMain;
        for (Map.Entry<ObjectHandle, DeletedObject> it : records.entrySet()) {
            parts = parts.moved(it.getKey(), Optional.empty(), formerMain(it.getKey(), it.getValue()));
        }
        return new DeletedKeys(
                        objects.plusAll(records),
                        deletions.plus(deletion.id(), deletion),
                        byTime.plus(deletion.eraseMillis(), deletion.id()),
                        parts,
                        queues,
                        queueSizes)
                .queued(deletion, salt, 1);
    }

    public DeletedKeys without(Deletion deletion, Salt salt) {
        Table<ObjectHandle, DeletedObject> rest = objects;
        HandleIndex parts = byMain;
        for (ObjectHandle object : deletion.objects()) {
            parts = parts.moved(object, objects.find(object).flatMap(it -> formerMain(object, it)), Optional.empty());
            rest = rest.minus(object);
        }
        return new DeletedKeys(
                        rest,
                        deletions.minus(deletion.id()),
                        byTime.minus(deletion.eraseMillis(), deletion.id()),
                        parts,
                        queues,
                        queueSizes)
                .queued(deletion, salt, -1);
    }

    private static Optional<Long> formerMain(ObjectHandle object, DeletedObject record) {
        return record.parts().stream()
                .filter(it -> it.part().equals(object))
                .findFirst()
                .map(it -> it.main().value());
    }

    private DeletedKeys queued(Deletion deletion, Salt salt, int sign) {
        if (deletion.queue() == 0) {
            return this;
        }
        long queue = queueOf(deletion, salt);
        ObjectCounts.Share size = resized(queue, deletion, sign);
        return new DeletedKeys(
                objects,
                deletions,
                byTime,
                byMain,
                sign > 0 ? queues.plus(queue, deletion.id()) : queues.minus(queue, deletion.id()),
                size.objects() > 0 ? queueSizes.plus(queue, size) : queueSizes.minus(queue));
    }

    private ObjectCounts.Share resized(long queue, Deletion deletion, int sign) {
        ObjectCounts.Share size = queueSizes.find(queue).orElseGet(() -> new ObjectCounts.Share(0, 0));
        return new ObjectCounts.Share(
                size.objects() + sign * deletion.objects().size(), size.bytes() + sign * deletion.bytes());
    }

    private static long queueOf(Deletion deletion, Salt salt) {
        KeyUser user = deletion.by().user();
        String name = deletion.queue() + " " + user.isOperator() + " " + user.name();
        return ByteBuffer.wrap(salt.hide(name.getBytes(StandardCharsets.UTF_8))).getLong();
    }
}
