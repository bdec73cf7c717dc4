package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.AwsKeyId;
import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.KeyOperations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One request to a token: finds keys by their IDs, aliases and ARNs, and wipes plaintexts at its end. Not thread-safe. */
final class AwsCall implements AutoCloseable {
    static final String ALIAS = "alias/";
    static final String KEY = "key/";

    private static final int MAX_REFERENCE_CHARS = 2_048;
    private static final Pattern ARN = Pattern.compile(
            "arn:(?<partition>[^:]+):kms:(?<region>[^:]+):(?<account>[^:]+):(?<resource>(?:key|alias)/.+)");

    private record Arn(ArnScope scope, String resource) {}

    private final KeyService keys;
    private final ArnScope scope;
    private final Optional<String> clientsId;

    /** By key ID. Clients compare the ARN in an answer with the one that they have sent. */
    private final Map<String, ArnScope> askedScopes = new HashMap<>();

    private final List<byte[]> secrets = new ArrayList<>(2);

    private boolean isDryRun;

    AwsCall(KeyService keys) {
        this(keys, keys.tokenLabel(), Optional.empty());
    }

    /** @param region that of the request. If it is one of AWS, ARNs have it too, because clients check that */
    AwsCall(KeyService keys, String region, Optional<String> clientsId) {
        this.keys = keys;
        this.clientsId = clientsId;
        this.scope =
                ArnScope.ofRegion(ArnScope.isRegionOfAws(region) ? region : ArnScope.regionOfToken(keys.tokenLabel()));
    }

    KeyService keys() {
        return keys;
    }

    /** The same for all attempts of a request, if the client has given it an ID. Otherwise a new one. */
    String requestId() {
        return clientsId.orElseGet(() -> UUID.randomUUID().toString());
    }

    KeyOperations using(Key key, AwsAlgorithm algorithm) {
        return keys.operations().on(key).using(algorithm.choice);
    }

    KeyOperations using(AwsKey key, AwsAlgorithm algorithm) {
        // The token would refuse this too, but as the use of a disabled key.
        if (key.isExpired(keys)) {
            throw AwsError.INVALID_STATE.because("The key material has expired. Import it again.");
        }
        return using(key.key(), algorithm).withVersion(key.version());
    }

    /** For an operation whose outcome says nothing about the key's value, so that its dry run need not count as a use. */
    KeyOperations using(AwsKey key, AwsAlgorithm algorithm, Operation operation) {
        KeyOperations operations = using(key, algorithm);
        if (isDryRun && hasLimits(refreshed(key)) && seemsAllowed(key, operation)) {
            endIfDryRun();
        }
        return operations;
    }

    private static boolean hasLimits(AwsKey key) {
        return key.chosen().parts().stream().anyMatch(it -> it.limits().isPresent());
    }

    /** By the caller's rights and the key's state. If not, the token should be asked, which refuses and records it. */
    boolean seemsAllowed(AwsKey key, Operation operation) {
        Availability now = refreshed(key).availability(keys);
        return keys.permits(Right.of(operation), key.key())
                && now.level() != Availability.Level.DISABLED
                && !now.refused().contains(LimitedOperation.of(operation).orElseThrow());
    }

    void setDryRun(boolean isAsked) {
        isDryRun = isAsked;
    }

    boolean isDryRun() {
        return isDryRun;
    }

    void endIfDryRun() {
        if (isDryRun) {
            throw AwsError.DRY_RUN.because("The request would have succeeded, but the DryRun option is set.");
        }
    }

    String arn(AwsKey key) {
        return arn(key, key.chosen().number());
    }

    String arn(AwsKey key, int version) {
        return scopeOf(key)
                .arn(KEY
                        + (key.hasArnPerVersion() && version > 1
                                ? VersionLabels.labelOf(key.id(), version)
                                : key.id()));
    }

    ArnScope scopeOf(AwsKey key) {
        return askedScopes.getOrDefault(key.id(), scope);
    }

    String aliasArn(String name) {
        return scope.arn(ALIAS + name);
    }

    /** By its ID, an alias, or the ARN of either. It usually comes from the cache; see {@link KeyOperations#key}. */
    AwsKey key(String reference) {
        if (!isArn(reference)) {
            return reference.startsWith(ALIAS) ? withAlias(reference) : withId(reference);
        }
        Arn arn = parsed(reference);
        String resource = arn.resource();
        AwsKey key = resource.startsWith(KEY) ? withArn(resource.substring(KEY.length())) : withAlias(resource);
        answerIn(arn.scope(), key);
        return key;
    }

    /** Whether a reference to a key must be read as an ARN. */
    private static boolean isArn(String reference) {
        AwsMessage.inRange("The length of a key ID", reference.length(), 1, MAX_REFERENCE_CHARS);
        return reference.startsWith("arn:") || reference.equals(ALIAS);
    }

