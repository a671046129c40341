package io.jofka.node.controller.runtime;

/** What a node derives from applied metadata: the image that its threads read, snapshots on disk, and events. */
record MetadataOutputs(LocalMetadataImages images, ImageSnapshots snapshots, MetadataEvents events) {}
