package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.azure.WebKeyTypes;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.transfer.TransportKeys;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public part of a JSON Web Key (RFC 7517), and Key Vault's names for types and operations. */
@JsonNaming(SnakeCaseStrategy.class)
record WebKey(
        String kid,
        String kty,
        List<String> keyOps,
        @Nullable String n,
        @Nullable String e,
        @Nullable String crv,
        @Nullable String x,
        @Nullable String y) {
    /** It has no effect: the token decides where its keys are. */
    static final String HSM = "-HSM";

    /** The only operation of a key for which others are wrapped. */
    static final String IMPORT = "import";

    static final Set<Operation> SIGNING = Set.of(Operation.SIGN, Operation.VERIFY);

    static WebKey of(AzureCall call, Key key, VersionDetails details) {
        String type = shownType(details);
        Map<String, String> members = details.version().main().is(ObjectClass.SECRET_KEY)
                ? Map.of()
                : call.keys().publicKey(key, details.version().number()).jwk().orElse(Map.of());

        return new WebKey(
                call.url(key, details),
                type,
                TransportKeys.isOwn(details.attributes())
                        ? List.of(IMPORT)
                        : details.operations().stream().map(WebKey::word).toList(),
                members.get("n"),
                members.get("e"),
                WebKeyTypes.curveOf(details.attributes()).orElse(null),
                members.get("x"),
                members.get("y"));
    }

    static String shownType(VersionDetails details) {
        return requireKnownType(details.attributes())
                + (HSM.equals(AzureNote.KEY_TYPE_SUFFIX.of(details.attributes())) ? HSM : "");
    }

    /** The edit after which a type is shown as it was given. */
    static KeyEdit suffixOf(@Nullable String kty) {
        return new KeyEdit.SetAzureNote(AzureNote.KEY_TYPE_SUFFIX, kty != null && kty.endsWith(HSM) ? HSM : "");
    }

    /** @throws Refusal for the keys that Key Vault does not know */
    static String requireKnownType(Attributes key) {
        return WebKeyTypes.typeOf(key)
                .orElseThrow(() -> ItemErrors.of(new ItemRefusal.UnknownType(KeySpec.describe(key))));
    }

    /** As in Azure, a size for an EC key and a curve for another key have no effect. A secret key that only signs is for HMAC. */
    static KeySpec spec(@Nullable String kty, @Nullable Integer bits, @Nullable String crv, Set<Operation> operations) {
        String type = AzureCall.require("kty", kty);
        String name = crv == null || !type.startsWith("EC") ? "P-256" : crv;
        // Azure still takes the name that this curve had in the preview of EC keys.
        NamedCurve curve = name.equals("SECP256K1") ? NamedCurve.SECP256K1 : WebKeyTypes.CURVES.get(name);
        if (curve == null) {
            throw Refusal.malformed("The field crv must be one of " + new TreeSet<>(WebKeyTypes.CURVES.keySet()) + ".");
        }
        boolean signs = operations.stream().anyMatch(SIGNING::contains);
        return KeySpec.named(
                switch (type) {
                    case "RSA", "RSA-HSM" -> "rsa-" + Objects.requireNonNullElse(bits, 2_048);
                    case "EC", "EC-HSM" -> "ec-" + curve;
                    case "oct", "oct-HSM" ->
                        (signs ? "generic-secret-" : "aes-") + Objects.requireNonNullElse(bits, 256);
                    default ->
                        throw Refusal.malformed(
                                "The key type " + Printable.shortened(type) + " is not supported. Use RSA, EC or oct.");
                });
    }

    /** What a new key of this type can do. */
    static Set<Operation> operationsOf(KeySpec spec) {
        return VersionDetails.OPERATIONS.stream()
                .filter(it -> spec.type() == KeyType.RSA || SIGNING.contains(it) != (spec.type() == KeyType.AES))
                .collect(Collectors.toSet());
    }

    /** Empty if the field is missing or empty. */
    static Set<Operation> operations(@Nullable List<String> keyOps) {
        return keyOps == null
                ? Set.of()
                : keyOps.stream().map(WebKey::operation).collect(Collectors.toSet());
    }

    private static Operation operation(String word) {
        return VersionDetails.OPERATIONS.stream()
                .filter(it -> word(it).equals(word))
                .findFirst()
                .orElseThrow(() -> Refusal.malformed(
                        "The operation " + Printable.shortened(word) + " in key_ops is not supported."));
    }

    static String word(Operation operation) {
        return operation.name().toLowerCase(Locale.ROOT).replace("wrap", "wrapKey");
    }
}
