package io.jofka.node.tier.backup;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.CutReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.CutGap;
import io.jofka.api.model.CutGroup;
import io.jofka.api.model.CutPosition;
import io.jofka.api.model.UsedOffsets;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.body.BodyFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Collectors;

/** The deprecated operations with which earlier command lines restore a folder themselves. Each call can be repeated. Blocks, and throws problems. */
public record ClientRestores(BackupContext cluster) {
    private static final int MAX_ITEMS = 1_000;
    private static final int MAX_GAPS = 100;
    public static final long MAX_PRODUCER_ID = 1_000 * RecoveryMargins.PRODUCER_IDS;

    /** @param offsets those that the caller may see */
    static BackupDetails details(Cuts.Cut cut, List<CutPosition> offsets) {
        return new BackupDetails(
                cut.parts().stream()
                        .flatMap(part -> OffsetGaps.of(cut.image(), part.id()).stream()
                                .map(gap -> new CutGap(
                                        part.topic().name(),
                                        part.id().partition(),
                                        gap.start(),
                                        Math.min(gap.end(), part.offsets().highWatermark()))))
                        .filter(gap -> gap.startOffset() < gap.endOffset())
                        .toList(),
                offsets.stream().filter(one -> one.metadata() != null).toList(),
                offsets.stream()
                        .map(CutPosition::name)
                        .distinct()
                        .filter(name -> CallerAccess.current()
                                .isVisible(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP, name))
                        .map(name -> new CutGroup(
                                name,
                                Maps.filterKeys(
                                        cut.image().nodeConfigs(NamedConfigs.GROUP.key(name)),
                                        ClientRestores::isGroupSetting)))
                        .filter(group -> !group.configs().isEmpty())
                        .toList());
    }

    /** Excludes queue settings, which need further permissions and are restored with their queue. */
    public static boolean isGroupSetting(String key) {
        return key.startsWith("consumer.") || key.startsWith("streams.");
    }

