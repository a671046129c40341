package io.jofka.api.batch;

import io.jofka.api.fault.Fault;

/**
 * This JVM cannot use a codec: its library is not on the class path, or its native code cannot be loaded. The batch may
 * be intact, so a reader must not skip it. The message names the remedy.
 */
public final class MissingCodec extends BadBatch {
    private static final long serialVersionUID = 1L;

    MissingCodec(String detail) {
        super(Fault.UNSUPPORTED_COMPRESSION, detail);
    }
}
