package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.object.ObjectText;
import io.craton.hsm.keys.exchange.BatchImport;
import io.craton.hsm.keys.exchange.Migration;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Migrations;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.token.TokenWording;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Imports the objects of another token with all their attributes. A migration first announces its batches, so that one
 * approval covers all of them and no others.
 */
final class MigrationResource {
    private static final int DIGEST_BYTES = 32;

    private final KeyRoutes routes;
    private final AnnouncedMigrations announced = new AnnouncedMigrations();

    MigrationResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.planned(KeyApi.START_MIGRATION, this::start), routes.direct(KeyApi.MIGRATE_BATCH, this::batch));
    }

    private KeyRoutes.Plan<Empty> start(KeyCall<Migrations.Start> call) {
        Migrations.Start request = call.request();
        byte[] digests = request.batches().base64().orElse(new byte[0]);
        if (digests.length == 0 || digests.length % DIGEST_BYTES != 0 || request.objects() < 1) {
            throw Refusal.malformed("A migration needs objects, and the digest of each batch.");
        }
        List<Octets> batches = IntStream.range(0, digests.length / DIGEST_BYTES)
                .mapToObj(i -> Octets.copyOf(digests, i * DIGEST_BYTES, DIGEST_BYTES))
                .toList();
        return new KeyRoutes.Plan<>(
                token -> "Import up to " + Wording.count(request.objects(), "object") + " into " + token
                        + "; according to the requester, they come from "
                        + Wording.quote(Printable.shortened(request.source())),
                "",
                () -> {
                    announced.begin(name(call), new Migration(batches, request.objects()), System.nanoTime());
                    return new Empty();
                });
    }

    private Migrations.Results batch(KeyCall<Migrations.Batch> call) {
        boolean isDryRun = KeyCall.isSet(call.request().dryRun());
        Migration migration = (isDryRun ? Optional.<Migration>empty() : announced.use(name(call), System.nanoTime()))
                .orElseGet(() -> new Migration(List.of(), 0));
        byte[] text = call.request().objects().utf8();
        List<byte[]> objects = ObjectText.split(text);
        try (BatchImport batch = new BatchImport(call.keys(), migration)) {
            if (objects.size() > ObjectText.MAX_OBJECTS) {
                throw new Refusal(
                        ProblemKind.TOO_LARGE, "A batch may have at most " + ObjectText.MAX_OBJECTS + " objects.");
            }
            if (!isDryRun && !migration.admit(Octets.wrap(Sha256.newDigest().digest(text)), objects.size())) {
                throw Refusal.conflict("This batch was not announced on this node, or was sent before.");
            }
            return new Migrations.Results(batch.run(objects, isDryRun).stream()
                    .map(it -> new Migrations.MigratedObject(
                            KeyWording.word(it.status()),
                            it.object().map(KeyWording::handle).orElse(null),
                            it.note(),
                            it.check()))
                    .toList());
        } finally {
            Arrays.fill(text, (byte) 0);
            objects.forEach(object -> Arrays.fill(object, (byte) 0));
        }
    }

    private static AnnouncedMigrations.Name name(KeyCall<?> call) {
        TokenWording token = TokenWording.of(call.node(), call.api());
        return new AnnouncedMigrations.Name(call.api().caller().id(), token.slot(), token.serial());
    }
}
