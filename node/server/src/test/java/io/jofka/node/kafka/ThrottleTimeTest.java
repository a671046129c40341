package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;

import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** Throttle times in responses of all APIs. */
final class ThrottleTimeTest {
    @Test
    void everyVersionOfAResponseCanBeWrittenWithAThrottleTime() {
        int throttled = 0;
        for (ApiMessageType type : ApiMessageType.values()) {
            for (short version = type.lowestSupportedVersion();
                    version <= type.highestSupportedVersion(true);
                    version++) {
                ApiMessage response = type.newResponse();
                HandlerReply _ = ThrottleTime.applyTo(new HandlerReply.Now(response), 1_234);
                throttled += response.toString().contains("throttleTimeMs=1234") ? 1 : 0;
                int bytes = MessageUtil.toByteBufferAccessor(response, version)
                        .buffer()
                        .remaining();
                assertThat(type + " version " + version, bytes, greaterThan(0));
            }
        }
        assertThat(throttled, greaterThan(100));
    }
}
