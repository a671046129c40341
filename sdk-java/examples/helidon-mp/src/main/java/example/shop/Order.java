package example.shop;

/** An order, as JSON in requests and in records. The orders of a customer are billed in order. */
public record Order(long id, String customer, String item) {}
