package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.keys.transfer.DeferredImport;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations that create, describe, disable and delete keys. */
final class KeyManagement {
    /** In CreateKey, this tag chooses the ID of the key. It is not stored. */
    private static final String NAME_TAG = "kms:name";

    /** LocalStack's name for that tag. */
    private static final String LOCALSTACK_NAME_TAG = "_custom_id_";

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
            @Nullable String expirationModel,
            String keyManager,
            boolean multiRegion,
            @JsonUnwrapped Abilities abilities)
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
        if (request.policy() != null) {
            DefaultPolicy.require(request.policy());
        }
        AwsError.unsupportedIf(request.multiRegion(), "MultiRegion");
        AwsKeySpec spec = spec(request);
        Usage usage = Objects.requireNonNullElse(request.keyUsage(), Usage.ENCRYPT_DECRYPT);
        if (!spec.usages.contains(usage)) {
            throw Refusal.malformed("The KeyUsage of " + spec + " must be one of " + spec.usages + ".");
        }
        Map<String, String> chosen = Tags.asMap(Objects.requireNonNullElse(request.tags(), List.of()));
        // LocalStack takes the key from this tag. Here, everyone who lists the tags would read it.
        AwsError.unsupportedIf(chosen.containsKey("_custom_key_material_"), "The tag _custom_key_material_");
        Optional.ofNullable(chosen.remove(LOCALSTACK_NAME_TAG)).ifPresent(id -> chosen.putIfAbsent(NAME_TAG, id));
        String name = name(call, chosen.remove(NAME_TAG));
        List<KeyEdit> texts = Tags.checked(() -> List.of(
                new KeyEdit.SetTags(chosen, false),
                new KeyEdit.Description(Objects.requireNonNullElse(request.description(), ""))));
        Key key = request.origin() == AwsKey.Origin.EXTERNAL
                ? new DeferredImport(call.keys(), name).announce(spec.spec, usage.purpose, texts)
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
        return described(call, new AwsKey(name, key, spec, List.of(usage)));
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

    private static String name(AwsCall call, @Nullable String chosen) {
        if (chosen == null) {
            return call.keys().namedKeys().randomName();
        }
        if (!Aliases.isName(chosen) || chosen.startsWith(AwsCall.ALIAS)) {
            throw AwsError.TAG.because("The tag " + NAME_TAG + " must not begin with alias/. " + Aliases.NAME_RULE);
        }
        call.requireFree(chosen);
        return chosen;
    }

    static AwsMessage describe(AwsCall call, Describe request) {
        return described(call, call.refreshed(call.key(request.keyId())));
    }

    private static Described described(AwsCall call, AwsKey key) {
        String state = key.state(key.availability(call.keys()));
        return new Described(new Metadata(
                AwsCall.ACCOUNT,
                key.id(),
                call.arn(key),
                AwsKey.createdSeconds(key.key().versions().getFirst()),
                state.equals("Enabled"),
                key.key().description(),
                state,
                AwsKey.deletionSeconds(key.key()),
                key.origin(),
                key.origin() == AwsKey.Origin.EXTERNAL && !key.isPendingImport() ? Imports.NO_EXPIRY : null,
                "CUSTOMER",
                false,
                Abilities.of(key)));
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
        Key key = call.managed(request.keyId()).notDeleted().withMaterial().key();
        boolean hadOwnHold = key.current().holds().contains(KeyHold.APPLICATION);
        Key changed = call.keys().setEnabled(key, isEnabled);
        if (isEnabled && !hadOwnHold && changed.state() == KeyState.DISABLED) {
            throw AwsError.INVALID_STATE.because(
                    "The current version was disabled through another interface. Enable it there.");
        }
    }

    static AwsMessage scheduleDeletion(AwsCall call, Delete request) {
        int days = AwsMessage.inRange(
                "PendingWindowInDays",
                Objects.requireNonNullElse(request.pendingWindowInDays(), MAX_WINDOW_DAYS),
                MIN_WINDOW_DAYS,
                MAX_WINDOW_DAYS);
        AwsKey key = call.managed(request.keyId());
        // After a restore, the deletion waits until it is scheduled again.
        boolean isHeld = key.key().deletion().filter(ScheduledDeletion::isHeld).isPresent();
        Key deleted = call.keys().softDelete((isHeld ? key : key.notDeleted()).key(), Duration.ofDays(days));
        return new Scheduled(call.arn(key), AwsKey.deletionSeconds(deleted), "PendingDeletion", days);
    }

    /** The key is disabled afterwards. */
    static AwsMessage cancelDeletion(AwsCall call, AwsMessage.OfKey request) {
        AwsKey key = call.managed(request.keyId());
        if (!key.key().isSoftDeleted()) {
            throw AwsError.INVALID_STATE.because("The key is not pending deletion.");
        }
        if (key.isPendingImport()) {
            call.keys().cancelDeletion(key.key());
        } else {
            call.keys().cancelDeletionAndDisable(key.key());
        }
        return new AwsMessage.OfKey(call.arn(key));
    }
}
