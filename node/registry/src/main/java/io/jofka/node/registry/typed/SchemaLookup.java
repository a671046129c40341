package io.jofka.node.registry.typed;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Finds the schemas of records in the subjects of their topics. Known ids cost no allocation. Thread-safe. */
final class SchemaLookup {
    /** Entries in each of the two caches; one takes less than 500 bytes. */
    private static final int CACHE_SIZE = 1 << 14;

    private static final int SELECTIONS_PER_RULE = 16;
    private static final int CATCH_UP_MS = 2_000;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record CacheEntry(
            Subjects in,
            boolean isGuid,
            long high,
            long low,
            @Nullable TopicSchema schema) {
        boolean isFor(Subjects subjects, WireFormat id) {
            return in == subjects && low == id.low && high == id.high && isGuid == id.isGuid;
        }
    }

    private record SelectionKey(VersionPin pin, @Nullable String message) {}

    private record Change(long revision, long index) {}

    final SchemaCatalog catalog;
    final MetadataImages images;
    private final Clock clock;
    private final Map<TopicRule, Subjects> byRule = new ConcurrentHashMap<>();
    private final AtomicReferenceArray<@Nullable CacheEntry> byId = new AtomicReferenceArray<>(CACHE_SIZE);
    private volatile Change lastChange = new Change(0, 0);
    private volatile long nextCatchUpNanos;

    SchemaLookup(SchemaCatalog catalog, MetadataImages images, Clock clock) {
        this.catalog = catalog;
        this.images = images;
        this.clock = clock;
        this.nextCatchUpNanos = clock.nanos();
        images.onChange((_, after) -> {
            if (catalog.revision() != lastChange.revision()) {
                lastChange = new Change(catalog.revision(), after.index());
            }
        });
    }

    /** A metadata index since which the registry is certainly the same. */
    long changedIndex() {
        Change change = lastChange;
        return change.revision() == catalog.revision()
                ? change.index()
                : images.current().index();
    }

    TopicRule rule(String topic, RecordPart part) {
        return TopicRule.of(
                topic, images.current().topic(topic).map(TopicImage::configs).orElse(Map.of()), part);
    }

    Subjects subjects(TopicRule rule) {
        Subjects known = byRule.get(rule);
        if (known == null || known.revision != catalog.revision()) {
            if (byRule.size() >= CACHE_SIZE) {
                byRule.clear();
            }
            known = new Subjects(rule, known);
            byRule.put(rule, known);
        }
        return known;
    }

    /**
     * Waits for all committed metadata. After a failure it fails at once for a while, so that a request does not wait again
     * for each of its partitions.
     */
    boolean catchUp() {
        if (clock.nanos() - nextCatchUpNanos < 0 || images.contact() == MetadataImages.ControllerContact.LOST) {
            return false;
        }
        if (images.catchUp(CATCH_UP_MS)) {
            return true;
        }
        nextCatchUpNanos = clock.nanos() + PAUSE_NANOS;
        return false;
    }

    static ProblemException metadataBehind(String what) {
        return new ProblemException(
                Fault.METADATA_BEHIND, "This node cannot look up " + what + ", because no active controller answers.");
    }

    /** The subjects for the keys or values of a topic, at one revision of the registry. */
    final class Subjects {
        final TopicRule rule;
        final long revision = catalog.revision();
        /** Empty also if subjects are named after records. */
        final Optional<Version> newest;
        /** A metadata index since which the newest versions are certainly the same. */
        final long stableSince;
        /** Whether neither a setting nor a version suggests that the topic has schemas. */
        final boolean isUnused;

        private final int hash;

        /** Tells whether versions were added or deleted. */
        private final int versionsHash;

        private final Map<SelectionKey, VersionSelection> selections = new ConcurrentHashMap<>();
        /** Misses stay out of the shared cache, so that bytes that only look like ids do not evict its entries. */
        private volatile @Nullable CacheEntry lastMiss;

        private volatile long nextSearchNanos;

        private Subjects(TopicRule rule, @Nullable Subjects before) {
            this.rule = rule;
            hash = rule.hashCode() * 0x9E3779B1;
            newest = rule.hasOneSubject() ? catalog.latest(rule.subject()) : Optional.empty();
            versionsHash = rule.isTyped() && rule.hasOneSubject()
                    ? catalog.versions(rule.subject()).hashCode()
                    : 0;
            nextSearchNanos = before == null ? clock.nanos() : before.nextSearchNanos;
            stableSince = before != null
                            && rule.hasOneSubject()
                            && before.newest.equals(newest)
                            && before.versionsHash == versionsHash
                    ? before.stableSince
                    : changedIndex();
            isUnused = !rule.isTyped()
                    && rule.hasOneSubject()
                    && newest.isEmpty()
                    && catalog.versions(rule.subject()).isEmpty();
        }

        /** Empty if the subject has no such version. */
        Optional<VersionSelection> selection(VersionPin pin, @Nullable String message) {
            if (selections.size() >= SELECTIONS_PER_RULE) {
                selections.clear();
            }
            String subject = rule.subject(Objects.requireNonNullElse(message, ""));
            return Optional.ofNullable(selections.computeIfAbsent(
                    new SelectionKey(pin, message),
                    _ -> VersionSelection.of(catalog, rule.part(), catalog.versions(subject), pin, message)
                            .orElse(null)));
        }

        /** Null if the registry has no such schema. */
        @Nullable
        TopicSchema find(WireFormat id) {
            int slot = (hash + (int) id.low) & (CACHE_SIZE - 1);
            CacheEntry known = byId.get(slot);
            return known != null && known.isFor(this, id) ? known.schema() : resolve(id, slot);
        }

        private @Nullable TopicSchema resolve(WireFormat id, int slot) {
            CacheEntry miss = lastMiss;
            if (miss != null && miss.isFor(this, id)) {
                return null;
            }
            TopicSchema best = null;
            for (int number : id.isGuid ? catalog.ids(new UUID(id.high, id.low)) : List.of((int) id.low)) {
                TopicSchema one = catalog.type(number)
                        .map(type -> new TopicSchema(catalog, rule, number, type))
                        .orElse(null);
                if (one != null && (best == null || one.isLive || (one.belongsToTopic && !best.belongsToTopic))) {
                    best = one;
                }
            }
            CacheEntry found = new CacheEntry(this, id.isGuid, id.high, id.low, best);
            if (best == null) {
                lastMiss = found;
            } else {
                byId.set(slot, found);
            }
            return best;
        }

        /**
         * For readers: catches up for a schema that these subjects lack, unless an attempt in the last second found nothing.
         *
         * @param isLikely whether the bytes probably are an id, so that a node that cannot catch up must throw a problem
         */
        @Nullable
        TopicSchema search(WireFormat id, @Nullable TopicSchema known, boolean isLikely) {
            if (clock.nanos() - nextSearchNanos < 0) {
                return known;
            }
            if (isLikely && known == null) {
                catalog.askSources(id.isGuid ? new UUID(id.high, id.low).toString() : Integer.toString((int) id.low));
            }
            boolean isCurrent = catchUp();
            Subjects now = subjects(rule);
            TopicSchema schema = now.find(id);
            if (schema == null || !schema.belongsToTopic) {
                if (isCurrent) {
                    now.nextSearchNanos = clock.nanos() + PAUSE_NANOS;
                } else if (isLikely) {
                    throw metadataBehind("schema " + id.idText());
                }
            }
            return schema;
        }
    }
}
