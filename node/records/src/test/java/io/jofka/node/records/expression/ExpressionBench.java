package io.jofka.node.records.expression;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.jofka.api.batch.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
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

/** A condition on a stored JSON value, beside Jackson with the CEL library's interpreter. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class ExpressionBench {
    private static final String JSON =
            "{\"id\":4711,\"customer\":\"Ann Lee\",\"total\":250.5,\"tags\":[\"gift\",\"express\"]}";
    private static final String TEXT = "value.total > 100.0 && value.customer == 'Ann Lee'";

    private final byte[] json = JSON.getBytes(StandardCharsets.UTF_8);
    private final LogRecord record = new LogRecord(0, 0, null, ByteBuffer.wrap(json), List.of());
    private final WhereExpression expression = WhereExpression.compile(TEXT);
    private final ObjectMapper jackson = new ObjectMapper();
    private final CelRuntime.Program program;

    public ExpressionBench() {
        Cel cel = CelFactory.plannerCelBuilder().addVar("value", SimpleType.DYN).build();
        try {
            program = cel.createProgram(cel.compile(TEXT).getAst());
        } catch (CelEvaluationException | CelValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Benchmark
    public boolean ours() {
        return expression.matches(0, record, null, null);
    }

    @Benchmark
    public Object library() throws CelEvaluationException, IOException {
        return program.eval(Map.of("value", jackson.readValue(json, Map.class)));
    }
}
