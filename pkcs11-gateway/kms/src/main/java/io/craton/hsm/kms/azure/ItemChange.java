package io.craton.hsm.kms.azure;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.VersionDetails;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request sets for one version of a key or secret. Whatever is null stays as it is.
 *
 * @param operations empty to leave them as they are
 */
record ItemChange(
        @Nullable Chosen attributes,
        @Nullable Map<String, String> tags,
        Set<Operation> operations,
        @Nullable String contentType,
        List<KeyEdit> notes) {
    ItemChange {
        if (tags != null) {
            KeyTags.check(tags);
        }
    }

    ItemChange(
            @Nullable Chosen attributes,
            @Nullable Map<String, String> tags,
            Set<Operation> operations,
            @Nullable String contentType) {
        this(attributes, tags, operations, contentType, List.of());
    }

    record Chosen(
            @Nullable Boolean enabled,
            @Nullable Long nbf,
            @Nullable Long exp,
            boolean exportable) {
        Chosen {
            if (exportable) {
                throw Refusal.malformed("The attribute exportable is for key release, which is not supported."
                        + " An operator can generate a key that can be exported.");
            }
        }
    }

    ItemChange with(KeyEdit... more) {
        List<KeyEdit> all = Stream.concat(notes.stream(), Stream.of(more)).toList();
        return new ItemChange(attributes, tags, operations, contentType, all);
    }

    boolean disables() {
        return attributes != null && Boolean.FALSE.equals(attributes.enabled());
    }

    /**
     * The edits that set all this.
     *
     * @param usages what the attributes of the key permit
     */
    List<KeyEdit> edits(Set<Operation> usages) {
        if (!usages.containsAll(operations)) {
            throw Refusal.malformed("The field key_ops of this key can have only "
                    + usages.stream().sorted().map(WebKey::word).toList() + ".");
        }
        Stream<KeyEdit> edits = Stream.<Optional<KeyEdit>>of(
                        Optional.ofNullable(attributes).map(Chosen::nbf).map(it -> new KeyEdit.NotBefore(millis(it))),
                        Optional.ofNullable(attributes).map(Chosen::exp).map(it -> new KeyEdit.Expires(millis(it))),
                        Optional.of(operations)
                                .filter(it -> !it.isEmpty())
                                .map(it -> new KeyEdit.PermittedOperations(List.copyOf(it))),
                        Optional.ofNullable(tags).map(it -> new KeyEdit.SetTags(it, true)),
                        Optional.ofNullable(contentType).map(KeyEdit.ContentType::new))
                .flatMap(Optional::stream);
        return Stream.concat(edits, notes.stream()).toList();
    }

    /** The edits of a further version, which in Azure inherits neither tags nor operations. */
    List<KeyEdit> editsOfNextVersion(Set<Operation> usages) {
        return Stream.concat(
                        Stream.of(
                                new KeyEdit.SetTags(Map.of(), true),
                                new KeyEdit.PermittedOperations(VersionConstraints.OPERATIONS)),
                        edits(usages).stream())
                .toList();
    }

    /** A time that is far out of range must not pass for the absence of one. */
    private static long millis(long seconds) {
        return TimeUnit.SECONDS.toMillis(Math.clamp(seconds, -1, KeyEdit.MAX_MILLIS));
    }

    /** Clients send back what they have read. That needs no right, and must not turn other restrictions into constraints. */
    private ItemChange withoutRepetitions(KeyService keys, VersionDetails present) {
        Item.Shown shown = Item.Shown.of(present, keys.availability(present.version()));
        Chosen given = Objects.requireNonNullElse(attributes, new Chosen(null, null, null, false));
        return new ItemChange(
                new Chosen(given.enabled(), unless(shown.nbf(), given.nbf()), unless(shown.exp(), given.exp()), false),
                unless(KeyTags.of(present.attributes()), tags),
                operations.equals(WebKey.operationsOf(present)) ? Set.of() : operations,
                unless(present.contentType(), contentType));
    }

    private static <T> @Nullable T unless(@Nullable T present, @Nullable T given) {
        return Objects.equals(present, given) ? null : given;
    }

    /** Makes up to two changes, and is safe to repeat. */
    Item apply(AzureCall call, Key key, VersionDetails details) {
        Key edited = call.keys()
                .editVersion(
                        key.selecting(details.version()),
                        withoutRepetitions(call.keys(), details).edits(details.usages()));
        return enabledAsChosen(call, edited);
    }

    /** Places or lifts Key Vault's own hold on the selected version, and describes that. */
    Item enabledAsChosen(AzureCall call, Key key) {
        Boolean enables = attributes == null ? null : attributes.enabled();
        boolean hasOwnHold = key.selectedVersion().holds().contains(KeyHold.VERSION);
        Key after = enables != null && enables == hasOwnHold ? call.keys().setVersionEnabled(key, enables) : key;
        VersionDetails details = call.details(after.selectedVersion());
        if (Boolean.TRUE.equals(enables)
                && !hasOwnHold
                && !Item.isEnabled(call.keys().availability(details.version()))) {
            throw new Refusal(
                    ProblemKind.KEY_DISABLED,
                    "An operator or another interface has disabled this version. Enable it there.");
        }
        return Item.of(call, after, details);
    }
}
