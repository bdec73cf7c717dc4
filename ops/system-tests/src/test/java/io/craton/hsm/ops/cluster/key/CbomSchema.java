package io.craton.hsm.ops.cluster.key;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The official schema of CycloneDX 1.6, from the project's jar. */
final class CbomSchema {
    private static final String BASE = "http://cyclonedx.org/schema/";

    private CbomSchema() {}

    static List<String> errors(String bom) {
        return SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_7, builder -> builder.schemas(CbomSchema::read))
                .getSchema(SchemaLocation.of(BASE + "bom-1.6.schema.json"))
                .validate(bom, InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }

    private static @Nullable String read(String address) {
        try (InputStream in =
                CbomSchema.class.getResourceAsStream("/" + address.substring(address.lastIndexOf('/') + 1))) {
            return in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
