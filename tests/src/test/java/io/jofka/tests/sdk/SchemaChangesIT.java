package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.harness.Await;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Classes of old and new services under changes of a schema: a value arrives as it was sent, or there is an error. */
public class SchemaChangesIT extends TypedTopicFixture {
    public record Amount(long amount) {}

    public record Fraction(double amount) {}

    public record Text(String reference) {}

    public record Binary(byte[] reference) {}

    public record Priced(long amount, String currency) {}

    public record Net(long net, long amount) {}

    public record Cents(long amountCents) {}

    public enum Status {
        UNKNOWN,
        PENDING,
        PAID
    }

    public record Payment(Status status) {}

    public record Card(@Nullable String last4) {}

    public record Paid(@Nullable Card method) {}

    public record Lines(List<? extends Cents> lines) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Debit.class, name = "debit"))
    public sealed interface Event {}

    public record Debit(long amountCents) implements Event {}

    public static final class Created {
        private final long amountCents;

        @JsonCreator
        public Created(@JsonProperty("amount_cents") long cents) {
            amountCents = cents;
        }
    }

    public record Named(@Nullable String status) {}

    public record Small(int amount) {}

    public record Delivered(long amount) {}

    public record Tag(String tag) {}

    public record Tags(List<String> tag) {}

    public record Range<T>(T from) {}

    public record Trip(Range<Amount> route) {}

    public record Exact(BigDecimal amount) {}

    public record Tree(long amount, List<Tree> parts) {}

    public record Index(Map<String, Small> entries) {}

    public record Boxed(@Nullable Integer amount) {}

    public record Noted(int amount, String status, @Nullable String note) {}

    public record Ledger(Map<String, List<Noted>> entries) {}

    public record Fare(Range<Cents> route) {}

    @JsonIgnoreProperties("legacy")
    public record Tolerant(String reference, @JsonIgnore boolean seen) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Sparse(@Nullable Integer amount) {}

    public static final class Parcel {
        private boolean isFragile;

        public boolean isFragile() {
            return isFragile;
        }

        public void setFragile(boolean fragile) {
            isFragile = fragile;
        }
    }

    @Test
    void aClassKeepsItsTypeWhenTheSchemaChangesIt() {
        avro("{'name':'amount','type':'long'}");
        avro("{'name':'amount','type':'double'}");
        assertThat(
                read(Amount.class, send(Amount.class, new Amount(9007199254740993L))),
                is(new Amount(9007199254740993L)));
        assertThat(read(Fraction.class, send(Fraction.class, new Fraction(1.5))), is(new Fraction(1.5)));
        assertUnreadable(Amount.class, 1);
    }

    @Test
    void textAndBytesReadEachOther() {
        avro("{'name':'reference','type':'string'}");
        avro("{'name':'reference','type':'bytes'}");
        byte[] bytes = "INV20261".getBytes(StandardCharsets.UTF_8);
        assertThat(read(Binary.class, send(Text.class, new Text("INV20261"))).reference(), is(bytes));
        assertThat(read(Text.class, send(Binary.class, new Binary(bytes))), is(new Text("INV20261")));
    }

    @Test
    void aLaterDefaultDoesNotChangeStoredRecords() {
        avro("{'name':'amount','type':'long'}");
        sendJson("{'amount':1}");
        for (String currency : List.of("EUR", "USD")) {
            avro("{'name':'amount','type':'long'},{'name':'currency','type':'string','default':'" + currency + "'}");
            assertThat(read(Priced.class, 0), is(new Priced(1, "EUR")));
        }
    }

    @Test
    void nullIsNotZeroAndAFieldThatNoVersionHasIsReported() {
        avro("{'name':'amount','type':'long'}");
        avro("{'name':'amount','type':['null','long']}");
        sendJson("{'amount':null}");
        assertUnreadable(Amount.class, 0);
        assertThat(
                assertThrows(ProblemException.class, () -> read(Cents.class, 0)).getMessage(),
                containsString("amountCents"));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Cents.class, new Cents(1)))
                        .getMessage(),
                containsString("amountCents"));
    }

    @Test
    void anOldClassGetsTheDefaultOfAnEnum() {
        String status =
                "{'name':'status','type':{'type':'enum','name':'S','default':'UNKNOWN','symbols':['UNKNOWN','PENDING','PAID'%s]}}";
        avro(status.formatted(""));
        avro(status.formatted(",'HELD'"));
        sendJson("{'status':'HELD'}");
        assertThat(read(Payment.class, 0), is(new Payment(Status.UNKNOWN)));
    }

    @Test
    void aNewBranchLeavesTheOthersReadable() {
        String card =
                "{'name':'method','type':['null',{'type':'record','name':'Card','fields':[{'name':'last4','type':'string'}]}%s]}";
        avro(card.formatted(""));
        avro(card.formatted(",{'type':'record','name':'Sepa','fields':[{'name':'iban','type':'string'}]}"));
        sendJson("{'method':{'Card':{'last4':'9999'}}}");
        sendJson("{'method':{'Sepa':{'iban':'DE02'}}}");
        assertThat(read(Paid.class, 0), is(new Paid(new Card("9999"))));
        assertUnreadable(Paid.class, 1);
    }

    @Test
    void aProtobufClassKeepsItsMessageAndItsFieldNumbers() {
        protobuf("message Payment { int64 amount = 2; }");
        protobuf(
                "message Refund { string reason = 1; int64 amount = 2; } message Payment { int64 net = 2; int64 amount = 3; }");
        assertThat(read(Net.class, send(Amount.class, new Amount(100))), is(new Net(100, 0)));
        assertThat(read(Amount.class, send(Net.class, new Net(100, 119))), is(new Amount(100)));
    }

    @Test
    void anUnknownProtobufEnumValueIsNoOtherConstant() {
        String payment = "enum S { UNKNOWN = 0; PENDING = 1; PAID = 10; %s } message Payment { S status = 1; }";
        protobuf(payment.formatted(""));
        protobuf(payment.formatted("HELD = 2;"));
        sendJson("{'status':'HELD'}");
        assertUnreadable(Payment.class, 0);
    }

    @Test
    void subclassesWildcardsAndCreatorsGetTheirFields() {
        protobuf(
                "message Event { string type = 1; int64 amount_cents = 2; repeated Line lines = 3; } message Line { int64 amount_cents = 1; }");
        sendJson("{'type':'debit','amount_cents':1250,'lines':[{'amount_cents':5}]}");
        assertThat(read(Created.class, 0).amountCents, is(1250L));
        assertThat(read(Lines.class, 0), is(new Lines(List.of(new Cents(5)))));
    }

    @Test
    void aClassReadsAndWritesWhatItCanHoldInLaterVersions() {
        avro("{'name':'status','type':{'type':'enum','name':'S','default':'NEW','symbols':['NEW']}}");
        avro(
                "{'name':'status','type':['null',{'type':'enum','name':'S','default':'NEW','symbols':['NEW','LOST']}]},{'name':'more','type':'int','default':0}");
        for (Named sent : List.of(new Named("NEW"), new Named("LOST"), new Named(null))) {
            assertThat(read(Named.class, send(Named.class, sent)), is(sent));
        }
    }

    @Test
    void aliasesLeadThroughAllVersions() {
        avro("{'name':'tag','type':'string','default':''}");
        avro("{'name':'label','type':'string','default':'','aliases':['tag']}");
        avro("{'name':'reference','type':'string','default':'','aliases':['label']}");
        assertThat(read(Text.class, send(Tag.class, new Tag("one"))), is(new Text("one")));
        assertThat(read(Tag.class, send(Text.class, new Text("three"))), is(new Tag("three")));
    }

    @Test
    void beansAndGenericClassesIgnoreNewFields() {
        avro(
                "{'name':'fragile','type':'boolean'},{'name':'route','type':{'type':'record','name':'Range','fields':[{'name':'from','type':"
                        + "{'type':'record','name':'Stop','fields':[{'name':'amount','type':'long'},{'name':'more','type':'int'}]}}]}}");
        sendJson("{'fragile':true,'route':{'from':{'amount':1,'more':2}}}");
        assertThat(read(Parcel.class, 0).isFragile(), is(true));
        assertThat(read(Trip.class, 0), is(new Trip(new Range<>(new Amount(1)))));
    }

    @Test
    void aMessageIsChosenByNameOrNotAtAll() {
        protobuf("message Picked { int64 amount = 1; } message Delivered { int64 amount = 1; }");
        sendJson("{'amount':1}");
        assertUnreadable(Delivered.class, 0);
        assertThat(read(Delivered.class, send(Delivered.class, new Delivered(2))), is(new Delivered(2)));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Amount.class, new Amount(3)))
                        .getMessage(),
                containsString("name of its message"));
    }

    @Test
    void aWiderProtobufFieldIsNotTruncatedAndARepeatedOneIsRead() {
        protobuf("message M { int32 amount = 1; string tag = 2; }");
        sendJson("{'tag':'old'}");
        protobuf("message M { int64 amount = 1; repeated string tag = 2; }");
        sendJson("{'amount':5000000000,'tag':['new']}");
        assertUnreadable(Small.class, 1);
        assertThat(read(Tags.class, 0), is(new Tags(List.of("old"))));
        assertThat(read(Tag.class, 1), is(new Tag("new")));
    }

    @Test
    void anOptionalPropertyOfAJsonSchemaMayBeNullInAClass() {
        String schema =
                "{'type':'object','properties':{'method':{'type':'object','properties':{'last4':{'type':'string'}}}}}";
        jsonSchema(schema);
        assertThat(read(Paid.class, send(Paid.class, new Paid(null))), is(new Paid(null)));
        assertThat(read(Paid.class, send(Paid.class, new Paid(new Card(null)))), is(new Paid(new Card(null))));
    }

    @Test
    void aSealedInterfaceIsWrittenAndRead() {
        protobuf("message Event { string type = 1; int64 amount_cents = 2; }");
        assertThat(read(Event.class, send(Event.class, new Debit(1250))), is(new Debit(1250)));
    }

    @Test
    void aValueGoesToTheVersionThatDoesNotRoundIt() {
        avro("{'name':'amount','type':'float'}");
        avro("{'name':'amount','type':['null','double']}");
        assertThat(read(Fraction.class, send(Fraction.class, new Fraction(1234567.89))), is(new Fraction(1234567.89)));
    }

    @Test
    void aProtobufNullStaysNullOnceItsFieldIsOptional() {
        protobuf("message M { int32 amount = 1; }");
        protobuf("message M { optional int32 amount = 1; }");
        assertThat(read(Boxed.class, send(Boxed.class, new Boxed(null))), is(new Boxed(null)));
        assertUnreadable(Small.class, 0);
    }

    @Test
    void aRemovedFieldDoesNotChangeTheOthers() {
        protobuf("message M { enum S { NEW = 0; } int32 amount = 1; S status = 2; string note = 3; }");
        protobuf("message M { enum S { NEW = 0; PAID = 1; } int64 amount = 1; S status = 2; }");
        sendJson("{'amount':7,'status':'PAID'}");
        sendJson("{'amount':5000000000}");
        assertThat(read(Noted.class, 0), is(new Noted(7, "PAID", null)));
        assertUnreadable(Noted.class, 1);
    }

    @Test
    void fieldsInMapsAndArraysAreConvertedOneByOne() {
        String entries =
                "{'name':'entries','type':{'type':'map','values':{'type':'array','items':{'type':'record','name':'E','fields':["
                        + "{'name':'amount','type':'int'},{'name':'status','type':{'type':'enum','name':'S','default':'NEW','symbols':['NEW'%s]}}%s]}}}}";
        avro(entries.formatted("", ",{'name':'note','type':'string','default':'none'}"));
        avro(entries.formatted(",'PAID'", ""));
        sendJson("{'entries':{'status':[{'amount':1,'status':'NEW'},{'amount':2,'status':'PAID'}],'ü':[]}}");
        List<Noted> both = List.of(new Noted(1, "NEW", "none"), new Noted(2, "PAID", "none"));
        assertThat(read(Ledger.class, 0), is(new Ledger(Map.of("status", both, "ü", List.of()))));
    }

    @Test
    void aListenerThatCannotReadItsTopicSaysSo() {
        avro("{'name':'other','type':'string'}");
        sendJson("{'other':'a'}");
        try (Listener listener = sdk.client
                .listener(topic, Serde.text(), Serde.json(Tag.class))
                .topics(topic)
                .start(_ -> {})) {
            Await.until(
                    SdkFixture.DEADLINE,
                    "the listener has a problem",
                    () -> listener.problem().orElse("").contains("cannot be read now"));
        }
    }

    @Test
    void typeArgumentsGetTheirFields() {
        protobuf(
                "message Fare { Range route = 1; } message Range { Cents from = 1; } message Cents { int64 amount_cents = 1; }");
        Fare fare = new Fare(new Range<>(new Cents(5)));
        assertThat(read(Fare.class, send(Fare.class, fare)), is(fare));
    }

    @Test
    void ignoredFieldsDoNotHideTheOthers() {
        avro("{'name':'tag','type':'string','default':''}");
        avro("{'name':'reference','type':'string','default':'','aliases':['tag']}");
        assertThat(read(Tolerant.class, send(Tag.class, new Tag("a"))), is(new Tolerant("a", false)));
    }

    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Terse(int qty, boolean gift) {}

    @Test
    void aZeroThatTheMapperLeavesOutIsNotAnotherDefault() {
        avro("{'name':'qty','type':'int','default':1},{'name':'gift','type':'boolean','default':false}");

        assertThat(read(Terse.class, send(Terse.class, new Terse(2, false))), is(new Terse(2, false)));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Terse.class, new Terse(0, true)))
                        .getMessage(),
                containsString("has left out 'qty'"));
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Quote(String currency, String note) {}

    @Test
    void anEmptyTextThatTheMapperLeavesOutIsNotAnotherDefault() {
        avro("{'name':'currency','type':'string','default':'EUR'},{'name':'note','type':'string','default':''}");

        assertThat(read(Quote.class, send(Quote.class, new Quote("USD", ""))), is(new Quote("USD", "")));
        assertThat(
                assertThrows(CompletionException.class, () -> send(Quote.class, new Quote("", "a")))
                        .getMessage(),
                containsString("has left out 'currency'"));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    public sealed interface Means {}

    @JsonTypeName("Cash")
    public record Cash(String number) implements Means {}

    public record Purchase(Means means) {}

    @Test
    void aClassThatCouldNotReadItsRecordDoesNotWriteIt() {
        avro(
                "{'name':'means','type':['null',{'type':'record','name':'Cash','fields':[{'name':'number','type':'string'}]}]}");

        assertThat(
                assertThrows(CompletionException.class, () -> send(Purchase.class, new Purchase(new Cash("1"))))
                        .getMessage(),
                containsString("means as a union of several records"));
    }

    @Test
    void aNullThatTheMapperLeavesOutIsNotTheDefault() {
        avro("{'name':'amount','type':['int','null'],'default':1}");
        assertThat(read(Sparse.class, send(Sparse.class, new Sparse(null))), is(new Sparse(null)));
    }

    @Test
    void aPrimitiveGetsTheDefaultOfAJsonSchemaButNoNull() {
        String schema = "{'type':'object','properties':{'amount':{'type':['integer','null'],'default':1}}}";
        jsonSchema(schema);
        sendJson("{}");
        sendJson("{'amount':null}");
        assertThat(read(Small.class, 0), is(new Small(1)));
        assertUnreadable(Small.class, 1);
    }

    @Test
    void aClassGetsEverySymbolThatItHas() {
        String status =
                "{'name':'status','type':{'type':'enum','name':'S','default':'UNKNOWN','symbols':['UNKNOWN'%s]}}";
        avro(status.formatted(""));
        avro(status.formatted(",'PAID','VOID'"));
        assertThat(read(Payment.class, send(Payment.class, new Payment(Status.PAID))), is(new Payment(Status.PAID)));
    }

    @Test
    void renamedAndWidenedFieldsKeepTheirValuesAtAnyDepth() {
        protobuf("message Tree { int32 amount = 1; repeated Tree parts = 2; }");
        protobuf("message Tree { int64 total = 1; repeated Tree items = 2; }");
        sendJson("{'total':1,'items':[{'total':5000000000}]}");
        assertThat(read(Tree.class, 0), is(new Tree(1, List.of(new Tree(5000000000L, List.of())))));
    }

    @Test
    void aFieldThatHasMovedToAnotherNumberIsFoundByItsName() {
        protobuf("message M { int64 amount = 1; }");
        protobuf("message M { reserved 1; double amount = 2; }");
        sendJson("{'amount':2.5}");
        assertThat(read(Exact.class, 0), is(new Exact(new BigDecimal("2.5"))));
    }

    @Test
    void aNumberThatWouldBeRoundedOrZeroedIsRejected() {
        protobuf("message M { float amount = 1; }");
        Exact price = new Exact(new BigDecimal("19.99"));
        assertThat(read(Exact.class, send(Exact.class, price)), is(price));
        for (Executable send : List.<Executable>of(
                () -> send(Exact.class, new Exact(new BigDecimal("1234567.89"))),
                () -> send(Boxed.class, new Boxed(null)))) {
            assertThat(
                    assertThrows(CompletionException.class, send).getMessage(),
                    containsString("'amount' cannot store"));
        }
    }

    @Test
    void anotherBranchWithTheSameFieldsIsNotTakenForTheClass() {
        String card = "{'type':'record','name':'Card','fields':[{'name':'last4','type':'string'}]}";
        avro("{'name':'method','type':" + card + "}");
        avro("{'name':'method','type':[" + card + "," + card.replace("Card", "Refund") + "]}");
        sendJson("{'method':{'Refund':{'last4':'9999'}}}");
        assertUnreadable(Paid.class, 0);
    }

    @Test
    void defaultsApplyInMapsAndNullsAreFoundInRecursions() {
        String schema =
                "{'properties':{'entries':{'additionalProperties':{'oneOf':[{'type':'null'},{'type':'object','properties':{'amount':{'default':1}}}]}}}}";
        jsonSchema(schema);
        sendJson("{'entries':{'a':{}},'amount':1,'parts':[{'amount':null}]}");
        assertThat(read(Index.class, 0), is(new Index(Map.of("a", new Small(1)))));
        assertUnreadable(Tree.class, 0);
    }
}
