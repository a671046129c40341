package io.jofka.node.links.state;

import com.google.protobuf.ByteString;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** What standby links need of queues. A state is opaque to links, and empty if there are no queues. Thread-safe; blocks, and throws problems. */
public interface LinkedQueues {
    /** Of the state of all queues of a link. */
    int MAX_BYTES = 32 << 20;

    /** At the source: answers a question of {@link #read}, with what the link's user may see. */
    ByteString answer(ByteString question, BiPredicate<AclOperation, Resource> mayDo);

    /** Returns the state of the source's queues in these topics. */
    ByteString read(UnaryOperator<ByteString> source, List<TopicCopy> copies);

    /** Returns the newer state in the topics for which it is valid, and the older one in the other copies. */
    ByteString merge(ByteString older, ByteString newer, Set<UUID> valid, Set<UUID> copies);

    List<String> names(ByteString state);

    /** Says what would run at both sites after a planned promotion. */
    Report obstacles(ByteString state);

    /**
     * Gives the queues here their state in topics that are about to be promoted. They deliver nothing until then, so it can be repeated.
     *
     * @param ends of the partitions of these topics
     */
    Report restore(
            ByteString state,
            List<TopicCopy> copies,
            Map<TopicPartition, PartitionOffsets> ends,
            boolean isRehearsal,
            boolean dryRun);
}
