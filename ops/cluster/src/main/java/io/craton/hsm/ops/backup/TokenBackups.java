package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.WireLimits;
import io.craton.hsm.actors.token.TokenBackupAccess;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.RestoreRecords;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenState.Identity;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.ops.backup.RunningBackups.Progress;
import io.craton.hsm.ops.backup.RunningBackups.Step;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Writes the backup of one token, and restores it into an empty slot of any cluster. The backup contains no PIN and no
 * key of the cluster or the token. Thread-safe; every method blocks.
 *
 * @param cluster the name of this cluster
 * @param version the program version
 * @param pinIterations for the PINs of a restored token
 */
public record TokenBackups(
        TokenBackupAccess tokens,
        CryptoModule crypto,
        KeyCustodian custodian,
        ClusterKey clusterKey,
        String cluster,
        String version,
        int pinIterations) {

    /** A state of a token with its data key, which outlive the login. It may be closed twice. Not thread-safe. */
    public static final class Source implements AutoCloseable {
        private final TokenJournal.Pinned pinned;
        private final DataKey dataKey;
        private boolean isClosed;

        private Source(TokenJournal.Pinned pinned, DataKey dataKey) {
            this.pinned = pinned;
            this.dataKey = dataKey;
        }

        public TokenState state() {
            return pinned.state();
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                dataKey.close();
                pinned.close();
            }
        }
    }

    /** See {@link TokenBackupAccess#read}. */
    public Outcome<Source> read(SlotId slot, ApplicationId user, long deadlineNanos) {
        return tokens.read(slot, user, deadlineNanos).flatMap(this::open);
    }

    /** Takes over a state in which the user is logged in. */
    public Outcome<Source> open(TokenJournal.Pinned pinned) {
        Optional<DataKey> dataKey = Optional.empty();
        try {
            dataKey = tokens.dataKey(pinned.state());
            return dataKey.map(it -> Outcome.done(new Source(pinned, it)))
                    .orElseGet(() -> Outcome.refused(Fault.USER_NOT_LOGGED_IN));
        } finally {
            if (dataKey.isEmpty()) {
                pinned.close();
            }
        }
    }

    /**
     * Where a backup is restored. The caller keeps ownership of the PINs, and has checked them and the label.
     *
     * @param by the operator's request
     */
    public record Target(SlotId slot, RequestId by, String label, Secret soPin, Secret userPin) {}

    /** Closes the source, because a pinned state holds up the replacement of the cluster key. */
    public TokenManifest write(Source source, TokenBackupKey key, OutputStream out, Consumer<Progress> progress)
            throws IOException {
        try (source) {
            if (!tokens.announceBackup(source.state())) {
                throw new IOException(
                        "the token cannot record the backup now; check 'craton-admin status' and try again");
            }
            return write(source.state(), source.dataKey, key, out, progress);
        }
    }

    /** Writes the backup of a token whose data key the caller has. */
    public TokenManifest write(
            TokenState token, DataKey dataKey, TokenBackupKey key, OutputStream out, Consumer<Progress> progress)
            throws IOException {
        BackedUpObjects objects = objects(token.slot(), dataKey, key);
        IntConsumer examined = counter(Step.EXAMINING, token.objects().size(), progress);
        Set<ObjectHandle> omitted = new HashSet<>();

        for (StoredObject object : token.objects().values()) {
            Attributes attributes = objects.attributes(object);
            if (object.material().isPresent() && BackedUpObjects.isStateful(attributes)) {
                omitted.add(object.handle());
            }

            examined.accept(1);
        }
        IntConsumer numbered = counter(Step.NUMBERING, token.objects().size() - omitted.size(), progress);
        HandleNumbers numbers = new HandleNumbers(TokenPart.of(token, omitted)
                .peek(part -> numbered.accept(part.objects().size())));
        TokenManifest manifest = manifest(token, omitted.size(), numbers.count());
        BackupEnvelope.Writer writer = new BackupEnvelope.Writer(out, key.header(), key.key());
        writer.write(manifest.encode());
        IntConsumer written = counter(Step.WRITING, manifest.objects(), progress);
        Iterator<TokenPart> parts = TokenPart.of(token, omitted).iterator();
        while (parts.hasNext()) {
            TokenPart part = parts.next();
            writer.write(RestoreRecords.encode(
                    part.renumbered(handle -> numbers.of(handle).orElseThrow()).withObjects(objects::toBackup)));
            written.accept(part.objects().size());
        }
        writer.finish();
        return manifest;
    }

    private static IntConsumer counter(Step step, int objects, Consumer<Progress> progress) {
        AtomicInteger done = new AtomicInteger();
        return more -> progress.accept(new Progress(step, done.addAndGet(more), objects));
    }

    private TokenManifest manifest(TokenState token, int omitted, int handles) {
        Identity identity = token.identity().orElseThrow();

        return new TokenManifest(
                TokenManifest.FORMAT,
                cluster,
                version,
                TimeOfDay.CLOCK.instant().truncatedTo(ChronoUnit.SECONDS).toString(),
                identity.label(),
                identity.serial(),
                identity.minPinBytes(),
                identity.policy().keyPolicy().word(),
                identity.policy().exemptionWords(),
                token.objects().size() - omitted,
                omitted,
                handles);
    }

    /** Reads the whole backup as a restore would, checks its keys, and changes nothing. */
    public TokenManifest verify(Path backup, TokenBackupKey key, Consumer<Progress> progress) throws BackupException {
        try (DataKey unused = DataKey.generate(crypto::random)) {
            BackedUpObjects objects = objects(new SlotId(0), unused, key);
            return read(
                    backup,
                    key,
                    objects,
                    0,
                    part -> part.objects()
                            .forEach(it -> objects.checkKey(
                                    it,
                                    part.lifecycles()
                                            .versions()
                                            .of(it.handle())
                                            .map(VersionRecord::hasValue)
                                            .orElse(true))),
                    _ -> true,
                    total -> counter(Step.CHECKING, total, progress));
        }
    }

    /**
     * Restores all objects or none.
     *
     * @param manifest the result of {@link #verify}
     * @return ACTION_PROHIBITED if the slot is not empty, DEVICE_MEMORY if the backup exceeds the limits of a token
     */
    public Outcome<Outcome.Unit> restore(
            Path backup, TokenBackupKey key, TokenManifest manifest, Target target, Consumer<Progress> progress)
            throws BackupException {
        try (DataKey dataKey = DataKey.generate(crypto::random)) {
            Identity identity = new Identity(
                    target.label(),
                    manifest.serial(),
                    pin(dataKey, target.soPin()),
                    Optional.of(pin(dataKey, target.userPin())),
                    manifest.minPinLength(),
                    manifest.policy());
            Outcome<ObjectHandle> begun = tokens.begin(target.slot(), target.by(), manifest.handles());
            if (!(begun instanceof Outcome.Done<ObjectHandle>(ObjectHandle following))) {
                return begun.map(_ -> Outcome.Unit.UNIT);
            }
            Steps steps = new Steps(tokens, target, following);
            boolean isFinished = false;
            try {
                long base = (following.value() >>> 1) - 1 - manifest.handles();
                TokenManifest again = read(
                        backup,
                        key,
                        objects(target.slot(), dataKey, key),
                        base,
                        _ -> {},
                        part -> steps.commit(new RestoreStep.Add(part)),
                        total -> counter(Step.RESTORING, total, progress));
                if (!again.equals(manifest)) {
                    throw BackupEnvelope.damaged();
                }
                isFinished = steps.last.isDone() && steps.commit(new RestoreStep.Finish(identity));
                return steps.last;
            } finally {
                if (!isFinished) {
                    var _ = tokens.commit(target.slot(), target.by(), following, new RestoreStep.Cancel());
                }
            }
        }
    }

    private static final class Steps {
        private final TokenBackupAccess tokens;
        private final Target target;
        private final ObjectHandle following;
        private Outcome<Outcome.Unit> last = Outcome.OK;

        Steps(TokenBackupAccess tokens, Target target, ObjectHandle following) {
            this.tokens = tokens;
            this.target = target;
            this.following = following;
        }

        boolean commit(RestoreStep step) {
            last = tokens.commit(target.slot(), target.by(), following, step).map(_ -> Outcome.Unit.UNIT);
            return last.isDone();
        }
    }

    private PinRecord pin(DataKey dataKey, Secret pin) {
        PinWrap.WrappedKey wrapped = crypto.pass(() -> crypto.pinWrap().wrap(dataKey, pin, pinIterations));
        return PinRecord.fresh(new WrappedSecret(wrapped.salt(), wrapped.iterations(), wrapped.blob()));
    }

    /**
     * @param base the object counter of the slot before the restore
     * @param check receives each part as it is in the file
     * @param next receives each part in its stored form; returns false to stop
     */
    private TokenManifest read(
            Path backup,
            TokenBackupKey key,
            BackedUpObjects objects,
            long base,
            Consumer<TokenPart> check,
            Predicate<TokenPart> next,
            IntFunction<IntConsumer> counters)
            throws BackupException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(backup))) {
            BackupEnvelope.Reader reader = new BackupEnvelope.Reader(in, BackupEnvelope.Header.read(in), key.key());
            TokenManifest manifest = TokenManifest.decode(reader.next().orElseThrow(BackupEnvelope::damaged));
            UnaryOperator<ObjectHandle> number = handle -> {
                long counter = handle.value() >>> 1;
                Check.that(
                        !handle.isSessionObject() && counter >= 1 && counter <= manifest.handles(),
                        "a handle out of range");
                return ObjectHandle.ofToken(base + counter);
            };
            IntConsumer counter = counters.apply(manifest.objects());
            BitSet seen = new BitSet();
            for (Optional<byte[]> record = reader.next(); record.isPresent(); record = reader.next()) {
                TokenPart saved = RestoreRecords.decode(record.get());
                check.accept(saved);
                TokenPart part = saved.renumbered(number)
                        .withObjects(it -> objects.fromBackup(it, number, custodian.isInApprovedMode()));
                for (StoredObject object : saved.objects()) {
                    int index = Math.toIntExact(object.handle().value() >>> 1);
                    Check.that(!seen.get(index), "two objects with one handle");
                    seen.set(index);
                }
                Check.that(
                        RestoreRecords.encode(part).length < WireLimits.MAX_MESSAGE_BYTES - 1024,
                        "a part is too large");
                if (!next.test(part)) {
                    return manifest;
                }
                counter.accept(part.objects().size());
            }
            Check.that(seen.cardinality() == manifest.objects(), "missing objects");
            return manifest;
        } catch (CorruptRecordException | IllegalArgumentException e) {
            throw new BackupException("the backup is invalid, or needs a newer version: " + e.getMessage());
        } catch (IOException e) {
            throw BackupException.of("cannot read the backup", e);
        }
    }

    private BackedUpObjects objects(SlotId slot, DataKey dataKey, TokenBackupKey key) {
        return new BackedUpObjects(
                custodian,
                slot,
                dataKey.sealer(),
                dataKey::blind,
                clusterKey.sealer(Purpose.OBJECT),
                key.key().sealer());
    }
}
