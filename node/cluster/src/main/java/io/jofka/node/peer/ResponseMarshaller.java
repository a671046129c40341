package io.jofka.node.peer;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.jofka.node.peer.proto.PeerResponse;
import java.io.IOException;
import java.io.InputStream;

/**
 * Marshals responses as the generated code does, but copies a received body only once, into an array of its own. Bodies
 * can have megabytes.
 */
final class ResponseMarshaller implements MethodDescriptor.Marshaller<PeerResponse> {
    /** Enough for the fields around a body, which is read past the buffer. */
    private static final int BUFFER_BYTES = 64;

    private final MethodDescriptor.Marshaller<PeerResponse> generated =
            ProtoUtils.marshaller(PeerResponse.getDefaultInstance());

    @Override
    public InputStream stream(PeerResponse response) {
        return generated.stream(response);
    }

    @Override
    public PeerResponse parse(InputStream stream) {
        PeerResponse.Builder response = PeerResponse.newBuilder();
        try {
            CodedInputStream input = CodedInputStream.newInstance(stream, BUFFER_BYTES);
            for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case PeerResponse.BODY_FIELD_NUMBER ->
                        response.setBody(UnsafeByteOperations.unsafeWrap(input.readByteArray()));
                    case PeerResponse.REJECTED_FIELD_NUMBER -> response.setRejected(input.readStringRequireUtf8());
                    case PeerResponse.UNKNOWN_FIELD_NUMBER -> response.setUnknown(input.readStringRequireUtf8());
                    default -> input.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("unreadable response")
                    .withCause(e)
                    .asRuntimeException();
        }
        return response.build();
    }
}
