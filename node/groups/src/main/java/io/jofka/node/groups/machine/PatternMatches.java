package io.jofka.node.groups.machine;

import com.google.re2j.PatternSyntaxException;
import io.jofka.node.access.TopicScope;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the topics that match an expression. Results are cached, so that only new topics have to be matched. */
final class PatternMatches {
    /** Maximum number of cached topics of all expressions; above it, the least recently used expression is dropped. */
    private static final long MAX_CACHED_TOPICS = 2_000_000;

    /** @param problem why the expression is invalid and matches nothing; empty: it is valid */
    private record Match(Optional<String> problem, List<Topic> topics) {
        long size() {
            return 1L + topics.size();
        }
    }

    private final Map<String, Match> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long size;
    private @Nullable GroupTopics seen;
    private Set<String> names = Set.of();

    /** Why a member cannot subscribe with the expression; empty: it can. */
    Optional<String> rejection(String expression, GroupTopics topics) {
        refreshCache(topics);
        if (!cache.containsKey(expression)) {
            try {
                Optional<String> tooMuch =
                        TopicPattern.of(TopicScope.expression(expression)).problem(topics.all());
                if (tooMuch.isPresent()) {
                    return tooMuch;
                }
            } catch (PatternSyntaxException e) {
                return Optional.of(errorMessage(e));
            }
        }
        return problem(expression, topics);
    }

    /** Why the expression of a member is invalid and matches nothing; empty: it is valid. */
    Optional<String> problem(String expression, GroupTopics topics) {
        refreshCache(topics);
        return match(expression, topics).problem();
    }

    private static String errorMessage(PatternSyntaxException e) {
        return "The pattern is not valid: " + e.getDescription();
    }

    /**
     * The matching topics. Internal topics never match: members must subscribe to them by name. An invalid expression
     * matches nothing: a log may contain one that an earlier version accepted.
     */
    List<Topic> of(String expression, GroupTopics topics) {
        refreshCache(topics);
        return match(expression, topics).topics();
    }

    private Match match(String expression, GroupTopics topics) {
        Match known = cache.get(expression);
        if (known != null) {
            return known;
        }
        Match found = matching(expression, visible(topics), topics);
        cache.put(expression, found);
        size += found.size();
        Iterator<Match> oldest = cache.values().iterator();
        while (size > MAX_CACHED_TOPICS && cache.size() > 1) {
            size -= oldest.next().size();
            oldest.remove();
        }
        return found;
    }

    /** Topics that the subscriber may not describe do not match. */
    private static Match matching(String expression, Collection<Topic> candidates, GroupTopics topics) {
        try {
            List<Topic> found =
                    TopicPattern.of(TopicScope.expression(expression)).matching(candidates);
            return new Match(
                    Optional.empty(),
                    TopicScope.of(expression)
                            .map(scope -> found.stream()
                                    .filter(topic -> scope.canDescribe(topics.acls(), topic.name()))
                                    .toList())
                            .orElse(found));
        } catch (PatternSyntaxException e) {
            return new Match(Optional.of(errorMessage(e)), List.of());
        }
    }

    private static List<Topic> visible(GroupTopics topics) {
        return topics.all().stream().filter(topic -> !topic.internal()).toList();
    }

    @SuppressWarnings(
            "ReferenceEquality") // another view means other topics; comparing them would cost more than it saves
    private void refreshCache(GroupTopics topics) {
        if (topics == seen) {
            return;
        }
        if (seen != null && seen.acls() != topics.acls()) {
            cache.keySet().removeIf(expression -> TopicScope.of(expression).isPresent());
        }
        seen = topics;
        Set<String> before = names;
        names = new HashSet<>();
        List<Topic> fresh = new ArrayList<>();
        for (Topic topic : visible(topics)) {
            names.add(topic.name());
            if (!before.contains(topic.name())) {
                fresh.add(topic);
            }
        }
        cache.replaceAll((expression, match) -> next(expression, match, fresh, topics));
        size = cache.values().stream().mapToLong(Match::size).sum();
    }

    private static Match next(String expression, Match match, List<Topic> fresh, GroupTopics topics) {
        List<Topic> next = new ArrayList<>();
        match.topics().forEach(topic -> topics.named(topic.name()).ifPresent(next::add));
        if (!fresh.isEmpty() && match.problem().isEmpty()) {
            next.addAll(matching(expression, fresh, topics).topics());
        }
        return new Match(match.problem(), List.copyOf(next));
    }
}
