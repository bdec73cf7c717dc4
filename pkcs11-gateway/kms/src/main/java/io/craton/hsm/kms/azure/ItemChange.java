package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.azure.VersionUpdate;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.exchange.PendingCertificate;
import java.util.List;
import java.util.Map;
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

    /** For a version that has to sign before it is disabled. */
    ItemChange withoutAttributes() {
        return new ItemChange(null, tags, operations, contentType, notes);
    }

    boolean disables() {
        return enabled().equals(Optional.of(false));
    }

    private Optional<Boolean> enabled() {
        return Optional.ofNullable(attributes).map(Chosen::enabled);
    }

    private Optional<Long> notBefore() {
        return Optional.ofNullable(attributes).map(Chosen::nbf);
    }

    private Optional<Long> expires() {
        return Optional.ofNullable(attributes).map(Chosen::exp);
    }

    /** The edits that set all this for a new version, apart from {@link #enabling}. */
    List<KeyEdit> edits() {
        Stream<KeyEdit> dates = Stream.concat(
                notBefore().stream().map(it -> new KeyEdit.NotBefore(millis(it))),
                expires().stream().map(it -> new KeyEdit.Expires(millis(it))));
        return Stream.concat(dates, editsBesidesDates().stream()).toList();
    }

    private List<KeyEdit> editsBesidesDates() {
        Stream<KeyEdit> edits = Stream.<Optional<KeyEdit>>of(
                        Optional.of(operations)
                                .filter(it -> !it.isEmpty())
                                .map(it -> new KeyEdit.PermittedOperations(List.copyOf(it))),
                        Optional.ofNullable(tags).map(it -> new KeyEdit.SetTags(it, true)),
                        Optional.ofNullable(contentType).map(KeyEdit.ContentType::new))
                .flatMap(Optional::stream);
        return Stream.concat(edits, notes.stream()).toList();
    }

    /** The edits of a further version, which in Azure inherits neither tags nor operations. */
    List<KeyEdit> editsOfNextVersion() {
        return Stream.concat(
                        Stream.of(
                                new KeyEdit.SetTags(Map.of(), true),
                                new KeyEdit.PermittedOperations(VersionConstraints.OPERATIONS)),
                        edits().stream())
                .toList();
    }

    /** A time that is far out of range must not pass for the absence of one. */
    private static long millis(long seconds) {
        return TimeUnit.SECONDS.toMillis(Math.clamp(seconds, -1, KeyEdit.MAX_MILLIS));
    }

    /** The steps that place or lift Key Vault's own hold on a version, in the change that stores it. */
    List<KeyChange> enabling() {
        VersionUpdate hold = new VersionUpdate(Optional.empty(), Optional.empty(), List.of(), enabled());
        return enabled().isEmpty() ? List.of() : List.of(new KeyChange.ByRule(hold));
    }

    /** Sets all this for an existing version. */
    KeyChange update() {
        KeyChange update =
                new KeyChange.ByRule(new VersionUpdate(notBefore(), expires(), editsBesidesDates(), enabled()));
        KeyChange release =
                new KeyChange.Either(ItemCondition.Is.NOT_HELD, new KeyChange.All(), PendingCertificate.RELEASE);
        return enabled().orElse(false) ? new KeyChange.All(List.of(release, update)) : update;
    }

    /** Updates the version that the path names, and describes it. */
    Item apply(AzureCall call, Precondition... conditions) {
        return Item.changed(call, call.change(call.versionTarget().provided(conditions), update()));
    }
}
