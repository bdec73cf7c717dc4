package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.usage.KeyStatistics;
import io.craton.hsm.core.usage.UseCount;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A key with the objects that belong to it. Times are in ISO 8601. Statistics that the token does not have are absent.
 *
 * @param key the handle of the main object
 * @param kind {@code key-pair}, or the class of the main object
 * @param id hexadecimal
 * @param algorithm for example {@code RSA 3072}; empty for an object that is not a key
 * @param usages what any of its objects may be used for
 * @param state the SP 800-57 state, such as {@code pre-active}; empty for an object that is not a key
 * @param unusable another reason why the key cannot be used: {@code no-usage} or {@code not-approved}
 * @param uses the number of successful operations with any of its objects
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyEntry(
        String key,
        String kind,
        String label,
        String id,
        @Nullable String keyType,
        String algorithm,
        List<String> usages,
        String state,
        @Nullable String unusable,
        @Nullable String validFrom,
        @Nullable String validUntil,
        int certificates,
        @Nullable String createdAt,
        @Nullable String createdBy,
        @Nullable String lastUsedAt,
        @Nullable String lastUsedBy,
        long uses) {

    /** The values that a list can be filtered by: those of {@code state} and of {@code unusable}. */
    static final List<String> STATES =
            List.of("pre-active", "active", "suspended", "deactivated", "compromised", "no-usage", "not-approved");

    /**
     * What the state of a key depends on.
     *
     * @param time the cluster time
     */
    record Circumstances(Instant time, boolean isApprovedMode) {
        static Circumstances of(AdminService admin, boolean isApprovedMode) {
            return new Circumstances(admin.time().instant(), isApprovedMode);
        }

        LocalDate today() {
            return LocalDate.ofInstant(time, ZoneOffset.UTC);
        }

        KeyState stateOf(Attributes key) {
            return KeyValidity.of(key).stateAt(time.toEpochMilli());
        }
    }

    static KeyEntry of(KeyGroup group, Map<ObjectHandle, KeyStatistics> statistics, Circumstances now) {
        Attributes main = group.main().attributes();
        Optional<UserAndTime> created = Optional.ofNullable(
                        statistics.get(group.main().object()))
                .flatMap(it -> it.totals().created());
        Optional<UseCount> used = group.handles().stream()
                .flatMap(handle -> Stream.ofNullable(statistics.get(handle)))
                .flatMap(it -> it.totals().used().stream())
                .reduce(UseCount::plus);
        List<String> usages = KeyPurpose.USAGES.stream()
                .filter(usage -> group.objects().stream()
                        .anyMatch(object -> object.attributes().flag(usage)))
                .map(ObjectView::word)
                .toList();
        return new KeyEntry(
                handle(group.main().object()),
                group.kind(),
                label(group.main()),
                KeyGroup.bytes(group.main(), AttributeType.ID).toHex(),
                main.keyType().map(ObjectView::word).orElse(null),
                main.keyType().map(type -> algorithm(type, main)).orElse(""),
                usages,
                isKey(main) ? now.stateOf(main).word() : "",
                unusable(main, now).orElse(null),
                KeyDates.date(main, AttributeType.START_DATE)
                        .map(LocalDate::toString)
                        .orElse(null),
                KeyDates.date(main, AttributeType.END_DATE)
                        .map(LocalDate::toString)
                        .orElse(null),
                group.all(ObjectClass.CERTIFICATE).size(),
                created.map(KeyEntry::time).orElse(null),
                created.map(it -> it.user().name()).orElse(null),
                used.map(it -> time(it.last())).orElse(null),
                used.map(it -> it.last().user().name()).orElse(null),
                used.map(UseCount::uses).orElse(0L));
    }

    public static String handle(ObjectHandle handle) {
        return Long.toUnsignedString(handle.value());
    }

    public static String label(ObjectSummary object) {
        return new String(KeyGroup.bytes(object, AttributeType.LABEL).toByteArray(), StandardCharsets.UTF_8);
    }

    /** To the second, so that the texts sort like the times. */
    public static String time(UserAndTime it) {
        return Instant.ofEpochSecond(it.atMillis() / 1_000).toString();
    }

    private static Optional<String> unusable(Attributes key, Circumstances now) {
        Optional<ObjectClass> objectClass = key.objectClass();
        if (now.isApprovedMode()
                && objectClass.filter(ObjectClass::holdsKeyMaterial).isPresent()
                && !key.flag(AttributeType.VENDOR_FIPS_APPROVED)) {
            return Optional.of("not-approved");
        }
        return Optional.of("no-usage")
                .filter(_ -> isKey(key) && KeyPurpose.USAGES.stream().noneMatch(key::flag));
    }

    private static boolean isKey(Attributes object) {
        return object.objectClass().filter(ObjectClass::isKey).isPresent();
    }

    public static String algorithm(KeyType type, Attributes key) {
        return switch (type.form()) {
            case RSA -> "RSA" + modulusBits(key).map(bits -> " " + bits).orElse("");
            case EC ->
                "EC"
                        + key.bytes(AttributeType.EC_PARAMS)
                                .flatMap(NamedCurve::of)
                                .map(curve -> " " + curve)
                                .orElse("");
            case OCTETS ->
                key.parameterSet(type)
                        .map(ParameterSet::name)
                        .orElse(type.name())
                        .replace('_', '-')
                        .replaceFirst("^ED", "Ed");
            case STATEFUL ->
                (type == KeyType.HSS ? "HSS " : "")
                        + StatefulScheme.of(key)
                                .map(StatefulScheme::name)
                                .or(() -> StatefulPublicKey.of(key).map(StatefulPublicKey::name))
                                .orElse(type.name());
            case SECRET ->
                (type == KeyType.GENERIC_SECRET ? "Secret" : type.name().replace('_', '-'))
                        + key.number(AttributeType.VALUE_LEN)
                                .map(bytes -> " " + bytes * 8)
                                .orElse("");
        };
    }

    /** Lists show neither the modulus of a private key nor its size. */
    private static Optional<Integer> modulusBits(Attributes key) {
        try {
            Optional<Octets> info = key.bytes(AttributeType.PUBLIC_KEY_INFO);
            return (info.isPresent() ? KeyTemplates.publicKey(info.get().toByteArray()) : key)
                    .bytes(AttributeType.MODULUS)
                    .map(modulus -> new BigInteger(1, modulus.toByteArray()).bitLength())
                    .or(() -> key.number(AttributeType.MODULUS_BITS).map(Long::intValue));
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }
}
