package io.craton.hsm.kmip.oasis;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the requests of a case, and of those that continue it, and compares the responses. They must be as expected,
 * apart from the variations that docs/reference/kmip.md summarises.
 */
final class Playback {
    static final String CREATING = "Create|CreateKeyPair|Register|Import|ReKey|ReKeyKeyPair|DeriveKey";
    static final Set<Tag> IDENTIFIERS =
            EnumSet.of(Tag.UNIQUE_IDENTIFIER, Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER, Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER);

    /** A response may have these or not. */
    private static final Set<Tag> OPTIONAL = EnumSet.of(
            Tag.RESULT_MESSAGE,
            Tag.SERVER_CORRELATION_VALUE,
            Tag.CLIENT_CORRELATION_VALUE,
            Tag.TEMPLATE_ATTRIBUTE,
            Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE,
            Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE);

    private static final Set<Tag> CHOSEN_BY_SERVER = EnumSet.of(
            Tag.SERVER_INFORMATION,
            Tag.RANDOM_NUMBER_GENERATOR,
            Tag.LEASE_TIME,
            Tag.SHORT_UNIQUE_IDENTIFIER,
            Tag.CORRELATION_VALUE);
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    private final KmipClient client;
    private final Instant start = Instant.now();
    private final Set<String> created = new HashSet<>();
    private final Set<String> generated = new HashSet<>();
    private final Set<String> sentTimes = new HashSet<>();
    private final Set<Ttlv> ciphertexts = new HashSet<>();

    private final Map<Tag, Ttlv> latest = new EnumMap<>(Tag.class);

    /** What the server has answered for variables, and for literal values that it is free to choose. */
    private final Map<String, Ttlv> bound = new HashMap<>();

    private final List<XmlItem> requests = new ArrayList<>();

    /** The Digest Values that are known to be true, by the identifier of the object that was fetched for that. */
    private final Map<Ttlv, Ttlv> compared = new HashMap<>();

    /** The Digests that the server has shown and that were not compared yet, by the identifier of their object. */
    private final Map<Ttlv, Ttlv> digests = new HashMap<>();

    Playback(KmipClient client) {
        this.client = client;
    }

    void beginCase() {
        bound.clear();
    }

    void exchange(XmlItem request, XmlItem expected) {
        requests.add(request);
        Ttlv sent = filled(request);
        if (request.mentions(Tag.OPERATION, "Destroy")) {
            compareDigests();
        }
        Ttlv response = client.send(sent);
        List<Ttlv> results = response.all(Tag.BATCH_ITEM);
        List<Comparison> comparisons = IntStream.range(0, results.size())
                .mapToObj(i -> new Comparison(
                        request.all(Tag.BATCH_ITEM).get(i),
                        sent.all(Tag.BATCH_ITEM).get(i),
                        results.get(i)))
                .toList();
        comparisons.forEach(Comparison::remember);
        List<XmlItem> wanted = expected.all(Tag.BATCH_ITEM);
        for (int i = 0; i < Math.min(wanted.size(), results.size()); i++) {
            comparisons.get(i).require(wanted.get(i), results.get(i));
            comparisons.get(i).requireTrueDigests();
        }
        assertThat(results).hasSameSizeAs(wanted);
        // Not the version in the file, which can be mistyped.
        assertThat(response.get(Tag.RESPONSE_HEADER).items())
                .as("the header")
                .startsWith(sent.get(Tag.REQUEST_HEADER).get(Tag.PROTOCOL_VERSION))
                .endsWith(Tag.BATCH_COUNT.of(results.size()))
                .anyMatch(it -> it.is(Tag.TIME_STAMP));
    }

