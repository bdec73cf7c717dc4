package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.KeyWords;
import io.craton.hsm.keys.exchange.ImportOptions;
import io.craton.hsm.keys.exchange.KeyFileExport;
import io.craton.hsm.keys.exchange.KeyFileImport;
import io.craton.hsm.keys.exchange.KeyFileReading;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFileFormat;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Route;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imports keys and certificates from files, and exports them. */
final class KeyFileResource {
    /** Each file can keep a processor busy for seconds. */
    private static final int MAX_READERS = 2;

    private final KeyRoutes routes;
    private final Semaphore readers = new Semaphore(MAX_READERS);

    KeyFileResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.IMPORT, call -> withPlan(call, (file, plan) -> run(call, file, plan)))
                        .describedBy(api -> {
                            KeyCall<KeyFiles.Import> call = routes.open(api);
                            return withPlan(call, (file, plan) -> summary(call, file, plan));
                        }),
                routes.direct(KeyApi.CHECK_IMPORT, call -> withPlan(call, (_, plan) -> preview(plan))),
                routes.planned(KeyApi.EXPORT, KeyFileResource::export));
    }

    /** Parses the file for {@code next}, and wipes all copies afterwards. Leaves the request as it is. */
    private <R> R withPlan(KeyCall<KeyFiles.Import> call, BiFunction<KeyFile, KeyFileImport, R> next) {
        KeyFiles.Import request = call.request();
        ImportOptions options = new ImportOptions(
                Optional.ofNullable(request.label()),
                KeyResource.properties(request.id(), request.usage())
                        .withExposure(
                                KeyCall.isSet(request.exportable())
                                        ? KeyProperties.Exposure.READABLE
                                        : KeyProperties.Exposure.NONE),
                Optional.ofNullable(request.key()).map(KeySelector::parse));
        if (!readers.tryAcquire()) {
            throw new Refusal(ProblemKind.TOO_MANY_REQUESTS, "This node is busy with other imports.");
        }
        try (KeyFile file = read(call.keys(), request)) {
            return next.apply(file, KeyFileImport.plan(call.keys(), options, file));
        } finally {
            readers.release();
        }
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
                        .map(keys -> "; this replaces the certificate of " + keys)
                        .orElse(""));
    }

    private static KeyFiles.Imported run(KeyCall<KeyFiles.Import> call, KeyFile file, KeyFileImport plan) {
        call.requireAsApproved(() -> summary(call, file, plan));
        KeyFileImport.Result result = plan.run();
        return new KeyFiles.Imported(
                result.created().stream().map(KeyWords::handle).toList(), entries(plan), result.words());
    }

    private static KeyFiles.Imported preview(KeyFileImport plan) {
        long count = plan.items().stream().filter(it -> !it.isPresent()).count();
        return new KeyFiles.Imported(
                List.of(),
                entries(plan),
                "The import would create " + Wording.count(count, "object")
                        + plan.renewed()
                                .map(keys -> " and replace the certificate of " + keys)
                                .orElse("")
                        + ". Nothing was changed.");
    }

    private static List<KeyFiles.ImportedEntry> entries(KeyFileImport plan) {
        return plan.items().stream()
                .map(it -> new KeyFiles.ImportedEntry(
                        KeyWords.word(it.objectClass()), it.algorithm(), it.label(), it.isPresent()))
                .toList();
    }

    private static KeyRoutes.Plan<KeyFiles.Exported> export(KeyCall<KeyFiles.Export> call) {
        KeyFiles.Export request = call.request();
        KeyFileFormat format = Stream.of(KeyFileFormat.values())
                .filter(it -> KeyWords.word(it).equals(request.format()))
                .findFirst()
                .orElseThrow(() -> Refusal.malformed("The format must be pem, pkcs8, pkcs12 or jks."));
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
