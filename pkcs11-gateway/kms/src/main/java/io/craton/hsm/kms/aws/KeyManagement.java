package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The operations that create, describe, disable and delete keys. */
final class KeyManagement {
    /** In CreateKey, this tag chooses the ID of the key. It is not stored. */
    private static final String NAME_TAG = "kms:name";

    /** LocalStack's name for that tag. */
    private static final String LOCALSTACK_NAME_TAG = "_custom_id_";

    private static final int UUID_CHARS = 36;
    private static final int MIN_WINDOW_DAYS = 7;
    private static final int MAX_WINDOW_DAYS = 30;

    record Create(
            @Nullable AwsKeySpec keySpec,
            @Nullable AwsKeySpec customerMasterKeySpec,
            @Nullable Usage keyUsage,
            AwsKey.@Nullable Origin origin,
            @Nullable String description,
            @Nullable List<Tags.Tag> tags,
            @Nullable String policy,
            boolean bypassPolicyLockoutSafetyCheck,
            boolean multiRegion)
            implements AwsMessage {}

    record Describe(@Required String keyId, @Nullable List<String> grantTokens) implements AwsMessage {}

    record Delete(@Required String keyId, @Nullable Integer pendingWindowInDays) implements AwsMessage {}

    private record Described(Metadata keyMetadata) implements AwsMessage {}

    private record Metadata(
            @JsonProperty("AWSAccountId") String account,
            String keyId,
            String arn,
            long creationDate,
            boolean enabled,
            String description,
            String keyState,
            @Nullable Long deletionDate,
            AwsKey.Origin origin,
            Imports.@Nullable Expiration expirationModel,
            @Nullable Long validTo,
            @Nullable String currentKeyMaterialId,
            String keyManager,
            boolean multiRegion,
            @Nullable Regions multiRegionConfiguration,
            @JsonUnwrapped Abilities abilities)
            implements AwsMessage {}

    private record Regions(String multiRegionKeyType, InRegion primaryKey, List<InRegion> replicaKeys)
            implements AwsMessage {}

    private record InRegion(String arn, String region) implements AwsMessage {}

    private record LastUsage(String keyId, long keyCreationDate, long trackingStartDate, Map<String, Long> keyLastUsage)
            implements AwsMessage {}