    public void restore(BackupDetails details) {
        Map<String, Optional<ByteString>> gaps = new HashMap<>();
        BodyFields.list("gaps", details.gaps(), MAX_ITEMS)
                .forEach(gap -> gaps.putAll(validate(gap).row()));
        Map<String, List<GroupRequest.NewOffset>> offsets =
                BodyFields.list("offsets", details.offsets(), MAX_ITEMS).stream()
                        .collect(Collectors.groupingBy(
                                one -> group(AclOperation.READ, one.name()),
                                Collectors.mapping(this::validate, Collectors.toList())));
        List<TopicAdmin.ConfigChange> settings = BodyFields.list("groups", details.groups(), MAX_ITEMS).stream()
                .map(this::validate)
                .filter(change -> !change.ops().isEmpty())
                .toList();
        if (!settings.isEmpty()) {
            cluster.platform()
                    .metadata()
                    .topics()
                    .alterConfigs(settings, false, BackupContext.TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .forEach(ProblemException::valueOrThrow);
        }
        if (!gaps.isEmpty()) {
            cluster.updateTable(OffsetGaps.TABLE, _ -> gaps);
        }
        offsets.forEach(cluster::commit);
    }

    private static String group(AclOperation right, String name) {
        CallerAccess.current().require(right, ResourceType.GROUP, BodyFields.text("/name", name, GroupCalls.MAX_NAME));
        return name;
    }

    private TopicPartition partition(AclOperation right, String name, int number) {
        CallerAccess.current().require(right, ResourceType.TOPIC, name);
        TopicImage topic = TopicLookup.find(cluster.platform().images(), name);
        if (topic.internal() || number < 0 || number >= topic.partitions().size()) {
            throw new ProblemException(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic " + name + " is internal, or has no partition " + number + ".");
        }
        return new TopicPartition(topic.id(), number);
    }

    private GroupRequest.NewOffset validate(CutPosition saved) {
        if (saved.offset() < 0) {
            throw BodyFields.invalid("/offsets", "Each offset must be 0 or more.");
        }
        return new GroupRequest.NewOffset(
                partition(AclOperation.READ, saved.topic(), saved.partition()),
                saved.offset(),
                OptionalInt.empty(),
                Objects.requireNonNullElse(saved.metadata(), ""));
    }

    /** Validates a group's saved settings, and skips those that are already set in this cluster. */
    private TopicAdmin.ConfigChange validate(CutGroup saved) {
        Map<String, String> own = cluster.currentImage()
                .nodeConfigs(NamedConfigs.GROUP.key(group(AclOperation.ALTER_CONFIGS, saved.name())));
        if (!saved.configs().keySet().stream().allMatch(ClientRestores::isGroupSetting)) {
            throw BodyFields.invalid("/groups", "The settings of a group begin with 'consumer.' or 'streams.'.");
        }
        return new TopicAdmin.ConfigChange(
                TopicAdmin.Resource.GROUP,
                saved.name(),
                saved.configs().entrySet().stream()
                        .filter(one -> !own.containsKey(one.getKey()))
                        .map(one -> new ConfigOp(ConfigOp.Kind.SET, one.getKey(), String.valueOf(one.getValue())))
                        .toList(),
                Optional.empty());
    }

    /** Verifies that the gap has no records, which it would otherwise hide from lag and counts. */
    private OffsetGaps.Gap validate(CutGap gap) {
        TopicPartition id = partition(AclOperation.WRITE, gap.topic(), gap.partition());
        if (gap.startOffset() < 0
                || gap.startOffset() >= gap.endOffset()
                || OffsetGaps.of(cluster.currentImage(), id).size() >= MAX_GAPS) {
            throw BodyFields.invalid(
                    "/gaps", "A gap must have offsets, and a partition can have at most " + MAX_GAPS + " gaps.");
        }
        for (long next = gap.startOffset(); next < gap.endOffset(); ) {
            next = skipEmpty(id, next, gap);
        }
        return new OffsetGaps.Gap(id, gap.startOffset(), gap.endOffset());
    }

    private long skipEmpty(TopicPartition id, long from, CutGap gap) {
        CutReader.Page page = cluster.read(id, from, 1, false);
        boolean isEmpty = page.nextOffset() > from;
        for (BatchReader batch : page.batches()) {
            isEmpty &= batch.header().isControl()
                    || batch.toList().stream()
                            .noneMatch(record -> record.offset() >= from && record.offset() < gap.endOffset());
        }
        if (!isEmpty) {
            throw BackupContext.rejection("Partition " + gap.topic() + "-" + gap.partition()
                    + " has not skipped the offsets from " + from + " to before " + gap.endOffset() + ".");
        }
        return page.nextOffset();
    }

    /** Returns the number of the restore, which the request with the next producer id assigns. */
    public BackupKeys restore(BackupKeys keys) {
        List<LogRecord> records = records(Objects.requireNonNullElse(keys.batches(), ""));
        Map<UUID, String> lineages = new HashMap<>();
        Objects.requireNonNullElse(keys.topicIds(), Map.<String, String>of()).forEach((name, lineage) -> {
            if (!lineage.matches("[\\p{XDigit}-]{36}( \\d{1,18}){0,200}")) {
                throw BodyFields.invalid("/topicIds", "Each value must come from a cut.");
            }
            lineages.put(partition(AclOperation.WRITE, name, 0).topicId(), lineage);
        });
        long restore = Objects.requireNonNullElseGet(
                keys.restore(), () -> reserveProducerIds(Objects.requireNonNullElse(keys.nextProducerId(), -1L)));
        if (restore < 1
                || restore > cluster.latestImage().table(TierTables.RESTORE).revision()) {
            throw BodyFields.invalid("/restore", "This is not the number of a restore.");
        }
        if (!records.isEmpty()) {
            cluster.keys().restore(records, Objects.requireNonNullElse(keys.stableOffset(), 0L), restore);
        }
        Map<String, Optional<ByteString>> rows = new HashMap<>();
        lineages.forEach((id, lineage) -> rows.putAll(TierTables.lineageRow(id, lineage, restore)));
        if (!rows.isEmpty()) {
            cluster.updateTable(TierTables.RESTORE, _ -> rows);
        }
        return new BackupKeys(restore, null, null, null, null);
    }

    private static List<LogRecord> records(String batches) {
        List<LogRecord> records = new ArrayList<>();
        try {
            for (BatchReader batch :
                    BatchSequence.of(ByteBuffer.wrap(Base64.getDecoder().decode(batches)), CutReader.ANY_SIZE)) {
                if (batch.header().compression() != Compression.NONE) {
                    throw new IllegalArgumentException("keys are never compressed");
                }
                batch.forEach(records::add);
            }
        } catch (RuntimeException e) {
            throw BodyFields.invalid("/batches", "These are not the batches of idempotency keys.");
        }
        return records;
    }

    private long reserveProducerIds(long savedNextId) {
        if (savedNextId < 0 || savedNextId > MAX_PRODUCER_ID) {
            throw BodyFields.invalid("/nextProducerId", "The id must be between 0 and " + MAX_PRODUCER_ID + ".");
        }
        var metadata = cluster.platform().metadata();
        var _ = valueOrThrow(metadata.cluster()
                .raiseLevel(MetadataLevel.MINIMUM, BackupContext.TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst());
        List<MetadataRecord> records = cluster.producerIdReservation(savedNextId);
        long revision = cluster.currentImage().table(TierTables.RESTORE).revision();
        if (metadata.restoreSteps()
                        .restore(revision, records, BackupContext.TIMEOUT_MS)
                        .join()
                        .outcomes()
                        .getFirst()
                instanceof Outcome.Rejected<Long> rejected) {
            // a node may just have taken a block of ids
            throw new ProblemException(Fault.OVERLOADED, rejected.detail() + ".");
        }
        return revision + 1;
    }

    public UsedOffsets usedOffsets() {
        return new UsedOffsets(TierTables.endsOfDeletedGaps(cluster.latestImage()).entrySet().stream()
                .map(end -> new CutGap(end.getKey(), 0, 0, end.getValue()))
                .toList());
    }
}
