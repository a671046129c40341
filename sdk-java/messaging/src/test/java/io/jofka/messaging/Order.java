package io.jofka.messaging;

public record Order(long id, String customer, String item) {}
