package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.PercentEncoding;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the URLs of list pages. */
public final class ListUrls {
    private ListUrls() {}

    /** The URL of the page at a cursor, or of the first page if it is empty. */
    public static String of(String path, Map<String, String> query, String cursor) {
        return with(path, query, "cursor", cursor);
    }

    /** The URL of the same list with one query parameter added or replaced. */
    public static String with(String path, Map<String, String> query, String name, String value) {
        Map<String, String> all = new TreeMap<>(query);
        all.remove("limit");
        all.put(name, value);
        return all.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + PercentEncoding.encode(entry.getValue()))
                .collect(Collectors.joining("&", path + "?", ""));
    }
}
