package io.jofka.node.controller.runtime;

import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Replays committed records into the image, and publishes it. Confined to the thread of {@link ControllerLoop}.
 *
 * <p>The published image never goes back: if the engine restarts within the process and replays the log, the image is
 * published again only once the replay has passed it.
 */
final class AppliedMetadata {
    private final MetadataOutputs outputs;
    private final MetadataHistory history = new MetadataHistory();
    private MetadataImage applied = MetadataImage.empty();

    AppliedMetadata(MetadataOutputs outputs) {
        this.outputs = outputs;
    }

    MetadataImage image() {
        return applied;
    }

    /** May be used on any thread. */
    MetadataHistory history() {
        return history;
    }

    void load(MetadataImage snapshot) {
        applied = snapshot;
        history.loaded(snapshot.index());
        publish();
    }

    /** @param hasStarted false while the node replays old records, which cause no events */
    void apply(LoopEvent.Commit commit, BooleanSupplier hasStarted) {
        ImageReplay replay = new ImageReplay(applied);
        List<MetadataRecord> records = new ArrayList<>(commit.records().size());
        long bytes = 0;
        for (Committed committed : commit.records()) {
            if (committed.index() > applied.index()) {
                MetadataRecord record = RecordCodec.record(committed.bytes());
                replay.replay(record, committed.index(), commit.term());
                records.add(record);
                bytes += committed.bytes().length;
            }
        }
        MetadataImage before = applied;
        applied = replay.image();
        outputs.snapshots().applied(bytes);
        addToHistory(records, commit.term(), before);
        if (publish() && hasStarted.getAsBoolean()) {
            outputs.events().committed(records, before, applied);
        }
    }

    private void addToHistory(List<MetadataRecord> records, int atTerm, MetadataImage before) {
        long index = applied.index() - records.size();
        for (MetadataRecord record : records) {
            Optional<UUID> topic = MetadataEvents.topic(record);
            String name = topic.flatMap(id -> applied.topic(id).or(() -> before.topic(id)))
                    .map(TopicImage::name)
                    .orElse("");
            history.add(new MetadataHistory.Entry(++index, atTerm, record, name));
        }
    }

    private boolean publish() {
        if (applied.index() <= outputs.images().image().index()) {
            return false;
        }
        outputs.images().publish(applied);
        return true;
    }
}
