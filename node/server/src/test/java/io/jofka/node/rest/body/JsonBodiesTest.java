package io.jofka.node.rest.body;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class JsonBodiesTest {
    private final JsonBodies bodies = new JsonBodies();

    private record Place(String topic, int partition, long offset) {}

    private record Limits(@Nullable Integer most, @Nullable Boolean all) {}

    private record Wanted(
            @Nullable String cursor,
            @Nullable List<Place> places,
            @Unwrapped Limits limits) {}

    private <T extends Record> T read(Class<T> type, String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        return bodies.read(type, bytes, bytes.length);
    }

    private List<String> faults(Class<? extends Record> type, String json) {
        ProblemException rejection = assertThrows(ProblemException.class, () -> read(type, json));
        assertThat(rejection.problem().fault(), is(Fault.INVALID_BODY));
        return rejection.problem().errors().stream()
                .map(Problem.Pointer::pointer)
                .toList();
    }

    @Test
    void membersOfAnUnwrappedRecordBelongToTheOuterObject() {
        assertThat(
                read(Wanted.class, "{\"most\":5,\"places\":[{\"topic\":\"t\",\"partition\":1,\"offset\":9e3}]}"),
                is(new Wanted(null, List.of(new Place("t", 1, 9_000)), new Limits(5, null))));
    }

    @Test
    void everyFaultIsReportedWithItsPlace() {
        assertThat(
                faults(
                        Wanted.class,
                        "{\"curser\":1,\"cursor\":2,\"all\":3,\"places\":[{\"topic\":\"t\",\"partition\":2147483648}]}"),
                contains("/curser", "/cursor", "/all", "/places/0/partition", "/places/0/offset"));
    }

    @Test
    void anUnknownMemberAloneIsAFault() {
        assertThat(faults(Limits.class, "{\"least\":1}"), contains("/least"));
    }

    @Test
    void moreFaultsThanAreReportedAreStillOneProblem() {
        assertThat(faults(Wanted.class, "{\"places\":[" + "{},".repeat(200) + "{}]}"), hasSize(100));
    }
}
