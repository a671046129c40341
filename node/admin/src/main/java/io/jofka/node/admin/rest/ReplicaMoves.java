package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.ReplicaMove;
import io.jofka.node.balance.plan.BalancePlanner;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin.Move;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.TopicAdmin.ConfigChange;
import io.jofka.node.controller.TopicAdmin.Resource;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Turns a reassignment request into replica moves, validates all of them, and only then starts them. Thread-safe. */
record ReplicaMoves(Platform platform, MetadataChanges changes) {
    static final int MAX_MOVES = 10_000;
    private static final int DEFAULT_MOVES = 1_000;
    private static final String BALANCE = "balance";

    /** The moves listed in the request, or those that the strategy currently computes. */
    List<ReplicaMove> planned(ReassignmentSpec spec) {
        Long rate = spec.throttleBytesPerSecond();
        if (rate != null && rate < 0) {
            throw BodyFields.invalid(
                    "/throttleBytesPerSecond", "'throttleBytesPerSecond' must be 0 or more, not " + rate + ".");
        }
        List<ReplicaMove> listed = spec.moves();
        if (listed != null) {
            if (spec.strategy() != null || spec.topics() != null || spec.maxMoves() != null) {
                throw BodyFields.invalid(
                        "/moves", "Specify either 'moves', or 'strategy' with 'topics' and 'maxMoves'.");
            }
            if (listed.isEmpty() || listed.size() > MAX_MOVES) {
                throw BodyFields.invalid(
                        "/moves", "'moves' must have 1 to " + MAX_MOVES + " items, not " + listed.size() + ".");
            }
            return listed;
        }
        if (!BALANCE.equals(spec.strategy())) {
            throw BodyFields.invalid("/strategy", "Specify 'moves', or set 'strategy' to balance.");
        }
        Integer given = spec.maxMoves();
        int most = given == null ? DEFAULT_MOVES : given;
        if (most < 1 || most > MAX_MOVES) {
            throw BodyFields.invalid("/maxMoves", "'maxMoves' must be from 1 to " + MAX_MOVES + ", not " + most + ".");
        }
        ClusterImage image = platform.images().current();
        Set<String> wanted = topics(image, spec.topics());
        BiPredicate<TopicImage, PartitionImage> movable =
                (topic, partition) -> !partition.isMoving() && (wanted.isEmpty() || wanted.contains(topic.name()));
        return BalancePlanner.onRequest(image, movable).stream()
                .limit(most)
                .map(move -> new ReplicaMove(move.topic(), move.id().partition(), move.to()))
                .toList();
    }

    private static Set<String> topics(ClusterImage image, @Nullable List<String> names) {
        if (names == null) {
            return Set.of();
        }
        if (names.isEmpty()) {
            throw BodyFields.invalid("/topics", "'topics' must name at least one topic; omit it to include all.");
        }
        for (int i = 0; i < names.size(); i++) {
            Optional<TopicImage> topic = image.topic(names.get(i));
            if (topic.isEmpty()) {
                throw ProblemException.at(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        "/topics/" + i,
                        "Topic '" + io.jofka.node.rest.Parameters.abbreviate(names.get(i)) + "' does not exist.");
            }
        }
        return new HashSet<>(names);
    }

    private static List<Move> moves(List<ReplicaMove> planned) {
        return planned.stream()
                .map(move -> new Move(new PartitionRef(move.topic(), move.partition()), Optional.of(move.replicas())))
                .toList();
    }

    /**
     * Asks the controller to validate all moves. If any is invalid, throws a problem that points to each invalid one.
     */
    void check(List<ReplicaMove> planned, int timeoutMs) {
        if (!planned.isEmpty()) {
            reject(
                    changes.join(
                            platform.metadata().cluster().moveReplicas(moves(planned), true, timeoutMs), timeoutMs),
                    "");
        }
    }

    /**
     * Starts the moves. Sets the rate limit first, so that no move runs without it. Returns the metadata index that
     * contains all changes.
     */
    long begin(List<ReplicaMove> planned, ReassignmentSpec spec, int timeoutMs) {
        Long rate = spec.throttleBytesPerSecond();
        long index = platform.images().current().index();
        if (rate != null) {
            ConfigOp op = rate == 0
                    ? new ConfigOp(ConfigOp.Kind.DELETE, NodeConfigKeys.FOLLOWER_THROTTLE_RATE, "")
                    : new ConfigOp(ConfigOp.Kind.SET, NodeConfigKeys.FOLLOWER_THROTTLE_RATE, Long.toString(rate));
            ConfigChange change = new ConfigChange(Resource.NODE, "", List.of(op), Optional.empty());
            index = changes.await(
                            platform.metadata().topics().alterConfigs(List.of(change), false, timeoutMs),
                            timeoutMs,
                            "/throttleBytesPerSecond")
                    .index();
        }
        if (planned.isEmpty()) {
            return index;
        }
        AdminResult<List<Integer>> response = changes.join(
                spec.moves() == null
                        ? platform.metadata().cluster().movePlanned(withoutPins(planned), timeoutMs)
                        : platform.metadata().cluster().moveReplicas(moves(planned), false, timeoutMs),
                timeoutMs);
        reject(response, " The other moves in the request have started.");
        return response.index();
    }

    private MoveReplicas withoutPins(List<ReplicaMove> planned) {
        TopicViews views = new TopicViews(platform);
        return new MoveReplicas(
                planned.stream()
                        .map(move -> new MetadataCommand.Move(
                                new TopicPartition(views.find(move.topic()).id(), move.partition()),
                                Optional.of(move.replicas())))
                        .toList(),
                MoveReplicas.Origin.PLANNED);
    }

    private static void reject(AdminResult<List<Integer>> response, String others) {
        List<Problem.Pointer> faults = new ArrayList<>();
        Optional<Fault> first = Optional.empty();
        for (int i = 0; i < response.outcomes().size(); i++) {
            if (response.outcomes().get(i) instanceof Outcome.Rejected<List<Integer>> no) {
                first = first.or(() -> Optional.of(no.fault()));
                faults.add(new Problem.Pointer("/moves/" + i, no.fault().name(), no.detail()));
            }
        }
        if (first.isPresent()) {
            boolean some = faults.size() < response.outcomes().size();
            throw new ProblemException(Problem.of(first.get(), faults.getFirst().detail() + "." + (some ? others : ""))
                    .errors(faults));
        }
    }
}
