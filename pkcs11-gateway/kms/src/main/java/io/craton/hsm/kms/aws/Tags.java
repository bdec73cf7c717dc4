package io.craton.hsm.kms.aws;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.keys.ApplicationTags;
import io.craton.hsm.keys.FaultText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The operations on the tags and the description of a key. */
final class Tags {
    private static final String DESCRIPTION = "description";

    record Tag(@Required String tagKey, @Required String tagValue) implements AwsMessage {}

    record Add(@Required String keyId, @Required List<Tag> tags) implements AwsMessage {}

    record Remove(@Required String keyId, @Required List<String> tagKeys) implements AwsMessage {}

    record SetDescription(@Required String keyId, @Required String description) implements AwsMessage {}

    private record Listed(List<Tag> tags, @Nullable String nextMarker, boolean truncated) implements AwsMessage {}

    private Tags() {}

    static void add(AwsCall call, Add request) {
        change(call, request.keyId(), tags -> tags.putAll(asMap(request.tags())), null);
    }

    static void remove(AwsCall call, Remove request) {
        change(call, request.keyId(), tags -> request.tagKeys().forEach(tags::remove), null);
    }

    static void setDescription(AwsCall call, SetDescription request) {
        change(call, request.keyId(), _ -> {}, request.description());
    }

    private static void change(
            AwsCall call, String keyId, Consumer<Map<String, String>> change, @Nullable String description) {
        Key key = call.managed(keyId).notDeleted().key();
        Map<String, String> tags = ApplicationTags.of(key.current());
        change.accept(tags);
        call.keys().properties().set(key, KeyProperty.TAGS, text(KeyProperty.TAGS.of(key), tags, description));
    }

    static AwsMessage list(AwsCall call, Page.OfKey request) {
        List<Tag> tags = new ArrayList<>();
        ApplicationTags.of(call.managed(request.keyId()).key().current())
                .forEach((name, value) -> tags.add(new Tag(name, value)));
        Page<Tag> page = Page.of(tags, request);
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    static String description(AwsKey key) {
        return ApplicationTags.note(key.key().current(), DESCRIPTION).orElse("");
    }

    static Map<String, String> asMap(List<Tag> tags) {
        Map<String, String> byName = new HashMap<>();
        for (Tag tag : tags) {
            if (byName.put(tag.tagKey(), tag.tagValue()) != null) {
                throw AwsError.TAG.because("A tag must not be given twice.");
            }
        }
        return byName;
    }

    /** @param description null to keep it */
    static String text(String before, Map<String, String> tags, @Nullable String description) {
        try {
            return ApplicationTags.changed(
                    before, tags, description == null ? Map.of() : Map.of(DESCRIPTION, description));
        } catch (Refusal refusal) {
            throw AwsError.TAG.because(FaultText.of(refusal));
        }
    }
}
