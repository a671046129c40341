package io.jofka.node.rest;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of an ordered list: at most {@code limit} items after a key. The page token is the key of the last item, so
 * paging stays correct on every node while the list changes.
 *
 * @param after the key that precedes the page; empty for the first page
 */
public record Paging(int limit, Optional<String> after) {
    public static final int MAX_LIMIT = 1000;

    public static Paging of(int limit, @Nullable String pageToken) {
        return new Paging(limit, Optional.ofNullable(pageToken).map(Paging::key));
    }

    private static String key(String token) {
        try {
            String text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            if (text.startsWith("k")) {
                return text.substring(1);
            }
        } catch (IllegalArgumentException e) {
            // rejected below
        }
        throw ProblemException.parameter("pageToken", "'pageToken' is not a token that this list returned.");
    }

    /** The token of the page after this key. */
    public static String token(String key) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(("k" + key).getBytes(StandardCharsets.UTF_8));
    }

    /** The page of a list sorted by text keys. */
    public <T> Slice<T> byText(Iterable<T> sorted, Function<T, String> keyOf) {
        return slice(sorted, keyOf, key -> after.map(a -> key.compareTo(a) > 0).orElse(true));
    }

    /** The page of a list sorted by numeric keys. */
    public <T> Slice<T> byNumber(Iterable<T> sorted, Function<T, Long> keyOf) {
        long from;
        try {
            from = after.map(Long::parseLong).orElse(Long.MIN_VALUE);
        } catch (NumberFormatException e) {
            throw ProblemException.parameter("pageToken", "'pageToken' is not a token that this list returned.");
        }
        boolean first = after.isEmpty();
        return slice(sorted, item -> Long.toString(keyOf.apply(item)), key -> first || Long.parseLong(key) > from);
    }

    private <T> Slice<T> slice(
            Iterable<T> sorted, Function<T, String> keyOf, java.util.function.Predicate<String> isAfter) {
        List<T> items = new ArrayList<>();
        int total = 0;
        boolean more = false;
        for (T item : sorted) {
            total++;
            if (isAfter.test(keyOf.apply(item))) {
                if (items.size() < limit) {
                    items.add(item);
                } else {
                    more = true;
                }
            }
        }
        Optional<String> next = more ? Optional.of(token(keyOf.apply(items.getLast()))) : Optional.empty();
        return new Slice<>(items, next, total);
    }

    /** Items of one page; {@code total} is the size of the whole list. */
    public record Slice<T>(List<T> items, Optional<String> nextPageToken, int total) {
        public <R> List<R> map(Function<T, R> view) {
            return items.stream().map(view).toList();
        }
    }
}
