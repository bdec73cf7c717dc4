package io.craton.hsm.ops.console.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list that is sorted and paged in memory. The query parameter {@code sort} names a column, with a
 * leading minus for descending order; {@code page} starts at 1.
 *
 * @param query the query parameters to keep in links, without {@code page}
 * @param size the number of rows on a full page
 * @param total the number of rows on all pages
 */
public record Listing<T>(
        String path, Map<String, String> query, String sort, List<T> rows, int page, int size, int total) {
    /** As many rows as fit three screens of a phone. */
    public static final int PAGE_SIZE = 20;

    /** The sizes that an operator can choose. A bulk action on the largest page fits into one form. */
    public static final List<Integer> SIZES = List.of(PAGE_SIZE, 50, 100);

    /** The size that the query parameter {@code size} has chosen. */
    public static int size(PageParameters request, int byDefault) {
        String asked = request.queryParam("size").orElse("");
        return SIZES.stream()
                .filter(size -> size.toString().equals(asked))
                .findFirst()
                .orElse(byDefault);
    }

    /** A list that keeps the order of {@code all}. */
    public static <T> Listing<T> unsorted(String path, PageParameters request, List<T> all, int defaultSize) {
        return of(path, request, all, Map.of(), "", defaultSize);
    }

    /**
     * @param columns the sortable columns by name
     * @param defaultSort used if the request names no known column; empty to keep the order of {@code all}
     * @param defaultSize {@link #PAGE_SIZE}, or less if the rows need more room than usual
     */
    public static <T> Listing<T> of(
            String path,
            PageParameters request,
            List<T> all,
            Map<String, Comparator<T>> columns,
            String defaultSort,
            int defaultSize) {
        int size = size(request, defaultSize);
        String sort = request.queryParam("sort")
                .filter(asked -> columns.containsKey(column(asked)))
                .orElse(defaultSort);
        List<T> rows = new ArrayList<>(all);
        Comparator<T> order = columns.get(column(sort));
        if (order != null) {
            rows.sort(sort.startsWith("-") ? order.reversed() : order);
        }
        int asked = request.queryParam("page")
                .filter(text -> text.matches("\\d{1,6}"))
                .map(Integer::parseInt)
                .orElse(1);
        int page = Math.clamp(asked, 1, pages(rows.size(), size));
        Map<String, String> query = new HashMap<>(request.query());
        query.remove("page");
        List<T> shown = rows.subList((page - 1) * size, Math.min(rows.size(), page * size));
        return new Listing<>(path, Map.copyOf(query), sort, List.copyOf(shown), page, size, rows.size());
    }

    /** Orders by a text, ignoring case. Rows without it come first. */
    public static <T> Comparator<T> byText(Function<T, @Nullable String> text) {
        return Comparator.comparing(row -> Format.or(text.apply(row), ""), String.CASE_INSENSITIVE_ORDER);
    }

    private static String column(String sort) {
        return sort.startsWith("-") ? sort.substring(1) : sort;
    }

    private static int pages(int total, int size) {
        return Math.max(1, Math.ceilDiv(total, size));
    }

    /** The value of a query parameter; empty if it is absent. */
    public String value(String name) {
        return query.getOrDefault(name, "");
    }

    /** The value of {@code aria-sort} for a column. */
    public String order(String column) {
        return sort.equals(column) ? "ascending" : sort.equals("-" + column) ? "descending" : "none";
    }

    /** The URL that sorts by a column, or reverses the order if the list is sorted by it. */
    public String sortedBy(String column) {
        return ListUrls.with(path, query, "sort", sort.equals(column) ? "-" + column : column);
    }

    /** The URL of the previous page; empty on the first page. */
    public String previous() {
        return page > 1 ? ListUrls.with(path, query, "page", Integer.toString(page - 1)) : "";
    }

    /** The URL of the next page; empty on the last page. */
    public String next() {
        return page < pages(total, size) ? ListUrls.with(path, query, "page", Integer.toString(page + 1)) : "";
    }

    /** For example "21–40 of 57". */
    public String range() {
        int before = (page - 1) * size;
        return (before + 1) + "–" + (before + rows.size()) + " of " + Format.count(total);
    }
}
