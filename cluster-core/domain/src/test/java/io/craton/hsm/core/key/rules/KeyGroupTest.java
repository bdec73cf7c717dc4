package io.craton.hsm.core.key.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.KeyUser;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A list of a group finds each of its keys once, and no others. */
final class KeyGroupTest {
    private static final KeyUser SHOP = new KeyUser("shop", false);

    private final KeyDriver token = new KeyDriver();

    private void secret(String name) {
        token.store(
                SHOP,
                Attributes.builder()
                        .put(ObjectClass.DATA)
                        .put(AttributeType.TOKEN, true)
                        .putText(AttributeType.LABEL, name)
                        .putText(AttributeType.VALUE, "value")
                        .build());
    }

    private List<String> names(KeyGroup group) {
        List<String> names = new ArrayList<>();
        KeyPage page;
        ObjectHandle after = TokenKeys.START;
        do {
            page = ((KeyQuestion.Listed) token.ask(new KeyQuestion.ListPage(group, "", after, 1))).page();
            page.keys().forEach(it -> names.add(it.name()));
            after = page.reached();
        } while (!page.isLast());
        return names;
    }

    @Test
    void aFolderHasTheSecretsBelowIt() {
        Stream.of("top", "a/one", "a/b/two", "ab/three", "a/b/c/d/e/deep", "a/b/c/d/f/near")
                .forEach(this::secret);
        token.create(SHOP, "a/key", "value");

        assertThat(names(KeyGroup.secretsIn("a/b/"))).containsExactly("a/b/two", "a/b/c/d/e/deep", "a/b/c/d/f/near");
        assertThat(names(KeyGroup.secretsIn("ab/"))).containsExactly("ab/three");
        assertThat(names(KeyGroup.secretsIn("a/b/c/d/e/"))).contains("a/b/c/d/e/deep");
        assertThat(names(KeyGroup.secretsIn(""))).hasSize(6);
        assertThat(names(KeyGroup.KEYS)).containsExactly("a/key");
    }

    @Test
    void aKeyBehindTooManyNamesakesIsNotReportedAsMissing() {
        IntStream.rangeClosed(0, TokenKeys.MAX_MATCHES).forEach(_ -> secret("web"));
        token.create(SHOP, "web", "value");

        assertThat(token.ask(new KeyQuestion.Find(KeySelector.name("web"))))
                .isEqualTo(new KeyQuestion.Refused(KeyRefusal.AMBIGUOUS));
    }

    @Test
    void aGrantForALabelSelectsItsKeyOnceAndAPrefixNeedsAllKeys() {
        token.addVersion(SHOP, token.create(SHOP, "web", "first"), "second");
        token.create(SHOP, "other", "third");

        assertThat(names(KeyGroup.selectedBy(List.of(Grant.parse("slot=all label=web")))))
                .containsExactly("web");
        assertThat(names(KeyGroup.selectedBy(
                        List.of(Grant.parse("slot=all label=web"), Grant.parse("slot=all label=o*")))))
                .containsExactly("web", "other");
    }
}
