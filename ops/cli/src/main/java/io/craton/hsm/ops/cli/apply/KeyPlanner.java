package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.TagNotation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import io.craton.hsm.ops.api.key.GenerateRequest;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.KeySettings;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.api.key.TagChange;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plans the one change of a key. It never destroys, replaces or reactivates the key. */
final class KeyPlanner {
    private final AdminClient client;
    private final Tokens tokens;
    private final String token;
    private final String name;
    private final Plan.Subject subject;

    /** The lines of the plan. All of them are one request. */
    private final List<Plan.Line> lines = new ArrayList<>();

    KeyPlanner(AdminClient client, Tokens tokens, Plan plan, String token, String name) {
        this.client = client;
        this.tokens = tokens;
        this.token = token;
        this.name = name;
        this.subject = plan.subject(Section.keys, "key " + Wording.quote(name) + " in " + Tokens.name(token));
    }

    /** @param warnings gets a sentence if the key matches but cannot be used */
    void plan(DesiredState.Key wanted, Consumer<String> warnings) throws CliException {
        KeyDetails details = tokens.find(token).isEmpty() ? null : find();
        if (details != null && !isExpected(details, wanted)) {
            return;
        }
        KeyEntry present = details == null ? null : details.key();
        if (present == null) {
            planMissing(wanted);
        } else if (matchesFixedProperties(present, wanted)) {
            String state = present.deletionAt() != null
                    ? "scheduled for deletion"
                    : present.availability().inWords();
            if (present.deletionAt() != null || !present.availability().matches(Availability.Level.ENABLED.word())) {
                warnings.accept(
                        "Warning: key " + Wording.quote(name) + " in " + Tokens.name(token) + " is " + state + ".");
            }
            planSettings(present, wanted);
        }
    }

    private void planSettings(KeyEntry present, DesiredState.Key wanted) throws CliException {
        TagChange tags = tags(present.tags(), wanted.tags());
        String limits =
                wanted.limits() == null ? null : limits(read(KeyApi.SHOW_LIMITS).limits(), wanted.limits());
        Rotations.Schedule schedule = null;
        boolean stopsRotating = false;
        if (wanted.rotation() instanceof DesiredState.Rotation rotation) {
            VersionList.ScheduleEntry now = read(KeyApi.VERSIONS).schedule();
            schedule = rotation(now, rotation);
            if (now != null && rotation.every().seconds() == 0) {
                lines.add(new Plan.Line(Plan.Action.remove, "stop rotating every " + now.every()));
                stopsRotating = true;
            }
        }
        KeySettings settings = new KeySettings(tags, limits, schedule, stopsRotating ? true : null);
        if (!lines.isEmpty()) {
            subject.add(lines, () -> call(KeyApi.SET, settings));
        }
    }

    /**
     * For an operator who may not read keys: compares what every role sees in the inventory, and notes the rest.
     *
     * @param inventory all keys of the token
     */
    void planReadOnly(DesiredState.Key wanted, List<InventoryKey> inventory) {
        List<InventoryKey> named =
                inventory.stream().filter(it -> it.label().equals(name)).toList();
        if (inventory.stream().anyMatch(InventoryKey::locked) && named.stream().noneMatch(it -> hasSecret(it.kind()))) {
            subject.notCompared("whether it exists, because its token is attended");
        } else if (named.isEmpty()) {
            planMissing(wanted);
        } else if (named.size() > 1) {
            subject.notCompared("everything, because several keys have this name");
        } else {
            InventoryKey key = named.getFirst();
            if (isSame(fixedProperties(key.kind(), key.algorithm(), key.extractable(), key.usages(), wanted))) {
                subject.notCompared("owner, origin"
                        + (wanted.bound() == null ? "" : ", bound")
                        + (wanted.tags() == null ? "" : ", tags")
                        + (wanted.limits() == null ? "" : ", limits")
                        + (wanted.rotation() == null ? "" : ", rotation"));
            }
        }
    }

