package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A member of the consumer protocol. Behaves like Kafka's consumer, or like a REST member, which uses long polls. */
final class SimConsumerMember extends SimMember {
    private final int waitMs;
    private int incarnation;
    private boolean moving;
    /** Whether the next heartbeat must contain all fields. */
    private boolean sendsAllFields = true;

    private PartitionSet reported = PartitionSet.NONE;
    /** The last assignment received. Some of its topics may still be missing in the metadata of the member. */
    private PartitionSet target = PartitionSet.NONE;
    /** Whether the next heartbeat must report the owned partitions, even if they have not changed. */
    private boolean reportsNext;

    private boolean isNewTarget;
    /** Whether a heartbeat that names its partitions has no response yet. */
    private boolean isReporting;

    SimConsumerMember(
            GroupWorld world,
            GroupChecks checks,
            String name,
            Optional<String> instance,
            List<String> topics,
            int waitMs) {
        super(world, checks, name, instance, topics, waitMs == 0);
        this.waitMs = waitMs;
        after(0, this::heartbeat);
    }

    @Override
    String id() {
        return name;
    }

    private Client client() {
        return ordered ? new Client(name, "sim") : Client.rest("sim");
    }

    private void heartbeat() {
        int thisIncarnation = incarnation;
        PartitionSet owned = owned();
        boolean full = sendsAllFields || epoch == 0;
        boolean reportsOwned = full || (!moving && (reportsNext || !owned.equals(reported)));
        reportsNext &= !reportsOwned;
        ConsumerHeartbeat request = new ConsumerHeartbeat(
                GROUP,
                name,
                epoch,
                instance,
                Optional.empty(),
                full ? OptionalInt.of(3_000) : OptionalInt.empty(),
                OptionalInt.empty(),
                full ? Optional.of(topics) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                reportsOwned ? Optional.of(owned) : Optional.empty(),
                moving ? 0 : waitMs,
                client());
        isReporting = reportsOwned;
        send(request, waitMs + TIMEOUT_MS, outcome -> {
            if (thisIncarnation == incarnation) {
                isReporting = false;
                received(outcome, reportsOwned ? owned : reported);
            }
        });
    }

    private void received(@Nullable Outcome<ConsumerHeartbeatResult> outcome, PartitionSet reportedOwned) {
        switch (outcome) {
            case null -> {
                sendsAllFields = true;
                after(50, this::heartbeat);
            }
            case Outcome.Rejected<ConsumerHeartbeatResult> rejected -> {
                if (rejected.fault() == Fault.FENCED_INSTANCE_ID) {
                    crash();
                    return;
                }
                checks.rejected(this, rejected);
                GroupChecks.check(
                        rejected.fault() == Fault.UNKNOWN_MEMBER_ID
                                || rejected.fault() == Fault.FENCED_MEMBER_EPOCH
                                || rejected.fault() == Fault.UNRELEASED_INSTANCE_ID,
                        "unexpected " + rejected);
                startAgain();
            }
            case Outcome.Ok<ConsumerHeartbeatResult>(ConsumerHeartbeatResult response) -> {
                sendsAllFields = false;
                reported = reportedOwned;
                epoch = response.epoch();
                response.assignment().ifPresent(assignment -> {
                    checks.assigned(instance.orElse(name), epoch, assignment);
                    isNewTarget |= !assignment.equals(target);
                    target = assignment;
                    take();
                });
                after(waitMs > 0 && !moving ? 1 : response.heartbeatMs(), this::heartbeat);
            }
        }
    }

    private void startAgain() {
        incarnation++;
        epoch = 0;
        moving = false;
        sendsAllFields = true;
        reported = PartitionSet.NONE;
        target = PartitionSet.NONE;
        positions.clear();
        after(20, this::heartbeat);
    }

    /** Applies the assignment as far as the topics are known, and tries again later if some are missing. */
    private void take() {
        if (moving) {
            return;
        }
        PartitionSet known = target.filter(partition -> positions.containsKey(partition) || knows(partition.topicId()));
        move(known);
        reportsNext |= !moving && isNewTarget;
        isNewTarget = false;
        if (known.size() < target.size()) {
            takeLater(incarnation);
        }
    }

    /** The protocol lets the coordinator give away what a member reports not to own, so it takes nothing before the response. */
    private void takeLater(int thisIncarnation) {
        after(200, () -> {
            if (thisIncarnation == incarnation && isReporting) {
                takeLater(thisIncarnation);
            } else if (thisIncarnation == incarnation) {
                take();
            }
        });
    }

    /** Gives up partitions, which takes a while, then opens new ones and reports the result immediately. */
    private void move(PartitionSet assignment) {
        int thisIncarnation = incarnation;
        PartitionSet lost = owned().minus(assignment);
        PartitionSet added = assignment.minus(owned());
        if (lost.isEmpty() && added.isEmpty()) {
            return;
        }
        moving = true;
        commit(
                lost,
                () -> after(world.random.nextInt(40), () -> {
                    if (thisIncarnation != incarnation) {
                        return;
                    }
                    close(lost);
                    open(added, () -> {
                        if (thisIncarnation == incarnation) {
                            moving = false;
                            reportsNext = true;
                            take();
                        } else {
                            close(added);
                        }
                    });
                }));
    }

    @Override
    void leave() {
        int leaveEpoch = instance.isPresent() ? ConsumerHeartbeat.STATIC_LEAVE : ConsumerHeartbeat.LEAVE;
        commit(owned(), () -> {
            send(
                    new ConsumerHeartbeat(
                            GROUP,
                            name,
                            leaveEpoch,
                            instance,
                            Optional.empty(),
                            OptionalInt.empty(),
                            OptionalInt.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            0,
                            client()),
                    TIMEOUT_MS,
                    _ -> {});
            crash();
        });
    }
}
