package io.jofka.node.consensus;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.requests.ResponseHeader;

/** Serializes the engine's messages: API key, version, body (Kafka protocol guide). */
final class RaftWire {
    private static final int HEAD = 4;
    /** Size and correlation id, which the engine's writer puts before a response. */
    private static final int RESPONSE_HEAD = 8;

    /** The engine fails on any other type. */
    private static final Set<ApiMessageType> KNOWN = EnumSet.of(
            ApiMessageType.FETCH,
            ApiMessageType.FETCH_SNAPSHOT,
            ApiMessageType.VOTE,
            ApiMessageType.BEGIN_QUORUM_EPOCH,
            ApiMessageType.END_QUORUM_EPOCH,
            ApiMessageType.API_VERSIONS,
            ApiMessageType.ADD_RAFT_VOTER,
            ApiMessageType.REMOVE_RAFT_VOTER,
            ApiMessageType.UPDATE_RAFT_VOTER);

    private RaftWire() {}

    /** A message and its version. */
    record Versioned(ApiMessage message, short version) {}

    static byte[] request(ApiMessage message) {
        ApiMessageType type = ApiMessageType.fromApiKey(message.apiKey());
        short version = type.highestSupportedVersion(false);
        ByteBuffer body = MessageUtil.toByteBufferAccessor(message, version).buffer();
        ByteBuffer whole = ByteBuffer.allocate(HEAD + body.remaining());
        whole.putShort(message.apiKey()).putShort(version).put(body);
        return whole.array();
    }

    /** @throws IllegalArgumentException if the bytes are not a request for the engine */
    static Versioned readRequest(byte[] bytes) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            ApiMessageType type = ApiMessageType.fromApiKey(in.getShort());
            short version = in.getShort();
            if (!KNOWN.contains(type)) {
                throw new IllegalArgumentException("unexpected request type " + type);
            }
            if (version < type.lowestSupportedVersion() || version > type.highestSupportedVersion(false)) {
                throw new IllegalArgumentException("unsupported version " + version + " of " + type);
            }
            ApiMessage message = type.newRequest();
            message.read(new ByteBufferAccessor(in), version);
            return new Versioned(message, version);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("invalid metadata log request: " + e.getMessage(), e);
        }
    }

    /** Serializes a response, including records that are read from a file. */
    static byte[] response(ApiMessage message, short version) {
        if (message instanceof FetchSnapshotResponseData snapshot) {
            fillErrors(snapshot);
        }
        InMemoryChannel channel = new InMemoryChannel();
        Send send = SendBuilder.buildResponseSend(new ResponseHeader(0, (short) 0), message, version);
        try {
            while (!send.completed()) {
                send.writeTo(channel);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serialize a metadata log response", e);
        }
        byte[] whole = channel.bytes.toByteArray();
        return java.util.Arrays.copyOfRange(whole, RESPONSE_HEAD, whole.length);
    }

    /**
     * Adds empty records to error responses, which the engine leaves null. They could not be serialized, and the
     * requester would retry forever.
     */
    private static void fillErrors(FetchSnapshotResponseData snapshot) {
        for (FetchSnapshotResponseData.TopicSnapshot topic : snapshot.topics()) {
            for (FetchSnapshotResponseData.PartitionSnapshot partition : topic.partitions()) {
                if (partition.errorCode() != 0) {
                    partition.setUnalignedRecords(UnalignedMemoryRecords.empty());
                }
            }
        }
    }

    /** @throws IllegalArgumentException if the bytes are not a response to such a request */
    static ApiMessage readResponse(short apiKey, byte[] bytes) {
        try {
            ApiMessageType type = ApiMessageType.fromApiKey(apiKey);
            ApiMessage message = type.newResponse();
            message.read(new ByteBufferAccessor(ByteBuffer.wrap(bytes)), type.highestSupportedVersion(false));
            return message;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("invalid metadata log response: " + e.getMessage(), e);
        }
    }

    /** A channel that collects the bytes in memory. */
    private static final class InMemoryChannel implements TransferableChannel {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final WritableByteChannel channel = Channels.newChannel(bytes);

        @Override
        public boolean hasPendingWrites() {
            return false;
        }

        @Override
        public long transferFrom(FileChannel file, long position, long count) throws IOException {
            return file.transferTo(position, count, channel);
        }

        @Override
        public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
            long written = 0;
            for (int i = offset; i < offset + length; i++) {
                written += channel.write(buffers[i]);
            }
            return written;
        }

        @Override
        public long write(ByteBuffer[] buffers) throws IOException {
            return write(buffers, 0, buffers.length);
        }

        @Override
        public int write(ByteBuffer buffer) throws IOException {
            return channel.write(buffer);
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }
}
