package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.Rotation.Member;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides who may have a name. PKCS#11 lets objects share a label, but the name of a key with several versions and a
 * {@linkplain StableIdentity#permanentNameOf permanent name} mean one key in every interface. Pure.
 */
record NameDecisions(TokenKeys keys) {
    /** Bounds the work if very many objects have the same label. A key is older than those that try to take its name. */
    private static final int MAX_NAMESAKES = 64;

    /** Why a new object cannot have its label or identity. */
    Optional<KeyRefusal> creationRefusal(Part created) {
        if (created.attributes().has(AttributeType.VENDOR_KEY_UID)) {
            return Optional.of(KeyRefusal.OTHER_IDENTITY);
        }
        Octets name = StableIdentity.permanentNameOf(created.attributes()).orElse(null);
        if (name == null) {
            return labelRefusal(created);
        }
        if (!isSecretOrPrivateKey(created) || !created.label().equals(name)) {
            return Optional.of(KeyRefusal.OTHER_IDENTITY);
        }
        return keys.state().hasDataKey()
                ? namesakes(NameKind.KEY, name).findAny().map(_ -> KeyRefusal.NAME_TAKEN)
                : Optional.of(KeyRefusal.NO_LOGIN);
    }

    private static boolean isSecretOrPrivateKey(Part object) {
        return object.is(ObjectClass.PRIVATE_KEY) || object.is(ObjectClass.SECRET_KEY);
    }

    /** The aliases of the key that ends with these objects; none if another version keeps its UID. */
    List<ObjectHandle> aliasesEndingWith(List<ObjectHandle> destroyed) {
        Set<ObjectHandle> gone = Set.copyOf(destroyed);
        Octets uid = keys.part(destroyed.getFirst())
                .map(main -> StableIdentity.uidOf(main.attributes()))
                .orElse(Octets.EMPTY);
        List<ObjectHandle> aliases = keys.having(AttributeType.VENDOR_ALIAS_OF, uid)
                .limit(TokenKeys.MAX_MATCHES)
                .filter(it -> !gone.contains(it.handle()))
                .map(Part::handle)
                .toList();
        return aliases.isEmpty() || keys.withUid(uid).allMatch(it -> gone.contains(it.handle())) ? aliases : List.of();
    }

    /** Why an object cannot have the label that C_SetAttributeValue gives it. */
    Optional<KeyRefusal> changeRefusal(StoredObject changed) {
        Part before = keys.part(changed.handle()).orElse(null);
        Part after = keys.read(List.of(changed)).stream().findFirst().orElse(null);
        if (before == null || after == null) {
            return Optional.empty();
        }
        if (before.label().equals(after.label())) {
            return Optional.empty();
        }
        boolean namesKey = keys.hasSeveralVersions(before.handle())
                || before.attributes().has(AttributeType.VENDOR_PERMANENT_NAME);
        return namesKey && !before.is(ObjectClass.CERTIFICATE)
                ? Optional.of(KeyRefusal.RENAME_WHOLE_KEY)
                : labelRefusal(after);
    }

    /** Public keys and certificates get the label of their key, before or after they are recorded as its parts. */
    private Optional<KeyRefusal> labelRefusal(Part object) {
        return holdsValue(object)
                ? namesakes(object.kind(), object.label())
                        .filter(other -> !isOfSameKey(other, object) && !isCopyOf(other, object))
                        .filter(other -> keys.hasSeveralVersions(other.handle())
                                || !keys.isObject(other)
                                || keys.state()
                                        .lifecycles()
                                        .states()
                                        .of(other.handle())
                                        .constraints()
                                        .ofKey()
                                        .needsApproval()
                                || other.bytes(AttributeType.VENDOR_PERMANENT_NAME)
                                        .equals(object.label()))
                        .findAny()
                        .map(_ -> KeyRefusal.NAME_TAKEN)
                : Optional.empty();
    }

    /** A copy stands for its original, and programs make one to change attributes. */
    private boolean isCopyOf(Part key, Part object) {
        return keys.familyOf(KeyCopies.source(object.attributes()).orElseGet(object::handle))
                .limit(1)
                .flatMap(original -> keys.part(original).stream())
                .anyMatch(original -> isOfSameKey(original, key));
    }

    private static boolean holdsValue(Part object) {
        return isSecretOrPrivateKey(object) || object.is(ObjectClass.DATA);
    }

    private boolean isOfSameKey(Part one, Part other) {
        return keys.versionOf(one.handle())
                .series()
                .equals(keys.versionOf(other.handle()).series());
    }

    /**
     * The objects that keep a key or secret from having their label: those of its kind. A crowd of the other kind does so
     * too, because it would hide the new name from bounded searches.
     */
    static Stream<Part> rivals(Part claimant, Stream<Part> labelled) {
        List<Part> some = labelled.limit(MAX_NAMESAKES / 2).toList();
        return some.stream().filter(other -> other.kind() == claimant.kind() || some.size() == MAX_NAMESAKES / 2);
    }

    /** The objects of a kind with this label or permanent name, and the versions of a key with this name. */
    private Stream<Part> namesakes(NameKind kind, Octets name) {
        return name.isEmpty()
                ? Stream.empty()
                : keys.reader()
                        .candidates(SearchDigests.ofKeyName(kind, name), new ObjectHandle(0))
                        .limit(MAX_NAMESAKES)
                        .flatMap(handle -> keys.part(handle).stream())
                        .filter(part -> part.kind() == kind)
                        .filter(part -> part.label().equals(name)
                                || part.bytes(AttributeType.VENDOR_PERMANENT_NAME)
                                        .equals(name)
                                || (keys.isOfOtherVersion(part.handle())
                                        && VersionLabels.nameOf(part.attributes())
                                                .equals(name)));
    }

    /** Why an object that is back from its deletion cannot have its names. Programs can give many keys one ID, so only a newer one counts. */
    Optional<KeyRefusal> returnRefusal(ObjectHandle object, long deletedMillis) {
        Part main = keys.part(keys.mainOf(object)).orElseThrow();
        if (main.is(ObjectClass.CERTIFICATE)) {
            return Optional.empty();
        }
        List<ObjectHandle> family =
                keys.keysOf(main.handle()).flatMap(keys::familyOf).toList();
        Predicate<Part> isOther = other ->
                !other.is(ObjectClass.CERTIFICATE) && !isOfSameKey(other, main) && !family.contains(other.handle());
        if (Stream.of(main.label(), main.bytes(AttributeType.VENDOR_PERMANENT_NAME))
                .flatMap(name -> namesakes(main.kind(), name))
                .anyMatch(isOther)) {
            return Optional.of(KeyRefusal.NAME_TAKEN);
        }
        return keys.having(AttributeType.ID, main.bytes(AttributeType.ID))
                .limit(TokenKeys.MAX_MATCHES)
                .filter(isOther)
                .flatMap(other -> keys.state().usage().of(other.handle()).totals().created().stream())
                .filter(created -> created.atMillis() >= deletedMillis)
                .findAny()
                .map(_ -> KeyRefusal.ID_TAKEN);
    }

    /** Renames the parts of all versions that have the name of the key. A part with a label of its own keeps that. */
    Decision<TokenEvent> rename(ObjectHandle key, String text) {
        if (!NameRules.isValid(text)) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        List<VersionRecord> series = keys.seriesOf(key);
        List<Member> members =
                series.stream().flatMap(it -> keys.member(it).stream()).toList();
        if (members.size() < series.size() || !keys.state().hasDataKey()) {
            return Decision.refused(KeyRefusal.NO_LOGIN);
        }
        Member current = members.stream()
                .filter(it -> it.version().stage() == Key.Stage.CURRENT)
                .findFirst()
                .orElseGet(members::getLast);
        Octets name = Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
        Octets former = current.name();
        if (former.equals(name)) {
            return Decision.unchanged();
        }
        Part main = current.parts().getFirst();
        if (!main.attributes().flag(AttributeType.MODIFIABLE)
                || NameRules.isReserved(new String(former.toByteArray(), StandardCharsets.UTF_8))) {
            return Decision.refused(KeyRefusal.NOT_RENAMABLE);
        }
        List<Part> renamed =
                members.stream().flatMap(it -> it.renamed(former, name)).toList();
        return Stream.concat(
                        keys.having(AttributeType.VENDOR_PERMANENT_NAME, name).filter(it -> it.kind() == main.kind()),
                        renamed.stream()
                                .map(Part::label)
                                .distinct()
                                .flatMap(label -> rivals(main, keys.having(AttributeType.LABEL, label))))
                .filter(other -> !isOfSameKey(other, main))
                .findFirst()
                .map(other -> taken(other, main, KeyRefusal.NAME_TAKEN))
                .orElseGet(() -> written(renamed));
    }

    /** Refuses a name, and says whose it is if its holder has another owner. */
    static Decision<TokenEvent> taken(Part holder, Part claimant, KeyRefusal otherwise) {
        return Owner.of(holder.attributes())
                .filter(_ -> !Owner.isSame(holder.attributes(), claimant.attributes()))
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> Decision.refused(otherwise));
    }

    private Decision<TokenEvent> written(List<Part> renamed) {
        if (!renamed.stream().allMatch(part -> ObjectRules.fitsOneObject(part.attributes()))) {
            return Decision.refused(KeyRefusal.TOO_LARGE);
        }
        // Before the values of secrets are read.
        if (renamed.stream()
                        .mapToLong(part -> keys.state()
                                .outline(part.handle())
                                .orElseThrow()
                                .bytes())
                        .sum()
                > RotationRules.MAX_ATTRIBUTE_BYTES) {
            return Decision.refused(KeyRefusal.TOO_LARGE_TO_RENAME);
        }
        List<StoredObject> objects = renamed.stream()
                .map(part -> keys.reader()
                        .withAttributes(keys.state().object(part.handle()).orElseThrow(), part.attributes()))
                .toList();
        return new Decision.Accepted<>(
                List.of(new TokenEvent.AttributesChanged(objects)),
                new Result.Objects(objects.stream().map(StoredObject::handle).toList()));
    }
}
