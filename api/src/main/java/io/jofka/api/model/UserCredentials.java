package io.jofka.api.model;

import java.util.List;

/** The password hashes of a user. */
public record UserCredentials(List<UserCredential> items) {}
