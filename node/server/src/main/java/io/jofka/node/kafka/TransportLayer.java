package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * Carries the bytes of a connection: plain, or encrypted. One thread may read while another writes; {@link #open} and
 * {@link #end} need exclusive access. Closing the socket ends every call.
 */
interface TransportLayer {
    /** Call once, before anything is read or written, and while the socket still blocks. */
    void open() throws IOException, InterruptedException;

    /** Whether the connection is encrypted; only after {@link #open}. */
    boolean isEncrypted();

    /** The verified certificate of the client, if it has presented one; only after {@link #open}. */
    default Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    /** See {@link ClientSocket#read}. */
    int read(ByteBuffer target) throws IOException;

    /** Whether the last read may have left bytes that have already been taken from the socket. */
    default boolean hasBufferedInput() {
        return false;
    }

    /** Takes at least one byte; see {@link ClientSocket#write}. */
    void write(ByteBuffer source, boolean mayWait) throws IOException, InterruptedException;

    /**
     * Sends part of a slice straight from its file. Returns the number of bytes sent; 0 if the caller must copy the next
     * ones and use {@link #write}.
     */
    long send(LogSlice slice, int from, int count) throws IOException;

    /** Sends close_notify if the connection uses TLS. Call after the last response. */
    void end() throws IOException, InterruptedException;
}
