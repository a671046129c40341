/**
 * The bookkeeping of a listener: {@link io.jofka.sdk.listen.PartitionLanes} knows which records wait and which are handled, and
 * {@link io.jofka.sdk.listen.Dispatcher} shares it between the threads.
 */
@NullMarked
package io.jofka.sdk.listen;

import org.jspecify.annotations.NullMarked;
