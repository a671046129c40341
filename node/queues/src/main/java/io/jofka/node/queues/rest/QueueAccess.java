package io.jofka.node.queues.rest;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.queues.coordinator.QueueCatalog;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.rest.CallerAccess;
import java.util.List;

/** Checks the topic permissions and the quota of a queue request, which do not follow from its URL. */
final class QueueAccess {
    private QueueAccess() {}

    /** Returns the queue, or throws a problem if it does not exist or the caller may not read all of its topics. */
    static QueueRef readable(QueueCatalog catalog, String name) {
        QueueRef queue = catalog.get(name);
        requireRead(queue.topics());
        return queue;
    }

    static void requireRead(List<String> topics) {
        topics.forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic));
    }

    /** Waits until the caller keeps to its quota, and returns how many bytes its response may have. */
    static int paceRead() {
        CallerAccess caller = CallerAccess.current();
        caller.requireQuota(QuotaKey.CONSUMER_BYTE_RATE);
        caller.awaitQuota(QuotaKey.CONSUMER_BYTE_RATE);
        return (int) Math.min(RecordArray.MAX_BYTES, caller.burst(QuotaKey.CONSUMER_BYTE_RATE));
    }
}