    private void planMissing(DesiredState.Key wanted) {
        if (!wanted.expectedOrigin().equals(Key.GENERATED)) {
            subject.conflict("it does not exist, and only a key without an origin in the file is generated");
            return;
        }
        generate(wanted);
    }

    /** The creator of a key may know its value, so it is adopted only if the file says where it comes from. */
    private boolean isExpected(KeyDetails present, DesiredState.Key wanted) {
        if (present.owner() != null) {
            subject.conflict("it belongs to the owner " + Wording.quote(present.owner())
                    + "; rename that key, or choose another name in the file");
            return false;
        }
        if (!List.of(Key.GENERATED, wanted.expectedOrigin()).contains(present.origin())) {
            subject.conflict("its origin is " + Wording.quote(present.origin())
                    + "; if it is the key that you mean, state that origin in the file, and otherwise rename it");
            return false;
        }
        return true;
    }

    private @Nullable KeyDetails find() throws CliException {
        try {
            return read(KeyApi.SHOW);
        } catch (CliException e) {
            if (e.isMissingKey()) {
                return null;
            }
            throw e.hasKind("ambiguous-name")
                    ? e.withMessage("several keys in " + Tokens.name(token) + " have the name " + Wording.quote(name)
                            + "; see 'craton-admin key list'")
                    : e;
        }
    }

    private void generate(DesiredState.Key wanted) {
        Differences settings = new Differences();
        String usage = settings.of("usage", null, wanted.usageText());
        String tags = settings.of(
                "tags",
                null,
                DesiredState.orEmpty(wanted.tags()).isEmpty()
                        ? null
                        : TagNotation.text(DesiredState.orEmpty(wanted.tags())));
        lines.add(new Plan.Line(
                Plan.Action.add, settings.after(generation(wanted.type(), wanted.bound(), wanted.extractable()))));
        String limits = limits(List.of(), DesiredState.orEmpty(wanted.limits()));
        Rotations.Schedule schedule = wanted.rotation() == null ? null : rotation(null, wanted.rotation());
        var request = new GenerateRequest(
                wanted.type(),
                name,
                null,
                null,
                null,
                usage,
                null,
                wanted.extractable(),
                null,
                null,
                tags,
                wanted.bound(),
                limits,
                schedule);
        subject.add(lines, () -> client.call(KeyApi.GENERATE, request, tokens.target(token)))
                .after(tokens.creation(token));
    }

    /** For example {@code generate RSA 2048 (bound, not extractable)}. */
    static String generation(String type, @Nullable Boolean bound, @Nullable Boolean extractable) {
        StringJoiner flags = new StringJoiner(", ", " (", ")").setEmptyValue("");
        Optional.ofNullable(bound).ifPresent(it -> flags.add(it ? "bound" : "not bound"));
        Optional.ofNullable(extractable).ifPresent(it -> flags.add(it ? "extractable" : "not extractable"));
        return "generate " + KeySpec.named(type) + flags;
    }

    /** @param kind as {@link KeyEntry} has it */
    static boolean hasSecret(String kind) {
        return List.of("key-pair", "private-key", "secret-key").contains(kind);
    }

    private boolean matchesFixedProperties(KeyEntry present, DesiredState.Key wanted) throws CliException {
        Differences fixed =
                fixedProperties(present.kind(), present.algorithm(), present.extractable(), present.usages(), wanted);
        fixed.of("name", present.name(), name);
        if (wanted.bound() != null) {
            fixed.of("bound", !read(KeyApi.SHOW).mechanisms().isEmpty(), wanted.bound());
        }
        return isSame(fixed);
    }

    private static Differences fixedProperties(
            String kind, String algorithm, @Nullable String extractable, List<String> usages, DesiredState.Key wanted) {
        Differences fixed = new Differences();
        fixed.of(
                "type",
                hasSecret(kind) ? algorithm : kind,
                KeySpec.named(wanted.type()).toString());
        fixed.of("extractable", extractable != null, wanted.extractable());
        if (wanted.usage() != null) {
            fixed.of(
                    "usage",
                    KeyPurpose.words(KeyPurpose.ofUsages(usages)),
                    KeyPurpose.words(KeyPurpose.parse(wanted.usageText())));
        }
        return fixed;
    }

