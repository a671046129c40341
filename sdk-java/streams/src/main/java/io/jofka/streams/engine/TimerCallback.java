package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.streams.state.Bytes;

/** A step that is called when the time of one of its rows has come. */
interface TimerCallback {
    void wake(Bytes row, long timeMs, Task task);

    /** Emits an event again that the step had held; see {@link HeldRecords}. */
    void resend(ConsumerRecord<byte[], byte[]> held, Task task);
}
