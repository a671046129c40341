package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Worker;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.queues.TestQueue;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Defaults, reused names, nulls and times: a field keeps its value through all versions, or there is an error. */
public class FieldHistoryIT extends TypedTopicFixture {
    private static final String ID = "{'name':'id','type':'long'}";

    public record Taxed(long id, long vat) {}

    public record Amount(long amount) {}

    @JsonNaming(PropertyNamingStrategies.UpperCamelCaseStrategy.class)
    public record Capitalized(long amount) {}

    public enum Currency {
        OTHER,
        EUR
    }

    public record Priced(Currency currency) {}

    public record Labelled(String currency) {}

    public record Open(@Nullable String paidAt, @Nullable String note, Map<String, @Nullable String> rates) {}

    public record Millis(long at) {}

    public record Dated(
            @JsonSerialize(using = ToStringSerializer.class) OffsetDateTime at) {}

    public record Numeric(
            @JsonSerialize(converter = ToSeconds.class) Instant at) {}

    public static final class ToSeconds extends StdConverter<Instant, Long> {
        @Override
        public Long convert(Instant time) {
            return time.getEpochSecond();
        }
    }

    @Test
    void theFirstDefaultCountsWhicheverVersionFitsTheClass() {
        avro(ID);
        sendJson("{'id':1}");
        avro(ID + ",{'name':'vat','type':'int','default':19},{'name':'fee','type':'long','default':0}");
        avro(ID + ",{'name':'vat','type':'long','default':21}");
        assertThat(read(Taxed.class, 0), is(new Taxed(1, 19)));
    }

    @Test
    void defaultsThatPrepareAChangeApply() {
        String currency = ",{'name':'currency','type':{'type':'enum','name':'C','symbols':['OTHER','EUR'%s]%s}}";
        avro(ID + currency.formatted("", "") + ",{'name':'vat','type':'long'}");
        avro(ID + currency.formatted("", ",'default':'OTHER'") + ",{'name':'vat','type':'long','default':7}");
        avro(ID + currency.formatted(",'CHF'", ",'default':'OTHER'"));
        sendJson("{'id':1,'currency':'CHF'}");
        assertThat(read(Taxed.class, 0), is(new Taxed(1, 7)));
        assertThat(read(Priced.class, 0), is(new Priced(Currency.OTHER)));
    }

    @Test
    void aNameThatIsUsedAgainIsAnotherField() {
        avro("{'name':'amount','type':'long'}");
        avro("{'name':'net','type':'long','aliases':['amount']}");
        avro("{'name':'net','type':'long'},{'name':'amount','type':'long','default':0}");
        sendJson("{'net':100,'amount':119}");
        assertThat(read(Amount.class, 0), is(new Amount(100)));
    }

    @Test
    void aRenameIsFollowedUnderANamingStrategy() {
        avro("{'name':'Amount','type':'long'}");
        avro("{'name':'Net','type':'long','aliases':['Amount']}");
        sendJson("{'Net':300}");
        assertThat(read(Capitalized.class, 0), is(new Capitalized(300)));
    }

    @Test
    void aPropertyThatIsNoLongerRequiredIsNotZero() {
        jsonSchema("{'type':'object','required':['vat'],'properties':{'vat':{'type':'integer'}}}");
        jsonSchema("{'type':'object'}");
        sendJson("{'id':1}");
        assertUnreadable(Taxed.class, 0);
    }

    @Test
    void aNewPropertyOfAnyTypeGetsItsDefault() {
        String schema = "{'type':'object','additionalProperties':false,'properties':{%s}}";
        jsonSchema(schema.formatted(""));
        sendJson("{}");
        jsonSchema(schema.formatted("'currency':{'type':'string','default':'€'}"));
        assertThat(read(Labelled.class, 0), is(new Labelled("€")));
    }

