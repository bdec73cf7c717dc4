package io.craton.hsm.kms.azure;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What keys and secrets have in common: lists, soft deletion, recovery and purging. */
final class ItemRoutes {
    static final String PAGE_SIZE = "maxresults";
    static final String CURSOR = "$skiptoken";

    /** Azure's default and limit. */
    private static final int MAX_PAGE = 25;

    /** As in Azure, a page can be short or empty without being the last. */
    record Page(List<Item> value, @Nullable String nextLink) {}

    private ItemRoutes() {}

    static Page list(AzureCall call, boolean isDeleted) {
        KmsRequest.reserveResult(KmsRequest.PAGE_BYTES);
        KeyPage page =
                call.keys().page("", new ObjectHandle(number(call, CURSOR, FoundObjects.START.value())), size(call));
        List<Item> items = page.keys().stream()
                .filter(key -> call.kind().includes(key)
                        && key.isSoftDeleted() == isDeleted
                        && !key.name().isEmpty())
                .filter(key -> call.kind() == ItemKind.KEY
                        ? WebKey.knownType(key.current()).isPresent()
                        : isDeleted || call.hasValue(call.details(key.current())))
                .map(key -> Item.listed(call, key, call.details(key.current()), call.url(key)))
                .toList();
        return new Page(items, page.isLast() ? null : link(call, page.reached().value()));
    }

    /** As in Azure, a missing name has an empty list. */
    static Page versions(AzureCall call) {
        KmsRequest.reserveResult(KmsRequest.PAGE_BYTES);
        long after = number(call, CURSOR, 0);
        int size = size(call);
        Key key = call.lookUp().filter(it -> !it.isSoftDeleted()).orElse(null);
        if (key == null) {
            return new Page(List.of(), null);
        }
        List<Key.Version> rest =
                key.versions().stream().filter(it -> it.number() > after).toList();
        List<Item> items = rest.stream()
                .limit(size)
                .map(call::details)
                .filter(call::hasValue)
                .map(it -> Item.listed(call, key, it, call.url(key, it)))
                .toList();
        return new Page(
                items,
                rest.size() <= size ? null : link(call, rest.get(size - 1).number()));
    }

    private static int size(AzureCall call) {
        long size = number(call, PAGE_SIZE, MAX_PAGE);
        if (size < 1 || size > MAX_PAGE) {
            throw Refusal.malformed("The parameter " + PAGE_SIZE + " must be between 1 and " + MAX_PAGE + ".");
        }
        return (int) size;
    }

    private static long number(AzureCall call, String parameter, long usual) {
        String text = call.request().parameters().get(parameter);
        if (text != null && !text.matches("\\d{1,18}")) {
            throw Refusal.malformed("The parameter " + parameter + " must be a number.");
        }
        return text == null ? usual : Long.parseLong(text);
    }

    private static String link(AzureCall call, long cursor) {
        String version = call.request().parameters().get(KeyVaultAdapter.API_VERSION);
        return call.address().url() + call.request().path() + "?" + KeyVaultAdapter.API_VERSION + "=" + version + "&"
                + CURSOR + "=" + cursor + "&" + PAGE_SIZE + "=" + size(call);
    }

    static Item delete(AzureCall call) {
        return current(call, call.keys().softDeleteUntilPurged(known(call.live()), Item.RETENTION));
    }

    static Item getDeleted(AzureCall call) {
        return current(call, call.deleted());
    }

    static Item recover(AzureCall call) {
        return current(call, call.keys().recover(known(call.deleted())));
    }

    static KmsResponse purge(AzureCall call) {
        call.keys().purge(call.deleted());
        return KmsResponse.empty(204);
    }

    /** Refuses a key that the response could not describe, before it is changed. */
    static Key known(Key key) {
        if (key.main().isKey()) {
            WebKey.requireKnownType(key.current());
        }
        return key;
    }

    static Item current(AzureCall call, Key key) {
        return Item.of(call, key, call.details(key.current()));
    }
}
