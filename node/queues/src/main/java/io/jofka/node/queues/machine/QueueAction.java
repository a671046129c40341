package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.shard.ShardAction;
import java.util.List;

/** What a queue needs done outside of its shard. */
public sealed interface QueueAction extends ShardAction {
    /** Finds new records. Each position must get one result. */
    record ScanLogs(String name, long queue, Scan scan) implements QueueAction {}

    /** Copies records to the dead-letter topic, and reports the result once. */
    record CopyDead(String name, long queue, List<Range> ranges) implements QueueAction {}

    /** Reports back that locks under a rate limit are committed. */
    record Confirm(String name, long queue, int records) implements QueueAction {}

    /** Gets a producer id if the state has none, or else produces the pending record. Reports the result once. */
    record Fire(String name, long queue, Schedule schedule) implements QueueAction {}

    /** Publishes the hold and the metrics of a queue; repeated every {@link QueueMachine#TICK_MS}. */
    record Report(String name, Description description, Hold hold) implements QueueAction {}
}
