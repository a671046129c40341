package io.jofka.node.queues.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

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
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.QueueConfigs;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.ScheduleStatus;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, changes and deletes queues in the metadata. Thread-safe; blocks, and throws problems. */
public record QueueAdmin(Platform platform, QueueCoordination queues, ConsumerGroups groups) implements OtherGroups {
    public static final int MAX_NAME = 249;
    public static final int MAX_TOPICS = 1_000;

    private static final int MAX_QUEUES = 5_000;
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

    /** By the ids of the schedules. */
    public Map<Long, ScheduleStatus> scheduleStatuses(QueueRef queue) {
        return ProblemException.valueOrThrow(queues.describe(queue).join()).getSchedulesList().stream()
                .collect(Collectors.toMap(ScheduleStatus::getId, one -> one));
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
    public QueueRef change(String name, boolean creates, Consumer<Definition.Builder> change) {
        return new QueueRef(
                name,
                write(name, (before, revision) -> {
                            Definition.Builder next = before.map(Definition::toBuilder)
                                    .or(() -> creates
                                            ? Optional.of(
                                                    Definition.newBuilder().setId(revision))
                                            : Optional.empty())
                                    .orElseThrow(
                                            () -> new ProblemException(Fault.UNKNOWN_QUEUE, "The queue was deleted."));
                            String filter = next.getPush().getWhere();
                            change.accept(next.setRevision(revision));
                            if (!filter.isEmpty()
                                    && !filter.equals(next.getPush().getWhere())) {
                                next.setFilterChangedMs(platform.clock().wallMs());
                            }
                            return Optional.of(next.build());
                        })
                        .orElseThrow());
    }

    private Optional<Definition> write(
            String name, BiFunction<Optional<Definition>, Long, Optional<Definition>> change) {
        long deadlineNanos = platform.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (true) {
            QueueCatalog.Rows rows = queues.catalog().rows(platform.images().current());
            long revision = rows.table().revision();
            Optional<Definition> next =
                    change.apply(Optional.ofNullable(rows.byName().get(name)), revision + 1);
            Outcome<Long> outcome = platform.metadata()
                    .tables()
                    .change(QueueCatalog.TABLE, revision, Map.of(name, next.map(Definition::toByteString)), TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst();
            if (!(outcome instanceof Outcome.Rejected<Long> rejected)
                    || rejected.fault() != Fault.PRECONDITION_FAILED) {
                var _ = valueOrThrow(outcome);
                return next;
            } else if (platform.clock().nanos() - deadlineNanos > 0 || !catchUp()) {
                throw new ProblemException(Fault.OVERLOADED, "Too many queues are being changed at the same time.");
            }
        }
    }

    private boolean catchUp() {
        try {
            return platform.images().catchUp(TIMEOUT_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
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

    /** Raises the metadata level before a feature is used that older coordinators would ignore. */
    public void requireUpgradedNodes() {
        if (platform.images().current().metadataLevel() < MetadataRecord.Feature.SCHEDULES_LEVEL) {
            var _ = valueOrThrow(platform.metadata()
                    .cluster()
                    .raiseLevel(MetadataRecord.Feature.SCHEDULES_LEVEL, TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst());
        }
    }

    public static ConfigOp set(ConfigKey key, String value) {
        return new ConfigOp(ConfigOp.Kind.SET, key.name(), value);
    }

    /** Throws a problem if consumers of the Kafka protocol use the queue. */
    public void requireNoMembers(QueueRef queue) {
        int members = valueOrThrow(queues.describe(queue).join()).getMembersCount();
        if (members > 0) {
            throw new ProblemException(Fault.NON_EMPTY_GROUP, "The queue has " + members + " share consumers.");
        }
    }

    /** Keeps the configuration, as Kafka does. */
    @Override
    public CompletableFuture<Outcome<Boolean>> delete(String name) {
        return delete(name, Set.of());
    }

    public CompletableFuture<Outcome<Boolean>> delete(String name, Set<String> configKeys) {
        return audited("deleteQueue", name, "", () -> {
            requireNoMembers(queues.catalog().get(name));
            var _ = write(name, (_, _) -> Optional.empty());
            configure(
                    name,
                    configKeys.stream()
                            .map(key -> new ConfigOp(ConfigOp.Kind.DELETE, key, ""))
                            .toList(),
                    false);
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

    @Override
    public boolean has(String name) {
        return queues.catalog().known(name).isPresent();
    }

    @Override
    public CompletableFuture<Outcome<List<Entry>>> listHere() {
        Map<String, CompletableFuture<Outcome<Description>>> asked = new TreeMap<>();
        queues.catalog().all().stream()
                .filter(queue -> queues.isCoordinatedHere(queue.name()))
                .forEach(queue -> asked.put(queue.name(), queues.describe(queue)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(_ -> QueueCoordination.attempt(() -> {
                    asked.values()
                            .removeIf(one ->
                                    one.join() instanceof Outcome.Rejected<?> no && no.fault() == Fault.UNKNOWN_QUEUE);
                    return asked.entrySet().stream()
                            .map(one -> new Entry(
                                    one.getKey(),
                                    "share",
                                    valueOrThrow(one.getValue().join()).getMembersCount() == 0
                                            ? GroupState.EMPTY
                                            : GroupState.STABLE))
                            .toList();
                }));
    }
}
