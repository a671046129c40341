package io.jofka.node.links.rest;

import io.jofka.api.Units;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.LinkPatch;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.PromotionSpec;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the bodies of requests, and turns them into rows. */
final class LinkBodies {
    static final List<String> ALL = List.of("*");

    /** It is part of a file name. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

    private static final int MAX_PATTERNS = 1_000;
    private static final int MAX_PATTERN_LENGTH = 249;
    private static final int MAX_REPLICAS = 127;

    private LinkBodies() {}

    static LinkRow row(LinkSpec spec) {
        if (!NAME.matcher(spec.name()).matches()) {
            throw BodyFields.invalid(
                    "/name",
                    "A name has 1 to 63 lower-case letters, digits and hyphens, and does not begin with a hyphen.");
        }
        if (Boolean.TRUE.equals(spec.discard()) && !Boolean.TRUE.equals(spec.adopt())) {
            throw BodyFields.invalid("/discard", "'discard' needs 'adopt'.");
        }
        Map<String, String> configs = new TreeMap<>();
        Objects.requireNonNullElse(spec.configs(), Map.<String, String>of())
                .forEach((key, value) -> configs.put(key, localSetting(key, value)));
        return LinkRow.newBuilder()
                .setName(spec.name())
                .addAllTopics(topics(spec.topics()))
                .addAllGroups(patterns("groups", Objects.requireNonNullElse(spec.groups(), ALL)))
                .setRegistry(Boolean.TRUE.equals(spec.registry()))
                .setAcls(Boolean.TRUE.equals(spec.acls()))
                .setAdopt(Boolean.TRUE.equals(spec.adopt()))
                .setBytesPerSecond(rate(Objects.requireNonNullElse(spec.bytesPerSecond(), 0L)))
                .setReplicationFactor(
                        BodyFields.integer("replicationFactor", spec.replicationFactor(), 1, MAX_REPLICAS, 0))
                .putAllConfigs(configs)
                .setIsStandby(isStandby(Objects.requireNonNullElse(spec.purpose(), "migration")))
                .addAllExclude(patterns("exclude", Objects.requireNonNullElse(spec.exclude(), List.of())))
                .build();
    }

    private static boolean isStandby(String purpose) {
        if (!purpose.equals("standby") && !purpose.equals("migration")) {
            throw BodyFields.invalid("/purpose", "'purpose' must be migration or standby.");
        }
        return purpose.equals("standby");
    }

    private static String localSetting(String key, @Nullable String given) {
        String value = Units.ofConfig(key, Objects.requireNonNullElse(given, ""));
        Optional<String> problem = LinkTables.COPIED_KEYS.contains(key)
                ? Optional.of("A copy takes " + key + " from its source")
                : TopicConfigKeys.table().problem(key, value);
        if (problem.isPresent()) {
            throw ProblemException.at(Fault.INVALID_CONFIG, "/configs", Sentences.withFullStop(problem.get()));
        }
        return value;
    }

    static UnaryOperator<LinkRow.Builder> change(LinkPatch patch) {
        Optional<List<String>> topics = Optional.ofNullable(patch.topics()).map(LinkBodies::topics);
        Optional<List<String>> groups = Optional.ofNullable(patch.groups()).map(given -> patterns("groups", given));
        Optional<Long> rate = Optional.ofNullable(patch.bytesPerSecond()).map(LinkBodies::rate);
        Optional<Boolean> isStandby = Optional.ofNullable(patch.purpose()).map(LinkBodies::isStandby);
        Optional<List<String>> exclude = Optional.ofNullable(patch.exclude()).map(given -> patterns("exclude", given));
        return row -> {
            row.setIsFinished(row.getIsFinished() && topics.isEmpty() && !Boolean.FALSE.equals(patch.paused()));
            isStandby.ifPresent(row::setIsStandby);
            exclude.ifPresent(given -> row.clearExclude().addAllExclude(given));
            Optional.ofNullable(patch.paused()).ifPresent(row::setPaused);
            Optional.ofNullable(patch.registry()).ifPresent(row::setRegistry);
            topics.ifPresent(given -> row.clearTopics().addAllTopics(given));
            groups.ifPresent(given -> row.clearGroups().addAllGroups(given));
            rate.ifPresent(row::setBytesPerSecond);
            return row;
        };
    }

    static List<String> topics(List<String> given) {
        if (given.isEmpty()) {
            throw BodyFields.invalid("/topics", "'topics' must not be empty.");
        }
        return patterns("topics", given);
    }

    static List<String> promotedGroups(PromotionSpec spec, List<String> given) {
        if (given.isEmpty()
                || spec.topics() != null
                || Boolean.TRUE.equals(spec.acceptLoss())
                || Boolean.TRUE.equals(spec.rehearsal())) {
            throw BodyFields.invalid(
                    "/groups",
                    "'groups' must not be empty, and goes with neither 'topics', 'acceptLoss' nor 'rehearsal'.");
        }
        return patterns("groups", given);
    }

    private static List<String> patterns(String member, List<String> given) {
        for (int i = 0; i < BodyFields.list(member, given, MAX_PATTERNS).size(); i++) {
            var _ = BodyFields.text("/" + member + "/" + i, given.get(i), MAX_PATTERN_LENGTH);
        }
        return given;
    }

    private static long rate(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw BodyFields.invalid("/bytesPerSecond", "'bytesPerSecond' must not be negative.");
        }
        return bytesPerSecond;
    }
}
