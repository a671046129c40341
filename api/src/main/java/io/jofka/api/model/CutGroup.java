package io.jofka.api.model;

import java.util.Map;

/** The settings of a group. */
public record CutGroup(String name, Map<String, String> configs) {}
