package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.JsonView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Protobuf to and from JSON, beside the library's DynamicMessage with JsonFormat. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class ProtobufConverterBench {
    private static final String JSON =
            "{\"id\":4711,\"customer\":\"Ann Lee\",\"total\":250.5,\"tags\":[\"gift\",\"express\"]}";

    private final ParsedSchema ours = Protos.proto3(
            "message Order { int64 id = 1; string customer = 2; double total = 3; repeated string tags = 4; }");
    private final Descriptor type =
            Protos.link(Protos.descriptor(ours)).getMessageTypes().getFirst();
    private final JsonFormat.Parser parser = JsonFormat.parser();
    private final JsonFormat.Printer printer = JsonFormat.printer().omittingInsignificantWhitespace();
    private final byte[] json = JSON.getBytes(StandardCharsets.UTF_8);
    private final byte[] data = ours.fromJson(json, 0, json.length, null, false);

    @Benchmark
    public byte[] encodeOurs() {
        return ours.fromJson(json, 0, json.length, null, false);
    }

    @Benchmark
    public byte[] encodeLibrary() throws IOException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        parser.merge(JSON, message);
        return message.build().toByteArray();
    }

    @Benchmark
    public JsonOut decodeOurs() {
        JsonOut out = new JsonOut(128);
        ours.toJson(data, 0, data.length, JsonView.PLAIN, out);
        return out;
    }

    @Benchmark
    public String decodeLibrary() throws IOException {
        return printer.print(DynamicMessage.newBuilder(type).mergeFrom(data, 1, data.length - 1));
    }
}
