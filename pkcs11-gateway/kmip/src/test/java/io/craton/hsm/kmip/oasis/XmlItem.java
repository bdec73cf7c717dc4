package io.craton.hsm.kmip.oasis;

import io.craton.hsm.core.Printable;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * An item in the XML encoding of the KMIP profiles, whose value can be a variable.
 *
 * @param meaning the tag, or for the AttributeValue of a standard attribute the tag of that attribute
 */
record XmlItem(Tag tag, Tag meaning, String type, String value, List<XmlItem> items) {
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+|0x\\p{XDigit}+");
    private static final Map<String, String> OTHER_SPELLINGS = Map.of("OPAQUEOBJECT", "OPAQUEDATA", "3DES", "DES3");

    /** The messages of a file. */
    static List<XmlItem> read(Path file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return children(factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement());
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static List<XmlItem> children(Element parent) {
        List<XmlItem> items = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element) {
                Tag tag = tagNamed(element.hasAttribute("tag") ? element.getAttribute("tag") : element.getTagName());
                Tag meaning = tag == Tag.ATTRIBUTE_VALUE && items.getFirst().tag == Tag.ATTRIBUTE_NAME
                        ? TagRegistry.tag(items.getFirst().value).orElse(tag)
                        : tag;
                String type = element.hasAttribute("type") ? element.getAttribute("type") : "Structure";
                // Some files were copied from documents, with their line breaks.
                String value = WHITE_SPACE
                        .matcher(element.getAttribute("value").strip())
                        .replaceAll(" ");
                items.add(new XmlItem(tag, meaning, type, value, children(element)));
            }
        }
        return items;
    }

    private static Tag tagNamed(String name) {
        return name.startsWith("0x")
                ? TagRegistry.tag(Integer.decode(name))
                : TagRegistry.tag(name).orElseThrow(() -> new IllegalArgumentException("unknown tag " + name));
    }

    boolean isStructure() {
        return type.equals("Structure");
    }

    boolean isVariable() {
        return value.startsWith("$") && !isRelativeTime();
    }

    boolean isRelativeTime() {
        return value.startsWith("$NOW");
    }

    long secondsFromNow() {
        return value.equals("$NOW")
                ? 0
                : Long.parseLong(value.substring("$NOW".length()).replace(" ", ""));
    }

    List<XmlItem> all(Tag wanted) {
        return items.stream().filter(it -> it.tag == wanted).toList();
    }

    /** This item and all below it. */
    Stream<XmlItem> tree() {
        return Stream.concat(Stream.of(this), items.stream().flatMap(XmlItem::tree));
    }

    /** Whether an item at any depth has this meaning and a value that matches. */
    boolean mentions(Tag wanted, String pattern) {
        return (meaning == wanted && value.matches(pattern))
                || items.stream().anyMatch(it -> it.mentions(wanted, pattern));
    }

    /** The value of an item that is neither a structure nor a variable. */
    Ttlv literal() {
        return switch (type) {
            case "Integer" ->
                tag.of(Stream.of(value.split("[ |]+", -1))
                        .mapToInt(this::number)
                        .reduce(0, (a, b) -> a | b));
            case "Enumeration" ->
                tag.enumeration(tag == Tag.ATTRIBUTE_REFERENCE ? tagNamed(value).code() : number(value));
            case "LongInteger" -> tag.longInteger(Long.decode(value));
            case "BigInteger" -> tag.bigInteger(tag.bigInteger(bytes()).magnitude());
            case "Boolean" -> tag.of(value.equalsIgnoreCase("true") || value.equals("1"));
            case "TextString" -> tag.of(value);
            case "ByteString" -> tag.of(bytes());
            case "Interval" -> tag.of(Duration.ofSeconds(Long.decode(value)));
            case "DateTime" ->
                tag.of(
                        isRelativeTime()
                                ? Instant.now().plusSeconds(secondsFromNow())
                                : OffsetDateTime.parse(value).toInstant());
            default -> throw new IllegalArgumentException("unknown type " + type);
        };
    }

    private byte[] bytes() {
        return HexFormat.of().parseHex(value.replace(" ", ""));
    }

    private int number(String word) {
        if (NUMBER.matcher(word).matches() || word.isEmpty()) {
            return word.isEmpty() ? 0 : Long.decode(word).intValue();
        }
        String name = OTHER_SPELLINGS.getOrDefault(TagRegistry.folded(word), TagRegistry.folded(word));
        return TagRegistry.values(meaning).stream()
                .filter(it -> TagRegistry.folded(it.name()).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown " + meaning + " " + word))
                .code();
    }

    @Override
    public String toString() {
        return tag + (isStructure() ? items.toString() : "=" + Printable.shortened(value));
    }
}
