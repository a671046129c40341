package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas as Kafka's tools see and change them. Entities are written as {@code user=ann,client-id=*}. */
final class QuotasTest {
    private WholeKafkaNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        wire = node.connect();
        for (String entity : List.of("user=ann", "user=ann,client-id=*", "user=*", "client-id=app", "ip=10.0.0.1")) {
            assertThat(
                    entity,
                    set(entity, entity.startsWith("ip") ? "connection_creation_rate" : "producer_byte_rate")
                            .errorCode(),
                    is(Errors.NONE.code()));
        }
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    private static List<EntityData> entity(String text) {
        return Arrays.stream(text.split(",", -1))
                .filter(part -> !part.isEmpty())
                .map(part -> part.split("=", 2))
                .map(part ->
                        new EntityData().setEntityType(part[0]).setEntityName(part[1].equals("*") ? null : part[1]))
                .toList();
    }

    private AlterClientQuotasResponseData.EntryData alter(String entity, OpData... ops) throws IOException {
        return wire.call(
                        AlterClientQuotasResponseData.class,
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        1,
                        new AlterClientQuotasRequestData()
                                .setEntries(List.of(new EntryData()
                                        .setEntity(entity(entity))
                                        .setOps(List.of(ops)))))
                .entries()
                .getFirst();
    }

    private AlterClientQuotasResponseData.EntryData set(String entity, String key) throws IOException {
        return alter(entity, new OpData().setKey(key).setValue(5));
    }

    /** @param filter with {@code ?} for any value */
    private String describe(String filter, boolean strict) throws IOException {
        List<ComponentData> components = entity(filter).stream()
                .map(part -> new ComponentData()
                        .setEntityType(part.entityType())
                        .setMatchType((byte)
                                (part.entityName() == null
                                        ? 1
                                        : part.entityName().equals("?") ? 2 : 0))
                        .setMatch("?".equals(part.entityName()) ? null : part.entityName()))
                .toList();
        DescribeClientQuotasResponseData response = wire.call(
                DescribeClientQuotasResponseData.class,
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                1,
                new DescribeClientQuotasRequestData().setComponents(components).setStrict(strict));
        if (response.errorCode() != 0) {
            return Errors.forCode(response.errorCode()) + ": " + response.errorMessage();
        }
        List<String> found = response.entries().stream()
                .map(entry -> String.join(
                        ",",
                        entry.entity().stream()
                                .map(part ->
                                        part.entityType() + "=" + (part.entityName() == null ? "*" : part.entityName()))
                                .toList()))
                .toList();
        return String.join(" ", found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | false | client-id=app ip=10.0.0.1 user=* user=ann user=ann,client-id=*",
                "''               | true  | ''",
                "user=ann         | false | user=ann user=ann,client-id=*",
                "user=ann         | true  | user=ann",
                "user=*           | true  | user=*",
                "user=?           | true  | user=* user=ann",
                "user=?,client-id=? | true | user=ann,client-id=*",
                "client-id=?      | false | client-id=app user=ann,client-id=*",
                "ip=10.0.0.1      | true  | ip=10.0.0.1",
                "ip=*             | true  | ''",
                "user=?,user=ann  | true  | INVALID_REQUEST: the filter names the entity type user twice",
                "group=g          | true  | UNSUPPORTED_VERSION: 'group' is not an entity type: quotas are for user,"
                        + " client-id and ip"
            })
    void filtersSelectEntities(String filter, boolean strict, String found) throws IOException {
        String described = describe(filter, strict);
        assertThat(
                described.contains(": ")
                        ? described
                        : String.join(
                                " ",
                                Arrays.stream(described.split(" ", -1)).sorted().toList()),
                is(found));
    }

    @Test
    void aRemovedQuotaIsGone() throws IOException {
        OpData remove = new OpData().setKey("producer_byte_rate").setRemove(true);
        assertThat(alter("client-id=app", remove).errorCode(), is(Errors.NONE.code()));
        assertThat(describe("client-id=app", false), is(""));
        assertThat("also if there was none", alter("client-id=app", remove).errorCode(), is(Errors.NONE.code()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user=ann          | nonsense           | 'nonsense' is not a quota",
                "group=g           | producer_byte_rate | 'group' is not an entity type",
                "user=ann,user=bob | producer_byte_rate | the entity has the type user twice"
            })
    void anInvalidChangeIsRejectedWithItsReason(String entity, String key, String reason) throws IOException {
        AlterClientQuotasResponseData.EntryData result = set(entity, key);
        assertThat(Errors.forCode(result.errorCode()), is(Errors.INVALID_REQUEST));
        assertThat(result.errorMessage(), containsString(reason));
    }
}
