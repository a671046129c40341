package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import org.junit.jupiter.api.Test;

/** A cell is stored as meant, or rejected with its column. */
class CsvCellsIT {
    @Test
    void cellsThatWouldChangeTheirMeaningAreRejected() {
        try (TestNode node = TestNode.start(NodeOptions.fresh("cells"))) {
            TypedTopic json = TypedTopic.create(node.api(), "json", 1, "'schema.value':'full'");
            json.register(
                    "json-value",
                    "JSON",
                    "{'type':'object','properties':{'day':{'type':'string','format':'date'},'at':{'type':'string','format':'date-time'},'kind':{'enum':['A']},'kg':{'type':'integer'},'note':{'type':'string'}}}");
            TypedTopic proto = TypedTopic.create(node.api(), "proto", 1, "'schema.value':'full'");
            proto.register(
                    "proto-value",
                    "PROTOBUF",
                    "syntax = 'proto3'; message M { int32 zip = 1; E e = 2; enum E { U = 0; A = 1; } }");
            assertRejected(json, "day", "31.01.2026", "46053", "01/02/2026", "2026-02-30");
            assertRejected(json, "at", "1767225600", "2026-01-31");
            assertRejected(json, "kg", "12E3");
            assertRejected(json, "KG", "1");
            assertRejected(proto, "zip", "01067", "12E3");
            assertRejected(proto, "e", "70");
            post(json, "'day':'2026-01-31','at':'','kind':'','note':''").orFail();
            post(proto, "'zip':'0','e':'1'").orFail();
            assertThat(json.column("value"), contains("{'day':'2026-01-31','note':''}"));
            assertThat(proto.column("value"), contains("{'zip':0,'e':'A'}"));
        }
    }

    private static Rest.Answer post(TypedTopic topic, String cells) {
        return topic.post("/records?coerce=true", TypedTopic.body("{'value':{" + cells + "}}"));
    }

    private static void assertRejected(TypedTopic topic, String column, String... cells) {
        for (String cell : cells) {
            TypedTopic.assertRejected(post(topic, "'" + column + "':'" + cell + "'"), "/records/0/value/" + column);
        }
    }
}