    private record Abilities(
            AwsKeySpec keySpec,
            AwsKeySpec customerMasterKeySpec,
            Usage keyUsage,
            @Nullable List<AwsAlgorithm> encryptionAlgorithms,
            @Nullable List<AwsAlgorithm> signingAlgorithms,
            @Nullable List<AwsAlgorithm> macAlgorithms,
            @Nullable List<AwsAlgorithm> keyAgreementAlgorithms)
            implements AwsMessage {
        static Abilities of(AwsKey key) {
            return new Abilities(
                    key.spec(),
                    key.spec(),
                    key.usage(),
                    key.algorithms(Usage.ENCRYPT_DECRYPT),
                    key.algorithms(Usage.SIGN_VERIFY),
                    key.algorithms(Usage.GENERATE_VERIFY_MAC),
                    key.algorithms(Usage.KEY_AGREEMENT));
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Base64 in JSON.
    private record Published(
            String keyId, byte[] publicKey, @JsonUnwrapped Abilities abilities) implements AwsMessage {}

    private record Entry(String keyId, String keyArn) implements AwsMessage {}

    private record Listed(List<Entry> keys, @Nullable String nextMarker, boolean truncated) implements AwsMessage {}

    private record Scheduled(String keyId, @Nullable Long deletionDate, String keyState, int pendingWindowInDays)
            implements AwsMessage {}

    private KeyManagement() {}

    static AwsMessage create(AwsCall call, Create request) {
        AwsKeySpec spec = spec(request);
        Usage usage = Objects.requireNonNullElse(request.keyUsage(), Usage.ENCRYPT_DECRYPT);
        List<Usage> usages = Usage.of(spec, spec.purposes);
        if (!usages.contains(usage)) {
            throw Refusal.malformed("The KeyUsage of " + spec + " must be one of " + usages + ".");
        }
        Map<String, String> chosen = Tags.asMap(Objects.requireNonNullElse(request.tags(), List.of()));
        // LocalStack takes the key from this tag. Here, everyone who lists the tags would read it.
        AwsError.unsupportedIf(chosen.containsKey("_custom_key_material_"), "The tag _custom_key_material_");
        Optional.ofNullable(chosen.remove(LOCALSTACK_NAME_TAG)).ifPresent(id -> chosen.putIfAbsent(NAME_TAG, id));
        String name = name(call, chosen.remove(NAME_TAG), request.multiRegion());
        List<KeyEdit> texts = new ArrayList<>(List.of(
                Tags.checked(() -> new KeyEdit.SetTags(chosen, false)),
                new KeyEdit.Description(Objects.requireNonNullElse(request.description(), ""))));
        // The key is created with all of them in one change, so a refusal leaves nothing.
        Optional.ofNullable(request.policy()).map(KeyPolicies::edit).ifPresent(texts::add);
        Supplier<Key> creation = () -> request.origin() == AwsKey.Origin.EXTERNAL
                ? call.keys().namedKeys().announce(name, spec.spec, usage.purpose, texts)
                : call.keys()
                        .generate(
                                name,
                                spec.spec,
                                KeyProperties.DEFAULT
                                        .withPurposes(Set.of(usage.purpose))
                                        .withPart(
                                                spec.spec.type().isSecret()
                                                        ? ObjectClass.SECRET_KEY
                                                        : ObjectClass.PRIVATE_KEY,
                                                StableIdentity.permanentlyNamed(name))
                                        .bound()
                                        .with(texts));
        Key key = call.creating(name, () -> KeyPolicies.storing(request.policy(), creation));
        // A repeated request gets the key of its first attempt, which had another random name.
        return described(call, call.described(key, name));
    }

    private static AwsKeySpec spec(Create request) {
        if (request.keySpec() == null) {
            return Objects.requireNonNullElse(request.customerMasterKeySpec(), AwsKeySpec.SYMMETRIC_DEFAULT);
        }
        if (request.customerMasterKeySpec() != null) {
            throw Refusal.malformed("Give either KeySpec or CustomerMasterKeySpec.");
        }
        return request.keySpec();
    }

    private static String name(AwsCall call, @Nullable String chosen, boolean isMultiRegion) {
        if (chosen == null) {
            String name = call.keys().namedKeys().randomName();
            int uuid = name.length() - UUID_CHARS;
            return isMultiRegion
                    ? name.substring(0, uuid) + "mrk-" + name.substring(uuid).replace("-", "")
                    : name;
        }
        if (isMultiRegion && !AwsKey.isMultiRegion(chosen)) {
            throw AwsError.TAG.because("The name of a multi-Region key must end with mrk- and 32 hexadecimal digits.");
        }
        if (!Aliases.isName(chosen) || chosen.startsWith(AwsCall.ALIAS)) {
            throw AwsError.TAG.because("The tag " + NAME_TAG + " must not begin with alias/. " + Aliases.NAME_RULE);
        }
        return chosen;
    }

    static AwsMessage describe(AwsCall call, Describe request) {
        return described(call, call.refreshed(call.key(request.keyId())));
    }

    private static Described described(AwsCall call, AwsKey key) {
        String state = key.state(key.availability(call.keys()));
        ArnScope scope = call.scopeOf(key);
        boolean hasMaterial = !state.equals("PendingImport") && !key.isPendingImport();
        boolean expires = hasMaterial && key.validToMillis() != VersionConstraints.NEVER;
        Imports.Expiration expiration =
                expires ? Imports.Expiration.KEY_MATERIAL_EXPIRES : Imports.Expiration.KEY_MATERIAL_DOES_NOT_EXPIRE;
        boolean isMultiRegion = AwsKey.isMultiRegion(key.id());
        return new Described(new Metadata(
                scope.account(),
                key.id(),
                call.arn(key),
                AwsKey.createdSeconds(key.key().versions().getFirst()),
                state.equals("Enabled"),
                key.key().description(),
                state,
                AwsKey.deletionSeconds(key.key()),
                key.origin(),
                key.origin() == AwsKey.Origin.EXTERNAL && hasMaterial ? expiration : null,
                expires ? AwsMessage.seconds(key.validToMillis()) : null,
                hasMaterial ? key.materialId(key.chosen().number()) : null,
                "CUSTOMER",
                isMultiRegion,
                isMultiRegion ? new Regions("PRIMARY", new InRegion(call.arn(key), scope.region()), List.of()) : null,
                Abilities.of(key)));
    }

    /** The token records when a key was used, but not with which operation of this API. */
    static AwsMessage lastUsage(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = call.managed(request.keyId()).read();
        long created = AwsKey.createdSeconds(key.key().versions().getFirst());
        Optional<Long> last = key.key().versions().stream()
                .flatMap(it -> it.totals().used().stream())
                .map(it -> AwsMessage.seconds(it.last().atMillis()))
                .max(Long::compare);
        return new LastUsage(
                key.id(),
                created,
                created,
                last.map(it -> Map.of("Timestamp", it)).orElseGet(Map::of));
    }

    static AwsMessage publicKey(AwsCall call, Describe request) {
        AwsKey key = call.key(request.keyId()).enabled();
        AwsError.unsupportedIf(key.spec().spec.type().isSecret(), "GetPublicKey with a symmetric key");
        Octets info = call.keys().publicKey(key.key(), key.version()).info();
        return new Published(call.arn(key), info.toByteArray(), Abilities.of(key));
    }

    static AwsMessage list(AwsCall call, Page.OfToken request) {
        Page<Entry> page =
                Page.ofKeys(call.keys(), request, it -> AwsKey.of(it).map(key -> new Entry(key.id(), call.arn(key))));
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    static void setEnabled(AwsCall call, AwsMessage.OfKey request, boolean isEnabled) {
        ManagedKey key =
                call.managed(request.keyId()).provided(AwsRequirement.NOT_DELETED, AwsRequirement.WITH_MATERIAL);
        (isEnabled ? key.provided(AwsRequirement.NOT_DISABLED_ELSEWHERE) : key)
                .change(new KeyChange.SetHold(KeyHold.APPLICATION, !isEnabled));
    }

    static AwsMessage scheduleDeletion(AwsCall call, Delete request) {
        int days = AwsMessage.inRange(
                "PendingWindowInDays",
                Objects.requireNonNullElse(request.pendingWindowInDays(), MAX_WINDOW_DAYS),
                MIN_WINDOW_DAYS,
                MAX_WINDOW_DAYS);
        AwsKey key = call.managed(request.keyId())
                .provided(AwsRequirement.DELETABLE)
                .changed(new KeyChange.ScheduleDeletion(Duration.ofDays(days).toMillis(), true));
        return new Scheduled(call.arn(key), AwsKey.deletionSeconds(key.key()), "PendingDeletion", days);
    }

    /** The key is disabled afterwards, unless it is pending import. */
    static AwsMessage cancelDeletion(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = call.managed(request.keyId())
                .provided(AwsRequirement.DELETED)
                .changed(new KeyChange.Either(
                        AwsRequirement.WITH_MATERIAL,
                        new KeyChange.CancelDeletion(false, true),
                        new KeyChange.CancelDeletion()));
        return new AwsMessage.OfKey(call.arn(key));
    }
}
