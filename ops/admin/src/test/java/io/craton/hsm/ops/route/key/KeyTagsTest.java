package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.TagNotation;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators give keys tags, change them, and find keys by them. */
@Tag("full")
class KeyTagsTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void setsTagsAtGenerationAndChangesThemLater() {
        done(generate("web", "team = shop, env=test"));
        assertThat(tags("web")).isEqualTo("env=test,team=shop");
        assertThat(keys.show("web").at("/objects/0").toString()).contains("vendor-tags");
        assertThat(keys.show("web").at("/objects/1").toString())
                .contains("public-key")
                .doesNotContain("vendor-tags");

        assertThat(done(change(Map.of("set", "env=prod,owner=a=b", "remove", "team,absent")))
                        .path("words")
                        .asText())
                .isEqualTo("The key \"web\" in token \"demo\" now has the tags \"env=prod,owner=a=b\".");
        assertThat(tags("web")).isEqualTo("env=prod,owner=a=b");
        assertThat(done(replace("owners=anne\\, \"bo\"")).path("words").asText())
                .endsWith("the tags \"owners=anne\\, \\\"bo\\\"\".");
        done(change(Map.of("replace", true)));
        assertThat(keys.show("web").at("/key/tags")).isEmpty();
    }

    @Test
    void listsTheKeysThatMeetAllConditions() {
        assertThat(refusal(keys.call(AdminOperation.KEY_LIST, "", Map.of("tags", "a,,b"))))
                .contains("not the name");
        done(generate("a", "env=prod,team=shop"));
        done(generate("b", "env=production"));
        keys.generate("aes", "c");

        assertThat(labels("env")).containsExactly("a", "b");
        assertThat(labels("env=prod")).containsExactly("a");
        assertThat(labels("env=production,team")).isEmpty();
    }

    @Test
    void keepsTagsOverRotationAndChangesAStagedVersionToo() {
        String text = "note=" + "x".repeat(200);
        done(generate("web", text));
        done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of()));
        assertThat(labels(text)).containsExactly("web", "web.v1");

        done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of("stage", true)));
        done(change(Map.of("set", "env=prod", "remove", "note")));
        done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, "web", Map.of()));
        assertThat(keys.show("web").at("/key/version").asInt()).isEqualTo(3);
        assertThat(List.of(tags("web"), tags("web.v1"))).containsOnly("env=prod");
    }

    @Test
    void acceptsTagsUpToEachLimit() {
        done(generate("web", numbered(64, "")));
        assertThat(refusal(change(Map.of("set", "more=1")))).contains("64 tags");
        String full = "n=x" + "\u00e9".repeat(10_238);
        done(replace(full));
        assertThat(tags("web")).isEqualTo(full);
        assertThat(refusal(replace(full + "x"))).contains("20480 bytes");
    }

    @Test
    void takesAnyTextAsATagAndGivesNoNameAMeaning() {
        String text = "a\\=b c=\\ 1\\,2\\\\\\u000a\\ ,kms:terms=1//1000//0";
        done(generate("web", text));

        assertThat(keys.show("web").at("/key/tags/a=b c").asText()).isEqualTo(" 1,2\\\n ");
        assertThat(tags("web")).isEqualTo(text);
        assertThat(labels("a\\=b c")).containsExactly("web");
        assertThat(keys.show("web").at("/key/state").asText()).isEqualTo("active");
    }

    @Test
    void refusesMalformedTagsFromOperatorsAndApplications() {
        assertThat(refusal(generate("web", "env"))).contains("NAME=VALUE");
        assertThat(refusal(generate("web", "a=1,a=2"))).contains("given twice");
        assertThat(refusal(generate("web", "a=1\0"))).contains("U+0000");
        ObjectHandle key = new ObjectHandle(Long.parseLong(keys.generate("aes", "web")));
        assertThat(refusal(change(Map.of("set", "a=1", "remove", "a")))).contains("both set and removed");

        assertThat(List.of("6100ff00", "610031", "003100", "6100310061003200")).noneMatch(it -> setAttribute(key, it));
        assertThat(setAttribute(key, "61003100")).isTrue();
        assertThat(tags("web")).isEqualTo("a=1");
    }

    private boolean setAttribute(ObjectHandle key, String hex) {
        Attributes tags = Attributes.builder()
                .put(AttributeType.VENDOR_TAGS, Octets.ofHex(hex))
                .build();
        return keys.ask(session -> new HsmRequest.SetAttributes(session, key, Template.of(tags)))
                .isDone();
    }

    private static String numbered(int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> "t" + i + "=" + value).collect(Collectors.joining(","));
    }

    private Reply generate(String label, String tags) {
        return keys.call(AdminOperation.KEY_GENERATE, "", Map.of("type", "ec", "label", label, "tags", tags));
    }

    private Reply replace(String tags) {
        return change(Map.of("set", tags, "replace", true));
    }

    private Reply change(Map<String, ?> more) {
        return keys.call(AdminOperation.KEY_TAG, "web", new HashMap<String, Object>(more));
    }

    private String tags(String key) {
        return TagNotation.text(keys.show(key)
                .at("/key/tags")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().asText())));
    }

    private List<String> labels(String filter) {
        return keys.list(Map.of("tags", filter)).findValuesAsText("label");
    }
}
