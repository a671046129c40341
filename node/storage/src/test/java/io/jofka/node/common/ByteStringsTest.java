package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.sameInstance;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ByteStringsTest {
    private static final byte[] BYTES = {1, 2, 3, 4, 5};

    private static Stream<ByteString> strings() {
        ByteString whole = UnsafeByteOperations.unsafeWrap(BYTES);
        ByteString many = ByteString.copyFrom(new byte[1_000]);
        return Stream.of(
                ByteString.EMPTY,
                whole,
                whole.substring(1, 4),
                many.concat(whole),
                whole.concat(many),
                UnsafeByteOperations.unsafeWrap(ByteBuffer.allocateDirect(7).put(0, BYTES)));
    }

    @ParameterizedTest
    @MethodSource("strings")
    void bytesStayTheSame(ByteString string) {
        assertThat(ByteString.copyFrom(ByteStrings.buffer(string)), is(string));
        assertThat(ByteStrings.array(string), is(string.toByteArray()));
    }

    @Test
    void wholeArrayIsShared() {
        ByteString string = UnsafeByteOperations.unsafeWrap(BYTES);

        assertThat(ByteStrings.array(string), sameInstance(BYTES));
        assertThat(ByteStrings.buffer(string.substring(2)).array(), sameInstance(BYTES));
        assertThat(ByteStrings.array(string.substring(2)), not(sameInstance(BYTES)));
    }
}
