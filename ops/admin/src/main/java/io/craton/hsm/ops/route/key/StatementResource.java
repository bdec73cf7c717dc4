package io.craton.hsm.ops.route.key;

import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.attest.KeyStatements;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Statements;
import io.craton.hsm.ops.route.Route;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Signs statements about the keys of a token. */
final class StatementResource {
    /** The statistics and the audit record take their times from the same clock, during one request. */
    private static final Duration CREATION_WINDOW = Duration.ofMinutes(1);

    /** A node that does not answer must not hold up the statement. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(2);

    private final KeyRoutes routes;

    StatementResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.ATTEST, call -> sign(call, StatementFormat.KEY_ATTESTATION)),
                routes.direct(KeyApi.USAGE_STATEMENT, call -> sign(call, StatementFormat.KEY_USAGE)));
    }

    private static Statements.Signed sign(KeyCall<Statements.Request> call, String type) {
        AttestationService.Statement statement = statements(call)
                .of(call.key(), type, Optional.ofNullable(call.request().nonce()));
        return new Statements.Signed(statement.pem(), statement.sha256());
    }

    static KeyStatements statements(KeyCall<?> call) {
        return new KeyStatements(
                call.keys(),
                AttestationKeyResource.service(call.node()),
                (key, time) -> generationRecord(
                        call.node().local().audit().cluster(), call.keys().slot(), key, time));
    }

    private static Optional<KeyStatements.AuditReference> generationRecord(
            ClusterLogs logs, SlotId slot, TokenObject key, Instant time) {
        Search search = new Search(
                time.minus(CREATION_WINDOW),
                time.plus(CREATION_WINDOW),
                null,
                key.is(ObjectClass.PRIVATE_KEY) ? "GenerateKeyPair" : "GenerateKey",
                AuditEntry.SUCCESS,
                slot.value(),
                KeyWording.handle(key.handle()),
                Search.Names.ANY);
        List<CompletableFuture<List<String>>> answers = logs.nodes().stream()
                .map(node -> logs.ask(node, new LogQuestion.Records(search, Long.MAX_VALUE, 1))
                        .thenApply(LogQuestion.Found::lines)
                        .orTimeout(SEARCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> List.of()))
                .toList();
        return answers.stream()
                .flatMap(answer -> answer.join().stream())
                .flatMap(line -> AuditRecord.parse(line.getBytes(StandardCharsets.UTF_8)).stream())
                .min(Comparator.comparing(AuditRecord::time))
                .map(record -> new KeyStatements.AuditReference(record.node(), record.sequence(), record.line()));
    }
}