    /** Fetches the objects whose Digest was shown. That ends their freshness, so it is done as late as possible. */
    void compareDigests() {
        digests.forEach((id, digest) -> {
            Ttlv[] payload = Stream.concat(Stream.of(id), digest.all(Tag.KEY_FORMAT_TYPE).stream())
                    .toArray(Ttlv[]::new);
            if (!digest.get(Tag.DIGEST_VALUE).equals(compared.get(id))) {
                Ttlv object = client.call(Operation.GET, payload).items().getLast();
                Ttlv value = object.find(Tag.KEY_BLOCK)
                        .map(it -> it.get(Tag.KEY_VALUE).get(Tag.KEY_MATERIAL))
                        .orElseGet(() -> object.items().getLast());
                assertThat(digest.get(Tag.DIGEST_VALUE).bytes())
                        .as("the digest of the fetched object")
                        .isEqualTo(Sha256.newDigest()
                                .digest(value.type() == ItemType.STRUCTURE ? TtlvCodec.encode(value) : value.bytes()));
                compared.put(id, digest.get(Tag.DIGEST_VALUE));
            }
        });
        digests.clear();
    }

    private Ttlv filled(XmlItem item) {
        if (item.tag() == Tag.BATCH_ITEM
                && item.all(Tag.OPERATION).getFirst().value().matches(Exclusions.OPERATIONS)) {
            // The server has no names for the values in such a payload.
            return item.tag().of(item.all(Tag.OPERATION).getFirst().literal(), Tag.REQUEST_PAYLOAD.of());
        }
        if (item.isStructure()) {
            return item.tag().of(item.items().stream().map(this::filled).toList());
        }
        if (item.type().equals("DateTime")) {
            sentTimes.add(item.meaning() + item.value());
        }
        Ttlv value = bound.get(item.value());
        if (value == null && item.isVariable()) {
            value = TagRegistry.tag(item.value().replaceFirst("_[0-9]+$", ""))
                    .map(latest::get)
                    .orElseThrow(() -> new AssertionError("no response has given " + item.value()));
        }
        return value == null ? item.literal() : value.under(item.tag());
    }

    /** Some cases leave objects behind, which the searches of others would find. */
    void destroyObjects() {
        for (String object : created) {
            Ttlv id = Tag.UNIQUE_IDENTIFIER.of(object);
            var _ = client.batch(
                    List.of(BatchErrorContinuationOption.CONTINUE.item()),
                    KmipClient.item(Operation.RECOVER, id),
                    KmipClient.item(
                            Operation.REVOKE, id, Tag.REVOCATION_REASON.of(RevocationReasonCode.UNSPECIFIED.item())),
                    KmipClient.item(Operation.DESTROY, id));
        }
        created.clear();
    }

    /** Judges the result of one operation. */
    private final class Comparison {
        private final XmlItem written;
        private final String operation;
        private final Ttlv request;
        private final Ttlv result;
        private final Ttlv payload;

        Comparison(XmlItem written, Ttlv sent, Ttlv result) {
            this.written = written;
            this.operation = written.all(Tag.OPERATION).getFirst().value();
            this.request = sent.get(Tag.REQUEST_PAYLOAD);
            this.result = result;
            this.payload = result.find(Tag.RESPONSE_PAYLOAD).orElseGet(() -> Tag.RESPONSE_PAYLOAD.of());
        }

        void remember() {
            for (Ttlv item : payload.items()) {
                latest.put(item.tag(), item);
                if (operation.equals("Encrypt") && item.is(Tag.DATA)) {
                    ciphertexts.add(item);
                }
                if (operation.matches(CREATING) && IDENTIFIERS.contains(item.tag())) {
                    created.add(item.text());
                    if (operation.matches("Create.*|ReKey.*")
                            || (operation.equals("DeriveKey") && namesGenerated(request))) {
                        generated.add(item.text());
                    }
                }
            }
        }

        private boolean namesGenerated(Ttlv item) {
            return item.type() == ItemType.STRUCTURE
                    ? item.items().stream().anyMatch(this::namesGenerated)
                    : item.is(Tag.UNIQUE_IDENTIFIER)
                            && item.type() == ItemType.TEXT_STRING
                            && generated.contains(item.text());
        }

        /** The files cannot know the digest of a generated key, so it is compared with the key later. */
        void requireTrueDigests() {
            for (Ttlv digest : operation.equals("GetAttributes") ? KmipAttributes.read(payload) : List.<Ttlv>of()) {
                if (digest.is(Tag.DIGEST) && digest.has(Tag.DIGEST_VALUE)) {
                    digests.putIfAbsent(payload.get(Tag.UNIQUE_IDENTIFIER), digest);
                    assertThat(digest.get(Tag.DIGEST_VALUE))
                            .as("the digest, as before")
                            .isEqualTo(digests.get(payload.get(Tag.UNIQUE_IDENTIFIER))
                                    .get(Tag.DIGEST_VALUE));
                }
            }
        }

