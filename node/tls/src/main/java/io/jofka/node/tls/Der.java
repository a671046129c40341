package io.jofka.node.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Writes the few ASN.1 types of certificates and keys in DER (X.690). */
final class Der {
    static final int SEQUENCE = 0x30;
    static final int SET = 0x31;
    static final int OCTET_STRING = 0x04;
    private static final int BOOLEAN = 0x01;
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OID = 0x06;
    private static final int UTF8_STRING = 0x0c;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int UTC_TIME = 0x17;
    private static final int FIRST_GENERALIZED_YEAR = 2050;
    private static final int CONTEXT = 0x80;
    private static final int CONSTRUCTED = 0x20;

    private Der() {}

    /** A value of any type, whose content is these parts. */
    static byte[] of(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        if (length < 0x80) {
            all.write(length);
        } else if (length < 0x100) {
            all.write(0x81);
            all.write(length);
        } else if (length < 0x10000) {
            all.write(0x82);
            all.write(length >> 8);
            all.write(length);
        } else {
            throw new IllegalArgumentException("too long: " + length);
        }
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return of(SEQUENCE, parts);
    }

    /** A primitive value with a context tag. */
    static byte[] implicitTag(int number, byte[] content) {
        return of(CONTEXT | number, content);
    }

    /** Another value inside a context tag. */
    static byte[] explicitTag(int number, byte[] value) {
        return of(CONTEXT | CONSTRUCTED | number, value);
    }

    static byte[] booleanTrue() {
        return of(BOOLEAN, new byte[] {(byte) 0xff});
    }

    static byte[] integer(BigInteger value) {
        return of(INTEGER, value.toByteArray());
    }

    static byte[] text(String value) {
        return of(UTF8_STRING, value.getBytes(StandardCharsets.UTF_8));
    }

    /** @param unused number of bits of the last byte that do not count */
    static byte[] bits(int unused, byte[] value) {
        return of(BIT_STRING, new byte[] {(byte) unused}, value);
    }

    static byte[] oid(String dotted) {
        String[] parts = dotted.split("\\.", -1);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.write(Integer.parseInt(parts[0]) * 40 + Integer.parseInt(parts[1]));
        for (int i = 2; i < parts.length; i++) {
            int value = Integer.parseInt(parts[i]);
            for (int shift = 28; shift > 0; shift -= 7) {
                if (value >> shift != 0) {
                    content.write(0x80 | ((value >> shift) & 0x7f));
                }
            }
            content.write(value & 0x7f);
        }
        return of(OID, content.toByteArray());
    }

    /** As RFC 5280 wants it: two digits of the year before 2050, four from then on. */
    static byte[] time(Instant time) {
        var utc = time.atZone(ZoneOffset.UTC);
        boolean late = utc.getYear() >= FIRST_GENERALIZED_YEAR;
        String text = DateTimeFormatter.ofPattern(late ? "yyyyMMddHHmmss'Z'" : "yyMMddHHmmss'Z'")
                .format(utc);
        return of(late ? GENERALIZED_TIME : UTC_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Bytes of the tag and the length of the value at this position. */
    static int headerLength(byte[] values, int at) {
        int first = values[at + 1] & 0xff;
        return first < 0x80 ? 2 : 2 + (first & 0x7f);
    }

    static int contentLength(byte[] values, int at) {
        int first = values[at + 1] & 0xff;
        int length = first < 0x80 ? first : 0;
        for (int i = 2; i < headerLength(values, at); i++) {
            length = (length << 8) | (values[at + i] & 0xff);
        }
        return length;
    }
}
