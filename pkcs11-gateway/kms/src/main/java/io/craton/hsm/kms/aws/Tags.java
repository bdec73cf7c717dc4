package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsRequirement;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.keys.FaultText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The operations on the tags and the description of a key. */
final class Tags {

    private static final int MAX_VALUE_CHARS = 256;

    record Tag(@Required String tagKey, @Required String tagValue) implements AwsMessage {}

    record Add(@Required String keyId, @Required List<Tag> tags) implements AwsMessage {}

    record Remove(@Required String keyId, @Required List<String> tagKeys) implements AwsMessage {}

    record SetDescription(@Required String keyId, @Required String description) implements AwsMessage {}

    private record Listed(List<Tag> tags, @Nullable String nextMarker, boolean truncated) implements AwsMessage {}

    private Tags() {}

    static void add(AwsCall call, Add request) {
        Map<String, String> tags = asMap(request.tags());
        change(call, request.keyId(), () -> new KeyEdit.SetTags(tags, false));
    }

    static void remove(AwsCall call, Remove request) {
        change(call, request.keyId(), () -> new KeyEdit.RemoveTags(request.tagKeys()));
    }

    static void setDescription(AwsCall call, SetDescription request) {
        call.managed(request.keyId())
                .provided(AwsRequirement.NOT_DELETED)
                .edit(new KeyEdit.Description(request.description()));
    }

    private static void change(AwsCall call, String keyId, Supplier<KeyEdit> edit) {
        ManagedKey key = call.managed(keyId).provided(AwsRequirement.NOT_DELETED);
        checked(() -> key.edit(edit.get()));
    }

    static AwsMessage list(AwsCall call, Page.OfKey request) {
        List<Tag> tags = new ArrayList<>();
        call.managed(request.keyId()).read().key().tags().forEach((name, value) -> tags.add(new Tag(name, value)));
        Page<Tag> page = Page.of(tags, request);
        return new Listed(page.items(), page.next(), page.isTruncated());
    }

    static Map<String, String> asMap(List<Tag> tags) {
        Map<String, String> byName = new HashMap<>();
        for (Tag tag : tags) {
            if (tag.tagKey().startsWith("aws:")) {
                throw AwsError.TAG.because("The names of tags must not begin with aws:.");
            }
            AwsMessage.inRange("The length of a tag's value", tag.tagValue().length(), 0, MAX_VALUE_CHARS);
            if (byName.put(tag.tagKey(), tag.tagValue()) != null) {
                throw AwsError.TAG.because("A tag must not be given twice.");
            }
        }
        return byName;
    }

    /** AWS has an error of its own for tags that are malformed or exceed a limit. */
    static <T> T checked(Supplier<T> step) {
        try {
            return step.get();
        } catch (Refusal refusal) {
            boolean isAboutTags =
                    refusal.kind() == ProblemKind.MALFORMED_REQUEST || refusal.is(KeyRefusal.TOO_MANY_TAGS);
            throw isAboutTags ? AwsError.TAG.because(FaultText.of(refusal)) : refusal;
        }
    }
}
