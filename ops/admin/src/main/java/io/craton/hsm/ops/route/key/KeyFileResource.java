package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.ImportOptions;
import io.craton.hsm.keys.exchange.KeyFileExport;
import io.craton.hsm.keys.exchange.KeyFileImport;
import io.craton.hsm.keys.exchange.KeyFileReading;
import io.craton.hsm.keys.exchange.VersionImport;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Route;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imports keys, certificates and secrets from files, and exports them. */
final class KeyFileResource {
    /** Each file can keep a processor busy for seconds. */
    private static final int MAX_READERS = 2;

    /** Only a secret may be longer, because it is not parsed. */
    private static final int MAX_FILE_CHARS = 64 * 1024;

    private final KeyRoutes routes;
    private final Semaphore readers = new Semaphore(MAX_READERS);

    KeyFileResource(KeyRoutes routes) {
        this.routes = routes;
    }

    /** An import that has been checked but not made. */
    record Planned(
            Supplier<ChangeSummary> summary, Supplier<KeyFiles.Imported> preview, Supplier<KeyFiles.Imported> action) {}

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(
                                KeyApi.IMPORT,
                                call -> withPlan(call, plan -> {
                                    call.requireAsApproved(plan.summary());
                                    return plan.action().get();
                                }))
                        .describedBy(api -> withPlan(
                                routes.open(KeyApi.IMPORT, api),
                                plan -> plan.summary().get())),
                routes.direct(
                        KeyApi.CHECK_IMPORT,
                        call -> withPlan(call, plan -> plan.preview().get())),
                routes.planned(
                        KeyApi.EXPORT,
                        call -> call.request().format().equals(KeyFiles.Export.RAW)
                                ? SecretPlans.read(call)
                                : export(call)));
    }

    /** Parses the file for {@code next}, and wipes all copies afterwards. Leaves the request as it is. */
    private <R> R withPlan(KeyCall<KeyFiles.Import> call, Function<Planned, R> next) {
        KeyFiles.Import request = call.request();
        checkFields(request);
        if (KeyCall.isSet(request.secret())) {
            byte[] value = content(request);
            try {
                return next.apply(SecretPlans.store(routes.asUser(call), value));
            } finally {
                Arrays.fill(value, (byte) 0);
            }
        }
        if (Stream.of(request.pem(), request.file(), request.password(), request.keyPassword())
                .anyMatch(it -> it != null && it.length() > MAX_FILE_CHARS)) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "A key file can have at most " + MAX_FILE_CHARS + " characters in PEM or Base64.");
        }
        if (!readers.tryAcquire()) {
            throw new Refusal(ProblemKind.TOO_MANY_REQUESTS, "This node is busy with other imports.");
        }
        try (KeyFile file = read(call.keys(), request)) {
            return next.apply(
                    KeyCall.isSet(request.newVersion()) ? version(routes.asUser(call), file) : objects(call, file));
        } finally {
            readers.release();
        }
    }

    /** A field that would have no effect is refused, because the caller would get something else than expected. */
    private static void checkFields(KeyFiles.Import it) {
        boolean isVersion = KeyCall.isSet(it.newVersion());
        boolean isSecret = KeyCall.isSet(it.secret());
        boolean hasAttributes = anyGiven(it.id(), it.usage()) || KeyCall.isSet(it.exportable());
        if (isVersion && (it.key() == null || it.label() != null || hasAttributes)) {
            throw Refusal.malformed("A new version needs its key, and takes no label, ID, usage or exportability.");
        }
        if (isSecret
                && (hasAttributes
                        || anyGiven(it.password(), it.keyPassword(), it.alias(), isVersion ? null : it.key()))) {
            throw Refusal.malformed("A secret takes only a label and a file.");
        }
        if ((isSecret || isVersion) && KeyCall.isSet(it.force())) {
            throw Refusal.malformed("A secret or a new version replaces no certificate, so there is nothing to force.");
        }
        if ((isSecret || !isVersion) && anyGiven(it.overlap(), it.stage())) {
            throw Refusal.malformed("Only a new version of a key can have an overlap or be staged.");
        }
    }

    private static boolean anyGiven(@Nullable Object... fields) {
        return Stream.of(fields).anyMatch(Objects::nonNull);
    }

    private static Planned objects(KeyCall<KeyFiles.Import> call, KeyFile file) {
        KeyFiles.Import request = call.request();
        ImportOptions options = new ImportOptions(
                Optional.ofNullable(request.label()),
                KeyResource.properties(request.id(), request.usage())
                        .withExposure(
                                KeyCall.isSet(request.exportable())
                                        ? KeyProperties.Exposure.READABLE
                                        : KeyProperties.Exposure.NONE),
                Optional.ofNullable(request.key()).map(KeySelector::parse),
                KeyCall.isSet(request.force()));
        KeyFileImport plan = KeyFileImport.plan(call.keys(), options, file);
        return new Planned(() -> summary(call, file, plan), () -> preview(plan), () -> {
            KeyFileImport.Result result = plan.run();
            return new KeyFiles.Imported(
                    result.created().stream().map(KeyWording::handle).toList(), entries(plan.items()), result.words());
        });
    }

    private static Planned version(KeyCall<KeyFiles.Import> call, KeyFile file) {
        KeyFiles.Import request = call.request();
        Key key = call.keys().find(KeySelector.parse(Objects.requireNonNull(request.key())));
        VersionImport version = new VersionImport(call.keys(), key, file);
        KeyRoutes.Plan<Rotations.Result> rotation = RotationResource.rotation(
                call, key, new Rotations.Rotate(request.overlap(), request.stage()), version::run);
        List<KeyFiles.ImportedEntry> entries = entries(version.items());
        return new Planned(
                () -> call.summary(token -> rotation.words().apply(token) + "; import the new version from a file with "
                                + KeyFileReading.inWords(file))
                        .basedOn(rotation.basis()),
                () -> new KeyFiles.Imported(
                        List.of(),
                        entries,
                        "The import would add a version to " + call.keys().inWords(key) + ". Nothing was changed."),
                () -> {
                    Rotations.Result result = rotation.action().get();
                    return new KeyFiles.Imported(List.of(result.newest()), entries, result.warnings(), result.words());
                });
    }

    private static KeyFile read(KeyService keys, KeyFiles.Import request) {
        byte[] content = content(request);
        char[] password = characters(request.password());
        char[] keyPassword = request.keyPassword() == null ? password : characters(request.keyPassword());
        try {
            KeyFile.Access access = new KeyFile.Access(password, keyPassword, request.alias());
            return KeyFileReading.read(keys, content, access, request.password() != null);
        } finally {
            Arrays.fill(content, (byte) 0);
            Arrays.fill(password, '\0');
            Arrays.fill(keyPassword, '\0');
        }
    }

    private static char[] characters(@Nullable Pin password) {
        return password == null ? new char[0] : password.copy();
    }

    private static byte[] content(KeyFiles.Import request) {
        if (request.pem() != null && request.file() == null) {
            return request.pem().utf8();
        }
        return Optional.ofNullable(request.pem() == null ? request.file() : null)
                .flatMap(Pin::base64)
                .orElseThrow(() -> Refusal.malformed("Send either a PEM text, or a file in Base64."));
    }

    private static ChangeSummary summary(KeyCall<KeyFiles.Import> call, KeyFile file, KeyFileImport plan) {
        String label = call.request().label();
        return call.summary(token -> "Import " + KeyFileReading.inWords(file)
                + (label == null ? "" : " as " + Wording.quote(label)) + " into " + token
                + (KeyCall.isSet(call.request().exportable()) ? "; the keys stay exportable" : "")
                + plan.renewed()
                        .map(keys -> "; this replaces the certificate of " + keys
                                + (KeyCall.isSet(call.request().force()) ? " by force" : ""))
                        .orElse(""));
    }

    private static KeyFiles.Imported preview(KeyFileImport plan) {
        long count = plan.items().stream().filter(it -> !it.isPresent()).count();
        return new KeyFiles.Imported(
                List.of(),
                entries(plan.items()),
                "The import would create " + Wording.count(count, "object")
                        + plan.renewed()
                                .map(keys -> " and replace the certificate of " + keys)
                                .orElse("")
                        + "." + plan.remarks() + " Nothing was changed.");
    }

    private static List<KeyFiles.ImportedEntry> entries(List<KeyFileImport.Item> items) {
        return items.stream()
                .map(it -> new KeyFiles.ImportedEntry(
                        KeyWording.word(it.objectClass()), it.algorithm(), it.label(), it.isPresent()))
                .toList();
    }

    private static KeyRoutes.Plan<KeyFiles.Exported> export(KeyCall<KeyFiles.Export> call) {
        KeyFiles.Export request = call.request();
        KeyFileFormat format = Stream.of(KeyFileFormat.values())
                .filter(it -> KeyWording.word(it).equals(request.format()))
                .findFirst()
                .orElseThrow(
                        () -> Refusal.malformed("The format must be pem, pkcs8, pkcs12 or jks, or raw for a secret."));
        Key key = call.key();
        KeyFileExport export = new KeyFileExport(call.keys(), key, format, KeyCall.isSet(request.certificatesOnly()));
        export.checkPassword(Optional.ofNullable(request.password()).map(Pin::length));
        String label = Wording.quote(call.keys().tokenLabel());
        return new KeyRoutes.Plan<>(
                token -> "Export " + export.inWords() + " from " + token + " to a file"
                        + (export.hasKey() ? "; the HSM cannot control the copy" : ""),
                key.selected(),
                () -> {
                    char[] password = characters(request.password());
                    try {
                        return new KeyFiles.Exported(
                                Base64.getEncoder().encodeToString(export.write(password)),
                                "Exported " + export.inWords() + " from token " + label + ".");
                    } finally {
                        Arrays.fill(password, '\0');
                    }
                });
    }
}
