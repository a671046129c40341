/**
 * Searches topics without an index: reads with filters, bounds or the newest records first, and the latest record of a key.
 * Start with {@link io.jofka.node.records.search.SearchRoutes}. Every search scans windows of offsets with a {@link
 * io.jofka.node.records.search.WindowScanner}, on the thread of its request and within its {@link
 * io.jofka.node.records.search.SearchBudget}.
 */
@NullMarked
package io.jofka.node.records.search;

import org.jspecify.annotations.NullMarked;
