package io.jofka.node.links.kafka;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.Question;
import io.jofka.node.links.state.LinkedQueues;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.utils.Time;

/**
 * Carries what Kafka's protocol has no request for. The question and its answer are a tagged field of a DescribeConfigs without resources,
 * which Apache Kafka ignores. So a link needs no second address or login. Thread-safe; blocks.
 */
public final class SourceQuestions implements AutoCloseable {
    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 19_014;

    private final NetworkClient client;

    /** The last one that has answered. */
    private Node server;

    SourceQuestions(SourceSettings settings) {
        this.client = SourceSettings.create(() ->
                SourceSettings.networkClient(new AdminClientConfig(settings.values()), 2 * LinkedQueues.MAX_BYTES));
        this.server = settings.bootstrap();
    }

    /** Lets DescribeConfigs answer questions too, and returns other APIs as they are. */
    public static <T extends ApiMessage> ServedApi<T> answering(
            ServedApi<T> api, BiFunction<Question, RequestContext, Answer> answers) {
        if (api.key() != ApiKeys.DESCRIBE_CONFIGS) {
            return api;
        }
        ServedApi.Handler<T> handler = (request, call) -> find(request, Question.parser())
                .<HandlerReply>map(question ->
                        new HandlerReply.Now(with(new DescribeConfigsResponseData(), answers.apply(question, call))))
                .orElseGet(() -> api.handler().handle(request, call));
        return new ServedApi<>(api.key(), api.rights(), api.decoder(), handler, api.notes());
    }

    private static <T extends ApiMessage> T with(T message, MessageLite field) {
        message.unknownTaggedFields().add(new RawTaggedField(TAG, field.toByteArray()));
        return message;
    }

    private static <M> Optional<M> find(ApiMessage message, Parser<M> parser) {
        try {
            for (RawTaggedField field : message.unknownTaggedFields()) {
                if (field.tag() == TAG) {
                    return Optional.of(parser.parseFrom(field.data()));
                }
            }
            return Optional.empty();
        } catch (InvalidProtocolBufferException ofAnotherProgram) {
            return Optional.empty();
        }
    }

    /**
     * Empty if the source is Apache Kafka, or a Jofka that does not know questions.
     *
     * @param brokers are tried if the connection has broken
     */
    synchronized Optional<Answer> ask(Question question, Supplier<Collection<Node>> brokers) {
        try {
            return send(question);
        } catch (SourceException failure) {
            for (Node broker : brokers.get()) {
                try {
                    reset(broker);
                    server = broker;
                    return send(question);
                } catch (SourceException _) {
                    // the first failure is reported
                }
            }
            throw failure;
        }
    }

    private Optional<Answer> send(Question question) {
        String action = "Asking the source about its " + (question.hasQueues() ? "queues" : "links");
        var request = new DescribeConfigsRequest.Builder(with(new DescribeConfigsRequestData(), question));
        try {
            if (!client.active()
                    || !NetworkClientUtils.awaitReady(client, server, Time.SYSTEM, SourceSettings.TIMEOUT_MS)) {
                throw new IOException("The source does not answer");
            }
            var sent = client.newClientRequest(server.idString(), request, Time.SYSTEM.milliseconds(), true);
            return find(
                    NetworkClientUtils.sendAndReceive(client, sent, Time.SYSTEM)
                            .responseBody()
                            .data(),
                    Answer.parser());
        } catch (UnsupportedVersionException withoutTaggedFields) {
            return Optional.empty();
        } catch (IOException | KafkaException e) {
            throw SourceException.of(action, e);
        }
    }

    /** Forgets an earlier failure of the connection. */
    private void reset(Node broker) {
        if (client.active()) {
            client.close(broker.idString());
        }
    }

    /** Ends a question that is waiting. */
    @Override
    public void close() {
        client.initiateClose();
        synchronized (this) {
            client.close();
        }
    }
}
