package io.jofka.node.rest.data;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.ProblemException;
import java.util.Map;
import java.util.Objects;

/**
 * The parameters in the path of a request to the data path.
 *
 * @param values decoded, by their names in the template
 * @param partition -1 if the address has none
 */
public record DataAddress(Map<String, String> values, int partition) {
    private static final int MAX_SHOWN = 32;

    static DataAddress of(Map<String, String> values) {
        String partition = values.get("partition");
        return new DataAddress(values, partition == null ? -1 : partition(partition));
    }

    /** @param parameter as in the template, without its braces */
    public String get(String parameter) {
        return Objects.requireNonNull(values.get(parameter), parameter);
    }

    public String topic() {
        return get("topic");
    }

    private static int partition(String segment) {
        long number = NumberParser.parseLong(segment).orElse(-1);
        if (number < 0 || number > Integer.MAX_VALUE) {
            String shown = segment.length() <= MAX_SHOWN ? segment : segment.substring(0, MAX_SHOWN) + "...";
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "'" + shown + "' is not a partition; partitions are numbered from 0.");
        }
        return (int) number;
    }
}
