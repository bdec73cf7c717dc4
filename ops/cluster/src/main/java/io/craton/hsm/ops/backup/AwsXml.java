package io.craton.hsm.ops.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a response from S3 or STS. Not thread-safe. */
final class AwsXml {
    /** An error response contains the access key and the signed request, so only its code is shown. */
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>([A-Za-z]{1,64})</Code>");

    private final Element element;

    private AwsXml(Element element) {
        this.element = element;
    }

    /** Empty unless the bytes are a complete document with this root. */
    static Optional<AwsXml> parse(byte[] document, String root) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // The default handler prints a part of the document.
            builder.setErrorHandler(new DefaultHandler());
            return Optional.of(builder.parse(new ByteArrayInputStream(document)).getDocumentElement())
                    .filter(found -> root.equals(found.getLocalName()))
                    .map(AwsXml::new);
        } catch (SAXException | IOException e) {
            return Optional.empty();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's parser has these features", e);
        }
    }

    /** Says that a server has refused a request, without any free text of its response. */
    static IOException refusal(String server, int status, String response) {
        Matcher code = ERROR_CODE.matcher(response);
        return new IOException(server + " returned status " + status + (code.find() ? " (" + code.group(1) + ")" : ""));
    }

    List<AwsXml> children(String name) {
        List<AwsXml> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && name.equals(child.getLocalName())) {
                children.add(new AwsXml(child));
            }
        }
        return children;
    }

    Optional<AwsXml> child(String name) {
        return children(name).stream().findFirst();
    }

    /** The text of the first such child; empty if it has none. */
    Optional<String> text(String name) {
        return child(name).map(it -> it.element.getTextContent().strip()).filter(text -> !text.isEmpty());
    }
}
