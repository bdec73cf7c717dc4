package io.craton.hsm.core.key.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A list of names has what the requester sees, and reads no more than that takes. */
final class NameListsTest {

    private static final KeyUser SHOP = new KeyUser("shop", false);
    private static final String ALL = "slot=all keys=all allow=use,export";

    private final KeyDriver token = new KeyDriver();

    private int pages;

    private ObjectHandle secret(String name) {
        return token.store(
                SHOP,
                Attributes.builder()
                        .put(ObjectClass.DATA)
                        .put(AttributeType.TOKEN, true)
                        .put(AttributeType.DESTROYABLE, true)
                        .put(AttributeType.MODIFIABLE, true)
                        .putText(AttributeType.LABEL, name)
                        .putText(AttributeType.VALUE, "value")
                        .build());
    }

    private Set<String> names(NameKind kind, String folder, String... grants) {
        KeyViews views =
                new KeyViews(token.keys(), new Requester(SHOP, List.of(grants), Optional.empty()), token.clock());
        Set<String> names = new TreeSet<>();
        Optional<HandleIndex.Entry> next = Optional.of(HandleIndex.Entry.START);
        for (pages = 0; next.isPresent(); pages++) {
            NamePage page = ((KeyQuestion.NamesListed)
                            views.answer(new KeyQuestion.ListNames(kind, folder, next.get())))
                    .page();
            names.addAll(page.names());
            next = page.next();
        }
        return names;
    }

    private Set<String> folder(String folder) {
        return names(NameKind.SECRET, folder, ALL);
    }

    @Test
    void aFolderListsItsSecretsAndSubfoldersAtEveryDepth() {
        String deep = "d/".repeat(12);
        Stream.of("top", "a", "a/one", "a/b/two", "a/b/three", "ab/four", deep + "five", deep + "e/six")
                .forEach(this::secret);
        token.create(SHOP, "a/key", "value");

        assertThat(folder("")).containsExactly("a", "a/", "ab/", "d/", "top");
        assertThat(folder("a/")).containsExactly("b/", "one");
        assertThat(folder("a/b/")).containsExactly("three", "two");
        assertThat(folder("none/")).isEmpty();
        assertThat(folder(deep)).containsExactly("e/", "five");
        IntStream.range(0, 12)
                .mapToObj("d/"::repeat)
                .forEach(it -> assertThat(folder(it)).as(it).contains("d/"));
    }

    @Test
    void aFolderEndsWithItsLastSecretAndComesBackWithIt() {
        ObjectHandle one = secret("a/b/one");
        ObjectHandle two = secret("a/b/two");
        KeyUser operator = new KeyUser("anne", true);

        token.change(SHOP, one, new KeyChange.Destroy(true));
        assertThat(folder("")).containsExactly("a/");
        token.change(SHOP, two, new KeyChange.Destroy(true));
        assertThat(token.state().catalog().subfolders()).isEmpty();

        token.change(operator, two, new KeyChange.Undelete(Optional.empty()));
        assertThat(folder("a/")).containsExactly("b/");
        token.change(operator, two, new KeyChange.Rename("c/two"));
        token.restart();
        assertThat(folder("")).containsExactly("c/");
    }

    @Test
    void aLargeSubfolderCostsOneSecretUnlessOnlyAllOfThemTellWhetherItIsVisible() {
        IntStream.range(0, 1_100).forEach(it -> secret("large/" + it));
        secret("small/one");

        assertThat(folder("")).containsExactly("large/", "small/");
        assertThat(pages).isOne();
        assertThat(names(NameKind.SECRET, "", "slot=all label=small/* allow=export"))
                .containsExactly("small/");
        assertThat(pages).isOne();
        assertThat(names(NameKind.SECRET, "", "slot=all label=large/1099 allow=export"))
                .containsExactly("large/");
        assertThat(pages).isEqualTo(2);
        assertThat(names(NameKind.SECRET, "", "slot=all label=large/none allow=export"))
                .isEmpty();
        assertThat(folder("large/")).hasSize(1_100);
    }

    @Test
    void aKeyIsListedOnceAndOnlyForThoseWhoSeeIt() {
        token.addVersion(SHOP, token.create(SHOP, "web", "first"), "second");
        token.create(SHOP, "other", "third");
        secret("password");

        assertThat(names(NameKind.KEY, "", ALL)).containsExactly("other", "web");
        assertThat(names(NameKind.KEY, "", "slot=all label=web allow=use")).containsExactly("web");
        assertThat(names(NameKind.KEY, "", "slot=all label=o* allow=use")).containsExactly("other");
        assertThat(names(NameKind.KEY, "", "slot=all label=password allow=export"))
                .isEmpty();
    }
}
