package io.jofka.api.fault;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The catalogue of errors that callers can receive. REST returns them as problems (RFC 9457), Kafka as error codes, and
 * gRPC as statuses. docs/reference/problems.md and the pages at {@code /problems} are generated from it and {@link Advice}.
 * {@code kafkaCode} is Kafka's error code, or -1 (unknown server error) if Kafka has none.
 */
public enum Fault {
    MALFORMED_REQUEST(400, 42, false, "Malformed request"),
    INVALID_PARAMETER(400, 42, false, "Invalid parameter"),
    UNAUTHENTICATED(401, 58, false, "Authentication required"),
    FORBIDDEN(403, 29, false, "Access denied"),
    NOT_FOUND(404, 42, false, "Resource not found"),
    UNKNOWN_TOPIC_OR_PARTITION(404, 3, false, "Topic or partition does not exist"),
    UNKNOWN_TOPIC_ID(404, 100, false, "Topic id does not exist"),
    UNKNOWN_MEMBER_ID(404, 25, false, "Group member does not exist"),
    GROUP_ID_NOT_FOUND(404, 69, false, "Group does not exist"),
    UNKNOWN_QUEUE(404, 69, false, "Queue does not exist"),
    TRANSACTIONAL_ID_NOT_FOUND(404, 105, false, "Transactional id does not exist"),
    UNKNOWN_KEY(404, -1, false, "No record has this key"),
    KEY_DELETED(404, -1, false, "Key was deleted"),
    UNKNOWN_NODE(404, -1, false, "Node does not exist"),
    UNKNOWN_PRODUCER_ID(404, 59, false, "Unknown producer id"),
    UNKNOWN_PROBLEM(404, 42, false, "Unknown problem type"),
    METHOD_NOT_ALLOWED(405, 42, false, "Method not allowed"),
    NOT_ACCEPTABLE(406, 42, false, "No acceptable media type"),
    TOPIC_ALREADY_EXISTS(409, 36, false, "Topic already exists"),
    SEQUENCE_GAP(409, 45, false, "Gap in the producer sequence"),
    DUPLICATE_SEQUENCE(409, 46, false, "Producer sequence is too old"),
    FENCED_PRODUCER(409, 47, false, "A newer producer epoch exists"),
    FENCED_LEADER_EPOCH(409, 74, true, "Leader epoch is out of date"),
    UNKNOWN_LEADER_EPOCH(409, 75, true, "Leader epoch is not known to this node yet"),
    ILLEGAL_GENERATION(409, 22, false, "Group generation is not the current one"),
    REBALANCE_IN_PROGRESS(409, 27, false, "Group is rebalancing"),
    INCONSISTENT_GROUP_PROTOCOL(409, 23, false, "Member does not support the group's protocol"),
    FENCED_MEMBER_EPOCH(409, 110, false, "Member epoch is fenced"),
    STALE_MEMBER_EPOCH(409, 113, false, "Member epoch is out of date"),
    FENCED_INSTANCE_ID(409, 82, false, "Another member has taken over the instance id"),
    UNRELEASED_INSTANCE_ID(409, 111, false, "Instance id is still in use"),
    MEMBER_ID_REQUIRED(409, 79, false, "Member id required"),
    GROUP_MAX_SIZE_REACHED(409, 81, false, "Group is full"),
    NON_EMPTY_GROUP(409, 68, false, "Group is not empty"),
    NAME_IN_USE(409, 69, false, "A group or queue has this name"),
    LOCK_LOST(409, 121, false, "Receipt is no longer valid"),
    GROUP_SUBSCRIBED_TO_TOPIC(409, 86, false, "Group is subscribed to the topic"),
    REQUEST_RUNNING(409, -1, true, "A request with this idempotency key is in progress"),
    ELECTION_NOT_NEEDED(409, 84, false, "Election not needed"),
    PREFERRED_LEADER_NOT_AVAILABLE(409, 80, true, "Preferred leader is not available"),
    NO_REASSIGNMENT_IN_PROGRESS(409, 85, false, "No reassignment in progress"),
    INVALID_TXN_STATE(409, 48, false, "Invalid transaction state"),
    INVALID_PRODUCER_ID_MAPPING(409, 49, false, "Transactional id has another producer id"),
    UNSTABLE_OFFSET_COMMIT(409, 88, true, "A transaction may change the offset"),
    CONCURRENT_TRANSACTIONS(409, 51, true, "Previous transaction is still ending"),
    FENCED_TRANSACTIONAL_ID(409, 90, false, "A newer producer uses the transactional id"),
    TRANSACTION_ABORTABLE(409, 120, false, "Transaction must be aborted"),
    OFFSET_OUT_OF_RANGE(410, 1, false, "Offset is out of range"),
    RECORDS_LOST(410, 56, false, "Records are damaged and have no copy"),
    PRECONDITION_FAILED(412, -1, false, "The resource has changed"),
    BODY_TOO_LARGE(413, 10, false, "Request body is too large"),
    RECORD_TOO_LARGE(413, 10, false, "Record is too large"),
    RECORD_LIST_TOO_LARGE(413, 18, false, "Record batch is too large"),
    ADDRESS_TOO_LONG(414, 42, false, "Request URI is too long"),
    UNSUPPORTED_MEDIA_TYPE(415, 42, false, "Unsupported media type"),
    INVALID_BODY(422, 42, false, "Invalid request body"),
    INVALID_TOPIC(422, 17, false, "Invalid topic name"),
    INVALID_GROUP_ID(422, 24, false, "Invalid group id"),
    INVALID_TRANSACTION_TIMEOUT(422, 50, false, "Transaction timeout is out of range"),
    INVALID_SESSION_TIMEOUT(422, 26, false, "Session timeout is out of range"),
    INVALID_REGULAR_EXPRESSION(422, 128, false, "Invalid regular expression"),
    UNSUPPORTED_ASSIGNOR(422, 112, false, "Unsupported assignor"),
    OFFSET_METADATA_TOO_LARGE(422, 12, false, "Offset metadata is too large"),
    INVALID_PARTITIONS(422, 37, false, "Invalid number of partitions"),
    INVALID_REPLICATION_FACTOR(422, 38, false, "Invalid replication factor"),
    INVALID_REPLICA_ASSIGNMENT(422, 39, false, "Invalid replica assignment"),
    INVALID_CONFIG(422, 40, false, "Invalid configuration"),
    INVALID_RECORD(422, 87, false, "Invalid record"),
    INVALID_PARTITION(422, 3, false, "Partition does not exist in this topic"),
    INVALID_TIMESTAMP(422, 32, false, "Invalid timestamp"),
    CORRUPT_BATCH(422, 2, false, "Record batch is corrupt"),
    UNSUPPORTED_COMPRESSION(422, 76, false, "Unsupported compression type"),
    UNSUPPORTED_FORMAT(422, 43, false, "Unsupported record format"),
    KEY_REUSED(422, -1, false, "Idempotency key was used for another request"),
    POLICY_VIOLATION(422, 44, false, "Cluster policy does not allow this"),
    TOO_MANY_REQUESTS(429, 89, true, "Too many requests"),
    HEADERS_TOO_LARGE(431, 42, false, "Request headers are too large"),
    INTERNAL(500, -1, false, "Internal error"),
    NOT_IMPLEMENTED(501, 35, false, "Operation is not implemented yet"),
    SUPERVISOR_FAILED(500, -1, false, "Node supervisor failed"),
    FEATURE_OFF(501, 35, false, "Feature is disabled"),
    NOT_LEADER(503, 6, true, "This node is not the leader of the partition"),
    LEADER_NOT_AVAILABLE(503, 5, true, "Partition has no leader"),
    ELIGIBLE_LEADERS_NOT_AVAILABLE(503, 83, true, "No eligible leader is available"),
    NOT_ENOUGH_REPLICAS(503, 19, true, "Not enough in-sync replicas"),
    COORDINATOR_NOT_AVAILABLE(503, 15, true, "Coordinator is not available"),
    NOT_COORDINATOR(503, 16, true, "This node is not the coordinator of the group"),
    COORDINATOR_LOAD_IN_PROGRESS(503, 14, true, "Coordinator is loading its groups"),
    NOT_CONTROLLER(503, 41, true, "No active controller"),
    METADATA_BEHIND(503, -1, true, "This node's metadata is out of date"),
    NODE_SILENT(503, -1, true, "Node does not respond"),
    TASK_NOT_AVAILABLE(503, -1, true, "Task is not available"),
    SEARCH_INCOMPLETE(503, -1, true, "Search is incomplete"),
    OVERLOADED(503, 89, true, "Node is overloaded"),
    STARTING(503, 5, true, "Node is starting"),
    SHUTTING_DOWN(503, 6, true, "Node is shutting down"),
    STORAGE_OFFLINE(503, 56, true, "Log directory is offline"),
    RECORDS_DAMAGED(503, 56, true, "Records are being repaired"),
    REMOTE_UNAVAILABLE(503, 56, true, "Remote records are unavailable"),
    OUTCOME_UNKNOWN(504, 7, true, "Outcome is unknown"),
    HTTP_VERSION_NOT_SUPPORTED(505, 35, false, "HTTP version is not supported"),
    DISK_FULL(507, 56, true, "Disk is full");

    private static final Map<String, Fault> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(Fault::name, Function.identity()));

    private final int status;
    private final short kafkaCode;
    private final boolean retriable;
    private final String title;

    Fault(int status, int kafkaCode, boolean retriable, String title) {
        this.status = status;
        this.kafkaCode = (short) kafkaCode;
        this.retriable = retriable;
        this.title = title;
    }

    /** Returns the fault with this name; empty if this version does not know it. */
    public static Optional<Fault> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** Last segment of the problem's type, for example {@code unknown-topic-or-partition}. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** HTTP status. */
    public int status() {
        return status;
    }

    /** Kafka's error code. For a {@link #retriable} fault, one that clients retry; a test checks this. */
    public short kafkaCode() {
        return kafkaCode;
    }

    /** The gRPC status. */
    public GrpcCode grpcCode() {
        return GrpcCode.of(this);
    }

    /** Whether the same request may succeed later without changes. */
    public boolean retriable() {
        return retriable;
    }

    public String title() {
        return title;
    }
}
