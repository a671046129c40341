package io.jofka.sdk.admin;

import io.jofka.sdk.http.Nodes;

/**
 * Administers a cluster. Thread-safe. Calls block until the cluster responds, which for a change means that it is
 * committed. Results are records of the REST contract.
 *
 * <p>Calls throw {@link io.jofka.sdk.error.ProblemException} if the cluster rejects them, and {@link
 * io.jofka.sdk.error.UnreachableException} if no node can serve them within the client's timeout. Changes also throw
 * {@link io.jofka.sdk.error.UnknownOutcomeException} if the response is lost. Methods named {@code plan...} are dry
 * runs and change nothing. A client reads its own changes on every node.
 */
public final class Admin {
    private final TopicAdmin topics;
    private final GroupAdmin groups;
    private final QueueAdmin queues;
    private final TierAdmin tier;
    private final BackupAdmin backups;
    private final LinkAdmin links;
    private final NodeAdmin nodes;
    private final QuorumAdmin quorum;
    private final ReassignmentAdmin reassignments;
    private final LabAdmin lab;
    private final EventLog events;
    private final UserAdmin users;
    private final AclAdmin acls;
    private final QuotaAdmin quotas;
    private final TransactionAdmin transactions;
    private final StreamsAdmin streams;
    private final SchemaAdmin schemas;

    /** Used by {@code JofkaClient.admin()}. */
    public Admin(Nodes cluster) {
        AdminRequests calls = new AdminRequests(cluster);
        this.topics = new TopicAdmin(calls);
        this.groups = new GroupAdmin(calls);
        this.queues = new QueueAdmin(calls);
        this.tier = new TierAdmin(calls);
        this.backups = new BackupAdmin(calls);
        this.links = new LinkAdmin(calls);
        this.nodes = new NodeAdmin(calls);
        this.quorum = new QuorumAdmin(calls);
        this.reassignments = new ReassignmentAdmin(calls);
        this.lab = new LabAdmin(calls);
        this.events = new EventLog(calls);
        this.users = new UserAdmin(calls);
        this.acls = new AclAdmin(calls);
        this.quotas = new QuotaAdmin(calls);
        this.transactions = new TransactionAdmin(calls);
        this.streams = new StreamsAdmin(calls);
        this.schemas = new SchemaAdmin(calls);
    }

    public TopicAdmin topics() {
        return topics;
    }

    public GroupAdmin groups() {
        return groups;
    }

    public QueueAdmin queues() {
        return queues;
    }

    public NodeAdmin nodes() {
        return nodes;
    }

    public BackupAdmin backups() {
        return backups;
    }

    public LinkAdmin links() {
        return links;
    }

    public TierAdmin tier() {
        return tier;
    }

    public QuorumAdmin quorum() {
        return quorum;
    }

    public ReassignmentAdmin reassignments() {
        return reassignments;
    }

    public LabAdmin lab() {
        return lab;
    }

    public UserAdmin users() {
        return users;
    }

    public AclAdmin acls() {
        return acls;
    }

    public QuotaAdmin quotas() {
        return quotas;
    }

    public TransactionAdmin transactions() {
        return transactions;
    }

    public StreamsAdmin streams() {
        return streams;
    }

    public SchemaAdmin schemas() {
        return schemas;
    }

    public EventLog events() {
        return events;
    }
}
