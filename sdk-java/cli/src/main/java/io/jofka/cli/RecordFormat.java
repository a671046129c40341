package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints a record by a template. */
interface RecordFormat {
    byte[] bytes(ConsumerRecord<byte[], byte[]> record);

    /** Accepts {@code value}, or a template with {@code %} as in kcat. */
    static RecordFormat of(String format) {
        return switch (format) {
            case "value" -> template("%s\\n");
            default -> {
                if (format.indexOf('%') < 0) {
                    throw new IllegalArgumentException("'" + format
                            + "' is not a format. Use value, json, csv, or a template, for example '%k=%s\\n'");
                }
                yield template(format);
            }
        };
    }

    private static RecordFormat template(String template) {
        List<Function<ConsumerRecord<byte[], byte[]>, byte @Nullable []>> parts = new ArrayList<>();
        for (int i = 0; i < template.length(); i++) {
            char c = template.charAt(i);
            if ((c == '%' || c == '\\') && i + 1 == template.length()) {
                throw new IllegalArgumentException("the format ends with an incomplete '" + c + "'");
            }
            switch (c) {
                case '%' -> parts.add(member(template.charAt(++i)));
                case '\\' -> parts.add(fixed(escaped(template.charAt(++i))));
                default -> {
                    int codePoint = template.codePointAt(i);
                    parts.add(fixed(Character.toString(codePoint)));
                    i += Character.charCount(codePoint) - 1;
                }
            }
        }
        return record -> {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            parts.forEach(part -> {
                byte[] bytes = part.apply(record);
                if (bytes != null) {
                    line.writeBytes(bytes);
                }
            });
            return line.toByteArray();
        };
    }

    private static Function<ConsumerRecord<byte[], byte[]>, byte @Nullable []> member(char letter) {
        return switch (letter) {
            case 't' -> record -> utf8(record.topic());
            case 'p' -> record -> utf8(record.partition());
            case 'o' -> record -> utf8(record.offset());
            case 'T' -> record -> utf8(record.timestampMs());
            case 'd' -> record -> utf8(Instant.ofEpochMilli(record.timestampMs()));
            case 'k' -> ConsumerRecord::key;
            case 's' -> ConsumerRecord::value;
            case 'K' -> record -> utf8(size(record.key()));
            case 'S' -> record -> utf8(size(record.value()));
            case 'h' ->
                record -> utf8(String.join(
                        ",", record.headers().stream().map(Header::toString).toList()));
            case '%' -> fixed("%");
            default ->
                throw new IllegalArgumentException(
                        "unknown placeholder '%" + letter + "'; use %t %p %o %T %d %k %s %K %S %h or %%");
        };
    }

    /** Returns -1 for null, to distinguish it from empty. */
    private static int size(byte @Nullable [] bytes) {
        return bytes == null ? -1 : bytes.length;
    }

    private static String escaped(char letter) {
        return switch (letter) {
            case 'n' -> "\n";
            case 't' -> "\t";
            case 'r' -> "\r";
            case '0' -> "\0";
            default -> Character.toString(letter);
        };
    }

    private static Function<ConsumerRecord<byte[], byte[]>, byte @Nullable []> fixed(String text) {
        byte[] bytes = utf8(text);
        return record -> bytes;
    }

    private static byte[] utf8(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
