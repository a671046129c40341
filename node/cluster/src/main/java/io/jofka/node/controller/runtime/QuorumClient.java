package io.jofka.node.controller.runtime;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.SafeRetries;
import io.jofka.node.common.SafeRetries.AttemptResult;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.controller.QuorumAdmin.ChangeResult;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import io.jofka.node.controller.proto.QuorumDescription;
import io.jofka.node.controller.proto.QuorumMember;
import io.jofka.node.controller.proto.QuorumRefusal;
import io.jofka.node.controller.proto.QuorumRequest;
import io.jofka.node.controller.proto.QuorumResponse;
import io.jofka.node.controller.proto.VoterChangeRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends requests to the leader of the quorum, and answers them while this node is the leader. Thread-safe. */
final class QuorumClient {
    private static final int REQUEST_MS = 4_000;
    private static final int PAUSE_MS = 20;
    private static final int VOTER_MS = 12_000;
    private static final int MIN_TIMEOUT_MS = 100;
    private static final int MAX_TIMEOUT_MS = 60_000;
    /** How long to wait for the result of one election, whatever the caller's timeout. */
    private static final int ROUND_MS = 5_000;

    /** A successor whose last fetch is older, or that lags further behind, would probably lose the election. */
    private static final long MAX_FETCH_AGE_MS = 2_000;

    private static final long MAX_LAG_RECORDS = 1_000;

    private final int self;
    private final MetadataLog log;
    private final ControllerLoop loop;
    private final LocalQuorum localQuorum;
    private final Network net;
    private final Clock clock;
    private final Executor threads;
    private final VoterChangeService voters;

    QuorumClient(
            int self,
            MetadataLog log,
            ControllerLoop loop,
            Network net,
            Clock clock,
            Executor threads,
            VoterChangeService voters) {
        this.voters = voters;
        this.log = log;
        this.self = self;
        this.loop = loop;
        this.localQuorum = new LocalQuorum(log, clock);
        this.net = net;
        this.clock = clock;
        this.threads = threads;
        net.serve(Network.Call.QUORUM, (from, bytes) -> CompletableFuture.completedFuture(handleRequest(bytes)));
    }

    QuorumAdmin.Controllers controllers() {
        return voters.controllers();
    }

    CompletableFuture<Quorum> quorum() {
        return CompletableFuture.supplyAsync(
                () -> {
                    int leader = loop.leader();
                    if (leader < 0 || leader == self) {
                        return localQuorum.current();
                    }
                    QuorumResponse response = send(
                            leader, QuorumRequest.newBuilder().setDescribe(true).build(), REQUEST_MS);
                    return response.hasDescribed() ? quorum(response.getDescribed()) : localQuorum.current();
                },
                threads);
    }

    CompletableFuture<ChangeResult> transfer(int node, int timeoutMs) {
        long deadline =
                clock.nanos() + TimeUnit.MILLISECONDS.toNanos(Math.clamp(timeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS));
        return CompletableFuture.supplyAsync(() -> transferUntil(node, deadline), threads);
    }

    /** Asks the current leader, and retries until a node that really leads has answered. */
    CompletableFuture<ChangeResult> setVoter(int node, boolean votes, boolean dryRun) {
        VoterChangeRequest change = VoterChangeRequest.newBuilder()
                .setNode(node)
                .setVotes(votes)
                .setDryRun(dryRun)
                .build();
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(VOTER_MS);
        int term = loop.term();
        return new LeaderCall<>(
                        () -> CompletableFuture.completedFuture(changeVoter(change, term)),
                        new SafeRetries<>(QuorumClient::classifyAttempt, true, handled -> handled),
                        LeaderCall.Pacing.of(() -> clock.nanos() - deadlineNanos < 0, (_, retry) -> afterPause(retry)))
                .startOn(threads);
    }

