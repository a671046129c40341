package io.jofka.node.proxy.consume;

import io.jofka.node.groups.rest.member.ResidentMember;
import java.util.concurrent.locks.ReentrantLock;

/** A consumer between two requests. Whoever holds {@link #lock} may use it. */
final class ConsumerInstance {
    final ReentrantLock lock = new ReentrantLock(true);
    final Key key;
    /** The principal that has created it. */
    final String owner;

    final ConsumerConfig.Checked config;
    final ResidentMember member;
    long lastUsedNanos;
    long chargedBytes;
    volatile boolean isRemoved;

    record Key(String group, String name) {}

    ConsumerInstance(Key key, String owner, ConsumerConfig.Checked config, ResidentMember member) {
        this.key = key;
        this.owner = owner;
        this.config = config;
        this.member = member;
    }
}
