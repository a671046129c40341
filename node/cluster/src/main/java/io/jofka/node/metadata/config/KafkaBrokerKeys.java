package io.jofka.node.metadata.config;

import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of all broker settings of Apache Kafka 4.4, whether or not they have an effect here. */
public final class KafkaBrokerKeys {
    /** Starts the name of a setting for one listener, such as {@code listener.name.outside.ssl.client.auth}. */
    public static final String LISTENER_PREFIX = "listener.name.";

    /** Settings that only Kafka's authorizer reads. */
    private static final List<String> AUTHORIZER_KEYS = List.of("allow.everyone.if.no.acl.found", "super.users");

    /** Settings that encrypt connections, or decide who may connect and what they may do. */
    private static final List<String> SECURITY = words("""
        advertised.listeners alter.config.policy.class.name authorizer.class.name
        connection.failed.authentication.delay.ms connections.max.reauth.ms controller.listener.names
        create.topic.policy.class.name delegation.token.expiry.check.interval.ms delegation.token.expiry.time.ms
        delegation.token.max.lifetime.ms delegation.token.secret.key inter.broker.listener.name
        listener.security.protocol.map listeners principal.builder.class sasl.client.callback.handler.class
        sasl.enabled.mechanisms sasl.jaas.config sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin
        sasl.kerberos.principal.to.local.rules sasl.kerberos.service.name sasl.kerberos.ticket.renew.jitter
        sasl.kerberos.ticket.renew.window.factor sasl.login.callback.handler.class sasl.login.class
        sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds
        sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor sasl.login.refresh.window.jitter
        sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms sasl.mechanism.controller.protocol
        sasl.mechanism.inter.broker.protocol sasl.oauthbearer.allow.unverified.audience
        sasl.oauthbearer.allow.unverified.issuer sasl.oauthbearer.assertion.algorithm
        sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.exp.seconds
        sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.jti.include
        sasl.oauthbearer.assertion.claim.nbf.seconds sasl.oauthbearer.assertion.claim.sub
        sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
        sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.template.file
        sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
        sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
        sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
        sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.url
        sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class sasl.oauthbearer.scope
        sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name sasl.oauthbearer.token.endpoint.url
        sasl.server.callback.handler.class sasl.server.max.receive.size security.inter.broker.protocol
        security.providers ssl.allow.dn.changes ssl.allow.san.changes ssl.cipher.suites ssl.client.auth
        ssl.enabled.protocols ssl.endpoint.identification.algorithm ssl.engine.factory.class ssl.key.password
        ssl.keymanager.algorithm ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location
        ssl.keystore.password ssl.keystore.type ssl.principal.mapping.rules ssl.protocol ssl.provider
        ssl.secure.random.implementation ssl.trustmanager.algorithm ssl.truststore.certificates
        ssl.truststore.location ssl.truststore.password ssl.truststore.type
        """);

    /** Other settings that Kafka changes while it runs, with their types. */
    private static final Map<String, ValueType> DYNAMIC = typed("""
        background.threads:INT compression.gzip.level:INT compression.lz4.level:INT compression.type:STRING
        compression.zstd.level:INT config.providers:LIST cordoned.log.dirs:LIST
        errors.deadletterqueue.auto.create.topics.enable:BOOLEAN errors.deadletterqueue.topic.name.prefix:STRING
        follower.fetch.last.tiered.offset.enable:BOOLEAN group.consumer.assignment.interval.ms:INT
        group.consumer.assignor.offload.enable:BOOLEAN group.coordinator.cached.buffer.max.bytes:INT
        group.share.assignment.interval.ms:INT group.share.assignor.offload.enable:BOOLEAN
        group.streams.assignment.interval.ms:INT group.streams.assignor.offload.enable:BOOLEAN
        log.cleaner.backoff.ms:LONG log.cleaner.dedupe.buffer.size:LONG log.cleaner.delete.retention.ms:LONG
        log.cleaner.io.buffer.load.factor:DOUBLE log.cleaner.io.buffer.size:INT
        log.cleaner.io.max.bytes.per.second:DOUBLE log.cleaner.max.compaction.lag.ms:LONG
        log.cleaner.min.cleanable.ratio:DOUBLE log.cleaner.min.compaction.lag.ms:LONG log.cleaner.threads:INT
        log.cleanup.policy:LIST log.flush.interval.messages:LONG log.flush.interval.ms:LONG
        log.index.interval.bytes:INT log.index.size.max.bytes:INT log.local.retention.bytes:LONG
        log.local.retention.ms:LONG log.message.timestamp.after.max.ms:LONG log.message.timestamp.before.max.ms:LONG
        log.message.timestamp.type:STRING log.preallocate:BOOLEAN log.remote.copy.lag.bytes:LONG
        log.remote.copy.lag.ms:LONG log.retention.bytes:LONG log.retention.ms:LONG log.roll.jitter.ms:LONG
        log.roll.ms:LONG log.segment.bytes:INT log.segment.delete.delay.ms:LONG max.connection.creation.rate:INT
        max.connections:INT max.connections.per.ip:INT max.connections.per.ip.overrides:STRING
        max.decompressed.message.bytes:INT message.max.bytes:INT metric.reporters:LIST min.insync.replicas:INT
        num.io.threads:INT num.network.threads:INT num.recovery.threads.per.data.dir:INT num.replica.fetchers:INT
        producer.id.expiration.ms:INT remote.fetch.max.wait.ms:INT remote.list.offsets.request.timeout.ms:LONG
        remote.log.index.file.cache.total.size.bytes:LONG remote.log.manager.copier.thread.pool.size:INT
        remote.log.manager.copy.max.bytes.per.second:LONG remote.log.manager.expiration.thread.pool.size:INT
        remote.log.manager.fetch.max.bytes.per.second:LONG remote.log.manager.follower.thread.pool.size:INT
        remote.log.reader.threads:INT share.coordinator.cached.buffer.max.bytes:INT
        transaction.partition.verification.enable:BOOLEAN unclean.leader.election.enable:BOOLEAN
        """);

