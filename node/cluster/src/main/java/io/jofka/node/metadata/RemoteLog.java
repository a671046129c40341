package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.metadata.proto.RemoteLogRow;

/**
 * The pointer to the remote part of a tiered partition. The manifest has all offsets from {@code logStart} to {@code
 * remoteEnd}, which is exclusive. Neither ever falls.
 *
 * @param directory where new objects go, ending with a slash; it changes if tiering is turned off and on
 */
public record RemoteLog(String directory, long logStart, long remoteEnd, ManifestRef manifest) {
    /**
     * @param version rises by one with each manifest
     * @param dataBytes size of the batches in all objects
     * @param lastEpoch leader epoch of the last batch, or -1
     */
    public record ManifestRef(long version, String key, int crc, long dataBytes, int lastEpoch, Summary summary) {
        public static final ManifestRef NONE = new ManifestRef(0, "", 0, 0, -1, new Summary(0, 0, 0, 0, -1));

        /** Without a summary; the leader then writes the manifest again. */
        public ManifestRef(long version, String key, int crc, long dataBytes, int lastEpoch) {
            this(version, key, crc, dataBytes, lastEpoch, new Summary(-1, 0, 0, Long.MAX_VALUE, -1));
        }
    }

    /**
     * What a leader must know of a manifest without asking the store.
     *
     * @param firstBytes size of the first object
     * @param firstMs when the first object was written
     * @param newestMs no object has a later timestamp, or was written later
     */
    public record Summary(long logStart, int firstBytes, long firstMs, long newestMs, long maxProducerId) {}

    public boolean hasRecords() {
        return logStart < remoteEnd;
    }

    /** This pointer without the records before an offset. */
    public RemoteLog startingAt(long offset) {
        return new RemoteLog(directory, Math.max(logStart, offset), Math.max(remoteEnd, offset), manifest);
    }

    /** Everything but the folder. */
    public ByteString encode() {
        return RemoteLogRow.newBuilder()
                .setLogStart(logStart)
                .setRemoteEnd(remoteEnd)
                .setVersion(manifest.version())
                .setManifest(manifest.key())
                .setCrc(manifest.crc())
                .setDataBytes(manifest.dataBytes())
                .setLastEpoch(manifest.lastEpoch())
                .setManifestStart(manifest.summary().logStart())
                .setFirstBytes(manifest.summary().firstBytes())
                .setFirstMs(manifest.summary().firstMs())
                .setNewestMs(manifest.summary().newestMs())
                .setMaxProducerId(manifest.summary().maxProducerId())
                .build()
                .toByteString();
    }

    public static RemoteLog decode(String directory, ByteString bytes) {
        try {
            RemoteLogRow row = RemoteLogRow.parseFrom(bytes);
            return new RemoteLog(
                    directory,
                    row.getLogStart(),
                    row.getRemoteEnd(),
                    new ManifestRef(
                            row.getVersion(),
                            row.getManifest(),
                            row.getCrc(),
                            row.getDataBytes(),
                            row.getLastEpoch(),
                            new Summary(
                                    row.getManifestStart(),
                                    row.getFirstBytes(),
                                    row.getFirstMs(),
                                    row.getNewestMs(),
                                    row.getMaxProducerId())));
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableMetadata("The pointer to " + directory + " is unreadable: " + e);
        }
    }
}
