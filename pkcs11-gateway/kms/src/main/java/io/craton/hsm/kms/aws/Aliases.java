package io.craton.hsm.kms.aws;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.keys.transfer.DeferredImport;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operations on aliases. {@code alias/NAME} is the key or the {@link Placeholder} named NAME, so an alias cannot hide
 * a key, and the grants on NAME decide who may see and change it.
 */
final class Aliases {
    static final String NAME_RULE = "A name has 1 to " + DeferredImport.MAX_NAME_BYTES
            + " letters, digits, slashes, hyphens and underscores, and does not begin with aws/.";

    private static final Pattern NAME = Pattern.compile("(?!aws/)[\\w/-]{1," + DeferredImport.MAX_NAME_BYTES + "}");
    private static final Pattern RANDOM_NAME = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}$");

    record Assign(@Required String aliasName, @Required String targetKeyId) implements AwsMessage {}

    record Delete(@Required String aliasName) implements AwsMessage {}

    record Query(
            @Nullable String keyId,
            @Nullable Integer limit,
            @Nullable String marker) implements Page.Wanted {}

    private record Entry(String aliasName, String aliasArn, String targetKeyId, long creationDate)
            implements AwsMessage {}

    private record Listed(List<Entry> aliases, @Nullable String nextMarker, boolean truncated) implements AwsMessage {}

    private Aliases() {}

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static void create(AwsCall call, Assign request) {
        String name = name(request.aliasName());
        AwsKey target = call.managed(request.targetKeyId()).notDeleted();
        call.requireFree(name);
        call.keys().secrets().createPlaceholder(name, Placeholder.ALIAS.attributes(target.id()), List.of());
    }

    static void update(AwsCall call, Assign request) {
        Key alias = find(call, request.aliasName());
        AwsKey target = call.managed(request.targetKeyId()).notDeleted();
        AwsKey before = Placeholder.ALIAS
                .subject(alias.main().attributes())
                .flatMap(call::object)
                .flatMap(AwsKey::of)
                .orElse(target);
        if (!target.usages().contains(before.usage())
                || before.spec().spec.type().isSecret()
                        != target.spec().spec.type().isSecret()) {
            throw Refusal.malformed(
                    "The old and the new key of an alias must have the same usage, and both be symmetric or asymmetric.");
        }
        call.keys().secrets().setSubject(alias, target.id());
    }

    static void delete(AwsCall call, Delete request) {
        call.keys().destroy(find(call, request.aliasName()), true);
    }

    static AwsMessage list(AwsCall call, Query request) {
        String only =
                request.keyId() == null ? null : call.managed(request.keyId()).id();
        Page<Entry> page = Page.ofKeys(
                call.keys(),
                request,
                key -> entry(call, key)
                        .filter(it -> only == null || it.targetKeyId().equals(only)));
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    /** A name that somebody has chosen for a key is listed as its alias. */
    private static Optional<Entry> entry(AwsCall call, Key object) {
        Optional<String> chosen = AwsKey.of(object)
                .map(AwsKey::id)
                .filter(id -> !RANDOM_NAME.matcher(id).find());
        String name = chosen.orElseGet(object::name);
        return chosen.or(() -> Placeholder.ALIAS.subject(object.main().attributes()))
                .map(target -> new Entry(
                        AwsCall.ALIAS + name,
                        call.aliasArn(name),
                        target,
                        AwsKey.createdSeconds(object.versions().getFirst())));
    }

    private static Key find(AwsCall call, String aliasName) {
        String name = name(aliasName);
        Key named = call.object(name).orElseThrow(() -> call.missing(name));
        if (Placeholder.ALIAS.subject(named.main().attributes()).isEmpty()) {
            throw AwsError.INVALID_STATE.because(
                    "This is the name of a key or secret, so it cannot be reassigned or deleted.");
        }
        return named;
    }

    private static String name(String aliasName) {
        String name = aliasName.startsWith(AwsCall.ALIAS) ? aliasName.substring(AwsCall.ALIAS.length()) : "";
        if (!isName(name)) {
            throw AwsError.INVALID_ALIAS_NAME.because("AliasName must have the form alias/NAME. " + NAME_RULE);
        }
        return name;
    }
}
