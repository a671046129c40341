package io.jofka.tests.powerloss;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reads the journal that {@code tests/native/powercut.c} writes. That file describes the format. */
final class Journal {
    private static final int HEAD = 25;
    private static final int LARGEST = 256 << 20;

    private Journal() {}

    /**
     * An entry of the journal.
     *
     * @param number position in the journal
     * @param type letter of the entry type
     * @param file inode number
     * @param at offset or size
     * @param covered for a flush: it covers all entries below this number. For mapped bytes: their length
     */
    record Entry(long number, char type, long file, long at, long covered, byte[] payload) {
        /** The journal leaves out the zeros at their end. */
        byte[] mappedBytes() {
            return Arrays.copyOf(payload, Math.toIntExact(covered));
        }

        String text() {
            return new String(payload, StandardCharsets.UTF_8);
        }
    }

    /**
     * Passes every complete entry to the consumer, in order. Skips an incomplete last entry, which is left if the
     * process was killed while writing it.
     */
    static long read(Path journal, Consumer<Entry> consumer) {
        long number = 0;
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(journal), 1 << 16))) {
            while (true) {
                byte[] prefix = in.readNBytes(4);
                if (prefix.length < 4) {
                    return number;
                }
                int length =
                        ByteBuffer.wrap(prefix).order(ByteOrder.LITTLE_ENDIAN).getInt();
                if (length < HEAD || length > LARGEST) {
                    throw new IOException("entry " + number + " of " + journal + " has length " + length);
                }
                byte[] rest = in.readNBytes(length);
                if (rest.length < length) {
                    return number;
                }
                ByteBuffer buffer = ByteBuffer.wrap(rest).order(ByteOrder.LITTLE_ENDIAN);
                char type = (char) buffer.get();
                long file = buffer.getLong();
                long at = buffer.getLong();
                long covered = buffer.getLong();
                byte[] payload = new byte[buffer.remaining()];
                buffer.get(payload);
                consumer.accept(new Entry(number++, type, file, at, covered, payload));
            }
        } catch (EOFException e) {
            return number;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
