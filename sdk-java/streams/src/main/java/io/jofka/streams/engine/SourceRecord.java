package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;

/**
 * The input record that the task is processing, or resumes after an asynchronous call.
 *
 * @param path the calls that its events have gone through. Events of one path keep the order of their records.
 */
record SourceRecord(ConsumerRecord<byte[], byte[]> record, int path) {}
