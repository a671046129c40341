package io.jofka.api.model;

/** What the cluster stores of a password for one SCRAM mechanism. Salt and keys are in Base64. */
public record UserCredential(String mechanism, String salt, String storedKey, String serverKey, int iterations) {
    /** Without the keys, which do not belong in a log. */
    @Override
    public String toString() {
        return "UserCredential[mechanism=" + mechanism + "]";
    }
}
