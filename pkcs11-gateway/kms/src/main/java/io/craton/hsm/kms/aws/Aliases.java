package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsAlias;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.keys.transfer.DeferredImport;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operations on aliases. {@code alias/NAME} is the key or the alias named NAME, so an alias cannot hide
 * a key, and the grants on NAME decide who may see and change it.
 */
final class Aliases {
    static final String NAME_RULE = "A name has 1 to " + DeferredImport.MAX_NAME_BYTES
            + " letters, digits, slashes, hyphens and underscores, and does not begin with aws/.";

    private static final Pattern NAME = Pattern.compile("(?!aws/)[\\w/-]{1," + DeferredImport.MAX_NAME_BYTES + "}");
    private static final Pattern RANDOM_NAME =
            Pattern.compile("(\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|mrk-\\p{XDigit}{32})$");

    record Assign(@Required String aliasName, @Required String targetKeyId) implements AwsMessage {}

    record Delete(@Required String aliasName) implements AwsMessage {}

    record Query(
            @Nullable String keyId,
            @Nullable Integer limit,
            @Nullable String marker) implements Page.Wanted {}

    /** @param targetKeyId null if the application has no grant for the key */
    private record Entry(
            String aliasName, String aliasArn, @Nullable String targetKeyId, long creationDate, long lastUpdatedDate)
            implements AwsMessage {}

    private record Listed(List<Entry> aliases, @Nullable String nextMarker, boolean truncated) implements AwsMessage {}

    private Aliases() {}

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static void create(AwsCall call, Assign request) {
        String name = name(request.aliasName());
        call.creating(
                name,
                () -> target(call, request).send(key -> call.keys().namedKeys().alias(name, key)));
    }

    static void update(AwsCall call, Assign request) {
        KeyChange assignment = new KeyChange.AssignAlias(name(request.aliasName()));
        target(call, request).change(assignment);
    }

    private static ManagedKey target(AwsCall call, Assign request) {
        return call.managed(request.targetKeyId()).provided(AwsRequirement.NOT_DELETED);
    }

    static void delete(AwsCall call, Delete request) {
        AwsAlias alias = new AwsAlias(name(request.aliasName()));
        if (call.keys()
                .changeIfPresent(alias.target(), new KeyChange.Destroy(true))
                .isEmpty()) {
            throw AwsError.of(AwsRefusal.NO_SUCH_ALIAS);
        }
    }

    static AwsMessage list(AwsCall call, Query request) {
        String only = request.keyId() == null
                ? null
                : call.managed(request.keyId()).read().id();
        Page<Entry> page = Page.ofKeys(
                call.keys(),
                request,
                key -> entry(call, key).filter(it -> only == null || only.equals(it.targetKeyId())));
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    /** A name that somebody has chosen for a key is listed as its alias. */
    private static Optional<Entry> entry(AwsCall call, Key object) {
        Optional<AwsKey> key = AwsKey.of(object);
        Optional<String> uid = object.main().aliasOf();
        String name = object.name();
        if (uid.isEmpty() && (key.isEmpty() || RANDOM_NAME.matcher(name).find())) {
            return Optional.empty();
        }
        String target = key.or(() -> uid.flatMap(call::withUid).flatMap(AwsKey::of))
                .map(AwsKey::id)
                .orElse(null);
        long created = AwsKey.createdSeconds(object.versions().getFirst());
        long updated =
                uid.isEmpty() ? created : call.keys().details(object.current()).updatedSeconds();
        return Optional.of(new Entry(AwsCall.ALIAS + name, call.aliasArn(name), target, created, updated));
    }

    private static String name(String aliasName) {
        if (!aliasName.startsWith(AwsCall.ALIAS)) {
            throw Refusal.malformed("AliasName must have the form alias/NAME.");
        }
        String name = aliasName.substring(AwsCall.ALIAS.length());
        if (!isName(name)) {
            throw AwsError.INVALID_ALIAS_NAME.because("AliasName must have the form alias/NAME. " + NAME_RULE);
        }
        return name;
    }
}
