package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A key as people think of it: a name and versions, each of which consists of PKCS#11 objects. Every token object
 * belongs to exactly one key, so a data object or the certificate of a CA is a key of its own. The token records which
 * objects belong together (docs/internals/key-model.md). Immutable.
 *
 * @param id the same for all versions: the handle of the first one, which may have been destroyed
 * @param versions oldest first, and never empty
 * @param selected the part that the request named
 */
public record Key(
        ObjectHandle id,
        List<Version> versions,
        ObjectHandle selected,
        Optional<RotationSchedule> schedule,
        Optional<ScheduledDeletion> deletion) {
    /** The parts of one version. A further public key or certificate is a key of its own. */
    public static final int MAX_PARTS = 16;

    /** The {@link #origin} of a key that an operator has generated. */
    public static final String GENERATED = "generated";

    /** A key has at most one staged and one current version. */
    public enum Stage {
        /** Waits for an operator to make it current. */
        STAGED,
        /** Has the label without a version suffix. */
        CURRENT,
        /** Was current before. After a rotation was undone, it is newer than the current version. */
        PREVIOUS;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a version has its value. One without is no PKCS#11 object, but keeps its name, texts and restrictions. */
    public enum Content {
        VALUE,
        /** A key waits for its import, or a secret has only settings. */
        AWAITED,
        /** An imported value was deleted or has expired, or the current version of a secret was destroyed. */
        REMOVED
    }

    /**
     * One token object.
     *
     * @param attributes empty if the token cannot read them. Outside the token's leader, they include the state and the
     *     limits, and lack CKA_VALUE and other long values.
     * @param limits with the counts that the nodes have reported so far; empty if it has no limits
     */
    public record Part(ObjectHandle handle, Attributes attributes, Optional<LimitStatus> limits) {
        public Part(ObjectHandle handle, Attributes attributes) {
            this(handle, attributes, Optional.empty());
        }

        public boolean is(ObjectClass objectClass) {
            return attributes.objectClass().equals(Optional.of(objectClass));
        }

        /** Which names its label is among. */
        public NameKind kind() {
            return NameKind.of(attributes);
        }

        /** Whether it is a private, public or secret key. */
        public boolean isKey() {
            return attributes.objectClass().filter(ObjectClass::isKey).isPresent();
        }

        /** The {@link Key#uid} of the key that it names, if it is an alias. */
        public Optional<String> aliasOf() {
            return attributes
                    .bytes(AttributeType.VENDOR_ALIAS_OF)
                    .map(_ -> attributes.text(AttributeType.VENDOR_ALIAS_OF));
        }

        /** Empty if it does not have the attribute. */
        public Octets bytes(AttributeType type) {
            return attributes.bytes(type).orElse(Octets.EMPTY);
        }

        public Octets label() {
            return bytes(AttributeType.LABEL);
        }

        public boolean signs() {
            return attributes.flag(AttributeType.SIGN);
        }

        public boolean encrypts() {
            return attributes.flag(AttributeType.ENCRYPT);
        }

        public boolean decrypts() {
            return attributes.flag(AttributeType.DECRYPT);
        }

        /** Whether a token generated it, so that it was not imported, unwrapped or derived. */
        public boolean isGenerated() {
            return attributes.flag(AttributeType.LOCAL);
        }

        /** Whether its attributes allow reading its value in plain. */
        public boolean isReadable() {
            return attributes.flag(AttributeType.EXTRACTABLE) && !attributes.flag(AttributeType.SENSITIVE);
        }

        /** The length of a secret key; 0 for other parts. */
        public long secretBytes() {
            return attributes.number(AttributeType.VALUE_LEN).orElse(0L);
        }

        public Part with(Attributes changed) {
            return new Part(handle, changed, limits);
        }
    }

    /**
     * One generation of a key.
     *
     * @param number from 1
     * @param sinceMillis the cluster time at which it entered its stage; 0 for a first version that is still current
     * @param parts the main part first: the private key, secret key or data; otherwise the public key; otherwise a
     *     certificate
     * @param state of the main part, when the token answered
     * @param totals the creation of the main part, and the uses of all parts
     * @param hasCopies whether its value was copied into another object
     * @param isInBackup whether its value may be in a token backup
     * @param dependencies see {@link AvailabilityRules}
     */
    public record Version(
            int number,
            Stage stage,
            Content content,
            long sinceMillis,
            List<Part> parts,
            KeyState state,
            KeyStatus status,
            KeyTotals totals,
            boolean hasCopies,
            boolean isInBackup,
            KeyDependencies dependencies) {
        public Part main() {
            return parts.getFirst();
        }

        public ObjectHandle handle() {
            return main().handle();
        }

        public boolean hasValue() {
            return content == Content.VALUE;
        }

        public List<ObjectHandle> handles() {
            return parts.stream().map(Part::handle).toList();
        }

        private boolean has(ObjectHandle object) {
            return firstOf(parts, part -> part.handle().equals(object)).isPresent();
        }

        /** The first label of its parts. Java gives only the certificate a label. */
        public String label() {
            return firstOf(parts, part -> !part.label().isEmpty())
                    .map(part -> new String(part.label().toByteArray(), StandardCharsets.UTF_8))
                    .orElse("");
        }

        /** The CKA_ID of the main part. */
        public Octets id() {
            return main().bytes(AttributeType.ID);
        }

        public List<Part> all(ObjectClass objectClass) {
            return parts.stream().filter(part -> part.is(objectClass)).toList();
        }

        public Optional<Part> first(ObjectClass objectClass) {
            return firstOf(parts, part -> part.is(objectClass));
        }

        public List<Part> certificates() {
            return all(ObjectClass.CERTIFICATE);
        }

        /** Who created the main part; empty if the token does not know. */
        public Optional<KeyUser> creator() {
            return totals.created().map(UserAndTime::user);
        }

        /** The application that created the main part; empty for an operator or a node. */
        public Optional<String> application() {
            return creator().filter(it -> !it.isOperator()).map(KeyUser::name).filter(name -> !name.isEmpty());
        }

        public boolean isOfOperator() {
            return creator().filter(KeyUser::isOperator).isPresent();
        }

        /** The cluster time of the last recorded change of state, or 0. See {@link KeyChange.SetState}. */
        public long changedMillis() {
            return status.record().last().map(StateChange::atMillis).orElse(0L);
        }

        public List<KeyHold> holds() {
            return status.record().holds();
        }

        /** Its own, and those of the keys that it was copied from. */
        public VersionConstraints constraints() {
            return status.validity().constraints();
        }

        /** The state that it has without its holds. */
        public KeyState stateIfEnabled(long nowMillis) {
            return state == KeyState.DISABLED ? status.validity().stateAt(nowMillis) : state;
        }

        /** Its end date or the end of its overlap, if that is still to come. */
        public Optional<Long> endMillis() {
            return Optional.of(status.validity().endMillis())
                    .filter(end -> end != Long.MAX_VALUE && state.mayBecome(KeyState.COMPROMISED))
                    .filter(_ -> state != KeyState.DEACTIVATED);
        }

        /** Whether the token lacks the data key to read the main part. The state then ignores the dates. */
        public boolean isLocked() {
            return main().attributes().size() == 0;
        }

        public Version with(List<Part> changed) {
            return new Version(
                    number,
                    stage,
                    content,
                    sinceMillis,
                    changed,
                    state,
                    status,
                    totals,
                    hasCopies,
                    isInBackup,
                    dependencies);
        }
    }

    /** The label of {@link #current}. Only PKCS#11 can give two keys of a token the same name. */
    public String name() {
        return current().label();
    }

    /** Identifies the key whatever its name and versions, also after a restore. Empty if the token cannot read the key. */
    public String uid() {
        return new String(StableIdentity.uidOf(main().attributes()).toByteArray(), StandardCharsets.US_ASCII);
    }

    /** See {@link StableIdentity#permanentNameOf}. */
    public Optional<String> permanentName() {
        return StableIdentity.permanentNameOf(main().attributes())
                .map(it -> new String(it.toByteArray(), StandardCharsets.UTF_8));
    }

    /** The current version, or the newest one if the caller's grants hide that. */
    public Version current() {
        return inStage(Stage.CURRENT).orElseGet(versions::getLast);
    }

    /** Whether it is an alias, or a key that waits for its value. Applications find those only through the AWS API. */
    public boolean isVacant() {
        return main().aliasOf().isPresent() || (main().isKey() && !current().hasValue());
    }

    /** The version that has the {@link #selected} part. */
    public Version selectedVersion() {
        return firstOf(versions, version -> version.has(selected)).orElseGet(this::current);
    }

    /** The same key, with the main part of this version selected. */
    public Key selecting(Version version) {
        return new Key(id, versions, version.handle(), schedule, deletion);
    }

    public Optional<Version> version(int number) {
        return firstOf(versions, version -> version.number() == number);
    }

    public Optional<Version> inStage(Stage stage) {
        return firstOf(versions, version -> version.stage() == stage);
    }

    /** Every use of a key calls this many times, and a stream would allocate far more. */
    private static <T> Optional<T> firstOf(List<T> all, Predicate<T> isWanted) {
        for (T each : all) {
            if (isWanted.test(each)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** The version that the current one has replaced, or the newest older one that still exists. */
    public Optional<Version> predecessor() {
        int current = current().number();
        return versions.stream()
                .filter(it -> it.number() < current)
                .max(Comparator.comparingLong(Version::sinceMillis).thenComparing(Version::number));
    }

    /** The main part of the current version, whose attributes describe the key. */
    public Part main() {
        return current().main();
    }

    /**
     * Where its values come from: {@link #GENERATED}, {@code imported} if an operator has supplied one, or for example
     * {@code application shop} if that has created the oldest version or supplied a later one. A generated version
     * inherits its attributes, so it does not matter who has asked for it. Several origins are separated by commas.
     */
    public String origin() {
        String origins = versions.stream()
                .filter(it -> it.equals(versions.getFirst()) || !it.main().isGenerated())
                .map(it -> it.application()
                        .map(name -> "application " + name)
                        .orElse(it.main().isGenerated() ? GENERATED : "imported"))
                .filter(it -> !it.equals(GENERATED))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return origins.isEmpty() ? GENERATED : origins;
    }

    /** The same for all parts and versions; empty for a shared key. */
    public Optional<Owner> owner() {
        return Owner.of(main().attributes());
    }

    public KeyConstraints constraints() {
        return current().status().record().constraints().ofKey();
    }

    /** That of the current version; empty if it has none. */
    public String description() {
        return main().attributes().text(AttributeType.VENDOR_DESCRIPTION);
    }

    /** Those of the current version, in a new map. */
    public SortedMap<String, String> tags() {
        return KeyTags.of(main().attributes());
    }

    /** The state of the current version. */
    public KeyState state() {
        return current().state();
    }

    /** Whether an operator or an application has disabled the whole key. */
    public boolean isDisabled() {
        return current().holds().contains(KeyHold.OPERATOR) || current().holds().contains(KeyHold.APPLICATION);
    }

    /** Whether the key is disabled until its {@link #deletion}. */
    public boolean isSoftDeleted() {
        return current().holds().contains(KeyHold.DELETION);
    }

    /** Whether the current version has usage limits. Their counts are old in a cached key. */
    public boolean hasLimits() {
        return current().parts().stream().anyMatch(it -> it.limits().isPresent());
    }

    /** The overlap of a rotation whose caller chooses none. */
    public Overlap defaultOverlap() {
        return schedule.map(it -> new Overlap(Duration.ofMillis(it.overlapMillis()), it.isOverlapChosen()))
                .orElse(Overlap.DEFAULT);
    }

    /** The attributes of a version's main part with the allowed mechanisms, which all versions share and only the current one lists. */
    public Attributes withMechanisms(Version version) {
        Attributes.Builder all = version.main().attributes().toBuilder();
        current()
                .main()
                .attributes()
                .get(AttributeType.ALLOWED_MECHANISMS)
                .ifPresent(it -> all.put(AttributeType.ALLOWED_MECHANISMS, it));
        return all.build();
    }

    /** All parts of all versions. */
    public List<ObjectHandle> handles() {
        return versions.stream().flatMap(version -> version.handles().stream()).toList();
    }
}