        void require(XmlItem expected, Ttlv actual) {
            difference(expected, actual).ifPresent(it -> {
                Exclusions.of(written, expected, actual).ifPresent(reason -> {
                    throw new Exclusions.Excused(reason);
                });
                throw new AssertionError(operation + ": " + it
                        + result.find(Tag.RESULT_MESSAGE)
                                .map(text -> " (" + text.text() + ")")
                                .orElse(""));
            });
        }

        private Optional<String> difference(XmlItem expected, Ttlv actual) {
            if (actual.is(expected.tag())
                    && TagRegistry.folded(actual.type().name()).equals(TagRegistry.folded(expected.type()))) {
                if (expected.isStructure()) {
                    return CHOSEN_BY_SERVER.contains(expected.meaning())
                            ? Optional.empty()
                            : differenceInside(expected, actual);
                }
                if (accepts(expected, actual)) {
                    return Optional.empty();
                }
            }
            return Optional.of("expected " + expected + ", got " + shown(actual));
        }

        private Optional<String> differenceInside(XmlItem expected, Ttlv actual) {
            boolean isPayload = actual.is(Tag.RESPONSE_PAYLOAD);
            boolean isUnordered = actual.is(Tag.ATTRIBUTES)
                    || (isPayload && operation.matches("Query|GetAttributes|GetAttributeList|Export"));
            List<Ttlv> left = new ArrayList<>(actual.items());
            left.removeIf(it -> OPTIONAL.contains(it.tag())
                    || it.equals(Tag.ATTRIBUTE_INDEX.of(0))
                    || (it.is(Tag.LOCATED_ITEMS) && expected.all(it.tag()).isEmpty()));
            for (XmlItem item : expected.items()) {
                if (mayBeMissing(item, actual)) {
                    continue;
                }
                Optional<Ttlv> match = left.stream()
                        .limit(isUnordered ? left.size() : 1)
                        .filter(it -> difference(item, it).isEmpty())
                        .findFirst();
                if (match.isEmpty()) {
                    return left.stream()
                            .filter(it -> !isUnordered
                                    || (it.is(item.tag())
                                            && (!it.is(Tag.ATTRIBUTE)
                                                    || difference(
                                                                    item.items().getFirst(),
                                                                    it.items().getFirst())
                                                            .isEmpty())))
                            .findFirst()
                            .flatMap(it -> difference(item, it))
                            .or(() -> Optional.of("missing " + item));
                }
                left.remove(match.get());
            }
            boolean mayHaveMore = isUnordered && AttributeName.readAll(request).isEmpty();
            return left.stream().filter(_ -> !mayHaveMore).findFirst().map(it -> "unexpected " + shown(it));
        }

        private boolean mayBeMissing(XmlItem item, Ttlv parent) {
            if (operation.equals("Query") && parent.is(Tag.RESPONSE_PAYLOAD)) {
                return item.tag() == Tag.APPLICATION_NAMESPACE || item.mentions(Tag.OPERATION, Exclusions.OPERATIONS);
            }
            return OPTIONAL.contains(item.tag())
                    || (item.tag() == Tag.ATTRIBUTE_INDEX && item.value().equals("0"))
                    || (item.tag() == Tag.LOCATED_ITEMS && !parent.has(item.tag()));
        }

