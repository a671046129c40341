package io.jofka.node.metadata;

import io.jofka.node.metadata.config.QuotedText;
import java.util.Optional;
import java.util.Set;

/** Kafka's rules for topic names, which also make them safe in metric names and URLs. */
public final class TopicNames {
    /** In characters. */
    public static final int MAX_LENGTH = 249;

    /** Begins the name of every new topic in which a feature stores its state. */
    public static final String INTERNAL_PREFIX = "__jofka.";

    private static final Set<String> NAMED_WITHOUT_PREFIX =
            Set.of("__consumer_offsets", "__transaction_state", "__idempotency");

    private TopicNames() {}

    /** Why a name is invalid, as a sentence; empty if it is valid. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("A topic name must not be empty");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("A topic must not be named '.' or '..'");
        }
        if (name.length() > MAX_LENGTH) {
            return Optional.of("A topic name must have at most " + MAX_LENGTH + " characters, not " + name.length());
        }
        for (int i = 0; i < name.length(); i++) {
            if (!allowed(name.charAt(i))) {
                return Optional.of("Topic name '" + QuotedText.of(name)
                        + "' contains a character other than ASCII letters, digits, '.', '_' and '-'");
            }
        }
        return Optional.empty();
    }

    /** Whether the platform itself uses the topic. */
    public static boolean isInternal(String name) {
        return name.startsWith(INTERNAL_PREFIX) || NAMED_WITHOUT_PREFIX.contains(name);
    }

    /** Equal for names that collide in systems that turn dots into underscores. */
    public static String collisionKey(String name) {
        return name.replace('.', '_');
    }

    static boolean canCollide(String name) {
        return name.indexOf('.') >= 0 || name.indexOf('_') >= 0;
    }

    private static boolean allowed(char c) {
        boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        return letter || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    }
}
