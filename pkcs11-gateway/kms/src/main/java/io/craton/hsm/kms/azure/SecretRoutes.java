package io.craton.hsm.kms.azure;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.VersionDetails;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes, reads and updates secrets. A value is stored as its bytes in UTF-8. */
final class SecretRoutes {
    /** The content type of a value that another interface has stored, and that is not text. */
    private static final String BINARY = "application/octet-stream;base64";

    record Write(
            @Nullable String value,
            @Nullable String contentType,
            ItemChange.@Nullable Chosen attributes,
            @Nullable Map<String, String> tags) {
        @Override
        public String toString() {
            return "a secret";
        }
    }

    record Update(
            @Nullable String contentType,
            ItemChange.@Nullable Chosen attributes,
            @Nullable Map<String, String> tags) {}

    private SecretRoutes() {}

    static Item set(AzureCall call) {
        Write request = call.body(Write.class);
        String value = AzureCall.require("value", request.value());
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
            throw Refusal.malformed("The field value must be valid Unicode.");
        }
        ItemChange change = new ItemChange(
                request.attributes(),
                Objects.requireNonNullElse(request.tags(), Map.of()),
                Set.of(),
                request.contentType());
        KeyChange besideNoCertificate =
                new KeyChange.RequireAbsent(call.as(ItemKind.CERTIFICATE).target(ItemCondition.Is.LIVE));
        List<KeyChange> then = Stream.concat(Stream.of(besideNoCertificate), change.enabling().stream())
                .toList();
        Octets bytes = Octets.wrap(value.getBytes(StandardCharsets.UTF_8));
        try {
            return Item.changed(
                            call,
                            call.keys().secrets().briefly().putDescribed(call.name(), bytes, change.edits(), then))
                    .withValue(value);
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.OTHER_EXISTS)
                    ? Refusal.conflict("The secret with this name belongs to a certificate. Choose another name.")
                    : refusal;
        }
    }

    /**
     * If there is no such secret or version, a certificate can have the name. Neither hides the other, because creating one
     * would then replace the value of the other for its readers.
     */
    static Item get(AzureCall call) {
        if (call.versionId().isEmpty() && isLive(call.as(ItemKind.CERTIFICATE_FILE)) && isLive(call)) {
            throw Refusal.conflict(
                    "A secret and a certificate have this name. Add the version that you mean, or delete one.");
        }
        try {
            return stored(call);
        } catch (Refusal refusal) {
            if (refusal.kind() != ProblemKind.NOT_FOUND) {
                throw refusal;
            }
            return CertificateRoutes.file(call.as(ItemKind.CERTIFICATE_FILE));
        }
    }

    private static boolean isLive(AzureCall call) {
        return call.lookUp().filter(it -> !it.isSoftDeleted()).isPresent();
    }

    private static Item stored(AzureCall call) {
        Key secret = call.live();
        VersionDetails details = call.version(secret);
        byte[] value = call.keys().secrets().read(details.version()).toByteArray();
        try {
            return Item.of(call, secret, details)
                    .withValue(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(value))
                            .toString());
        } catch (CharacterCodingException _) {
            return Item.of(call, secret, details).withValue(Base64.getEncoder().encodeToString(value), BINARY);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    static Item update(AzureCall call) {
        Update request = call.body(Update.class);
        return new ItemChange(request.attributes(), request.tags(), Set.of(), request.contentType()).apply(call);
    }
}
