package io.jofka.node.queues.coordinator;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Source;
import java.util.List;

/** A queue as one revision of the metadata defines it. */
public record QueueRef(String name, Definition definition) {
    public List<String> topics() {
        return definition.getSourcesList().stream().map(Source::getTopic).toList();
    }

    /** The beginning of a request to its coordinator. */
    public Request.Builder request() {
        return Request.newBuilder().setName(name).setQueue(definition.getId()).setRevision(definition.getRevision());
    }
}
