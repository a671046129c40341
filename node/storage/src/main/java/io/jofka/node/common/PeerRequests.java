package io.jofka.node.common;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

/** Reads the requests that a {@link Network.Handler} receives. */
public final class PeerRequests {
    private PeerRequests() {}

    /** @throws Network.Rejected with the given text, if the bytes are not such a message */
    public static <T> T parse(Parser<T> parser, byte[] bytes, String rejection) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new Network.Rejected(rejection);
        }
    }
}
