package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.kms.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on AWS's grants. They are stored with the key policy, and have no more effect than that. */
final class AwsGrants {
    private static final int ID_CHARS = 64;
    private static final int MAX_NAME_CHARS = 256;

    /** Sorted, so that equal grants have equal texts. */
    record Constraints(
            @Nullable SortedMap<String, String> encryptionContextEquals,
            @Nullable SortedMap<String, String> encryptionContextSubset,
            @Nullable String sourceArn)
            implements AwsMessage {}

    record Create(
            @Required String keyId,
            @Required SortedSet<String> operations,
            @Nullable String granteePrincipal,
            @Nullable String granteeServicePrincipal,
            @Nullable String retiringPrincipal,
            @Nullable String retiringServicePrincipal,
            @Nullable Constraints constraints,
            @Nullable String name,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record End(
            @Nullable String keyId,
            @Nullable String grantId,
            @Nullable String grantToken,
            boolean dryRun) implements AwsMessage {}

    record OfKey(
            @Required String keyId,
            @Nullable String grantId,
            @Nullable String granteePrincipal,
            @Nullable String granteeServicePrincipal,
            @Nullable Integer limit,
            @Nullable String marker)
            implements Page.Wanted {}

    record Retirable(
            @Nullable String retiringPrincipal,
            @Nullable String retiringServicePrincipal,
            @Nullable Integer limit,
            @Nullable String marker)
            implements Page.Wanted {}

    /** The token is the ID of the grant, followed by that of its key. It gives no access. */
    private record Created(String grantId, String grantToken) implements AwsMessage {}

    private record Listed(List<ObjectNode> grants, @Nullable String nextMarker, boolean truncated)
            implements AwsMessage {}

    private AwsGrants() {}

    static AwsMessage create(AwsCall call, Create request) {
        if ((request.granteePrincipal() == null) == (request.granteeServicePrincipal() == null)) {
            throw Refusal.malformed("Give either GranteePrincipal or GranteeServicePrincipal.");
        }
        ManagedKey key = call.managed(request.keyId())
                .provided(AwsRequirement.NOT_DELETED, AwsRequirement.WITH_MATERIAL, AwsRequirement.NOT_DISABLED);
        String name = Objects.requireNonNullElse(request.name(), "");
        AwsMessage.inRange("The length of Name", name.length(), 0, MAX_NAME_CHARS);
        ObjectNode grant = Json.readObject(Json.write(request))
                .orElseThrow()
                .put("Name", name)
                .remove(List.of("KeyId", "GrantTokens", "DryRun"));
        // As at AWS, an equal request gives the same grant if that has a name. Otherwise only a repetition does.
        String identity = new String(
                Json.write(name.isEmpty() ? List.of(call.requestId(), grant) : grant), StandardCharsets.UTF_8);
        grant.put("CreationDate", AwsMessage.seconds(call.keys().time().millis()));
        KeyEdit.AddAwsGrant edit = new KeyEdit.AddAwsGrant(identity, grant.toString());
        AwsKey granted = call.isDryRun()
                ? checkDryRun(call, key.read(), edit)
                : key.changed(new KeyChange.Edit(List.of(edit), false));
        String id = edit.idFor(granted.key().uid());
        return new Created(id, id + granted.id());
    }

    /** Both revoking and retiring need the rights to change the key, because no caller is a principal of AWS. */
    static void end(AwsCall call, End request) {
        String token = request.grantToken();
        if (token != null && token.length() <= ID_CHARS) {
            throw AwsError.INVALID_GRANT_TOKEN.because("The grant token is damaged.");
        }
        String keyId = token == null ? request.keyId() : token.substring(ID_CHARS);
        String id = token == null ? request.grantId() : token.substring(0, ID_CHARS);
        if (keyId == null || id == null) {
            throw Refusal.malformed("Give KeyId and GrantId, or a GrantToken.");
        }
        ManagedKey key = call.managed(keyId);
        KeyEdit edit = new KeyEdit.RemoveAwsGrant(id);
        if (!call.isDryRun()) {
            key.edit(edit);
        } else if (!KeyPolicies.stored(call, checkDryRun(call, key.read(), edit))
                .grants()
                .containsKey(id)) {
            throw AwsError.of(AwsRefusal.NO_SUCH_GRANT);
        }
    }

    /** Refuses what the token would refuse, and changes nothing. */
    private static AwsKey checkDryRun(AwsCall call, AwsKey key, KeyEdit edit) {
        List<KeyEdit> edits = List.of(edit);
        if (!KeyEdits.rightsFor(edits).stream().allMatch(it -> call.keys().permits(it, key.key()))) {
            throw AwsError.ACCESS_DENIED.because("A change of AWS's grants needs the rights create and destroy.");
        }
        if (call.keys()
                .tokenPolicy()
                .checkStored(KeyEdits.applied(edits, Attributes.NONE))
                .isPresent()) {
            throw AwsError.unenforced("");
        }
        return key;
    }

    static AwsMessage list(AwsCall call, OfKey request) {
        List<ObjectNode> grants = of(call, call.managed(request.keyId()).read())
                .filter(it -> matches(it, "GrantId", request.grantId())
                        && matches(it, "GranteePrincipal", request.granteePrincipal())
                        && matches(it, "GranteeServicePrincipal", request.granteeServicePrincipal()))
                .toList();
        Page<ObjectNode> page = Page.of(grants, request);
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    static AwsMessage listRetirable(AwsCall call, Retirable request) {
        if ((request.retiringPrincipal() == null) == (request.retiringServicePrincipal() == null)) {
            throw Refusal.malformed("Give either RetiringPrincipal or RetiringServicePrincipal.");
        }
        // A page has the grants of one key, so that their number is bounded. The marker is that of the key and an
        // offset.
        String[] marker = Objects.requireNonNullElse(request.marker(), "0-0").split("-", 2);
        Function<Key, List<ObjectNode>> retirable = key -> AwsKey.of(key).stream()
                .flatMap(it -> of(call, it))
                .filter(it -> matches(it, "RetiringPrincipal", request.retiringPrincipal())
                        && matches(it, "RetiringServicePrincipal", request.retiringServicePrincipal()))
                .toList();
        Page<List<ObjectNode>> keys = Page.ofKeys(
                call.keys(),
                new Page.OfToken(1, marker[0]),
                key -> Optional.of(retirable.apply(key)).filter(it -> !it.isEmpty()));
        Page<ObjectNode> page = Page.of(
                keys.items().stream().flatMap(List::stream).toList(),
                new Page.OfToken(request.limit(), marker[marker.length - 1]));
        String next =
                page.isTruncated() ? marker[0] + "-" + page.next() : keys.isTruncated() ? keys.next() + "-0" : null;
        return new Listed(page.items(), next, next != null);
    }

    private static Stream<ObjectNode> of(AwsCall call, AwsKey key) {
        String issuer = "arn:%s:iam::%s:root"
                .formatted(call.scopeOf(key).partition(), call.scopeOf(key).account());
        return KeyPolicies.stored(call, key).grants().entrySet().stream()
                .flatMap(it -> Json.readObject(it.getValue().getBytes(StandardCharsets.UTF_8)).stream()
                        .map(grant -> grant.put("GrantId", it.getKey())
                                .put("KeyId", call.arn(key))
                                .put("IssuingAccount", issuer)));
    }

    private static boolean matches(ObjectNode grant, String field, @Nullable String wanted) {
        return wanted == null || wanted.equals(grant.path(field).asText());
    }
}
