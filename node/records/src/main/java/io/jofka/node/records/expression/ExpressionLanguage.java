package io.jofka.node.records.expression;

import com.google.common.base.Ascii;
import com.google.common.primitives.UnsignedLong;
import com.google.re2j.Pattern;
import dev.cel.checker.CelStandardDeclarations;
import dev.cel.checker.CelStandardDeclarations.StandardFunction;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.RuntimeEquality;
import dev.cel.runtime.RuntimeHelpers;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleBinaryOperator;

/** The variables and functions: standard CEL, arithmetic on mixed numbers, and three functions on strings. */
final class ExpressionLanguage {
    private static final CelOptions OPTIONS = CelOptions.current()
            .enablePrattParser(true) // the other parser has a cache without a limit
            .maxParseRecursionDepth(100)
            .enableHeterogeneousNumericComparisons(true)
            .build();

    static final RuntimeEquality EQUALITY = RuntimeEquality.create(RuntimeHelpers.create(), OPTIONS);
    private static final Map<String, CelFunctionBinding> OVERLOADS = new HashMap<>();
    static final CelCompiler COMPILER = compiler();

    /** The result of {@code type(x)}. */
    record TypeName(String name) {}

    private ExpressionLanguage() {}

    private static CelCompiler compiler() {
        CelStandardFunctions.newBuilder()
                .build()
                .newFunctionBindings(EQUALITY, OPTIONS)
                .forEach(ExpressionLanguage::bind);
        bind(CelFunctionBinding.from("type", Object.class, value -> new TypeName(typeOf(value))));
        CelCompilerBuilder cel = CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .setStandardDeclarations(CelStandardDeclarations.newBuilder()
                        .excludeFunctions(StandardFunction.EQUALS, StandardFunction.NOT_EQUALS)
                        .build())
                .setResultType(SimpleType.BOOL)
                .addVar("key", SimpleType.DYN)
                .addVar("value", SimpleType.DYN)
                .addVar("headers", MapType.create(SimpleType.STRING, SimpleType.DYN))
                .addVar("partition", SimpleType.INT)
                .addVar("offset", SimpleType.INT)
                .addVar("timestamp", SimpleType.TIMESTAMP);
        // The standard declarations reject 1 == 1.0. ExpressionSource rejects the types that can never be equal.
        declare(cel, "_==_", "equals", SimpleType.BOOL, SimpleType.DYN, SimpleType.DYN);
        declare(cel, "_!=_", "not_equals", SimpleType.BOOL, SimpleType.DYN, SimpleType.DYN);
        for (String operator : List.of("_<_", "_<=_", "_>_", "_>=_")) {
            declare(
                    cel,
                    operator,
                    "time" + operator + "string",
                    SimpleType.BOOL,
                    SimpleType.TIMESTAMP,
                    SimpleType.STRING);
        }
        declareMixedArithmetic(cel, "_+_", (a, b) -> a + b);
        declareMixedArithmetic(cel, "_-_", (a, b) -> a - b);
        declareMixedArithmetic(cel, "_*_", (a, b) -> a * b);
        declareMixedArithmetic(cel, "_/_", (a, b) -> a / b);
        declareStringFunction(cel, "lowerAscii", Ascii::toLowerCase);
        declareStringFunction(cel, "upperAscii", Ascii::toUpperCase);
        declareStringFunction(cel, "trim", String::strip);
        return cel.build();
    }

    @SuppressWarnings("Immutable") // the operators have no state
    private static void declareMixedArithmetic(CelCompilerBuilder cel, String operator, DoubleBinaryOperator function) {
        for (boolean intFirst : List.of(true, false)) {
            String id = intFirst ? "int" + operator + "double" : "double" + operator + "int";
            declare(
                    cel,
                    operator,
                    id,
                    SimpleType.DOUBLE,
                    intFirst ? SimpleType.INT : SimpleType.DOUBLE,
                    intFirst ? SimpleType.DOUBLE : SimpleType.INT);
            List<Class<?>> types = List.of(Long.class, Double.class);
            bind(CelFunctionBinding.from(
                    id,
                    intFirst ? types : types.reversed(),
                    numbers -> function.applyAsDouble(
                            ((Number) numbers[0]).doubleValue(), ((Number) numbers[1]).doubleValue())));
        }
    }

    private static void declareStringFunction(
            CelCompilerBuilder cel, String name, CelFunctionOverload.Unary<String> function) {
        cel.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(
                name, CelOverloadDecl.newMemberOverload(name, SimpleType.STRING, SimpleType.STRING)));
        bind(CelFunctionBinding.from(name, String.class, function));
    }

    private static void declare(CelCompilerBuilder cel, String name, String id, CelType result, CelType... parameters) {
        cel.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(
                name, CelOverloadDecl.newGlobalOverload(id, result, parameters)));
    }

    private static void bind(CelFunctionBinding binding) {
        OVERLOADS.put(binding.getOverloadId(), binding);
    }

    static CelFunctionBinding overload(String id) {
        return Objects.requireNonNull(OVERLOADS.get(id), id);
    }

    static String typeOf(Object value) {
        return switch (value) {
            case String _, Pattern _ -> "string";
            case Long _ -> "int";
            case UnionValue union -> typeOf(union.value());
            case Double _, BigDecimal _ -> "double";
            case Boolean _ -> "bool";
            case NullValue _ -> "null_type";
            case Map<?, ?> _ -> "map";
            case List<?> _ -> "list";
            case CelByteString _ -> "bytes";
            case UnsignedLong _ -> "uint";
            case Instant _ -> SimpleType.TIMESTAMP.name();
            case Duration _ -> SimpleType.DURATION.name();
            default -> "type";
        };
    }

    /** Gives types and operators in a message the names that people write. */
    static String plainNames(String message) {
        return message.replace(SimpleType.TIMESTAMP.name(), "timestamp")
                .replace(SimpleType.DURATION.name(), "duration")
                .replace("null_type", "null")
                .replace(" (in container '')", "");
    }
}
