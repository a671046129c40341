package io.jofka.node.storage.log;

import java.io.IOException;

/** Reads segments in order to find their damage, and writes lost seals again. */
final class LogScrub {
    private LogScrub() {}

    /** Checks a whole segment. */
    static void inspect(LogInternals log, Segment segment) {
        try (SegmentReader reader = new SegmentReader(log, segment);
                BatchCursor walk = BatchCursor.scan(reader, reader.before(segment.baseOffset()))
                        .ignoringDamage()) {
            while (walk.next()) {
                // the walk records what it finds
            }
        }
    }

    /** Continues the pass of the scrubber within one segment; returns the bytes read. */
    static long step(LogInternals log, long maxBytes) {
        long from = Math.max(log.integrity.scrubOffset(), log.startOffset());
        Segment[] all = log.segments();
        Segment segment = all[LogInternals.floor(all, from)];
        long next = segment.endOffset();
        long read = 0;
        if (segment.sizeBytes() > 0) {
            try (SegmentReader reader = new SegmentReader(log, segment)) {
                detectUnlinkedFile(reader);
                BatchCursor.Start start = reader.before(from);
                try (BatchCursor walk = BatchCursor.scan(reader, start).ignoringDamage()) {
                    boolean more = true;
                    while (more && (read < maxBytes || walk.nextOffset() <= from)) {
                        more = walk.next();
                        read = (long) walk.end() - start.position();
                    }
                    next = more ? walk.nextOffset() : reader.extent().endOffset();
                }
            }
        }
        if (next == segment.endOffset() && segment != log.active()) {
            restoreSeal(log, segment);
        }
        log.context.metrics().scrubbedBytes.add(read);
        if (next >= Math.min(log.endOffset(), log.integrity.scrubEnd())) {
            log.integrity.finishScrub();
        } else {
            log.integrity.scrubFrom(next);
        }
        return read;
    }

    /** Without its seal, later damage to a segment is harder to notice and to repair. */
    private static void restoreSeal(LogInternals log, Segment segment) {
        try {
            if (SegmentSeal.read(log.paths, segment.baseOffset(), segment.sizeBytes())
                    .isEmpty()) {
                SegmentSealer.seal(log, segment);
            }
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("the index of " + segment, failure);
        }
    }

    static void detectUnlinkedFile(LogInternals log, Segment segment) {
        if (segment.sizeBytes() > 0) {
            try (SegmentReader reader = new SegmentReader(log, segment)) {
                detectUnlinkedFile(reader);
            } catch (RetiredSegment deleted) {
                // the log no longer needs the file
            }
        }
    }

    /** A file that is deleted while it is open stays readable, until it is closed. */
    private static void detectUnlinkedFile(SegmentReader reader) {
        Segment segment = reader.segment();
        try {
            if (!reader.file().isMissing()
                    && !reader.log().context.disk().exists(segment.path())
                    && !segment.isRetired()) {
                reader.log().integrity.markUnlinked(segment);
            }
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable(segment.toString(), failure);
        }
    }
}
