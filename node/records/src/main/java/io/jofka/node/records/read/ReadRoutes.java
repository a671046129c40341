package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.ResponseSender;

/** Handles requests that read. Each method answers the request or throws a problem. Thread-safe. */
public final class ReadRoutes {
    private final MetadataImages images;
    private final TopicRead topics;
    private final MultiTopicFetch many;
    private final PartitionRead partitions;
    private final StoredBatches stored;
    private final OffsetLookup lookup;
    private final RecordDeletion truncation;

    public ReadRoutes(
            DataContext context,
            MetadataImages images,
            EffectiveConfigs configs,
            FetchService log,
            OffsetService offsets,
            Searches searches) {
        this.images = images;

        ResponseSender responses = context.responses();
        PageReader pages = new PageReader(context, log);
        MultiPartitionReader reader = new MultiPartitionReader(pages);
        TopicPage page = new TopicPage(context, reader);
        this.topics = new TopicRead(
                context,
                images,
                offsets,
                page,
                new RecordStream(context),
                new LiveTail(context),
                new OpenTransactions(context.clock(), log, offsets),
                searches);
        this.many = new MultiTopicFetch(
                context, images, offsets, page, new BinaryFetchResponse(images, log, responses, context.metrics()));
        this.partitions = new PartitionRead(context, log, pages, offsets, searches);
        this.stored = new StoredBatches(context, log, offsets);
        this.lookup = new OffsetLookup(offsets, responses, context.clock());
        this.truncation = new RecordDeletion(context, offsets, images, configs);
    }

    public void topic(ServerRequest request, ServerResponse response, String topic) {
        topics.serve(request, response, find(topic));
    }

    /** Reads from many topics in one page. */
    public void fetch(ServerRequest request, ServerResponse response) {
        many.serve(request, response);
    }

    public void partition(ServerRequest request, ServerResponse response, String topic, int partition) {
        partitions.serve(request, response, find(topic), find(topic, partition));
    }

    public void batches(ServerRequest request, ServerResponse response, String topic, int partition) {
        stored.serve(request, response, find(topic, partition));
    }

    public void offsets(ServerRequest request, ServerResponse response, String topic) {
        lookup.serve(request, response, find(topic));
    }

    public void truncate(ServerRequest request, ServerResponse response, String topic, int partition) {
        truncation.serve(request, response, find(topic), find(topic, partition));
    }

    public void empty(ServerRequest request, ServerResponse response, String topic) {
        truncation.empty(request, response, find(topic));
    }

    private TopicImage find(String topic) {
        return TopicLookup.find(images, topic);
    }

    private TopicPartition find(String topic, int partition) {
        TopicImage image = find(topic);
        if (image.partition(partition).isEmpty()) {
            throw new ProblemException(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic '" + topic + "' has no partition " + partition + "; it has "
                            + image.partitions().size() + ".");
        }
        return new TopicPartition(image.id(), partition);
    }
}
