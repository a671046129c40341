package io.jofka.node.admin.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;

import io.jofka.node.admin.TestAdmin;
import io.jofka.node.controller.TopicAdmin.Resource;
import io.jofka.node.kafka.FakeCluster;
import io.jofka.node.kafka.TestNode;
import io.jofka.node.kafka.Wire;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Configurations of what is no topic: {@code kafka-configs.sh} with every kind of entity. */
final class ConfigsTest {
    private static final String SELF = Integer.toString(FakeCluster.NODE);
    private static final String LOGGER = "io.jofka.node.admin.kafka.ConfigsTest.told";

    private TestNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode().with(it -> TestAdmin.serve(it.platform, it.extensions));
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    private DescribeConfigsResult describe(ConfigResource.Type type, String name) throws IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name)
                        .setConfigurationKeys(null)));
        return wire.call(DescribeConfigsResponseData.class, ApiKeys.DESCRIBE_CONFIGS, 4, request)
                .results()
                .getFirst();
    }

    private Map<String, String> values(ConfigResource.Type type, String name) throws IOException {
        Map<String, String> values = new TreeMap<>();
        for (DescribeConfigsResourceResult config : describe(type, name).configs()) {
            assertThat(config.name() + " is told once", values.put(config.name(), config.value()) == null, is(true));
        }
        return values;
    }

    private Errors alter(ConfigResource.Type type, String name, OpType operation, String key, String value)
            throws IOException {
        AlterConfigsResource resource =
                new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs()
                .add(new AlterableConfig()
                        .setName(key)
                        .setConfigOperation(operation.id())
                        .setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return Errors.forCode(
                wire.call(IncrementalAlterConfigsResponseData.class, ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, request)
                        .responses()
                        .getFirst()
                        .errorCode());
    }

    @Test
    void groupsAndClientMetricsAreDescribedWithWhatWasSet() throws IOException {
        node.cluster.configure("group:g", Map.of("consumer.session.timeout.ms", "50000"));
        node.cluster.configure("client-metrics:m", Map.of("match", "client_id=a.*"));
        assertThat(values(ConfigResource.Type.GROUP, "g"), hasEntry("consumer.session.timeout.ms", "50000"));
        assertThat(values(ConfigResource.Type.GROUP, "other"), hasEntry("consumer.session.timeout.ms", "45000"));
        assertThat(
                values(ConfigResource.Type.CLIENT_METRICS, "m"),
                is(Map.of("interval.ms", "300000", "match", "client_id=a.*", "metrics", "")));
        assertThat(describe(ConfigResource.Type.GROUP, "").errorCode(), is(Errors.INVALID_REQUEST.code()));
    }

    @Test
    void changesOfGroupsAndClientMetricsAreAskedOfTheController() throws IOException {
        assertThat(
                alter(ConfigResource.Type.GROUP, "g", OpType.SET, "consumer.session.timeout.ms", "50000"),
                is(Errors.NONE));
        assertThat(alter(ConfigResource.Type.CLIENT_METRICS, "m", OpType.SET, "interval.ms", "1000"), is(Errors.NONE));
        assertThat(
                node.admin.altered.stream()
                        .map(change -> change.resource() + " " + change.name())
                        .toList(),
                contains(Resource.GROUP + " g", Resource.CLIENT_METRICS + " m"));
    }

    @Test
    void aBrokerIsNamedByItsIdOnly() throws IOException {
        assertThat(
                alter(ConfigResource.Type.BROKER, "group:g", OpType.SET, "consumer.session.timeout.ms", "50000"),
                is(Errors.INVALID_REQUEST));
        assertThat(node.admin.altered.size(), is(0));
    }

    @Test
    void levelsOfLoggersAreShownAndChangedWhileTheNodeRuns() throws IOException {
        System.Logger logger = System.getLogger(LOGGER);
        assertThat(logger.isLoggable(System.Logger.Level.DEBUG), is(false));
        assertThat(alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.SET, LOGGER, "DEBUG"), is(Errors.NONE));
        assertThat(logger.isLoggable(System.Logger.Level.DEBUG), is(true));
        assertThat(values(ConfigResource.Type.BROKER_LOGGER, SELF), hasEntry(LOGGER, "DEBUG"));
        assertThat(alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.DELETE, LOGGER, ""), is(Errors.NONE));
        assertThat(logger.isLoggable(System.Logger.Level.DEBUG), is(false));
        String above = LOGGER.substring(0, LOGGER.lastIndexOf('.'));
        assertThat(values(ConfigResource.Type.BROKER_LOGGER, SELF), hasEntry(above, "INFO"));
        assertThat(alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.SET, above, "TRACE"), is(Errors.NONE));
        assertThat(logger.isLoggable(System.Logger.Level.TRACE), is(true));
        assertThat(alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.DELETE, above, ""), is(Errors.NONE));
    }

    @Test
    void whatIsNoLevelOrNoLoggerOfThisNodeChangesNothing() throws IOException {
        System.Logger logger = System.getLogger(LOGGER);
        assertThat(
                alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.SET, LOGGER, "LOUD"), is(Errors.INVALID_CONFIG));
        assertThat(
                alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.APPEND, LOGGER, "DEBUG"),
                is(Errors.INVALID_REQUEST));
        assertThat(
                alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.SET, "no.such.logger", "INFO"),
                is(Errors.INVALID_CONFIG));
        assertThat(
                alter(ConfigResource.Type.BROKER_LOGGER, SELF, OpType.DELETE, "root", ""), is(Errors.INVALID_REQUEST));
        assertThat(
                alter(ConfigResource.Type.BROKER_LOGGER, "99", OpType.SET, LOGGER, "DEBUG"),
                is(Errors.INVALID_REQUEST));
        assertThat(describe(ConfigResource.Type.BROKER_LOGGER, "99").errorCode(), is(Errors.INVALID_REQUEST.code()));
        assertThat(logger.isLoggable(System.Logger.Level.DEBUG), is(false));
    }

    @Test
    void theOlderWayToAlterLeavesLoggersAlone() throws IOException {
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources()
                .add(new AlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER_LOGGER.id())
                        .setResourceName(SELF));
        assertThat(
                wire.call(AlterConfigsResponseData.class, ApiKeys.ALTER_CONFIGS, 2, request)
                        .responses()
                        .getFirst()
                        .errorCode(),
                is(Errors.INVALID_REQUEST.code()));
    }

    @Test
    void aBrokerTellsWhatItWasStartedWith() throws IOException {
        Map<String, String> values = values(ConfigResource.Type.BROKER, SELF);
        assertThat(values, hasEntry("advertised.listeners", "PLAINTEXT://127.0.0.1:" + node.port()));
        assertThat(values, hasEntry("node.id", "7"));
        assertThat(
                describe(ConfigResource.Type.BROKER, SELF).configs().stream()
                        .filter(DescribeConfigsResourceResult::readOnly)
                        .map(DescribeConfigsResourceResult::name)
                        .toList(),
                contains("node.id", "advertised.listeners"));
    }
}
