package io.jofka.node.links.copy;

import io.jofka.node.broker.replica.Broker;
import io.jofka.node.links.kafka.Sources;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.server.Platform;
import java.util.concurrent.atomic.LongAdder;

/**
 * What the copiers of a node share.
 *
 * @param copiedBytes counts the bytes of all copied batches
 */
public record CopyContext(Platform platform, Broker broker, LinkTable table, Sources sources, LongAdder copiedBytes) {}
