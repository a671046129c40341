package io.jofka.node.peer;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.StatusRuntimeException;
import io.jofka.node.peer.proto.PeerResponse;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ResponseMarshallerTest {
    private final ResponseMarshaller marshaller = new ResponseMarshaller();

    private static ByteString random(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        new Random(sizeBytes).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static Stream<PeerResponse> responses() {
        return Stream.concat(
                Stream.of(0, 1, 61, 62, 63, 64, 4_095, 4_097, 3 << 20)
                        .map(size ->
                                PeerResponse.newBuilder().setBody(random(size)).build()),
                Stream.of(
                        PeerResponse.getDefaultInstance(),
                        PeerResponse.newBuilder().setRejected("größer").build(),
                        PeerResponse.newBuilder().setUnknown("x".repeat(500)).build()));
    }

    @ParameterizedTest
    @MethodSource("responses")
    void responsesArriveAsSent(PeerResponse response) {
        assertThat(marshaller.parse(marshaller.stream(response)), is(response));
    }

    /** A later version of the sender may have added fields. */
    @Test
    void unknownFieldsAreSkipped() {
        PeerResponse known = PeerResponse.newBuilder().setBody(random(100)).build();
        UnknownFieldSet more = UnknownFieldSet.newBuilder()
                .addField(
                        9,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(random(200))
                                .addVarint(7)
                                .build())
                .build();
        PeerResponse later = known.toBuilder().setUnknownFields(more).build();

        assertThat(marshaller.parse(new ByteArrayInputStream(later.toByteArray())), is(known));
    }

    @Test
    void truncatedResponseFails() {
        byte[] whole = PeerResponse.newBuilder().setBody(random(5_000)).build().toByteArray();

        assertThrows(
                StatusRuntimeException.class,
                () -> marshaller.parse(new ByteArrayInputStream(Arrays.copyOf(whole, 4_000))));
    }
}
