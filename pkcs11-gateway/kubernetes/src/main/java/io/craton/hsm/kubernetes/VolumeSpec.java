package io.craton.hsm.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Printable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a SecretProviderClass asks for. Its author is not trusted: it chooses neither the nodes nor the audience.
 *
 * @param token the label of the token
 */
record VolumeSpec(String token, List<Entry> entries) {
    /** Each file can cost a request. */
    static final int MAX_FILES = 64;

    private static final int MAX_PATH_CHARS = 255;

    /** Names that start with two dots lead outside, or belong to the driver. */
    private static final Pattern FILE_NAME = Pattern.compile("\\.?[\\w-][\\w.-]*");

    /** The driver adds the name of the class, and the kubelet the facts about the pod. */
    private static final Pattern PARAMETERS =
            Pattern.compile("token|objects|secretProviderClass|csi\\.storage\\.k8s\\.io/.*");

    private static final Pattern MEMBERS = Pattern.compile("file|type|name|version|field");

    enum Type {
        SECRET,
        CERTIFICATE,
        PUBLIC_KEY
    }

    record Source(Type type, String name, int version) {}

    /** @param field a member of a secret that is a JSON object; empty for the whole value */
    record Entry(String file, Source source, String field) {}

    static VolumeSpec of(JsonNode attributes) {
        refuseUnknown(attributes, PARAMETERS);
        JsonNode objects = JsonText.parse("The parameter objects", text(attributes, "objects"));
        if (!objects.isArray() || objects.isEmpty() || objects.size() > MAX_FILES) {
            throw Replies.invalid("The parameter objects must be a list of 1 to " + MAX_FILES + " objects.");
        }
        List<Entry> entries = objects.valueStream().map(VolumeSpec::entry).toList();
        for (Entry entry : entries) {
            String prefix = entry.file() + "/";
            if (entries.stream()
                            .filter(it -> (it.file() + "/").startsWith(prefix))
                            .count()
                    > 1) {
                throw Replies.invalid("The path " + entry.file() + " is used twice.");
            }
        }
        return new VolumeSpec(text(attributes, "token"), entries);
    }

    private static Entry entry(JsonNode object) {
        refuseUnknown(object, MEMBERS);
        String file = text(object, "file");
        if (file.length() > MAX_PATH_CHARS || !Stream.of(file.split("/", -1)).allMatch(FILE_NAME.asMatchPredicate())) {
            throw Replies.invalid("A file must be a relative path inside the volume, with at most " + MAX_PATH_CHARS
                    + " letters, digits and characters of \"._-/\".");
        }
        Type type = switch (text(object, "type")) {
            case "secret" -> Type.SECRET;
            case "certificate" -> Type.CERTIFICATE;
            case "public-key" -> Type.PUBLIC_KEY;
            default -> throw Replies.invalid("The type of " + file + " must be secret, certificate or public-key.");
        };
        JsonNode version = object.path("version");
        if (!version.isMissingNode() && !(version.isInt() && version.intValue() > 0)) {
            throw Replies.invalid("The version of " + file + " must be a positive number.");
        }
        Source source = new Source(type, text(object, "name"), version.asInt(RemoteKey.CURRENT));
        return new Entry(file, source, object.has("field") ? text(object, "field") : "");
    }

    private static String text(JsonNode object, String name) {
        JsonNode value = object.path(name);
        if (!value.isTextual() || value.textValue().isEmpty()) {
            throw Replies.invalid("The SecretProviderClass needs a text for \"" + name + "\".");
        }
        return value.textValue();
    }

    private static void refuseUnknown(JsonNode object, Pattern known) {
        object.forEachEntry((name, _) -> {
            if (!known.matcher(name).matches()) {
                throw Replies.invalid("The setting \"" + Printable.shortened(name) + "\" is not supported.");
            }
        });
    }
}
