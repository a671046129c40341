package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.ScriptedServer.answer;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What the command line does with answers that only large or damaged topics give. */
class UnfinishedSearchIT {
    private static final String RECORD = "{'partition':0,'offset':7,'timestampMs':1,'value':'found'}";

    private static EmbeddedCli.Outcome run(String line, Function<String, Rest.Answer> script) throws IOException {
        try (ScriptedServer server = new ScriptedServer(request -> script.apply(request.target()))) {
            return new EmbeddedCli(server.address(), Path.of("")).run(line);
        }
    }

    @Test
    void aLookUpContinuesAtEachCursor() throws IOException {
        EmbeddedCli.Outcome outcome = run(
                "get t k",
                target -> target.contains("cursor=b")
                        ? answer(200, RECORD)
                        : answer(
                                503,
                                "{'code':'SEARCH_INCOMPLETE','status':503,'retriable':true,'cursor':'"
                                        + (target.contains("cursor=a") ? "b" : "a") + "'}"));
        assertThat(outcome.ok(), is("found\n"));
    }

    @Test
    void anUnavailablePartitionMakesASearchIncomplete() throws IOException {
        EmbeddedCli.Outcome outcome = run(
                "search t --timeout 1",
                target -> answer(
                        200,
                        "{'records':[" + (target.contains("cursor") ? "" : RECORD)
                                + "],'cursor':'a','atEnd':false,'unavailable':[{'partition':1,'problem':{'code':'LEADER_NOT_AVAILABLE','retriable':true}}]}"));
        assertThat(outcome.failed(3), allOf(containsString("incomplete"), containsString("LEADER_NOT_AVAILABLE")));
        assertThat(outcome.out(), is("found\n"));
    }

    @Test
    void damagedAndDeletedOffsetsAreCounted() throws IOException {
        EmbeddedCli.Outcome outcome = run(
                "search t",
                target -> answer(
                        200,
                        "{'records':[{'partition':0,'offset':5,'lastOffset':6,'unreadable':'CRC'}],"
                                + "'lagged':[{'partition':0,'fromOffset':0,'toOffset':3}],'cursor':'a','atEnd':true}"));
        assertThat(outcome.failed(5), containsString("5 damaged or deleted offsets"));
    }
}