    private ChangeResult changeVoter(VoterChangeRequest change, int firstTerm) {
        int leader = loop.leader();
        QuorumResponse response;
        if (leader < 0) {
            response = rejected(Fault.NOT_CONTROLLER, "There is no active controller.", "");
        } else if (leader == self) {
            response = voters.handle(localQuorum::current, change);
        } else {
            response = send(leader, QuorumRequest.newBuilder().setVoter(change).build(), VOTER_MS);
        }
        if (!change.getVotes() && loop.term() != firstTerm && fault(response) == Fault.POLICY_VIOLATION) {
            // a new leader counts a voter as running only after its first fetch
            return new ChangeResult.Rejected(
                    Fault.NOT_CONTROLLER, response.getRefused().getDetail(), "");
        }
        return response.getDone()
                ? new ChangeResult.Done(leader, loop.term())
                : new ChangeResult.Rejected(
                        fault(response), response.getRefused().getDetail(), "");
    }

    private static AttemptResult classifyAttempt(ChangeResult handled) {
        return switch (handled) {
            case ChangeResult.Done _ -> AttemptResult.EXECUTED;
            case ChangeResult.Rejected rejected ->
                rejected.fault() == Fault.NOT_CONTROLLER ? AttemptResult.TRANSIENT : AttemptResult.REJECTED;
        };
    }

    private void afterPause(Runnable retry) {
        threads.execute(() -> {
            pause();
            retry.run();
        });
    }

    /** Repeats the transfer until the deadline, since another node may win the election. */
    private ChangeResult transferUntil(int node, long deadlineNanos) {
        boolean resigned = false;
        while (true) {
            int leader = loop.leader();
            if (resigned && leader == node) {
                return new ChangeResult.Done(leader, loop.term());
            }
            QuorumResponse response = leader < 0
                    ? rejected(Fault.NOT_CONTROLLER, "There is no active controller.", "")
                    : transferAt(leader, node);
            boolean retriable = response.hasRefused()
                    && (fault(response) == Fault.NOT_CONTROLLER || (resigned && fault(response) != Fault.INVALID_BODY));
            if (response.hasResignedTerm()) {
                resigned = true;
                awaitLeaderAfter(response.getResignedTerm(), deadlineNanos);
            } else if (!retriable) {
                return new ChangeResult.Rejected(
                        fault(response),
                        response.getRefused().getDetail(),
                        response.getRefused().getPointer());
            } else {
                pause();
            }
            if (clock.nanos() - deadlineNanos >= 0 && loop.leader() != node) {
                return resigned
                        ? new ChangeResult.Rejected(
                                Fault.OUTCOME_UNKNOWN,
                                "The leader resigned, but node " + node + " has not taken over yet.",
                                "")
                        : new ChangeResult.Rejected(
                                fault(response), response.getRefused().getDetail(), "");
            }
        }
    }

    private QuorumResponse transferAt(int leader, int node) {
        return leader == self
                ? handOver(node)
                : send(leader, QuorumRequest.newBuilder().setTransferTo(node).build(), REQUEST_MS);
    }

