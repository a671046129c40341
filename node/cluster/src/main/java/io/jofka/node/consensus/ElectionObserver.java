package io.jofka.node.consensus;

import io.jofka.node.common.EventSink;
import java.util.Map;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Publishes an event for each candidacy and vote that appears in the engine's messages; the engine itself reports only
 * the winner. Pre-votes (KIP-996) are ignored, since they are not binding. Thread-safe.
 */
final class ElectionObserver {
    private final int self;
    private final EventSink events;
    private volatile Vote vote = new Vote(-1, -1);

    /** This node's vote in the latest term in which it voted. */
    private record Vote(int term, int candidate) {}

    ElectionObserver(int self, EventSink events) {
        this.self = self;
        this.events = events;
    }

    /** The node that this node voted for in a term; -1 if none is known. */
    int votedFor(int term) {
        Vote given = vote;
        return given.term() == term ? given.candidate() : -1;
    }

    /** Called with each message that this node sends. A node that requests votes has voted for itself. */
    void sent(ApiMessage message) {
        if (message instanceof VoteRequestData request) {
            request.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(partition -> !partition.preVote())
                    .forEach(partition -> recordCandidacy(partition.replicaEpoch()));
        }
    }

    private synchronized void recordCandidacy(int term) {
        if (term > vote.term()) {
            vote = new Vote(term, self);
            events.publish(
                    "raft.candidate",
                    "Node " + self + " is a candidate for controller in term " + term,
                    Map.of("node", self, "term", term));
        }
    }

    /** Called with each message from another node and this node's response. */
    void responded(ApiMessage message, ApiMessage answer) {
        if (message instanceof VoteRequestData request
                && answer instanceof VoteResponseData response
                && !request.topics().isEmpty()
                && !response.topics().isEmpty()) {
            var requested = request.topics().getFirst().partitions().getFirst();
            var answered = response.topics().getFirst().partitions().getFirst();
            if (!requested.preVote()) {
                recordVote(requested.replicaEpoch(), requested.replicaId(), answered.voteGranted());
            }
        }
    }

    private synchronized void recordVote(int term, int candidate, boolean granted) {
        if (granted && term >= vote.term()) {
            vote = new Vote(term, candidate);
        }
        events.publish(
                "raft.vote",
                "Node " + self + (granted ? " votes for node " : " does not vote for node ") + candidate + " in term "
                        + term,
                Map.of("node", self, "candidate", candidate, "term", term, "granted", granted));
    }
}
