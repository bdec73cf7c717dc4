package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.transfer.DeferredImport;
import io.craton.hsm.keys.use.KeyOperations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** One request to a token: finds keys by their IDs, aliases and ARNs, and wipes plaintexts at its end. Not thread-safe. */
final class AwsCall implements AutoCloseable {
    /** The same in every cluster, so that ARNs stay valid when a token is restored elsewhere. */
    static final String ACCOUNT = "000000000000";

    static final String ALIAS = "alias/";

    private static final String KEY = "key/";
    private static final int MAX_REFERENCE_CHARS = 2_048;
    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]*+(?<!-)");
    private static final Pattern REGION_OF_AWS = Pattern.compile("[a-z]{2,4}(-[a-z]+){1,2}-[0-9]{1,2}");
    private static final Pattern ARN = Pattern.compile("arn:[^:]+:kms:[^:]+:[^:]+:(key|alias)/.+");

    private final KeyService keys;
    private final String arnPrefix;

    /** The start of the ARNs that have the label of the token as their region. */
    private final String tokenArnPrefix;

    private final List<byte[]> secrets = new ArrayList<>(2);

    AwsCall(KeyService keys) {
        this(keys, keys.tokenLabel());
    }

    /** @param region that of the request. If it is one of AWS, ARNs have it too, because clients check that */
    AwsCall(KeyService keys, String region) {
        this.keys = keys;
        this.tokenArnPrefix = arnPrefix(region(keys.tokenLabel()));
        this.arnPrefix = REGION_OF_AWS.matcher(region).matches() ? arnPrefix(region) : tokenArnPrefix;
    }

    private static String arnPrefix(String region) {
        return "arn:aws:kms:" + region + ":" + ACCOUNT + ":";
    }

    /** Clients accept only a region that could be part of a host name. */
    private static String region(String label) {
        return REGION.matcher(label).matches()
                ? label
                : "token-" + Sha256.hex(label.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    KeyService keys() {
        return keys;
    }

    KeyOperations using(Key key, AwsAlgorithm algorithm) {
        return keys.operations().on(key).using(algorithm.choice);
    }

    KeyOperations using(AwsKey key, AwsAlgorithm algorithm) {
        return using(key.key(), algorithm).withVersion(key.version());
    }

    String arn(AwsKey key) {
        return arn(key, key.chosen().number());
    }

    String arn(AwsKey key, int version) {
        return arnPrefix
                + KEY
                + (key.hasArnPerVersion() && version > 1 ? VersionLabels.labelOf(key.id(), version) : key.id());
    }

    String aliasArn(String name) {
        return arnPrefix + ALIAS + name;
    }

    /** By its ID, an alias, or the ARN of either. It usually comes from the cache; see {@link KeyOperations#key}. */
    AwsKey key(String reference) {
        String resource = resource(reference);
        if (resource.startsWith(KEY)) {
            String id = resource.substring(KEY.length());
            return reference.startsWith("arn:") ? withArn(id) : withId(id);
        }
        String name = resource.substring(ALIAS.length());
        Key named = object(name).orElseThrow(() -> missing(name));
        Optional<String> target = Placeholder.ALIAS.subject(named.main().attributes());
        if (target.isPresent() && named.state() == KeyState.DISABLED) {
            throw AwsError.DISABLED.because("The alias is disabled.");
        }
        return described(
                target.isEmpty() ? named : target.flatMap(this::withUid).orElseThrow(() -> missing(name)), name);
    }

    /** With its present state and schedules. As at AWS, an alias cannot direct a change to another key. */
    AwsKey managed(String reference) {
        if (resource(reference).startsWith(ALIAS)) {
            throw AwsError.INVALID_ARN.because("This operation takes the ID or the ARN of a key, and no alias.");
        }
        return refreshed(key(reference));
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
        return key.inVersion(1)
                .orElseThrow(
                        () -> AwsError.NOT_FOUND.because(
                                "This ARN names the first version of the key, which no longer exists. The key ID means its current version."));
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
                .filter(key -> key.permanentName().equals(Optional.of(name))
                        || (key.name().equals(name)
                                && DeferredImport.PendingKey.of(key).isEmpty()));
    }

    /** The key that an alias or a ciphertext refers to. */
    Optional<Key> withUid(String uid) {
        return keys.operations().lookUp(new KeySelector.WithUid(uid));
    }

    /** The token checks this again. */
    void requireFree(String name) {
        if (object(name).isPresent()) {
            throw AwsError.ALREADY_EXISTS.because("A key or alias is already named " + Wording.quote(name) + ".");
        }
    }

    AwsKey described(Key object, String name) {
        return AwsKey.of(object)
                .orElseThrow(() -> object.main().isKey()
                        ? AwsError.INVALID_KEY_USAGE.because("AWS KMS has no keys with the type and usage of this key.")
                        : missing(name));
    }

    AwsError.Raised missing(String name) {
        return AwsError.NOT_FOUND.because("Token " + Wording.quote(keys.tokenLabel()) + " has no key or alias named "
                + Wording.quote(Printable.shortened(name)) + ", or the application has no grant for it.");
    }

    /** {@code key/ID} or {@code alias/NAME}. */
    private String resource(String reference) {
        AwsMessage.inRange("The length of a key ID", reference.length(), 1, MAX_REFERENCE_CHARS);
        if (reference.equals(ALIAS)
                || (reference.startsWith("arn:") && !ARN.matcher(reference).matches())) {
            throw AwsError.INVALID_ARN.because("The ARN or alias is malformed.");
        }
        if (!reference.startsWith("arn:")) {
            return reference.startsWith(ALIAS) ? reference : KEY + reference;
        }
        for (String prefix : List.of(arnPrefix, tokenArnPrefix)) {
            if (reference.startsWith(prefix)) {
                return reference.substring(prefix.length());
            }
        }
        throw AwsError.NOT_FOUND.because(
                "The ARN is of another region or account. Those of this request begin with " + arnPrefix);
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
