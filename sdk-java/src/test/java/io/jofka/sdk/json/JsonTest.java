package io.jofka.sdk.json;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Membership;
import io.jofka.api.model.RecordResult;
import io.jofka.api.model.TopicPartitions;
import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.error.DataException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class JsonTest {
    public record Sample(
            List<Integer> isr,
            UUID id,
            Instant at,
            long bytes,
            @Nullable Object value,
            Map<String, @Nullable Object> details) {}

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aRecordOfTheContractIsReadWithWhatItDoesNotKnowAndWhatIsMissing() {
        Membership read = Json.read(
                utf8("{\"new\":{\"a\":[1,{}]},\"memberEpoch\":3,\"cursor\":\"c\\u00e4\\n\","
                        + " \"assignment\":[{\"topic\":\"t\",\"partitions\":[0,12]}]}"),
                Membership.class);
        assertThat(
                read,
                equalTo(new Membership(3, List.of(new TopicPartitions("t", List.of(0, 12))), null, null, "cä\n")));
    }

    @Test
    void offsetsKeepAllTheirDigits() {
        FetchPosition position = new FetchPosition("t", 1, Long.MAX_VALUE - 1, null);
        assertThat(Json.read(Json.write(position), FetchPosition.class), equalTo(position));
    }

    @Test
    void everyTypeOfTheContractIsWrittenAsItWasRead() {
        String text =
                "{'isr':[1],'id':'6f2f3d0e-8f0b-4c8e-9c39-0d7b3c1b2a11','at':'2026-01-31T00:30:00.250Z','bytes':-2,"
                        + "'value':[1,0.5,null,'/\uD83D\uDE00'],'details':{'b':7,'a':null}}";
        Sample read = Json.read(utf8(text.replace('\'', '"')), Sample.class);
        assertThat(read.details().get("b"), equalTo(7L));
        assertThat(Json.text(read), is(text.replace('\'', '"')));
        assertThat(
                Json.read(utf8("{\"bytes\":null,\"at\":null,\"id\":null}"), Sample.class)
                        .bytes(),
                is(0L));
    }

    @Test
    void aProblemInsideAResponseIsRead() {
        List<RecordResult> results =
                Json.readAll("[{\"problem\":{\"status\":503}},{\"offset\":1}]", RecordResult.class);
        assertThat(Objects.requireNonNull(results.getFirst().problem()).status(), is(503));
        assertThat(results.getLast().offset(), is(1L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "7",
                "{} {}",
                "{'bytes':'many'}",
                "{'at':'noon'}",
                "{'id':'x'}",
                "{'isr':['a']}",
                "{'isr':1}"
            })
    void aResponseOfAnotherFormIsRejected(String text) {
        assertThrows(DataException.class, () -> Json.read(utf8(text.replace('\'', '"')), Sample.class));
    }

    @Test
    void rawMembersAndItemsAreReadAsTheyAreWritten() {
        String text = " { \"n\" : 12.50 , \"a\\u0062\":[ 1,\"],}\" ] }\n";
        assertThat(Json.rawMembers(text), equalTo(Map.of("n", "12.50", "ab", "[ 1,\"],}\" ]")));
        assertThat(Json.rawItems("[ 1.0 ,{ } ]"), equalTo(List.of("1.0", "{ }")));
        assertThat(Json.rawMembers("[1]"), equalTo(Map.of()));
        assertThrows(DataException.class, () -> Json.rawMembers("{\"a\":1} x"));
    }

    @Test
    void absentMembersAreLeftOutButNullInAMapMeansSomething() {
        Map<String, Object> configs = new HashMap<>();
        configs.put("retention.ms", null);
        assertThat(
                new String(Json.write(new TopicPatch(null, configs)), StandardCharsets.UTF_8),
                is("{\"configs\":{\"retention.ms\":null}}"));
        assertThat(
                new String(Json.write(new TopicSpec("a\"b", 2, null, null, null)), StandardCharsets.UTF_8),
                is("{\"name\":\"a\\\"b\",\"partitions\":2}"));
    }

    @Test
    void allKindsOfValuesComeBack() {
        Object tree =
                Json.members(utf8("{\"a\":[true,false,null,-1.5e3,\"\",{}]}")).get("a");
        assertThat(tree, equalTo(Arrays.asList(true, false, null, -1500.0, "", Map.of())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "{\"a\"}", "[1,]", "tru", "\"a", "\"\\x\"", "\"\\u00g0\"", "1 2", "-", "{\"a\":1,}"})
    void whatIsNotJsonIsRefused(String text) {
        assertThrows(DataException.class, () -> Json.members(utf8(text)));
    }
}
