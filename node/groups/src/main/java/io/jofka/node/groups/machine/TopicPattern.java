package io.jofka.node.groups.machine;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.jofka.node.common.PatternExpansion;
import io.jofka.node.shard.Topics.Topic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An RE2 expression that has to match whole topic names. Whatever the expression, matching takes time in proportion to
 * the length of the name and the size of the expression, and both are bounded.
 */
public final class TopicPattern {
    static final int MAX_LENGTH = 4_096;
    /** Maximum number of instructions in the compiled expression, and so of steps for each character of a name. */
    private static final int MAX_SIZE = 2_048;
    /** Maximum number of steps to match all topics of the cluster: some seconds in the worst case. */
    private static final long MAX_STEPS = 500_000_000;

    private final Pattern pattern;

    private TopicPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /** Throws {@link PatternSyntaxException} if the expression is invalid or too large. */
    static TopicPattern of(String expression) {
        return new TopicPattern(compile(expression));
    }

    /**
     * Compiles an expression within the limits for topic names, also for other names. Throws {@link
     * PatternSyntaxException} if it is invalid or too large.
     */
    public static Pattern compile(String expression) {
        if (expression.length() > MAX_LENGTH) {
            throw new PatternSyntaxException("longer than " + MAX_LENGTH + " characters");
        }
        // the compiler writes out repetitions before its result can be measured
        if (PatternExpansion.exceeds(expression, MAX_SIZE)) {
            throw tooLarge();
        }
        Pattern pattern = Pattern.compile(expression);
        if (pattern.programSize() > MAX_SIZE) {
            throw tooLarge();
        }
        return pattern;
    }

    private static PatternSyntaxException tooLarge() {
        return new PatternSyntaxException("too large when its repetitions are expanded");
    }

    /** Why matching these topics would take too long; empty: it would not. */
    Optional<String> problem(Collection<Topic> topics) {
        long characters =
                topics.stream().mapToLong(topic -> topic.name().length()).sum();
        return characters * pattern.programSize() > MAX_STEPS
                ? Optional.of("The pattern is too large for the " + topics.size() + " topics of the cluster")
                : Optional.empty();
    }

    List<Topic> matching(Collection<Topic> topics) {
        List<Topic> matching =
                topics.stream().filter(topic -> pattern.matches(topic.name())).toList();
        pattern.reset();
        return matching;
    }
}