    @Test
    void onlyForbiddenNullsAreLeftOut() {
        jsonSchema("{'required':['paidAt'],'properties':{'paidAt':{'type':['string','null']},'note':{'type':'string'},"
                + "'rates':{'additionalProperties':{'type':['string','null']}}}}");
        Map<String, @Nullable String> rates = new HashMap<>();
        rates.put("CH", null);
        Open sent = new Open(null, null, rates);
        assertThat(read(Open.class, send(Open.class, sent)), is(sent));
    }

    @Test
    void aTimeIsStoredUnchangedOrRejected() {
        avro("{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}");
        OffsetDateTime time = OffsetDateTime.parse("2027-01-01T00:30+01:00");
        Millis millis = new Millis(time.toInstant().toEpochMilli());
        assertThat(read(Millis.class, send(Millis.class, millis)), is(millis));
        Dated utc = new Dated(time.withOffsetSameInstant(ZoneOffset.UTC));
        assertThat(read(Millis.class, send(Dated.class, utc)), is(millis));
        for (Executable send : List.<Executable>of(
                () -> send(Dated.class, new Dated(time)), () -> send(Numeric.class, new Numeric(time.toInstant())))) {
            assertThat(assertThrows(CompletionException.class, send).getMessage(), containsString("'at' cannot store"));
        }
    }

    @Test
    void aClassThatCouldMeanTwoFieldsMustNameItsVersion() {
        String id = "{'name':'id','type':'long','default':0},";
        avro(id + "{'name':'amount','type':'long'}");
        avro(id + "{'name':'net','type':'long','aliases':['amount']}");
        avro(id + "{'name':'net','type':'long'},{'name':'amount','type':'long','default':0}");
        sendJson("{'net':100,'amount':119}");
        Serde<Amount> amounts = Serde.json(Amount.class);

        assertThat(
                assertThrows(ProblemException.class, () -> read(amounts, 0)).getMessage(),
                containsString("withSchemaVersion"));
        assertThat(read(amounts.withSchemaVersion(1), 0), is(new Amount(100)));
        assertThat(read(amounts.withSchemaVersion(3), 0), is(new Amount(119)));
        assertThat(
                read(amounts.withSchemaVersion(3), send(amounts.withSchemaVersion(1), new Amount(5))),
                is(new Amount(0)));
        assertThat(
                assertThrows(ProblemException.class, () -> read(amounts.withSchemaVersion(4), 0))
                        .getMessage(),
                containsString("no version 4"));
    }

    public record Billed(long amount, @Nullable String currency) {}

