package io.craton.hsm.core.object.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parameters of an HSS private key (RFC 8554, section 6). LMS is HSS with one level.
 *
 * @param levels from the top; all have the same hash function (SP 800-208, section 4)
 */
public record HssScheme(List<LmsLevel> levels) implements StatefulScheme {

    /** RFC 8554, section 6. */
    static final int MAX_LEVELS = 8;

    private static final Pattern LEVEL = Pattern.compile("H(5|10|15|20|25)/W([1248])");

    public HssScheme {
        levels = List.copyOf(levels);
    }

    static Optional<HssScheme> of(Attributes key) {
        long count = key.number(AttributeType.HSS_LEVELS).orElse(0L);
        Octets trees = key.bytes(AttributeType.HSS_LMS_TYPES).orElse(Octets.EMPTY);
        Octets leaves = key.bytes(AttributeType.HSS_LMOTS_TYPES).orElse(Octets.EMPTY);
        if (count < 1
                || count > MAX_LEVELS
                || trees.length() != count * Long.BYTES
                || leaves.length() != trees.length()) {
            return Optional.empty();
        }
        List<LmsLevel> levels = new ArrayList<>();
        for (int level = 0; level < count; level++) {
            LmsLevel.of(numbers(trees).get(level), numbers(leaves).get(level)).ifPresent(levels::add);
        }
        boolean hasOneHash = levels.stream().map(LmsLevel::hash).distinct().count() == 1;
        return levels.size() == count && hasOneHash ? Optional.of(new HssScheme(levels)) : Optional.empty();
    }

    /** Parses levels such as {@code H10/W8+H5/W8}, after an optional hash such as {@code SHA256_192:}. */
    static Optional<HssScheme> named(String name) {
        String text = name.toUpperCase(Locale.ROOT);
        TreeHash hash = TreeHash.SHA256_256;
        for (TreeHash named : TreeHash.values()) {
            if (text.startsWith(named + ":")) {
                hash = named;
                text = text.substring(named.name().length() + 1);
                break;
            }
        }
        List<LmsLevel> levels = new ArrayList<>();
        for (String part : text.split("\\+", MAX_LEVELS)) {
            Matcher level = LEVEL.matcher(part);
            if (!level.matches()) {
                return Optional.empty();
            }
            levels.add(new LmsLevel(hash, Integer.parseInt(level.group(1)), Integer.parseInt(level.group(2))));
        }
        return Optional.of(new HssScheme(levels));
    }

    /** An array of CK_ULONG is stored as it is sent: eight bytes for each number, little-endian. */
    private static LongBuffer numbers(Octets array) {
        return ByteBuffer.wrap(array.toByteArray())
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer();
    }

    private Octets array(ToIntFunction<LmsLevel> type) {
        ByteBuffer array = ByteBuffer.allocate(levels.size() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        levels.forEach(level -> array.putLong(type.applyAsInt(level)));
        return Octets.wrap(array.array());
    }

    @Override
    public KeyType keyType() {
        return KeyType.HSS;
    }

    @Override
    public TreeHash hash() {
        return levels.getFirst().hash();
    }

    @Override
    public List<Integer> heights() {
        return levels.stream().map(LmsLevel::height).toList();
    }

    @Override
    public long leafCost(int level) {
        LmsLevel trees = levels.get(level);
        return (long) trees.chains() * ((1 << trees.winternitz()) + 1) * hash().cost(1);
    }

    @Override
    public int signatureBytes() {
        int bytes = levels.stream()
                .mapToInt(level -> level.publicBytes() + level.signatureBytes())
                .sum();
        return Integer.BYTES + bytes - levels.getFirst().publicBytes();
    }

    @Override
    public Attributes attributes() {
        return Attributes.builder()
                .put(AttributeType.HSS_LEVELS, levels.size())
                .put(AttributeType.HSS_LMS_TYPES, array(LmsLevel::lmsType))
                .put(AttributeType.HSS_LMOTS_TYPES, array(LmsLevel::lmotsType))
                .build();
    }

    @Override
    public String name() {
        return (hash() == TreeHash.SHA256_256 ? "" : hash() + ":")
                + levels.stream().map(LmsLevel::name).collect(Collectors.joining("+"));
    }
}
