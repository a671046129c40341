package io.jofka.node.records.kafka;

import io.jofka.node.kafka.SliceRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * A fetch session: the partitions that a consumer fetches, and the last values it received for each (KIP-227).
 * Partitions that returned records move to the end of the order, so that none starves when responses are full.
 * Thread-safe.
 */
final class FetchSession {
    private static final long UNSENT = -2;

    final int id;
    /** Whether topics are identified by id instead of name. */
    final boolean byId;

    private final Map<Key, Entry> entries = new LinkedHashMap<>();
    private int epoch = 1;

    private record Key(String topic, Uuid topicId, int partition) {}

    private static final class Entry {
        private FetchPartition wanted;
        private long highWatermark = UNSENT;
        private long lastStableOffset = UNSENT;
        private long logStartOffset = UNSENT;

        Entry(FetchPartition wanted) {
            this.wanted = wanted;
        }

        /** Whether the consumer needs this data. Remembers the values as sent. */
        boolean updateIfChanged(PartitionData sent) {
            boolean failed =
                    sent.errorCode() != 0 || sent.divergingEpoch().epoch() >= 0 || sent.preferredReadReplica() >= 0;
            boolean changed = failed
                    || (sent.records() != null && sent.records().sizeInBytes() > 0)
                    || sent.highWatermark() != highWatermark
                    || sent.lastStableOffset() != lastStableOffset
                    || sent.logStartOffset() != logStartOffset;
            // After an error or a redirect, the next successful response must be sent, too.
            highWatermark = failed ? UNSENT : sent.highWatermark();
            lastStableOffset = sent.lastStableOffset();
            logStartOffset = sent.logStartOffset();
            return changed;
        }
    }

    FetchSession(int id, boolean byId) {
        this.id = id;
        this.byId = byId;
    }

    synchronized int size() {
        return entries.size();
    }

    /** Applies the changes of the next request. Returns false if the request is out of order. */
    synchronized boolean update(FetchRequestData request) {
        if (request.sessionEpoch() != epoch) {
            return false;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(partition -> entries.remove(new Key(topic.topic(), topic.topicId(), partition)));
        }
        putPartitions(request.topics());
        return true;
    }

    synchronized void putPartitions(Collection<FetchTopic> topics) {
        for (FetchTopic topic : topics) {
            for (FetchPartition partition : topic.partitions()) {
                Key key = new Key(topic.topic(), topic.topicId(), partition.partition());
                Entry known = entries.putIfAbsent(key, new Entry(copyKnownFields(partition)));
                if (known != null) {
                    known.wanted = copyKnownFields(partition);
                }
            }
        }
    }

    /** Copies the known fields only, because unknown ones may have any size. */
    private static FetchPartition copyKnownFields(FetchPartition partition) {
        return new FetchPartition()
                .setPartition(partition.partition())
                .setCurrentLeaderEpoch(partition.currentLeaderEpoch())
                .setFetchOffset(partition.fetchOffset())
                .setLastFetchedEpoch(partition.lastFetchedEpoch())
                .setPartitionMaxBytes(partition.partitionMaxBytes());
    }

    /** All partitions of the session, in the format of a request without a session. */
    synchronized List<FetchTopic> topics() {
        List<FetchTopic> topics = new ArrayList<>();
        entries.forEach((key, entry) -> {
            FetchTopic last = topics.isEmpty() ? null : topics.getLast();
            if (last == null
                    || !last.topic().equals(key.topic())
                    || !last.topicId().equals(key.topicId())) {
                last = new FetchTopic().setTopic(key.topic()).setTopicId(key.topicId());
                topics.add(last);
            }
            last.partitions().add(entry.wanted);
        });
        return topics;
    }

    /**
     * Remembers the values in the response.
     *
     * @param all whether to send all partitions; otherwise unchanged ones are removed from the response
     */
    synchronized void updateResponse(FetchResponseData response, boolean all) {
        response.setSessionId(id);
        for (Iterator<FetchableTopicResponse> topics = response.responses().iterator(); topics.hasNext(); ) {
            FetchableTopicResponse topic = topics.next();
            topic.partitions()
                    .removeIf(partition -> !hasChanged(topic, partition) && !all && closeOmittedRecords(partition));
            if (topic.partitions().isEmpty()) {
                topics.remove();
            }
        }
    }

    /** Closes the records of a partition that is not sent, because no other code will. */
    private static boolean closeOmittedRecords(PartitionData partition) {
        if (partition.records() instanceof SliceRecords slice) {
            slice.close();
        }
        return true;
    }

    private boolean hasChanged(FetchableTopicResponse topic, PartitionData sent) {
        Key key = new Key(topic.topic(), topic.topicId(), sent.partitionIndex());
        Entry entry = entries.get(key);
        if (entry == null) {
            return true;
        }
        boolean changed = entry.updateIfChanged(sent);
        if (sent.records() != null && sent.records().sizeInBytes() > 0) {
            entries.remove(key);
            entries.put(key, entry);
        }
        return changed;
    }
}
