package io.jofka.tests.product.plan;

import java.util.List;

/**
 * An argument that an action takes.
 *
 * @param values those that random plans use; one that is repeated is more likely, and the first is the default
 * @param isAlwaysShown whether plans also print the default, as they do for names
 */
public record Parameter(String name, List<String> values, boolean isAlwaysShown) {
    /** Few names, so that actions meet. */
    public static final Parameter TOPIC = required("topic", "a", "a", "a", "b", "b", "c");

    public static final Parameter GROUP = required("group", "early", "early", "late");
    public static final Parameter QUEUE = required("queue", "q1", "q1", "q2");
    public static final Parameter TRANSACTION = required("id", "t1", "t1", "t2");
    public static final Parameter PARTITION = optional("partition", "0", "0", "1", "2");
    public static final Parameter NODE = optional("node", "1", "2", "3", "leader", "controller");

    public static Parameter required(String name, String... values) {
        return new Parameter(name, List.of(values), true);
    }

    public static Parameter optional(String name, String... values) {
        return new Parameter(name, List.of(values), false);
    }
}
