package io.jofka.node.metadata.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.proto.SubmitRequest;

/** A command on its way to the active controller, whether to validate it only, and how long to wait. */
public record Submission(MetadataCommand<?> command, boolean validateOnly, int timeoutMs) {
    public byte[] bytes() {
        return SubmitRequest.newBuilder()
                .setCommand(CommandCodec.message(command))
                .setValidateOnly(validateOnly)
                .setTimeoutMs(timeoutMs)
                .build()
                .toByteArray();
    }

    /** Throws {@link UnreadableMetadata} on invalid data. */
    public static Submission parse(byte[] bytes) {
        try {
            SubmitRequest message = SubmitRequest.parseFrom(bytes);
            return new Submission(
                    CommandCodec.command(message.getCommand()), message.getValidateOnly(), message.getTimeoutMs());
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableMetadata("A command of " + bytes.length + " bytes cannot be parsed", e);
        }
    }
}
