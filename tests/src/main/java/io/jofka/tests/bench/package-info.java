/**
 * Benchmarks of nodes, clusters and clients, optionally beside Apache Kafka on the same machine. Start with {@link
 * io.jofka.tests.bench.Report}; tests/README.md lists the commands.
 */
@NullMarked
package io.jofka.tests.bench;

import org.jspecify.annotations.NullMarked;
