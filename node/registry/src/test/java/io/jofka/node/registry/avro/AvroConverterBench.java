package io.jofka.node.registry.avro;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.JsonView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.JsonDecoder;
import org.apache.avro.io.JsonEncoder;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Avro to and from JSON, beside the library's JSON encoding, which equals plain JSON for this schema. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class AvroConverterBench {
    private static final String JSON =
            "{\"id\":4711,\"customer\":\"Ann Lee\",\"total\":250.5,\"tags\":[\"gift\",\"express\"]}";

    private final ParsedSchema ours = AvroFixtures.schema(
            "{'type':'record','name':'Order','fields':[{'name':'id','type':'long'},{'name':'customer','type':'string'},"
                    + "{'name':'total','type':'double'},{'name':'tags','type':{'type':'array','items':'string'}}]}");
    private final Schema schema = new Schema.Parser().parse(ours.text());
    private final GenericDatumReader<Object> reader = new GenericDatumReader<>(schema);
    private final GenericDatumWriter<Object> writer = new GenericDatumWriter<>(schema);
    private final byte[] json = JSON.getBytes(StandardCharsets.UTF_8);
    private final byte[] data = ours.fromJson(json, 0, json.length, null, false);
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final JsonDecoder fromJson;
    private final JsonEncoder toJson;

    public AvroConverterBench() {
        try {
            fromJson = DecoderFactory.get().jsonDecoder(schema, JSON);
            toJson = EncoderFactory.get().jsonEncoder(schema, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Benchmark
    public byte[] encodeOurs() {
        return ours.fromJson(json, 0, json.length, null, false);
    }

    @Benchmark
    public byte[] encodeLibrary() throws IOException {
        bytes.reset();
        writer.write(
                reader.read(null, fromJson.configure(JSON)),
                EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    @Benchmark
    public JsonOut decodeOurs() {
        JsonOut out = new JsonOut(128);
        ours.toJson(data, 0, data.length, JsonView.PLAIN, out);
        return out;
    }

    @Benchmark
    public byte[] decodeLibrary() throws IOException {
        bytes.reset();
        writer.write(reader.read(null, DecoderFactory.get().binaryDecoder(data, null)), toJson);
        toJson.flush();
        return bytes.toByteArray();
    }
}
