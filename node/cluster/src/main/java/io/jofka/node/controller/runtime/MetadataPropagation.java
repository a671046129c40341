package io.jofka.node.controller.runtime;

import io.jofka.node.common.Network;
import io.jofka.node.common.Scheduler;
import io.jofka.node.metadata.NodeImage;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Waits until the other nodes have applied a change. Access with a revoked password or ACL is then refused on
 * every node as soon as the change is answered. Thread-safe; never blocks.
 */
final class MetadataPropagation {
    /** A node that takes longer has failed or is cut off; it applies the change when it returns. */
    private static final int TIMEOUT_MS = 2_000;

    private final int self;
    private final LocalMetadataImages images;
    private final Network net;
    private final Scheduler scheduler;

    MetadataPropagation(int self, LocalMetadataImages images, Network net, Scheduler scheduler) {
        this.self = self;
        this.images = images;
        this.net = net;
        this.scheduler = scheduler;
        net.serve(Network.Call.METADATA_APPLIED, (_, request) -> handleRequest(request));
    }

    /** Completes when all live nodes have applied the index, or after two seconds; never fails. */
    CompletableFuture<Void> await(long index) {
        byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(index).array();
        return CompletableFuture.allOf(images.current().nodes().stream()
                .filter(node -> node.id() != self && !node.fenced())
                .map(NodeImage::id)
                .map(node -> net.call(node, Network.Call.METADATA_APPLIED, request, TIMEOUT_MS)
                        .exceptionally(_ -> new byte[0]))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<byte[]> handleRequest(byte[] request) {
        long index;
        try {
            index = ByteBuffer.wrap(request).getLong();
        } catch (BufferUnderflowException e) {
            throw new Network.Rejected("no metadata index");
        }
        CompletableFuture<Void> here = images.whenApplied(index);
        if (!here.isDone()) {
            scheduler.run(TIMEOUT_MS, () -> here.complete(null));
        }
        return here.thenApply(_ -> new byte[0]);
    }
}
