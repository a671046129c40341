package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Rewrites in place everything that is not known to be durable. After a failed fsync, Linux may mark the unwritten
 * pages as clean: they are readable until the power fails, and the next fsync, even by a new process, succeeds without
 * writing them. Rewriting a page makes it dirty again, so that the next fsync covers it.
 */
record UnflushedRewriter(LogContext context) {
    /**
     * Rewrites the unflushed end of a segment while its log is being opened; the file stays marked as written until it
     * is flushed.
     */
    void rewriteUnflushedTail(Segment segment) {
        int from = segment.flushedBytes;
        if (from >= segment.sizeBytes()) {
            return;
        }
        OpenFile file = context.files().acquire(segment);
        if (file == null) {
            throw new IllegalStateException(segment + " is retired while its log is opened");
        }
        try {
            file.markWritten();
            rewrite(file.file(), from, segment.sizeBytes());
        } catch (IOException failure) {
            throw segment.writeFailed("rewrite the unflushed tail", failure);
        } finally {
            file.release();
        }
    }

    private void rewrite(DiskFile file, int from, int to) throws IOException {
        ByteBuffer buffer = context.scanBuffers().acquire();
        try {
            int position = from;
            while (position < to) {
                buffer.clear().limit(Math.min(buffer.capacity(), to - position));
                int count = file.read(buffer, position);
                if (count == 0) {
                    throw new IOException("the file ends at " + position + ", not at " + to);
                }
                file.write(new ByteBuffer[] {buffer.flip()}, position);
                position += count;
            }
        } finally {
            context.scanBuffers().release(buffer);
        }
    }

    /**
     * Flushes the segment that the checkpoint calls durable, perhaps because of the journal. If the frames with its bytes
     * were damaged, no replay has flushed it, and after a kill those bytes are still in the page cache only.
     */
    void flushJournaledTail(LogInternals log, LogState state) {
        Segment[] all = log.segments();
        Segment segment = all[LogInternals.floor(all, state.flushPoint().segmentBase())];
        OpenFile file = segment.sizeBytes() == 0 ? null : context.files().acquire(segment);
        if (file == null) {
            return;
        }
        try {
            if (!file.isMissing()) {
                file.file().force();
            }
        } catch (IOException failure) {
            throw segment.writeFailed("flush the journaled end", failure);
        } finally {
            file.release();
        }
    }
}