    @Test
    void aNewRequiredPropertyStopsOnlyTheClassesThatHaveIt() {
        jsonSchema("{'type':'object','properties':{'amount':{'type':'integer'}}}");
        sdk.client.admin().schemas().setCompatibility(topic + "-value", "FORWARD");
        jsonSchema(
                "{'type':'object','required':['currency'],'properties':{'amount':{'type':'integer'},'currency':{'type':'string'}}}");

        assertThat(read(Amount.class, send(Amount.class, new Amount(5))), is(new Amount(5)));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Billed.class, new Billed(5, null)))
                        .getMessage(),
                containsString("currency"));
    }

    @Test
    void aValidJobWaitsForAWorkerWhoseClassCanHoldIt() throws InterruptedException {
        TestQueue queue = TestQueue.create(node.api(), "upgraded", 1, "'share.delivery.count.limit':1");
        int id = sdk.client
                .admin()
                .schemas()
                .register("upgraded-value", SchemaSpec.json("{}"))
                .id();
        queue.produce(2, i -> "{'valueSchemaId':" + id + ",'value':{'currency':'" + (i == 0 ? "CHF" : "EUR") + "'}}");
        BlockingQueue<Object> handled = new LinkedBlockingQueue<>();

        for (Object expected : List.of(new Priced(Currency.EUR), new Labelled("CHF"))) {
            try (Worker _ = sdk.client
                    .worker("upgraded", Serde.text(), Serde.json(expected.getClass()))
                    .concurrency(1)
                    .start(job ->
                            handled.add(Objects.requireNonNull(job.record().value())))) {
                assertThat(handled.poll(SdkFixture.DEADLINE.toSeconds(), TimeUnit.SECONDS), is(expected));
            }
        }
    }

    @Test
    void anOldClassLeavesANewPropertyToItsDefault() {
        String schema = "{'type':'object','additionalProperties':false,'properties':{'amount':{'type':'integer'}%s}}";
        jsonSchema(schema.formatted(""));
        jsonSchema(
                schema.formatted(",'currency':{'type':'string','default':'EUR'},'net':{'type':'integer','default':1}"));

        assertThat(read(Billed.class, send(Amount.class, new Amount(5))), is(new Billed(5, "EUR")));
        assertThat(read(Aliased.class, 0), is(new Aliased(5)));
        assertThrows(CompletionException.class, () -> send(Billed.class, new Billed(5, null)));
    }

    public record Aliased(@JsonAlias("amount") long net) {}

    @Test
    void aRecordFromBeforeTheTopicWasTypedGetsLaterDefaults() {
        sdk.client.admin().topics().updateConfigs(topic, Map.of("schema.value", "off"));
        node.api()
                .post("/topics/" + topic + "/records", "{\"records\":[{\"value\":{\"amount\":5}}]}")
                .orFail();
        sdk.client.admin().topics().updateConfigs(topic, Map.of("schema.value", "full"));
        avro("{'name':'amount','type':'long'}");
        avro("{'name':'amount','type':'long'},{'name':'currency','type':'string','default':'EUR'}");

        assertThat(read(Billed.class, 0), is(new Billed(5, "EUR")));
    }

    public record Unpriced(@Nullable Currency currency) {}

    @Test
    void protobufInventsNoValueForAReplacedFieldOrANullEnum() {
        String message = "message M { enum C { OTHER = 0; EUR = 1; } C currency = 3; %s }";
        protobuf(message.formatted("int64 amount = 1;"));
        protobuf(message.formatted("reserved 1; int64 net = 2;"));

        assertThat(read(Aliased.class, send(Amount.class, new Amount(5))), is(new Aliased(5)));
        assertUnreadable(Amount.class, send(Aliased.class, new Aliased(7)));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Unpriced.class, new Unpriced(null)))
                        .getMessage(),
                containsString("'currency' cannot store"));
    }

    public record Extended(
            @JsonAlias("amount") long net, @Nullable Integer weight) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClassWithAnAliasAndANewFieldReadsOldRecords(boolean isAvro) {
        if (isAvro) {
            avro("{'name':'amount','type':'long'}");
            avro("{'name':'net','type':'long','default':1},{'name':'weight','type':['null','int'],'default':null}");
        } else {
            protobuf("message M { int64 amount = 1; }");
            protobuf("message M { int64 net = 1; int32 weight = 2; }");
        }

        assertThat(read(Extended.class, send(Amount.class, new Amount(5))), is(new Extended(5, null)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUntypedDeadLetterGetsLaterNamesAndKeepsItsValues(boolean isAvro) {
        String origin = topic + "-origin";
        node.api().createTopic(origin, 1, Map.of("schema.value", "full"));
        for (String name : List.of("total", "amount")) {
            String avro = "{'type':'record','name':'R','fields':[{'name':'" + name
                    + "','type':'float','aliases':['total']}]}";
            sdk.client
                    .admin()
                    .schemas()
                    .register(
                            origin + "-value",
                            isAvro
                                    ? SchemaSpec.avro(avro.replace('\'', '"'))
                                    : SchemaSpec.protobuf(
                                            "syntax = \"proto3\"; message M { float " + name + " = 1; }"));
        }
        sdk.client.admin().topics().updateConfigs(topic, Map.of("schema.value", "off"));
        String letter = "{'records':[{'value':{'total':123456789},'headers':[{'name':'__dlq.errors.topic','value':'"
                + origin + "'}]}]}";
        node.api()
                .post("/topics/" + topic + "/records", letter.replace('\'', '"'))
                .orFail();

        assertThat(read(Amount.class, 0), is(new Amount(123_456_789)));
    }

    public record Prepared(@JsonAlias("net") long amount) {}

    @ParameterizedTest
    @ValueSource(strings = {"avro", "protobuf", "json"})
    void bothClassesOfARenameReadEachOtherWhileTheSchemaHasBothNames(String format) {
        for (List<String> names : List.of(List.of("amount"), List.of("amount", "net"))) {
            switch (format) {
                case "avro" -> avro(join(names, ",", name -> "{'name':'" + name + "','type':'long','default':1}"));
                case "protobuf" ->
                    protobuf("message M { " + join(names, " ", name -> "int64 " + name + " = " + name.length() + ";")
                            + " }");
                default ->
                    jsonSchema("{'additionalProperties':false,'properties':{"
                            + join(names, ",", name -> "'" + name + "':{'default':1}") + "}}");
            }
        }

        for (long value : List.of(0L, 1L, 7L)) {
            for (int offset :
                    List.of(send(Prepared.class, new Prepared(value)), send(Aliased.class, new Aliased(value)))) {
                assertThat(read(Prepared.class, offset), is(new Prepared(value)));
                assertThat(read(Aliased.class, offset), is(new Aliased(value)));
                assertThat(read(Amount.class, offset), is(new Amount(value)));
            }
        }
        sendJson("{'amount':2,'net':3}");
        assertThat(read(Aliased.class, 6), is(new Aliased(3)));
        assertThat(read(Prepared.class, 6), is(new Prepared(2)));
    }

    public record Renamed(@JsonAlias("currency") @Nullable String unit) {}

    @Test
    void noDefaultOfAnAliasReplacesAValue() {
        avro("{'name':'currency','type':['string','null'],'default':'none'},"
                + "{'name':'unit','type':['string','null'],'default':'EUR'}");
        for (Renamed sent : List.of(new Renamed("EUR"), new Renamed("none"), new Renamed(null))) {
            assertThat(read(Renamed.class, send(Renamed.class, sent)), is(sent));
        }
        sendJson("{'currency':null}");
        assertThat(read(Renamed.class, 3), is(new Renamed(null)));
        sendJson("{'unit':'EUR'}");
        assertUnreadable(Renamed.class, 4);
    }

    public record Optionally(@JsonAlias("amount") @Nullable Long net) {}

    @Test
    void anUnsetProtobufAliasIsNoValue() {
        protobuf(
                "message M { enum C { OTHER = 0; EUR = 1; } C currency = 1; C unit = 2; int64 amount = 3; optional int64 net = 4; }");
        assertThat(read(Renamed.class, send(Renamed.class, new Renamed("EUR"))), is(new Renamed("EUR")));
        assertThat(read(Renamed.class, send(Priced.class, new Priced(Currency.EUR))), is(new Renamed("EUR")));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Optionally.class, new Optionally(null)))
                        .getMessage(),
                containsString("'amount' cannot store"));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Extended.class, new Extended(1, 2)))
                        .getMessage(),
                containsString("not their aliases"));
    }

    private static String join(List<String> names, String separator, UnaryOperator<String> declaration) {
        return names.stream().map(declaration).collect(Collectors.joining(separator));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRenamedFieldKeepsItsFirstDefault(boolean isAvro) {
        if (isAvro) {
            avro(ID);
            sendJson("{'id':1}");
            avro(ID + ",{'name':'amount','type':'long','default':5}");
            avro(ID + ",{'name':'net','type':'long','aliases':['amount'],'default':8}");
        } else {
            jsonSchema("{'properties':{'amount':{'default':5}}}");
            sendJson("{}");
        }

        assertThat(read(Aliased.class, 0), is(new Aliased(5)));
    }
}
