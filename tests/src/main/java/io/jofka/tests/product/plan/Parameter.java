package io.jofka.tests.product.plan;

import java.util.List;
import java.util.Optional;

/**
 * An argument that an action takes.
 *
 * @param values those that random plans use; one that is repeated is more likely, and the first is the default
 * @param isAlwaysShown whether plans also print the default, as they do for names
 * @param form of further values that a written plan may use
 */
public record Parameter(String name, List<String> values, boolean isAlwaysShown, Optional<Form> form) {
    /** A kind of values, with the words that describe it in an error message. */
    public record Form(String regex, String description) {}

    public static final Form NUMBER = new Form("[1-9]\\d{0,3}", "a number from 1 to 9999");
    public static final Form DURATION = new Form("\\d{1,4}[mhd]", "a number with the unit m, h or d");

    /** Few names, so that actions meet. */
    public static final Parameter TOPIC =
            required("topic", "a", "a", "a", "b", "b", "c").or(new Form("[a-z]", "a small letter"));

    public static final Parameter GROUP = required("group", "early", "early", "late");
    public static final Parameter QUEUE = required("queue", "q1", "q1", "q2");
    public static final Parameter TRANSACTION = required("id", "t1", "t1", "t2");
    public static final Parameter PARTITION =
            optional("partition", "0", "0", "1", "2").or(NUMBER);
    public static final Parameter NODE = optional("node", "1", "2", "3", "leader", "controller");

    public static Parameter required(String name, String... values) {
        return new Parameter(name, List.of(values), true, Optional.empty());
    }

    public static Parameter optional(String name, String... values) {
        return new Parameter(name, List.of(values), false, Optional.empty());
    }

    public Parameter or(Form further) {
        return new Parameter(name, values, isAlwaysShown, Optional.of(further));
    }

    /** Throws for a value that its action would not understand. */
    void check(String value) {
        if (!values.contains(value)
                && form.filter(further -> value.matches(further.regex())).isEmpty()) {
            throw new IllegalArgumentException(name + " must be one of "
                    + values.stream().distinct().toList()
                    + form.map(further -> " or " + further.description()).orElse("") + ", not '" + value + "'");
        }
    }
}
