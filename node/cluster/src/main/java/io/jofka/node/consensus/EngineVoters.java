package io.jofka.node.consensus;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;

/** Reads the engine's voter set by reflection, since its API gives directory ids only on the leader. Thread-safe. */
final class EngineVoters {
    private static final Field STATE = stateField();

    private EngineVoters() {}

    private static Field stateField() {
        try {
            Field found = KafkaRaftClient.class.getDeclaredField("partitionState");
            found.setAccessible(true);
            return found;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("the Raft engine has changed", e);
        }
    }

    static VoterSet of(KafkaRaftClient<byte[]> client) {
        return state(client).lastVoterSet();
    }

    /** The offset of the last voter record, if it removes this node. */
    static OptionalLong removalOffset(KafkaRaftClient<byte[]> client, int node) {
        KRaftControlRecordStateMachine state = state(client);
        if (state.lastVoterSet().voterIds().contains(node)) {
            return OptionalLong.empty();
        }
        return state.lastVoterSetOffset().stream()
                .filter(offset -> state.voterSetAtOffset(offset - 1)
                        .filter(before -> before.voterIds().contains(node))
                        .isPresent())
                .findFirst();
    }

    private static KRaftControlRecordStateMachine state(KafkaRaftClient<byte[]> client) {
        try {
            return (KRaftControlRecordStateMachine) STATE.get(client);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the Raft engine has changed", e);
        }
    }

    /** Directory ids by node, in ascending order. */
    static Map<Integer, UUID> directories(VoterSet voters) {
        Map<Integer, UUID> directories = new TreeMap<>();
        for (ReplicaKey key : voters.voterKeys()) {
            Uuid id = key.directoryId().orElse(Uuid.ZERO_UUID);
            directories.put(key.id(), new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        }
        return directories;
    }
}
