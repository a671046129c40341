/**
 * Logs on disk: segments, indexes, recovery, retention and compaction. Start with {@link
 * io.jofka.node.storage.log.LogDirectory} and {@link io.jofka.node.storage.Log}; {@link io.jofka.node.storage.log.LogInternals}
 * has the locking rules for a log's files.
 *
 * <p>One thread at a time appends to a log; any thread reads. All I/O goes through {@link io.jofka.node.common.Disk},
 * so that simulations can make any call fail. This package knows nothing about topics, leaders or requests.
 */
@NullMarked
package io.jofka.node.storage.log;

import org.jspecify.annotations.NullMarked;
