package io.jofka.node.registry.machine;

/** A refusal with its error code. Clients match some of the messages, so these begin as in other registries. */
public final class RegistryError extends RuntimeException {
    private final int code;

    public RegistryError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1_000 ? code : code / 100;
    }

    public static RegistryError noSubject(String subject) {
        return new RegistryError(40401, "Subject '" + subject + "' not found.");
    }

    public static RegistryError noVersion(int version) {
        return new RegistryError(40402, "Version " + version + " not found.");
    }

    public static RegistryError noSchema() {
        return new RegistryError(40403, "Schema not found");
    }

    public static RegistryError noSchema(Object id) {
        return new RegistryError(40403, "Schema " + id + " not found");
    }

    public static RegistryError invalidSchema(String reason) {
        return new RegistryError(42201, "Invalid schema: " + reason);
    }

    public static RegistryError notPermitted(String reason) {
        return new RegistryError(42205, reason);
    }

    public static RegistryError overLimit(String reason) {
        return new RegistryError(42209, reason);
    }

    public static RegistryError unavailable(String reason) {
        return new RegistryError(503, reason);
    }
}
