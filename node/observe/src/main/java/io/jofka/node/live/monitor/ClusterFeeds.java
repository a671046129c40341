package io.jofka.node.live.monitor;

import io.jofka.node.live.events.EventLog;
import io.jofka.node.live.feed.Feed;

/**
 * What the readers of this node can follow.
 *
 * @param metrics a sample of the cluster per second
 * @param flow the records that moved, while somebody reads this feed
 */
public record ClusterFeeds(EventLog events, Feed metrics, Feed flow) {}
