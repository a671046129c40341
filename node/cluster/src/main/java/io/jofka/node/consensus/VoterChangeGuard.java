package io.jofka.node.consensus;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * Corrects two responses of the engine, so that the others can elect a leader if the old one is lost for good during a change
 * of the voters (docs/internals/decisions/0020-voter-changes.md). Neither affects a real vote or a commit. Thread-safe.
 */
final class VoterChangeGuard {
    private VoterChangeGuard() {}

    /** Returns the response to send instead of the engine's. */
    static ApiMessage correct(RaftReplica replica, ApiMessage request, ApiMessage response) {
        if (request instanceof FetchRequestData fetch
                && response instanceof FetchResponseData answer
                && carriesUncommittedRemoval(replica, fetch.replicaState().replicaId(), answer)) {
            return RaftUtil.errorResponse(ApiKeys.FETCH, Errors.BROKER_NOT_AVAILABLE);
        }
        if (request instanceof VoteRequestData vote
                && response instanceof VoteResponseData answer
                && !replica.isActiveVoter()) {
            grantPreVote(replica.log(), vote.topics().getFirst().partitions().getFirst(), answer);
        }
        return response;
    }

    /** If only the removed node had its removal record, it could neither be a candidate nor vote for a shorter log. */
    private static boolean carriesUncommittedRemoval(RaftReplica replica, int fetcher, FetchResponseData answer) {
        return answer.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> FetchResponse.recordsSize(partition) > 0
                        && EngineVoters.removalOffset(replica.client(), fetcher).stream()
                                .anyMatch(offset -> offset >= partition.highWatermark()));
    }

    /** A node that lacks the record of its addition is an observer, which never gives up its leader and rejects every pre-vote. */
    private static void grantPreVote(RaftLog log, VoteRequestData.PartitionData asked, VoteResponseData answer) {
        OffsetAndEpoch own = new OffsetAndEpoch(log.endOffset().offset(), log.lastFetchedEpoch());
        if (asked.preVote() && new OffsetAndEpoch(asked.lastOffset(), asked.lastOffsetEpoch()).compareTo(own) > 0) {
            RaftChannel.grant(asked, answer);
        }
    }
}