    private void awaitLeaderAfter(int term, long deadlineNanos) {
        long until = Math.min(deadlineNanos, clock.nanos() + TimeUnit.MILLISECONDS.toNanos(ROUND_MS));
        while (clock.nanos() - until < 0 && (loop.term() <= term || loop.leader() < 0)) {
            pause();
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }

    private QuorumResponse send(int leader, QuorumRequest request, int timeoutMs) {
        try {
            return QuorumResponse.parseFrom(net.call(leader, Network.Call.QUORUM, request.toByteArray(), timeoutMs)
                    .get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return rejected(Fault.SHUTTING_DOWN, "The node is shutting down.", "");
        } catch (ExecutionException | InvalidProtocolBufferException e) {
            return rejected(Fault.NOT_CONTROLLER, "The quorum leader, node " + leader + ", did not respond.", "");
        }
    }

    private byte[] handleRequest(byte[] bytes) {
        QuorumRequest request = PeerRequests.parse(QuorumRequest.parser(), bytes, "invalid quorum request");
        QuorumResponse response = switch (request.getQuestionCase()) {
            case DESCRIBE ->
                QuorumResponse.newBuilder()
                        .setDescribed(description(localQuorum.current()))
                        .build();
            case TRANSFER_TO -> handOver(request.getTransferTo());
            case VOTER -> voters.handle(localQuorum::current, request.getVoter());
            case QUESTION_NOT_SET -> throw new Network.Rejected("empty quorum request");
        };
        return response.toByteArray();
    }

    /** Transfers leadership; only if this node is the leader. */
    private QuorumResponse handOver(int node) {
        Quorum quorum = localQuorum.current();
        if (quorum.leader() != self || loop.leader() != self) {
            return rejected(Fault.NOT_CONTROLLER, "Node " + self + " is not the quorum leader.", "");
        }
        if (node == self) {
            return rejected(Fault.ELECTION_NOT_NEEDED, "Node " + node + " already leads the quorum.", "/node");
        }
        List<Integer> ids = quorum.voters().stream().map(Voter::nodeId).toList();
        for (Voter voter : quorum.voters()) {
            if (voter.nodeId() == node) {
                if (voter.lastFetchMsAgo() < 0
                        || voter.lastFetchMsAgo() > MAX_FETCH_AGE_MS
                        || voter.lagRecords() > MAX_LAG_RECORDS) {
                    return rejected(
                            Fault.PREFERRED_LEADER_NOT_AVAILABLE,
                            "Node " + node + " is not running, or is too far behind in the metadata log.",
                            "/node");
                }
                log.transfer(quorum.term(), node);
                return QuorumResponse.newBuilder()
                        .setResignedTerm(quorum.term())
                        .build();
            }
        }
        return rejected(Fault.INVALID_BODY, "Node " + node + " is not a voter; the voters are " + ids + ".", "/node");
    }

    static QuorumResponse rejected(Fault fault, String detail, String pointer) {
        return QuorumResponse.newBuilder()
                .setRefused(QuorumRefusal.newBuilder()
                        .setFault(fault.name())
                        .setDetail(detail)
                        .setPointer(pointer))
                .build();
    }

    private static Fault fault(QuorumResponse response) {
        return Fault.named(response.getRefused().getFault()).orElse(Fault.INTERNAL);
    }

    private static QuorumDescription description(Quorum quorum) {
        return QuorumDescription.newBuilder()
                .setLeader(quorum.leader())
                .setTerm(quorum.term())
                .setCommittedOffset(quorum.committedOffset())
                .addAllVoters(quorum.voters().stream().map(QuorumClient::member).toList())
                .addAllObservers(
                        quorum.observers().stream().map(QuorumClient::member).toList())
                .build();
    }

    private static QuorumMember member(Voter voter) {
        return QuorumMember.newBuilder()
                .setNode(voter.nodeId())
                .setDirectoryId(voter.directoryId())
                .setLogEndOffset(voter.logEndOffset())
                .setLagRecords(voter.lagRecords())
                .setLastFetchMsAgo(voter.lastFetchMsAgo())
                .setLastCaughtUpMsAgo(voter.lastCaughtUpMsAgo())
                .build();
    }

    private static Quorum quorum(QuorumDescription message) {
        return new Quorum(
                message.getLeader(),
                message.getTerm(),
                message.getCommittedOffset(),
                message.getVotersList().stream().map(QuorumClient::voter).toList(),
                message.getObserversList().stream().map(QuorumClient::voter).toList());
    }

    private static Voter voter(QuorumMember member) {
        return new Voter(
                member.getNode(),
                member.getDirectoryId(),
                member.getLogEndOffset(),
                member.getLagRecords(),
                member.getLastFetchMsAgo(),
                member.getLastCaughtUpMsAgo());
    }
}