        private boolean accepts(XmlItem expected, Ttlv actual) {
            if (expected.isRelativeTime()) {
                Instant now = actual.time().minusSeconds(expected.secondsFromNow());
                return now.isAfter(start.minus(CLOCK_TOLERANCE))
                        && now.isBefore(Instant.now().plus(CLOCK_TOLERANCE));
            }
            if (actual.type() == ItemType.DATE_TIME) {
                return !sentTimes.contains(expected.meaning() + expected.value())
                        || expected.literal().equals(actual);
            }
            if (expected.meaning() == Tag.LEASE_TIME
                    || (operation.equals("Query") && actual.is(Tag.VENDOR_IDENTIFICATION))) {
                return true;
            }
            if (expected.meaning() == Tag.FRESH
                    && payload.all(Tag.UNIQUE_IDENTIFIER).stream().anyMatch(compared::containsKey)) {
                return !actual.bool();
            }
            Ttlv earlier = bound.get(expected.value());
            boolean isUnpredictable = isUnpredictable(actual);
            // Files repeat a made-up value for several keys, and a variable for several random results.
            boolean isNew = actual.is(Tag.CORRELATION_VALUE)
                    || (isUnpredictable && !expected.isVariable())
                    || (actual.type() == ItemType.BYTE_STRING
                            && expected.isVariable()
                            && operation.matches("Encrypt|Sign|MAC|RNGRetrieve"));
            if (earlier != null && !isNew) {
                return earlier.under(actual.tag()).equals(actual);
            }
            if (isUnpredictable && !expected.isVariable() && !hasLengthOf(expected, actual)) {
                return false;
            }
            if (expected.isVariable()
                    || isUnpredictable
                    || CHOSEN_BY_SERVER.contains(expected.meaning())
                    || (IDENTIFIERS.contains(actual.tag()) && operation.matches(CREATING + "|Locate"))) {
                bound.put(expected.value(), actual);
                return true;
            }
            return actual.type() == ItemType.BIG_INTEGER
                    ? Arrays.equals(expected.literal().magnitude(), actual.magnitude())
                    : expected.literal().equals(actual);
        }

        /** Numbers and their encodings in DER differ in length. */
        private boolean hasLengthOf(XmlItem expected, Ttlv actual) {
            return actual.type() == ItemType.BIG_INTEGER
                    || payload.has(Tag.PRIVATE_KEY)
                    || (actual.is(Tag.SIGNATURE_DATA) && usesCurves())
                    || expected.literal().bytes().length == actual.bytes().length;
        }

        /** Whether a value depends on the server's random numbers. */
        private boolean isUnpredictable(Ttlv actual) {
            if ((actual.type() != ItemType.BYTE_STRING && actual.type() != ItemType.BIG_INTEGER)
                    || actual.is(Tag.UNIQUE_BATCH_ITEM_ID)
                    || actual.is(Tag.ATTRIBUTE_VALUE)
                    || actual.is(Tag.SHORT_UNIQUE_IDENTIFIER)
                    || actual.is(Tag.CORRELATION_VALUE)) {
                return false;
            }
            boolean isGenerated = namesGenerated(payload);
            return switch (operation) {
                case "RNGRetrieve" -> true;
                case "Encrypt" ->
                    isGenerated || payload.has(Tag.IV_COUNTER_NONCE) || uses(Tag.PADDING_METHOD, "OAEP|PKCS1.*");
                case "Decrypt" -> isGenerated && request.all(Tag.DATA).stream().noneMatch(ciphertexts::contains);
                case "Sign" ->
                    isGenerated
                            || usesCurves()
                            || uses(Tag.PADDING_METHOD, "PSS")
                            || uses(Tag.DIGITAL_SIGNATURE_ALGORITHM, ".*PSS.*");
                default -> isGenerated;
            };
        }
    }

    private boolean usesCurves() {
        return uses(Tag.CRYPTOGRAPHIC_ALGORITHM, "EC|ECDSA");
    }

    private boolean uses(Tag tag, String values) {
        return requests.stream().anyMatch(it -> it.mentions(tag, values));
    }

    private static String shown(Ttlv item) {
        return item.tag() + "="
                + switch (item.type()) {
                    case STRUCTURE -> item.items().stream().map(Playback::shown).toList();
                    case ENUMERATION -> item.valueName();
                    case TEXT_STRING -> item.text();
                    case DATE_TIME -> item.time();
                    case INTEGER -> item.integer();
                    default ->
                        Printable.shortened(
                                HexFormat.of().formatHex(TtlvCodec.encode(item)).substring(2 * TtlvCodec.HEADER_BYTES));
                };
    }
}
