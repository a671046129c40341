package io.jofka.node.controller.runtime;

import java.util.UUID;

/** This node between one start and the next. The controller ignores heartbeats and proposals of earlier incarnations. */
record Incarnation(int nodeId, UUID id) {}