    private boolean isSame(Differences fixed) {
        if (fixed.exist()) {
            subject.conflict(fixed + " needs a new key; give it another name in the file");
        }
        return !fixed.exist();
    }

    /** Null if they stay as they are. */
    private @Nullable TagChange tags(Map<String, String> all, @Nullable Map<String, String> wanted) {
        Map<String, String> present = new TreeMap<>(all);
        if (wanted == null || wanted.equals(present)) {
            return null;
        }
        Differences tags = new Differences();
        String set = tags.of("tags", TagNotation.text(present), TagNotation.text(wanted));
        present.keySet().removeAll(wanted.keySet());
        lines.add(new Plan.Line(Plan.Action.change, tags.toString()));
        return new TagChange(set, TagNotation.text(present.keySet()), null);
    }

    /** All limits as one text, or null if they stay as they are. */
    private @Nullable String limits(List<KeyLimitView.LimitEntry> present, Map<String, DesiredState.Limit> wanted) {
        int before = lines.size();
        StringJoiner text = new StringJoiner(",");
        wanted.forEach((operation, limit) -> {
            Differences limits = new Differences();
            limits.of("total", max(present, operation, KeyLimitView.TOTAL), limit.total());
            limits.of("per-day", max(present, operation, KeyLimitView.DAILY), limit.perDay());
            if (limits.exist()) {
                lines.add(new Plan.Line(Plan.Action.change, limits.after("limit " + operation)));
            }
            Optional.ofNullable(limit.total()).ifPresent(it -> text.add(operation + "=" + it));
            Optional.ofNullable(limit.perDay()).ifPresent(it -> text.add(operation + "=" + it + "/day"));
        });
        for (KeyLimitView.LimitEntry entry : present) {
            DesiredState.Limit limit = wanted.get(entry.operation());
            boolean isTotal = entry.period().equals(KeyLimitView.TOTAL);
            if (limit == null || (isTotal ? limit.total() : limit.perDay()) == null) {
                lines.add(new Plan.Line(
                        Plan.Action.remove,
                        "remove the " + (isTotal ? "total" : "daily") + " limit of " + entry.max() + " for "
                                + entry.operation()));
            }
        }
        return lines.size() == before ? null : text.toString();
    }

    private static @Nullable Long max(List<KeyLimitView.LimitEntry> limits, String operation, String period) {
        return limits.stream()
                .filter(it -> it.operation().equals(operation) && it.period().equals(period))
                .map(KeyLimitView.LimitEntry::max)
                .findFirst()
                .orElse(null);
    }

    /** Null if no schedule is to be set. */
    private Rotations.@Nullable Schedule rotation(
            VersionList.@Nullable ScheduleEntry present, DesiredState.Rotation wanted) {
        Differences schedule = new Differences();
        schedule.of("every", present == null ? null : DesiredState.Period.of(present.every()), wanted.every());
        schedule.of("overlap", present == null ? null : DesiredState.Period.of(present.overlap()), wanted.overlap());
        schedule.of("stage", present == null ? null : present.staged(), wanted.stage());
        if (wanted.every().seconds() == 0 || !schedule.exist()) {
            return null;
        }
        lines.add(new Plan.Line(
                present == null ? Plan.Action.add : Plan.Action.change,
                "rotation: " + schedule + "; the next is in " + wanted.every()));
        boolean isStaged = Objects.requireNonNullElse(wanted.stage(), present != null && present.staged());
        return new Rotations.Schedule(
                wanted.every().toString(), Objects.toString(wanted.overlap(), null), null, isStaged);
    }

    private <R extends Record> R read(Endpoint<Empty, R> endpoint) throws CliException {
        return AdminClient.whileLimited(() -> call(endpoint, new Empty()));
    }

    private <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request) throws CliException {
        return client.call(
                        endpoint,
                        request,
                        tokens.target(token),
                        KeySelector.name(name).text())
                .value();
    }
}