    /** Other settings that Kafka reads only at its start. */
    private static final List<String> STATIC = words("""
        add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms
        alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
        auto.create.topics.enable auto.leader.rebalance.enable broker.heartbeat.interval.ms broker.id broker.rack
        broker.session.timeout.ms client.quota.callback.class connections.max.idle.ms controlled.shutdown.enable
        controller.performance.always.log.threshold.ms controller.performance.sample.period.ms
        controller.quorum.append.linger.ms controller.quorum.auto.join.enable controller.quorum.bootstrap.servers
        controller.quorum.election.backoff.max.ms controller.quorum.election.timeout.ms
        controller.quorum.fetch.max.bytes controller.quorum.fetch.snapshot.max.bytes
        controller.quorum.fetch.timeout.ms controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms
        controller.quorum.voters controller.quota.window.num controller.quota.window.size.seconds
        controller.socket.timeout.ms default.replication.factor delete.records.purgatory.purge.interval.requests
        delete.topic.enable early.start.listeners fetch.max.bytes fetch.purgatory.purge.interval.requests
        group.consumer.assignors group.consumer.heartbeat.interval.ms group.consumer.max.assignment.interval.ms
        group.consumer.max.heartbeat.interval.ms group.consumer.max.session.timeout.ms group.consumer.max.size
        group.consumer.migration.policy group.consumer.min.assignment.interval.ms
        group.consumer.min.heartbeat.interval.ms group.consumer.min.session.timeout.ms
        group.consumer.regex.refresh.interval.ms group.consumer.session.timeout.ms
        group.coordinator.append.linger.ms group.coordinator.background.threads
        group.coordinator.rebalance.protocols group.coordinator.threads group.initial.rebalance.delay.ms
        group.max.session.timeout.ms group.max.size group.min.session.timeout.ms group.share.assignors
        group.share.delivery.count.limit group.share.dlq.manager.class.name group.share.heartbeat.interval.ms
        group.share.initialize.retry.interval.ms group.share.max.assignment.interval.ms
        group.share.max.delivery.count.limit group.share.max.heartbeat.interval.ms
        group.share.max.partition.max.record.locks group.share.max.record.lock.duration.ms
        group.share.max.session.timeout.ms group.share.max.share.sessions group.share.max.size
        group.share.min.assignment.interval.ms group.share.min.delivery.count.limit
        group.share.min.heartbeat.interval.ms group.share.min.partition.max.record.locks
        group.share.min.record.lock.duration.ms group.share.min.session.timeout.ms
        group.share.partition.max.record.locks group.share.persister.class.name group.share.record.lock.duration.ms
        group.share.session.timeout.ms group.streams.acceptable.recovery.lag group.streams.assignors
        group.streams.heartbeat.interval.ms group.streams.initial.rebalance.delay.ms
        group.streams.max.assignment.interval.ms group.streams.max.heartbeat.interval.ms
        group.streams.max.session.timeout.ms group.streams.max.size group.streams.max.standby.replicas
        group.streams.max.warmup.replicas group.streams.min.assignment.interval.ms
        group.streams.min.heartbeat.interval.ms group.streams.min.session.timeout.ms
        group.streams.min.task.offset.interval.ms group.streams.num.standby.replicas
        group.streams.num.warmup.replicas group.streams.rack.aware.assignment.tags group.streams.session.timeout.ms
        group.streams.task.offset.interval.ms group.streams.topology.description.plugin.class
        initial.broker.registration.timeout.ms internal.metadata.delete.delay.millis
        internal.metadata.log.segment.bytes internal.metadata.max.batch.size.in.bytes
        kafka.metrics.polling.interval.secs kafka.metrics.reporters leader.imbalance.check.interval.seconds
        log.cleaner.enable log.dir log.dir.failure.timeout.ms log.dirs log.flush.offset.checkpoint.interval.ms
        log.flush.scheduler.interval.ms log.flush.start.offset.checkpoint.interval.ms log.initial.task.delay.ms
        log.retention.check.interval.ms log.retention.hours log.retention.minutes log.roll.hours
        log.roll.jitter.hours max.incremental.fetch.session.cache.slots max.request.partition.size.limit
        metadata.log.dir metadata.log.max.record.bytes.between.snapshots metadata.log.max.snapshot.interval.ms
        metadata.log.segment.bytes metadata.log.segment.ms metadata.max.idle.interval.ms
        metadata.max.retention.bytes metadata.max.retention.ms metrics.num.samples metrics.recording.level
        metrics.sample.window.ms node.id num.partitions num.replica.alter.log.dirs.threads offset.metadata.max.bytes
        offsets.commit.timeout.ms offsets.load.buffer.size offsets.retention.check.interval.ms
        offsets.retention.minutes offsets.topic.compression.codec offsets.topic.num.partitions
        offsets.topic.replication.factor offsets.topic.segment.bytes process.roles
        producer.id.expiration.check.interval.ms producer.purgatory.purge.interval.requests queued.max.request.bytes
        queued.max.requests quota.window.num quota.window.size.seconds remote.log.index.file.cache.ttl.ms
        remote.log.manager.copy.quota.window.num remote.log.manager.copy.quota.window.size.seconds
        remote.log.manager.fetch.quota.window.num remote.log.manager.fetch.quota.window.size.seconds
        remote.log.manager.task.interval.ms remote.log.manager.task.retry.backoff.max.ms
        remote.log.manager.task.retry.backoff.ms remote.log.manager.task.retry.jitter
        remote.log.manager.thread.pool.size remote.log.metadata.custom.metadata.max.bytes
        remote.log.metadata.manager.class.name remote.log.metadata.manager.class.path
        remote.log.metadata.manager.impl.prefix remote.log.metadata.manager.listener.name
        remote.log.reader.max.pending.tasks remote.log.storage.manager.class.name
        remote.log.storage.manager.class.path remote.log.storage.manager.impl.prefix
        remote.log.storage.system.enable replica.fetch.backoff.ms replica.fetch.max.bytes replica.fetch.min.bytes
        replica.fetch.response.max.bytes replica.fetch.wait.max.ms replica.high.watermark.checkpoint.interval.ms
        replica.lag.time.max.ms replica.selector.class replica.socket.receive.buffer.bytes replica.socket.timeout.ms
        replication.quota.window.num replication.quota.window.size.seconds request.timeout.ms
        server.max.startup.time.ms share.coordinator.append.linger.ms
        share.coordinator.cold.partition.snapshot.interval.ms share.coordinator.load.buffer.size
        share.coordinator.snapshot.update.records.per.snapshot share.coordinator.state.topic.compression.codec
        share.coordinator.state.topic.min.isr share.coordinator.state.topic.num.partitions
        share.coordinator.state.topic.prune.interval.ms share.coordinator.state.topic.replication.factor
        share.coordinator.state.topic.segment.bytes share.coordinator.threads share.coordinator.write.timeout.ms
        share.fetch.purgatory.purge.interval.requests socket.connection.setup.timeout.max.ms
        socket.connection.setup.timeout.ms socket.listen.backlog.size socket.receive.buffer.bytes
        socket.request.max.bytes socket.send.buffer.bytes telemetry.max.bytes
        transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms
        transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.load.buffer.size
        transaction.state.log.min.isr transaction.state.log.num.partitions transaction.state.log.replication.factor
        transaction.state.log.segment.bytes transaction.two.phase.commit.enable transactional.id.expiration.ms
        unclean.leader.election.interval.ms unstable.api.versions.enable unstable.feature.versions.enable
        """);

    private static final Set<String> NAMES = Stream.of(AUTHORIZER_KEYS, SECURITY, DYNAMIC.keySet(), STATIC)
            .flatMap(names -> names.stream())
            .collect(Collectors.toUnmodifiableSet());

    private KafkaBrokerKeys() {}

    /** All names, except those for one listener. */
    public static Set<String> names() {
        return NAMES;
    }

    /** Whether operators rely on the setting to protect a broker. */
    public static boolean isSecurity(String name) {
        return Stream.of(LISTENER_PREFIX, "ssl.", "sasl.").anyMatch(name::startsWith)
                || SECURITY.contains(name)
                || AUTHORIZER_KEYS.contains(name);
    }

    /** The type of a setting that Kafka changes while it runs; empty for all others, and for security settings. */
    static Optional<ValueType> dynamicType(String name) {
        return Optional.ofNullable(DYNAMIC.get(name));
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    private static Map<String, ValueType> typed(String text) {
        return words(text).stream()
                .map(word -> word.split(":", 2))
                .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> ValueType.valueOf(parts[1])));
    }
}
