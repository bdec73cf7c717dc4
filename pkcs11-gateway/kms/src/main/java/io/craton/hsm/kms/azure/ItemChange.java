package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.ApplicationTags;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.VersionDetails;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
        @Nullable String contentType) {
    static final String CONTENT_TYPE = "content-type";

    /** Azure's limit. It leaves room for the reserved tags. */
    static final int MAX_TAGS = 15;

    /** Clients send the read-only attributes back with an update. */
    @JsonIgnoreProperties({"created", "updated", "recoverableDays", "recoveryLevel", "hsmPlatform"})
    record Chosen(
            @Nullable Boolean enabled,
            @Nullable Long nbf,
            @Nullable Long exp,
            boolean exportable) {
        Chosen {
            if (exportable) {
                throw Refusal.malformed("The attribute exportable is not supported, because keys are never released.");
            }
        }
    }

    ItemChange {
        if (tags != null && tags.size() > MAX_TAGS) {
            throw Refusal.malformed("A version may have at most " + MAX_TAGS + " tags.");
        }
    }

    boolean disables() {
        return attributes != null && Boolean.FALSE.equals(attributes.enabled());
    }

    /**
     * The text of the tags of a version that inherits no terms.
     *
     * @param usages what the token will permit
     */
    String ofNewVersion(String inherited, Set<Operation> usages) {
        return ApplicationTags.changed(
                inherited, Objects.requireNonNullElse(tags, Map.of()), notes(VersionDetails.Terms.NONE, usages, 1));
    }

    private Map<String, String> notes(VersionDetails.Terms before, Set<Operation> usages, int version) {
        VersionDetails.Terms terms =
                attributes == null ? before : before.withPeriod(attributes.nbf(), attributes.exp());
        if (!usages.containsAll(operations)) {
            throw Refusal.malformed("The field key_ops of this key can have only "
                    + usages.stream().sorted().map(WebKey::word).toList() + ".");
        }
        if (!operations.isEmpty()) {
            terms = terms.withForbidden(
                    usages.stream().filter(it -> !operations.contains(it)).collect(Collectors.toSet()));
        }
        Map<String, String> notes = terms.notes(version);
        if (contentType != null) {
            notes.put(CONTENT_TYPE, contentType);
        }
        return notes;
    }

    /** Refuses what {@link #apply} would refuse for the next version, before that is added. */
    void checkForSuccessor(KeyService keys, VersionDetails current) {
        VersionDetails.Terms inherited = VersionDetails.Terms.NONE
                .withForbidden(current.terms().forbidden())
                .withLifetime(current.terms().lifetimeDays());
        newTags(current, inherited).ifPresent(_ -> keys.properties().requireChangeable(current.version()));
    }

    /** Empty if nothing changes, so that the rights to change tags are not needed. */
    private Optional<String> newTags(VersionDetails details, VersionDetails.Terms terms) {
        Key.Version version = details.version();
        String stored = KeyTags.of(details.attributes());
        Map<String, String> own = ApplicationTags.of(version);
        String after = ApplicationTags.changed(
                stored, tags == null ? own : tags, notes(terms, details.usages(), version.number()));
        return Optional.of(after)
                .filter(it -> !it.equals(ApplicationTags.changed(stored, own, terms.notes(version.number()))));
    }

    /** Makes up to two changes, and is safe to repeat. A version is disabled first, and enabled last. */
    Item apply(AzureCall call, Key key, VersionDetails details) {
        KeyService keys = call.keys();
        Key.Version version = details.version();
        boolean enables = attributes != null && Boolean.TRUE.equals(attributes.enabled());
        if (enables && !version.holds().stream().allMatch(KeyHold.VERSION::equals)) {
            throw new Refusal(
                    ProblemKind.KEY_DISABLED,
                    "An operator or another interface has disabled this version. Enable it there.");
        }
        Optional<String> text = newTags(details, details.terms());
        text.ifPresent(_ -> keys.properties().requireChangeable(version));
        if (disables() && !version.isDisabled()) {
            keys.setVersionEnabled(key.selecting(version), false);
        }
        text.ifPresent(it -> keys.properties().set(version.handle(), KeyProperty.TAGS, it));
        if (enables && version.isDisabled()) {
            keys.setVersionEnabled(key.selecting(version), true);
        }
        Key after = keys.find(new KeySelector.WithHandle(version.handle()));
        return Item.of(call, after, call.details(after.selectedVersion()));
    }
}
