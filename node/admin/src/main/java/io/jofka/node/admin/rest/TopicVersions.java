package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Topic versions as entity tags: the metadata index of the last change. */
final class TopicVersions {
    private static final Pattern LIST = Pattern.compile("(W/)?\"[^\"]*\"(\\s*,\\s*(W/)?\"[^\"]*\")*");

    private TopicVersions() {}

    static String tag(TopicImage topic) {
        return "\"" + topic.changedIndex() + "\"";
    }

    /**
     * The version required by {@code If-Match}; empty if the header is absent or {@code *}. Throws a 412 problem if it
     * does not match the topic. Weak tags never match.
     */
    static Optional<Long> expected(@Nullable String ifMatch, TopicImage topic) {
        if (ifMatch == null || ifMatch.strip().equals("*")) {
            return Optional.empty();
        }
        String list = ifMatch.strip();
        if (!LIST.matcher(list).matches()) {
            throw new ProblemException(Fault.INVALID_PARAMETER, "If-Match must be * or entity tags in quotes.");
        }
        for (String tag : list.split(",", -1)) {
            if (tag.strip().equals(tag(topic))) {
                return Optional.of(topic.changedIndex());
            }
        }
        Problem problem =
                Problem.of(Fault.PRECONDITION_FAILED, "The topic has changed; its version is now " + tag(topic) + ".");
        throw new ProblemException(problem.extra(Map.of("currentETag", tag(topic))));
    }
}
