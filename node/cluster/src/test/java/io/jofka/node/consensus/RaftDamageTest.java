package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.junit.jupiter.api.Test;

class RaftDamageTest {
    private static final OffsetAndEpoch ID = new OffsetAndEpoch(5, 1);

    private Runnable duringRead = () -> {};

    /** Its latest snapshot cannot be read. */
    private final RaftLog log = fake(RaftLog.class, (_, method, _) -> {
        if (method.getName().equals("readSnapshot")) {
            duringRead.run();
            return Optional.empty();
        }
        return Optional.of(ID);
    });

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void aSnapshotThatIsReplacedDuringItsCheckIsNotReportedAgain() {
        RaftDamage damage = new RaftDamage(log, id -> fake(RawSnapshotWriter.class, (_, _, _) -> id), Time.SYSTEM);
        assertThat(damage.readSnapshot(ID).isPresent(), is(false));
        assertThat(damage.currentDamage().isPresent(), is(true));
        duringRead = () -> damage.createSnapshot(ID).orElseThrow().freeze();

        assertThat(damage.readSnapshot(ID).isPresent(), is(false));

        assertThat(damage.currentDamage(), is(Optional.empty()));
    }
}
