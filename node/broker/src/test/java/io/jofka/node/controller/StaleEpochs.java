package io.jofka.node.controller;

import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.codec.Submission;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A bug on purpose: a controller that does not look at the epochs of proposed in-sync sets. */
public final class StaleEpochs {
    private StaleEpochs() {}

    /** The proposal as its leader would make it now, if that still leads. */
    public static byte[] renewed(byte[] request, MetadataImage image) {
        Submission asked = Submission.parse(request);
        if (!(asked.command() instanceof AlterIsr proposal)) {
            return request;
        }
        IsrChange change = proposal.changes().getFirst();
        Optional<PartitionImage> known = image.topic(change.topicId())
                .map(topic -> topic.partitions().get(change.partition()))
                .filter(partition -> partition.leader() == proposal.node());
        if (known.isEmpty()) {
            return request;
        }
        PartitionImage is = known.get();
        UUID life = image.node(proposal.node()).orElseThrow().incarnation();
        IsrChange renewed = new IsrChange(
                change.topicId(),
                change.partition(),
                is.leaderEpoch(),
                is.partitionEpoch(),
                change.isr(),
                change.joining());
        AlterIsr taken = new AlterIsr(proposal.node(), life, List.of(renewed));
        return new Submission(taken, asked.validateOnly(), asked.timeoutMs()).bytes();
    }
}
