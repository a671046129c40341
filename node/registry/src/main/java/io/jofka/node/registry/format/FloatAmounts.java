package io.jofka.node.registry.format;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The integers and amounts of money in some JSON that a {@code float} would change, without their signs. */
public record FloatAmounts(Set<BigDecimal> rounded) {
    private static final Pattern AMOUNT = Pattern.compile("(?<![\\w.])\\d{6,30}+(\\.\\d{1,2})?(?![\\w.])");
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])\\d{1,30}+(\\.\\d{1,30}+)?(E\\d\\d?)?");
    private static final int MAX_AMOUNTS = 10_000;

    public static FloatAmounts in(ByteBuffer json) {
        return new FloatAmounts(numbers(AMOUNT, json)
                .filter(amount -> new BigDecimal(Float.toString(amount.floatValue())).compareTo(amount) != 0)
                .limit(MAX_AMOUNTS)
                .collect(Collectors.toSet()));
    }

    /** How often other JSON has them unchanged. */
    public long countIn(ByteBuffer json) {
        return numbers(NUMBER, json).filter(rounded::contains).count();
    }

    private static Stream<BigDecimal> numbers(Pattern form, ByteBuffer json) {
        return form.matcher(StandardCharsets.ISO_8859_1.decode(json.duplicate()))
                .results()
                .map(found -> new BigDecimal(found.group()).stripTrailingZeros());
    }
}
