package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.object.TagNotation;
import io.craton.hsm.keys.lifecycle.KeyLimitChanges;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.KeySettings;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.api.key.TagChange;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the tags of a key, alone or together with its limits and its rotation schedule. */
final class KeySettingsResource {
    /** @param words for approvers, as a clause */
    private record Step(String words, List<KeyChange> changes) {}

    private final KeyRoutes routes;

    KeySettingsResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.planned(KeyApi.TAG, KeySettingsResource::tag),
                routes.planned(KeyApi.SET, call -> set(routes.asUser(call))).assessedBy(KeySettingsResource::impact));
    }

    private static Plan<KeyChanged> tag(KeyCall<TagChange> call) {
        Step step = tags(call.request());
        Key key = call.key();
        String name = KeyWording.of(key.current());
        String token = Wording.quote(call.keys().tokenLabel());
        return new Plan<>(it -> "Change the tags of " + name + " in " + it + " " + step.words(), key.selected(), () -> {
            Key after = call.keys().changed(KeyTarget.of(key), step.changes().getFirst());
            return KeyRecords.changed(
                    after,
                    KeyWording.capitalized(name) + " in token " + token + " now has " + inWords(after.tags()) + ".");
        });
    }

    /** It needs the approvals that its parts would need as requests of their own. */
    private static Impact impact(ApiCall<KeySettings> call) {
        KeySettings request = call.request();
        SlotSet token = SlotSet.of(Parameters.slot(call));
        Set<Effect> effects = Stream.of(
                        request.tags() == null ? null : AdminOperation.KEY_TAG,
                        request.limits() == null ? null : AdminOperation.KEY_LIMIT_SET,
                        request.rotation() == null ? null : AdminOperation.KEY_ROTATION_SET,
                        KeyCall.isSet(request.noRotation()) ? AdminOperation.KEY_ROTATION_REMOVE : null)
                .filter(Objects::nonNull)
                .flatMap(it -> Impact.of(it, token).effects().stream())
                .collect(Collectors.toSet());
        return new Impact(AdminOperation.KEY_SET, effects, token, false);
    }

    private static Plan<KeyChanged> set(KeyCall<KeySettings> call) {
        KeySettings request = call.request();
        Key key = call.key();
        List<Step> steps = new ArrayList<>();
        if (request.tags() != null) {
            Step step = tags(request.tags());
            steps.add(new Step("change its tags " + step.words(), step.changes()));
        }
        if (request.limits() != null) {
            steps.add(limits(call, key, LimitNotation.parse(request.limits())));
        }
        rotation(call, key).ifPresent(steps::add);
        if (steps.isEmpty()) {
            throw Refusal.malformed("Say what to change.");
        }
        String done = "Changed the settings of " + call.keys().inWords(key) + ".";
        String words = steps.stream().map(Step::words).collect(Collectors.joining("; "));
        KeyChange all = new KeyChange.All(
                steps.stream().flatMap(it -> it.changes().stream()).toList());
        return new Plan<>(
                token -> "For " + KeyWording.of(key.selectedVersion()) + " in " + token + ": " + words,
                key.selected(),
                () -> {
                    Key after = call.keys().limits().send(KeyTarget.of(key), all);
                    return KeyRecords.changed(
                            after, done, request.limits() == null ? List.of() : KeyRecords.otherActiveVersions(after));
                });
    }

    private static Step tags(TagChange request) {
        boolean isReplaced = KeyCall.isSet(request.replace());
        Map<String, String> set = TagNotation.parse(Objects.requireNonNullElse(request.set(), ""));
        List<String> removed = TagNotation.names(Objects.requireNonNullElse(request.remove(), ""));
        if (set.isEmpty() && removed.isEmpty() && !isReplaced) {
            throw Refusal.malformed("Say what to set or to remove.");
        }
        if (removed.stream().anyMatch(set::containsKey)) {
            throw Refusal.malformed("A tag cannot be both set and removed.");
        }
        List<KeyEdit> edits = List.of(new KeyEdit.SetTags(set, isReplaced), new KeyEdit.RemoveTags(removed));
        String words = isReplaced
                ? "to " + inWords(set)
                : Stream.of(
                                set.isEmpty() ? "" : "by setting " + quoted(TagNotation.text(set)),
                                removed.isEmpty() ? "" : "by removing " + quoted(TagNotation.text(removed)))
                        .filter(it -> !it.isEmpty())
                        .collect(Collectors.joining(" and "));
        return new Step(words, List.of(new KeyChange.Edit(edits, false)));
    }

    private static String inWords(Map<String, String> tags) {
        return tags.isEmpty() ? "no tags" : "the tags " + quoted(TagNotation.text(tags));
    }

    /** The notation has escaped its backslashes already. */
    private static String quoted(String notation) {
        return '"' + notation.replace("\"", "\\\"") + '"';
    }

    private static Step limits(KeyCall<?> call, Key key, KeyLimits wanted) {
        TokenObject part = KeyLimitResource.selectedPart(key);
        LimitStatus status = call.keys().limits().status(part);
        KeyLimits present = status.limits().withoutOneTimeKeys();
        List<LimitChange> changes = LimitNotation.changes(present, wanted);
        changes.forEach(it -> KeyLimitChanges.check(part, status, it));
        return new Step(
                "change its usage limits from " + KeyLimitResource.words(present) + " to "
                        + KeyLimitResource.words(wanted),
                changes.stream().<KeyChange>map(KeyChange.SetLimits::new).toList());
    }

    private static Optional<Step> rotation(KeyCall<KeySettings> call, Key key) {
        boolean removes = KeyCall.isSet(call.request().noRotation());
        Rotations.Schedule schedule = call.request().rotation();
        if (schedule == null) {
            return Optional.of(ofCurrentVersion("remove its rotation schedule", new KeyChange.RemoveSchedule()))
                    .filter(_ -> removes);
        }
        if (removes) {
            throw Refusal.malformed("A rotation schedule cannot be both set and removed.");
        }
        KeyChange.SetSchedule change = RotationResource.schedule(call, key, schedule);
        return Optional.of(ofCurrentVersion(RotationResource.inWords(change), change));
    }

    private static Step ofCurrentVersion(String words, KeyChange change) {
        return new Step(words, List.of(new KeyChange.OfVersions(List.of(KeyChange.OfVersions.CURRENT), change)));
    }
}
