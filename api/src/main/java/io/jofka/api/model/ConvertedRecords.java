package io.jofka.api.model;

import java.util.List;

/** The results for the first records of a request, in their order. */
public record ConvertedRecords(List<ConvertedRecord> results) {}
