package io.jofka.node.rest.data.schema;

/** A key or value does not fit its schema. The message is a sentence that names the rule. Has no stack trace. */
public final class InvalidValue extends RuntimeException {
    private static final int MAX_POINTER = 200;
    private static final int MAX_RULE = 300;

    private final String pointer;
    private final boolean lacksRight;
    private final String[] suggestions;

    public InvalidValue(String rule) {
        this("", rule);
    }

    public InvalidValue(String pointer, String rule) {
        this(pointer, rule, false);
    }

    private InvalidValue(String pointer, String rule, boolean lacksRight, String... suggestions) {
        super(rule, null, false, false);
        this.pointer = pointer;
        this.lacksRight = lacksRight;
        this.suggestions = suggestions;
    }

    /** The value may be valid, but the caller may not read its schema. */
    public static InvalidValue forbidden(String rule) {
        return new InvalidValue("", rule, true);
    }

    /** With the parameters that may help, each as {@code name} or {@code name=value}. */
    public InvalidValue suggest(String... parameters) {
        return new InvalidValue(pointer, rule(), lacksRight, parameters);
    }

    public String[] suggestions() {
        return suggestions.clone();
    }

    public boolean lacksRight() {
        return lacksRight;
    }

    public static InvalidValue roundedInteger() {
        return new InvalidValue(
                "This is a floating-point number that has lost its last digits. Send an integer or a string.");
    }

    /** JSON pointer to the field; empty for the whole key or value. */
    public String pointer() {
        return pointer;
    }

    public String rule() {
        return String.valueOf(getMessage());
    }

    public String shortPointer() {
        return shortened(pointer, MAX_POINTER);
    }

    /** The place and the rule as a text of limited length. */
    public String describe(RecordPart part) {
        return "Invalid " + part.text() + (pointer.isEmpty() ? "" : " at " + shortPointer()) + ": "
                + shortened(rule(), MAX_RULE);
    }

    private static String shortened(String text, int max) {
        return text.length() <= max ? text : text.substring(0, text.offsetByCodePoints(max, -1)) + "...";
    }

    /** The same error as seen from the object or array that has this member or index. */
    public InvalidValue within(Object member) {
        return new InvalidValue("/" + member.toString().replace("~", "~0").replace("/", "~1") + pointer, rule());
    }
}
