package io.jofka.node.records.read;

import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.controller.MetadataImages;
import java.util.List;

/** Reads every record, oldest first. Not thread-safe. */
record UnfilteredRead(
        MultiPartitionReader reader, MetadataImages images, Positions all, Isolation isolation, boolean isStream)
        implements PagedRead {
    @Override
    public MultiPartitionReader.Result next(ReadOptions options, RecordSink sink) {
        if (!isStream) {
            return reader.read(all, options, sink);
        }
        all.addNewPartitions(images.current());
        return reader.next(all, options, sink);
    }

    @Override
    public List<Position> positions() {
        return all.all();
    }

    @Override
    public String cursor() {
        return all.cursor();
    }

    @Override
    public boolean isAtEnd() {
        return all.isAtEnd(isolation);
    }
}
