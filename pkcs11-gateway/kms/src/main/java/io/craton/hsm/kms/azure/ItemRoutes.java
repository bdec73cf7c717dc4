package io.craton.hsm.kms.azure;

import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.azure.WebKeyTypes;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What keys, secrets and certificates have in common: lists, soft deletion, recovery and purging. */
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
        KeyGroup group = switch (call.kind()) {
            case KEY -> KeyGroup.KEYS;
            case SECRET -> KeyGroup.of(ObjectClass.DATA, ObjectClass.CERTIFICATE);
            case CERTIFICATE, CERTIFICATE_FILE -> KeyGroup.of(ObjectClass.CERTIFICATE);
        };
        KeyPage page = call.keys()
                .page(
                        group.brief(),
                        "",
                        new ObjectHandle(number(call, CURSOR, FoundObjects.START.value())),
                        size(call));
        List<Item> items = page.keys().stream()
                .filter(key -> key.isSoftDeleted() == isDeleted && !key.name().isEmpty())
                .flatMap(key -> listed(holding(call, key), key).stream())
                .toList();
        return new Page(items, page.isLast() ? null : link(call, page.reached().value()));
    }

    /** The secrets include the files of the certificates, which are deleted and recovered only with these. */
    private static AzureCall holding(AzureCall call, Key key) {
        return call.kind() == ItemKind.SECRET && key.main().isKey() && !key.isSoftDeleted()
                ? call.as(ItemKind.CERTIFICATE_FILE)
                : call;
    }

    private static Optional<Item> listed(AzureCall call, Key key) {
        return Optional.of(key)
                .filter(call.kind()::includes)
                .map(it -> call.details(it.current()))
                .filter(it -> switch (call.kind()) {
                    case KEY -> WebKeyTypes.typeOf(it.attributes()).isPresent();
                    case SECRET -> key.isSoftDeleted() || call.hasValue(it);
                    case CERTIFICATE, CERTIFICATE_FILE -> call.hasValue(it);
                })
                .map(it -> Item.listed(call, key, it, call.url(key)));
    }

    /** As in Azure, a missing name has an empty list. */
    static Page versions(AzureCall call) {
        KmsRequest.reserveResult(KmsRequest.PAGE_BYTES);
        long after = number(call, CURSOR, 0);
        int size = size(call);
        Key key = call.lookUp().filter(it -> !it.isSoftDeleted()).orElse(null);
        if (key == null) {
            return call.kind() == ItemKind.SECRET
                    ? versions(call.as(ItemKind.CERTIFICATE_FILE))
                    : new Page(List.of(), null);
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
        return call.link(call.address().url() + call.request().path()) + "&" + CURSOR + "=" + cursor + "&" + PAGE_SIZE
                + "=" + size(call);
    }

    static Item delete(AzureCall call) {
        KeyTarget live = call.target(ItemCondition.Is.LIVE, new ItemCondition.KnownType());
        KeyChange untilPurged = new KeyChange.ScheduleDeletion(Item.RETENTION.toMillis(), true, true);
        return Item.changed(call, call.change(live, untilPurged));
    }

    static Item getDeleted(AzureCall call) {
        Key key = call.deleted();
        return Item.of(call, key, call.details(key.current()));
    }

    static Item recover(AzureCall call) {
        KeyTarget deleted = call.target(ItemCondition.Is.DELETED, new ItemCondition.KnownType());
        Key key = AzureCall.orIfMissing(
                () -> call.keys().changed(deleted, new KeyChange.CancelDeletion(true)), call.kind()::notDeleted);
        return Item.changed(call, key);
    }

    static KmsResponse purge(AzureCall call) {
        if (call.keys()
                .changeIfPresent(call.target(ItemCondition.Is.DELETED), new KeyChange.Purge())
                .isEmpty()) {
            throw call.kind().notDeleted();
        }
        return KmsResponse.empty(204);
    }
}
