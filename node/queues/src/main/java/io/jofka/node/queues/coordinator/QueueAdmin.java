package io.jofka.node.queues.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.coordinator.OtherGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.queues.proto.Start;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, changes and deletes queues in the metadata. Thread-safe; blocks, and throws problems. */
public record QueueAdmin(Platform platform, QueueCoordination queues, ConsumerGroups groups) implements OtherGroups {
    public static final int MAX_NAME = 249;
    public static final int MAX_TOPICS = 1_000;

    static final int MAX_QUEUES = 5_000;
    private static final int TIMEOUT_MS = QueueCoordination.RETRY_TIMEOUT_MS;
    private static final String BY_DURATION = "by_duration:";

    /** Throws a problem if no queue can be created with this name. */
    public void requireCreatable(String name) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw new ProblemException(
                    Fault.INVALID_GROUP_ID,
                    "The name of a queue must have 1 to " + MAX_NAME + " characters, and must not be blank.");
        } else if (name.equals(".") || name.equals("..")) {
            throw new ProblemException(Fault.INVALID_GROUP_ID, "The name of a queue must not be '.' or '..'.");
        } else if (queues.catalog().all().size() >= MAX_QUEUES) {
            throw new ProblemException(Fault.POLICY_VIOLATION, "A cluster can have at most " + MAX_QUEUES + " queues.");
        }
        Outcome<?> group =
                groups.ask(new GroupRequest.DescribeGroup(name), TIMEOUT_MS).join();
        if (!(group instanceof Outcome.Rejected<?> rejected)) {
            throw new ProblemException(Fault.NAME_IN_USE, "Group " + name + " is a consumer group, not a queue.");
        } else if (rejected.fault() != Fault.GROUP_ID_NOT_FOUND) {
            throw new ProblemException(rejected.fault(), rejected.detail());
        }
        queues.prepare(name);
    }

    /** Creates the queue if there is none, and adds the topics that it lacks. */
    public QueueRef subscribe(String name, Collection<String> topics) {
        Optional<QueueRef> known = queues.catalog().find(name);
        if (known.isPresent() && known.get().topics().containsAll(topics)) {
            return known.get();
        } else if (known.isEmpty()) {
            requireCreatable(name);
        } else if (known.get().definition().getFixedTopics()) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Queue " + name + " does not have all of the topics " + topics
                            + ". Add them with 'jofka queue create'.");
        }
        if (topics.contains(queues.catalog().value(name, QueueConfigs.DEAD_LETTER_TOPIC))) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "Queue " + name + " cannot read its own dead-letter topic.");
        }
        return setTopics(
                name,
                true,
                false,
                before -> Stream.concat(before.stream(), topics.stream())
                        .distinct()
                        .toList());
    }

    /**
     * A topic that is added starts where the queue's configuration says.
     *
     * @param fixes whether subscriptions can add no topics from now on
     */
    public QueueRef setTopics(String name, boolean creates, boolean fixes, UnaryOperator<List<String>> change) {
        return change(name, creates, next -> {
            Map<String, Source> before =
                    next.getSourcesList().stream().collect(Collectors.toMap(Source::getTopic, source -> source));
            List<String> topics = change.apply(new QueueRef(name, next.build()).topics());
            if (topics.size() > MAX_TOPICS) {
                throw new ProblemException(
                        Fault.POLICY_VIOLATION, "A queue can have at most " + MAX_TOPICS + " topics.");
            }
            next.clearSources().setFixedTopics(fixes || next.getFixedTopics());
            topics.forEach(topic -> next.addSources(before.computeIfAbsent(topic, _ -> source(name, topic, next))));
            keepRemoved(next, source -> !topics.contains(source.getTopic()));
        });
    }

    /** Call before a topic is removed. If it is added again, it repeats no record that the queue has taken. */
    public void rememberProgress(String name, TopicImage topic, List<PartitionProgress> partitions) {
        Source.Builder source = Source.newBuilder()
                .setTopic(topic.name())
                .setTopicHigh(topic.id().getMostSignificantBits())
                .setTopicLow(topic.id().getLeastSignificantBits());
        partitions.forEach(progress -> source.addStartsBuilder().setOffset(progress.getPosition()));
        var _ = change(name, false, next -> keepRemoved(next.addRemoved(0, source), _ -> true));
    }

    private static void keepRemoved(Definition.Builder queue, Predicate<Source> keeps) {
        List<Source> kept =
                queue.getRemovedList().stream().filter(keeps).limit(MAX_TOPICS).toList();
        queue.clearRemoved().addAllRemoved(kept);
    }

    private Source source(String queue, String topic, Definition.Builder definition) {
        Source.Builder source = Source.newBuilder().setTopic(topic).setSince(definition.getRevision());
        String reset = queues.catalog().value(queue, QueueConfigs.OFFSET_RESET).toLowerCase(Locale.ROOT);
        OffsetSpec start = switch (reset) {
            case "earliest" -> new OffsetSpec.Earliest();
            case "latest" -> new OffsetSpec.FromEnd(0);
            default -> new OffsetSpec.AtTime(before(reset.substring(BY_DURATION.length())));
        };
        platform.images().current().topic(topic).ifPresent(found -> {
            source.setTopicHigh(found.id().getMostSignificantBits())
                    .setTopicLow(found.id().getLeastSignificantBits());
            Optional<List<Start>> earlier = definition.getRemovedList().stream()
                    .filter(removed -> found.id().equals(new UUID(removed.getTopicHigh(), removed.getTopicLow())))
                    .findFirst()
                    .map(Source::getStartsList);
            source.setResumes(earlier.isPresent());
            for (int number = 0;
                    number < earlier.map(List::size).orElse(found.partitions().size());
                    number++) {
                TopicPartition partition = new TopicPartition(found.id(), number);
                // records that were deleted in the meantime count as expired
                long first = earlier.isPresent()
                        ? Math.min(
                                earlier.get().get(number).getOffset(),
                                offset(queue, partition, new OffsetSpec.FromEnd(0)))
                        : offset(queue, partition, start);
                source.addStarts(start(partition, first));
            }
        });
        return source.build();
    }

    private long before(String duration) {
        try {
            return Math.max(
                    0, platform.clock().wallMs() - Duration.parse(duration).toMillis());
        } catch (DateTimeException | ArithmeticException veryLong) {
            return 0;
        }
    }

    /** Resolves an offset with the isolation of the queue. */
    public long offset(String queue, TopicPartition partition, OffsetSpec spec) {
        boolean committed = queues.catalog().settings(queue).readCommitted();
        return spec.resolveClamped(
                platform.partitions().offsets(),
                partition,
                committed ? FetchService.Isolation.READ_COMMITTED : FetchService.Isolation.READ_UNCOMMITTED);
    }

    /** Builds the entry of a reset request that moves one partition to an offset. */
    public Seek.To seekTo(TopicPartition partition, long offset) {
        return Seek.To.newBuilder()
                .setPartition(Ids.toProto(partition))
                .setStart(start(partition, offset))
                .build();
    }

    private Start start(TopicPartition partition, long offset) {
        PartitionOffsets now = valueOrThrow(platform.partitions().offsets().offsets(partition, -1));
        boolean followsRecords = offset > now.logStartOffset() && offset <= now.logEndOffset();
        return Start.newBuilder()
                .setOffset(offset)
                .setEpoch(followsRecords ? now.leaderEpoch() : -1)
                .build();
    }

    /** Stores a new revision of a definition. Requests that name it wait until the coordinator has it, and all earlier metadata. */
    @CanIgnoreReturnValue
    public QueueRef change(String name, boolean creates, Consumer<Definition.Builder> change) {
        Definition.Builder next = Definition.newBuilder();
        changeTable(QueueCatalog.TABLE, image -> {
            QueueCatalog.Rows rows = queues.catalog().rows(image);
            Definition before = rows.byName().get(name);
            long revision = rows.table().revision() + 1;
            if (before == null && !creates) {
                throw new ProblemException(Fault.UNKNOWN_QUEUE, "The queue was deleted.");
            }
            next.clear().setId(revision).mergeFrom(Objects.requireNonNullElse(before, Definition.getDefaultInstance()));
            String filter = next.getPush().getWhere();
            change.accept(next.setRevision(revision));
            if (!filter.isEmpty() && !filter.equals(next.getPush().getWhere())) {
                next.setFilterChangedMs(platform.clock().wallMs());
            }
            return Map.of(name, Optional.of(next.build().toByteString()));
        });
        return new QueueRef(name, next.build());
    }

    /** Repeats the change while others come in between. */
    void changeTable(String table, Function<ClusterImage, Map<String, Optional<ByteString>>> rows) {
        long deadlineNanos = platform.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (true) {
            ClusterImage image = platform.images().current();
            Outcome<Long> outcome = platform.metadata()
                    .tables()
                    .change(table, image.table(table).revision(), rows.apply(image), TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst();
            if (!outcome.isRejectedWith(Fault.PRECONDITION_FAILED)) {
                var _ = valueOrThrow(outcome);
                return;
            } else if (platform.clock().nanos() - deadlineNanos > 0) {
                throw new ProblemException(Fault.OVERLOADED, "Too many queues are being changed at the same time.");
            }
            catchUp();
        }
    }

    /** Returns when this node knows all metadata from before the call, and so no longer takes itself for a leader that was replaced. */
    public void catchUp() {
        if (!platform.images().catchUp(TIMEOUT_MS)) {
            throw new ProblemException(Fault.NOT_CONTROLLER, "No controller answers.");
        }
    }

    public void configure(String name, List<ConfigOp> ops, boolean validateOnly) {
        if (!ops.isEmpty()) {
            TopicAdmin.ConfigChange change =
                    new TopicAdmin.ConfigChange(TopicAdmin.Resource.GROUP, name, ops, Optional.empty());
            var _ = valueOrThrow(platform.metadata()
                    .topics()
                    .alterConfigs(List.of(change), validateOnly, TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst());
        }
    }

    public static ConfigOp set(ConfigKey key, String value) {
        return new ConfigOp(ConfigOp.Kind.SET, key.name(), value);
    }

    /** Throws a problem if consumers of the Kafka protocol use the queue. */
    @CanIgnoreReturnValue
    public Description requireNoMembers(QueueRef queue) {
        Description known = queues.describe(queue);
        if (known.getMembersCount() > 0) {
            throw new ProblemException(
                    Fault.NON_EMPTY_GROUP, "The queue has " + known.getMembersCount() + " share consumers.");
        }
        return known;
    }

    /** Keeps the configuration, as Kafka does. */
    @Override
    public CompletableFuture<Outcome<Boolean>> delete(String name) {
        return delete(name, List.of());
    }

    public CompletableFuture<Outcome<Boolean>> delete(String name, List<String> configKeys) {
        return audited("deleteQueue", name, "", () -> {
            QueueRef queue = queues.catalog().get(name);
            new DeletedQueues(this).remember(queue, requireNoMembers(queue));
            changeTable(QueueCatalog.TABLE, _ -> Map.of(name, Optional.empty()));
            configure(name, Lists.transform(configKeys, key -> new ConfigOp(ConfigOp.Kind.DELETE, key, "")), false);
            return true;
        });
    }

    /** Makes a change on another thread, and reports it to the audit log. Call on the thread of the client's request. */
    public <T> CompletableFuture<Outcome<T>> audited(
            String operation, String queue, String details, Supplier<T> change) {
        Optional<ChangeAuthor> author = ChangeAuthor.current();
        CompletableFuture<Outcome<T>> outcome =
                queues.inBackground(() -> author.isPresent() ? author.get().call(change) : change.get());
        return new ChangeAudit(platform.security().audit())
                .report(operation, "queue " + queue, details, outcome, ChangeAudit::fault);
    }

    /** Like {@link #audited}, but waits for the change, and throws its problem. */
    @CanIgnoreReturnValue
    public <T> T runAudited(String operation, String queue, String details, Supplier<T> change) {
        return valueOrThrow(audited(operation, queue, details, change).join());
    }

    @Override
    public boolean has(String name) {
        return queues.catalog().known(name).isPresent();
    }

    @Override
    public CompletableFuture<Outcome<List<Entry>>> listHere() {
        List<QueueRef> here = queues.catalog().all().stream()
                .filter(queue -> queues.isCoordinatedHere(queue.name()))
                .toList();
        return queues.inBackground(() -> queues.describeAll(
                here,
                (queue, known) -> new Entry(
                        queue.name(), "share", known.getMembersCount() == 0 ? GroupState.EMPTY : GroupState.STABLE)));
    }
}
