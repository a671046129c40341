package io.jofka.node.rest.data;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.ProblemException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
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

    /** @param segments of a raw path that matches the template */
    static DataAddress of(List<String> template, String[] segments) {
        Map<String, String> values = new HashMap<>();
        int partition = -1;
        for (int i = 0; i < segments.length; i++) {
            String part = template.get(i);
            if (part.equals("{partition}")) {
                partition = partition(segments[i]);
            } else if (isParameter(part)) {
                values.put(part, decoded(segments[i]));
            }
        }
        return new DataAddress(values, partition);
    }

    static boolean isParameter(String part) {
        return part.charAt(0) == '{';
    }

    /** @param parameter as in the template, with its braces */
    public String get(String parameter) {
        return Objects.requireNonNull(values.get(parameter), parameter);
    }

    public String topic() {
        return get("{topic}");
    }

    private static String decoded(String segment) {
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException badEncoding) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The path is not percent-encoded UTF-8.");
        }
    }

    private static int partition(String segment) {
        long number = NumberParser.whole(segment).orElse(-1);
        if (number < 0 || number > Integer.MAX_VALUE) {
            String shown = segment.length() <= MAX_SHOWN ? segment : segment.substring(0, MAX_SHOWN) + "...";
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "'" + shown + "' is not a partition; partitions are numbered from 0.");
        }
        return (int) number;
    }
}
