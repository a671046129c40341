package io.jofka.api.model;

import java.util.List;

/** The links of a cluster, by name. */
public record LinkList(List<LinkInfo> items) {}