    private Arn parsed(String reference) {
        Matcher arn = ARN.matcher(reference);
        if (!arn.matches()) {
            throw AwsError.INVALID_ARN.because("The ARN or alias is malformed.");
        }
        String region = arn.group("region");
        if (!region.equals(scope.region()) && !region.equals(ArnScope.regionOfToken(keys.tokenLabel()))) {
            throw AwsError.NOT_FOUND.because("The ARN is of another region than this request, " + scope.region() + ".");
        }
        return new Arn(new ArnScope(arn.group("partition"), region, arn.group("account")), arn.group("resource"));
    }

    void answerIn(ArnScope asked, AwsKey key) {
        askedScopes.put(key.id(), asked);
    }

    private AwsKey withAlias(String alias) {
        String name = alias.substring(ALIAS.length());
        Key named = object(name).orElseThrow(() -> missing(name));
        Optional<String> target = named.main().aliasOf();
        if (target.isPresent() && named.state() == KeyState.DISABLED) {
            throw AwsError.DISABLED.because("The alias is disabled.");
        }
        return described(
                target.isEmpty() ? named : target.flatMap(this::withUid).orElseThrow(() -> missing(name)), name);
    }

    /**
     * As at AWS, an alias cannot direct a change to another key. This looks nothing up, unless an ARN ends like that of
     * a later version, which may also be the name of a key.
     */
    ManagedKey managed(String reference) {
        Matcher parts = ARN.matcher(reference);
        if ((parts.matches() ? parts.group("resource") : reference).startsWith(ALIAS)) {
            throw AwsError.INVALID_ARN.because("This operation takes the ID or the ARN of a key, and no alias.");
        }
        if (!isArn(reference)) {
            return new ManagedKey(this, new AwsKeyId(reference, AwsKeyId.ANY_VERSION), scope);
        }
        Arn arn = parsed(reference);
        String id = arn.resource().substring(KEY.length());
        AwsKeyId key = versionLabelled(id)
                .map(it -> new AwsKeyId(it.id(), it.version()))
                .orElseGet(() -> new AwsKeyId(id, 1));
        return new ManagedKey(this, key, arn.scope());
    }

    AwsKey refreshed(AwsKey cached) {
        AwsKey now = described(keys.find(cached.key().selected()), cached.id());
        return cached.version() == KeyOperations.CURRENT
                ? now
                : now.inVersion(cached.version()).orElseThrow(() -> missing(cached.id()));
    }

    /** A version comes before a key whose name looks like one, so that a new key cannot take its ARN. */
    private AwsKey withArn(String id) {
        Optional<AwsKey> version = versionLabelled(id);
        if (version.isPresent()) {
            return version.get();
        }
        AwsKey key = withId(id);
        if (!key.hasArnPerVersion()) {
            return key;
        }
        return key.inVersion(1).orElseThrow(() -> AwsError.of(AwsRefusal.NO_SUCH_VERSION));
    }

    private Optional<AwsKey> versionLabelled(String id) {
        String stem = VersionLabels.stemOf(id);
        Optional<AwsKey> key = stem.equals(id)
                ? Optional.empty()
                : object(stem).flatMap(AwsKey::of).filter(AwsKey::hasArnPerVersion);
        return key.flatMap(it -> it.key().versions().stream()
                .map(Key.Version::number)
                .filter(number -> VersionLabels.labelOf(stem, number).equals(id))
                .findFirst()
                .flatMap(it::inVersion));
    }

    AwsKey withId(String id) {
        return described(object(id).orElseThrow(() -> missing(id)), id);
    }

    /** Whatever has this name now, or has it as its permanent name. The label of a single version is no name. */
    Optional<Key> object(String name) {
        return keys.operations()
                .lookUp(new KeySelector.WithPermanentName(name))
                .filter(key -> AwsKeyInfo.isNamed(key, name));
    }

    /** The key that an alias or a ciphertext refers to. */
    Optional<Key> withUid(String uid) {
        return keys.operations().lookUp(new KeySelector.WithUid(uid));
    }

    /** Makes a creation. Keys, aliases and pending imports share their names, so a refusal says that. */
    <T> T creating(String name, Supplier<T> creation) {
        try {
            return creation.get();
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NAME_TAKEN)
                    ? AwsError.ALREADY_EXISTS.because("A key or alias is already named " + Wording.quote(name) + ".")
                    : refusal;
        }
    }

    AwsKey described(Key object, String name) {
        return AwsKey.of(object)
                .orElseThrow(() -> object.main().isKey() ? AwsError.of(AwsRefusal.UNKNOWN_TYPE) : missing(name));
    }

    AwsError.Raised missing(String name) {
        return AwsError.NOT_FOUND.because("Token " + Wording.quote(keys.tokenLabel()) + " has no key or alias named "
                + Wording.quote(Printable.shortened(name)) + ", or the application has no grant for it.");
    }

    /** Has the array wiped after the response is written. */
    byte[] secret(byte[] value) {
        secrets.add(value);
        return value;
    }

    @Override
    public void close() {
        secrets.forEach(it -> Arrays.fill(it, (byte) 0));
    }
}
