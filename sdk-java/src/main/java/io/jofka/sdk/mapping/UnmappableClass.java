package io.jofka.sdk.mapping;

/** The mapper cannot work with the class, whatever the data is. */
public final class UnmappableClass extends IllegalStateException {
    private static final long serialVersionUID = 1;

    UnmappableClass(Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
