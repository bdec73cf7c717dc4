package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.UsefulLimit;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.TagNotation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.GenerateRequest;
import io.craton.hsm.ops.api.key.Generated;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates and destroys keys. */
final class KeyResource {
    /** Leaves time to notice a mistake; to destroy a key sooner, destroy it at once. */
    private static final Duration MIN_DELAY = Duration.ofHours(1);

    private static final Duration MAX_DELAY = Duration.ofDays(3_660);

    /** The versions that an answer names. */
    private static final int MAX_NAMED = 5;

    private final KeyRoutes routes;

    KeyResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.planned(KeyApi.GENERATE, KeyResource::generate).assessedBy(KeyResource::impact),
                routes.planned(KeyApi.DESTROY, KeyResource::destroy),
                routes.planned(KeyApi.SCHEDULE_DELETION, KeyResource::scheduleDeletion),
                routes.planned(KeyApi.CANCEL_DELETION, KeyResource::cancelDeletion));
    }

    /** A schedule later ends the versions that it replaces. */
    private static Impact impact(ApiCall<GenerateRequest> call) {
        return Impact.of(
                call.request().rotation() == null ? AdminOperation.KEY_GENERATE : AdminOperation.KEY_ROTATION_SET,
                SlotSet.of(Parameters.slot(call)));
    }

    private static Plan<Generated> generate(KeyCall<GenerateRequest> call) {
        GenerateRequest request = call.request();
        KeySpec spec = spec(request);
        boolean isExtractable = KeyCall.isSet(request.extractable());
        KeyLimits limits = LimitNotation.parse(Objects.requireNonNullElse(request.limits(), ""));
        Optional<KeyChange.SetSchedule> schedule =
                Optional.ofNullable(request.rotation()).map(it -> RotationResource.schedule(it, Overlap.DEFAULT));
        KeyProperties properties = properties(request)
                .followedBy(Stream.concat(limiting(request.label(), limits), schedule.stream())
                        .toList())
                .withExposure(isExtractable ? KeyProperties.Exposure.WRAPPED : KeyProperties.Exposure.NONE);
        requireNotExpired(request.validUntil(), call.keys().time().today());
        String key = "the " + (spec.type().isStateful() ? "stateful " : "") + spec + " key "
                + Wording.quote(request.label());
        return new Plan<>(
                token -> "Generate " + key + " in " + token + (isExtractable ? " as an extractable key" : "")
                        + (limits.isEmpty() ? "" : "; limit it to " + limits.text())
                        + schedule.map(it -> "; " + RotationResource.inWords(it))
                                .orElse(""),
                "",
                () -> {
                    String token = Wording.quote(call.keys().tokenLabel());
                    Key made = generate(
                            call.keys(), request.label(), spec, properties.separated(spec.type(), request.bound()));
                    return generated(
                            made.selectedVersion(),
                            "Generated " + key + " in token " + token + ", with ID "
                                    + made.selectedVersion().id().toHex() + ".");
                });
    }

    static Generated generated(Key.Version made, String words) {
        return new Generated(
                KeyWording.handle(made.handle()),
                made.first(ObjectClass.PUBLIC_KEY)
                        .map(it -> KeyWording.handle(it.handle()))
                        .orElse(null),
                made.id().toHex(),
                words);
    }

    /** The token chooses the default usages, so only it can tell whether a limit counts anything. */
    private static Stream<KeyChange> limiting(String name, KeyLimits limits) {
        return LimitNotation.changes(KeyLimits.NONE, limits).stream()
                .map(it -> new KeyChange.OfOther(
                        KeyTarget.of(KeySelector.name(name), new UsefulLimit(it.operation())),
                        new KeyChange.SetLimits(it)));
    }

    /** A name can be taken although no key is listed under it. */
    private static Key generate(KeyService keys, String name, KeySpec spec, KeyProperties properties) {
        try {
            return keys.generate(name, spec, properties);
        } catch (Refusal refusal) {
            if (refusal.reason().orElse(null) instanceof UsefulLimit.Useless limit) {
                throw new Refusal(ProblemKind.REFUSED, limit.text() + " No key was generated.");
            }
            if (!refusal.is(KeyRefusal.NAME_TAKEN)) {
                throw refusal;
            }
            throw renamedFrom(keys, name)
                    .map(it -> new Refusal(
                                    ProblemKind.NAME_TAKEN,
                                    KeyWording.capitalized(keys.inWords(it)) + " keeps the name " + Wording.quote(name)
                                            + " as its AWS key ID.")
                            .because(KeyRefusal.NAME_TAKEN))
                    .orElse(refusal);
        }
    }

    private static Optional<Key> renamedFrom(KeyService keys, String name) {
        try {
            return keys.lookUp(new KeySelector.WithPermanentName(name))
                    .filter(it -> it.permanentName().equals(Optional.of(name))
                            && !it.name().equals(name));
        } catch (Refusal _) {
            return Optional.empty();
        }
    }

    /** The dates of a key can never be extended. */
    private static void requireNotExpired(@Nullable String validUntil, LocalDate today) {
        if (validUntil != null && LocalDate.parse(validUntil).isBefore(today)) {
            throw Refusal.malformed(
                    "The last day of use, " + validUntil + ", is in the past. Today is " + today + " in UTC.");
        }
    }

    /** A size that does not apply is refused, because the caller would get a weaker or another key than expected. */
    private static KeySpec spec(GenerateRequest request) {
        KeySpec named = KeySpec.named(request.type());
        Map<KeySpec.Option, String> given = new EnumMap<>(KeySpec.Option.class);
        Optional.ofNullable(request.bits()).ifPresent(it -> given.put(KeySpec.Option.BITS, it.toString()));
        Optional.ofNullable(request.curve()).ifPresent(it -> given.put(KeySpec.Option.CURVE, it));
        Optional.ofNullable(request.parameters()).ifPresent(it -> given.put(KeySpec.Option.PARAMETERS, it));
        KeySpec.Family family = named.family();
        String size = family.name().equalsIgnoreCase(request.type()) ? given.remove(family.option()) : null;
        if (!given.isEmpty()) {
            boolean needsCurve = family.option() == KeySpec.Option.CURVE && !given.containsKey(KeySpec.Option.CURVE);
            Refusal refusal = Refusal.malformed("The type " + request.type() + " takes no "
                    + KeyWording.word(given.keySet().iterator().next()) + "."
                    + (needsCurve ? " Its curve sets the size." : ""));
            throw needsCurve ? refusal.because(Problem.Cause.SIZE_SET_BY_CURVE) : refusal;
        }
        return size == null ? named : family.spec(size);
    }

    /** The properties that generated and imported keys have in common. */
    static KeyProperties properties(@Nullable String id, @Nullable String usage) {
        KeyProperties properties = KeyProperties.DEFAULT.withPurposes(KeyPurpose.parse(usage));
        return id == null || id.isEmpty() ? properties : properties.withId(id(id));
    }

    static Octets id(String hex) {
        try {
            return Octets.ofHex(hex);
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("The ID must be hexadecimal.");
        }
    }

    private static KeyProperties properties(GenerateRequest request) {
        return properties(request.id(), request.usage())
                .withDates(request.validFrom(), request.validUntil())
                .withTags(TagNotation.parse(Objects.requireNonNullElse(request.tags(), "")));
    }

    private static Plan<Deletion.Destroyed> destroy(KeyCall<Deletion.Destroy> call) {
        Key key = call.key();
        boolean isAll = KeyCall.isSet(call.request().allVersions());
        List<ObjectHandle> parts = isAll ? key.handles() : key.selectedVersion().handles();
        String versions = isAll ? " with " + Wording.count(key.versions().size(), "version") : "";
        String objects = isAll
                ? KeyWording.of(key.current()) + versions
                : KeyRecords.partsInWords(key.selectedVersion().parts().stream()
                        .map(TokenObject::of)
                        .toList());
        String name = call.keys().inWords(key);
        String undoing = DeletedKeyResource.undoing(call.keys());
        String early = key.deletion().isPresent() ? ", before its waiting period ends" : "";
        return new Plan<>(token -> "Destroy " + objects + " in " + token + early, parts, () -> {
            List<ObjectHandle> destroyed = call.keys().destroy(key, isAll);
            List<Warning> warnings = isAll ? List.of() : remaining(key);
            return new Deletion.Destroyed(
                    destroyed.stream().map(KeyWording::handle).toList(),
                    warnings,
                    "Destroyed " + name + versions + copies(destroyed, parts) + ". " + undoing
                            + Warning.text(warnings));
        });
    }

    private static String copies(List<ObjectHandle> destroyed, List<ObjectHandle> parts) {
        long others = destroyed.stream()
                .filter(Predicate.not(Set.copyOf(parts)::contains))
                .count();
        return others == 0 ? "" : ", and its copies and aliases (" + Wording.count((int) others, "object") + ")";
    }

    /** The versions other than the selected one, newest first. */
    private static List<Warning> remaining(Key key) {
        int destroyed = key.selectedVersion().number();
        List<String> others = key.versions().reversed().stream()
                .filter(it -> it.number() != destroyed)
                .map(it -> KeyWording.of(it) + " (" + it.state().word() + ")")
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of(new Warning(
                        Warning.Code.OTHER_VERSIONS_REMAIN,
                        "This was only version " + destroyed + ". The token still has "
                                + Wording.count(others.size(), "other version")
                                + (others.size() > MAX_NAMED ? ", including " : ": ")
                                + KeyWording.list(
                                        others.stream().limit(MAX_NAMED).toList())
                                + "."));
    }

    private static Plan<KeyChanged> scheduleDeletion(KeyCall<Deletion.Schedule> call) {
        Duration delay = Periods.parse("waiting period", call.request().after(), MIN_DELAY, MAX_DELAY);
        Key key = call.key();
        String name = KeyWording.capitalized(call.keys().inWords(key));
        return Plan.of(
                key,
                "Destroy, after " + PeriodText.of(delay.toMillis()) + ", all versions of "
                        + KeyWording.of(key.selectedVersion()),
                () -> {
                    Key after = call.keys().scheduleDeletion(key, delay);
                    return KeyRecords.changed(
                            after,
                            name + " will be destroyed with all its versions"
                                    + after.deletion()
                                            .map(it -> " at " + Periods.time(it.dueMillis()))
                                            .orElse("")
                                    + (after.state() == KeyState.DISABLED
                                                    || !after.main().isKey()
                                            ? "."
                                            : ". Until then it only decrypts and verifies."));
                });
    }

    private static Plan<KeyChanged> cancelDeletion(KeyCall<Empty> call) {
        Key key = call.key();
        String name = KeyWording.capitalized(call.keys().inWords(key));
        return Plan.of(
                key,
                "Cancel the deletion of " + KeyWording.of(key.selectedVersion()),
                () -> KeyRecords.changed(
                        call.keys().cancelDeletion(key),
                        name
                                + (key.deletion().isPresent()
                                        ? " will not be destroyed: its deletion is cancelled."
                                        : " was not scheduled for deletion.")));
    }
}
