package io.jofka.node.links.state;

import java.util.Collection;
import java.util.stream.Collectors;

/** Builds the errors and notes of links, which must stay short for thousands of topics. */
public final class Sentences {
    /** How many names a sentence lists, and how many errors of one kind a response has. */
    public static final int MAX_ITEMS = 10;

    private Sentences() {}

    /** Such as "a, b and 12 more". */
    public static String list(Collection<?> items) {
        return list(items, MAX_ITEMS);
    }

    public static String list(Collection<?> items, int max) {
        String first = items.stream().limit(max).map(String::valueOf).collect(Collectors.joining(", "));
        return items.size() > max ? first + " and " + (items.size() - max) + " more" : first;
    }
}
