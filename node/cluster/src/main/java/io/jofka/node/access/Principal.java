package io.jofka.node.access;

/** Who sends a request, as Kafka names it: {@code User:ann}. */
public record Principal(String type, String name) {
    /** Anyone who has not logged in. */
    public static final Principal ANONYMOUS = user("ANONYMOUS");

    public static Principal user(String name) {
        return new Principal("User", name);
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
