package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.object.ObjectText;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Migration;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Imports the objects of another token with all their attributes. A migration first announces its batches, so that one
 * approval covers all of them and no others.
 */
public final class MigrationResource {
    private static final int DIGEST_BYTES = 32;

    /**
     * @param source describes the other token, for approvers and the audit log
     * @param objects the number of objects in all batches
     * @param batches the SHA-256 digests of their {@code objects} fields, concatenated, in Base64
     */
    record MigrationStart(String source, Integer objects, Pin batches) implements Route.OnRecord {}

    /**
     * @param objects at most 64, in the format of docs/operate/migrating.md
     * @param dryRun validates the objects and creates none; needs no announcement
     */
    record MigrationBatch(Pin objects, @Nullable Boolean dryRun) implements Route.OnRecord {}

    /** @param objects in the order of the request */
    record MigratedBatch(List<MigratedObject> objects) {}

    /**
     * @param result imported, present, importable (in a dry run) or refused
     * @param note why the object was refused, or a warning
     * @param check in hexadecimal: the SHA-256 digest of its public key, or the check value of a secret key
     */
    record MigratedObject(String result, @Nullable String object, String note, String check) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public MigrationResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.MIGRATION_START,
                                MigrationStart.class,
                                Route.Done.class,
                                call -> TokenAccess.of(node, sessions, call, access -> start(access, call.request())))
                        .describedBy(call -> TokenWords.describe(
                                node,
                                sessions,
                                call,
                                token -> "Import up to "
                                        + ChangeSummary.count(call.request().objects(), "object")
                                        + " into " + token.name() + "; according to the requester, they come from "
                                        + ChangeSummary.quote(Printable.shortened(
                                                call.request().source())))),
                new Route<>(
                        AdminOperation.MIGRATION_BATCH,
                        MigrationBatch.class,
                        MigratedBatch.class,
                        call -> TokenAccess.of(node, sessions, call, access -> batch(access, call.request()))));
    }

    private static RouteResult<Route.Done> start(TokenAccess access, MigrationStart request) {
        byte[] digests = request.batches().base64().orElse(new byte[0]);
        if (digests.length == 0 || digests.length % DIGEST_BYTES != 0 || request.objects() < 1) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "A migration needs objects, and the digest of each batch.");
        }
        List<Octets> batches = IntStream.range(0, digests.length / DIGEST_BYTES)
                .mapToObj(i -> Octets.copyOf(digests, i * DIGEST_BYTES, DIGEST_BYTES))
                .toList();
        access.session().begin(new Migration(batches, request.objects()));
        return RouteResult.of(Route.Done.DONE);
    }

    private static RouteResult<MigratedBatch> batch(TokenAccess access, MigrationBatch request) {
        byte[] text = request.objects().utf8();
        List<byte[]> objects = ObjectText.split(text);
        try {
            if (objects.size() > ObjectText.MAX_OBJECTS) {
                return RouteResult.refused(
                        ProblemKind.TOO_LARGE, "A batch may have at most " + ObjectText.MAX_OBJECTS + " objects.");
            }
            boolean isDryRun = Boolean.TRUE.equals(request.dryRun());
            Migration migration =
                    isDryRun ? new Migration(List.of(), 0) : access.session().migration();
            if (!isDryRun && !migration.admit(Octets.wrap(Sha256.newDigest().digest(text)), objects.size())) {
                return RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "This batch was not announced in this token session, or was sent before.");
            }
            try (BatchImport batch = new BatchImport(access, migration)) {
                return batch.run(objects, isDryRun).then(results -> RouteResult.of(new MigratedBatch(results)));
            }
        } finally {
            Arrays.fill(text, (byte) 0);
            objects.forEach(object -> Arrays.fill(object, (byte) 0));
        }
    }
}
