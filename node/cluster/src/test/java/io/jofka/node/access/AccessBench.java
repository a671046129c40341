package io.jofka.node.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Decisions by 100,000 ACLs of 1,000 users, a fifth of them for prefixes. Half of the requests are for topics of other
 * users, which are denied.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class AccessBench {
    private static final int USERS = 1_000;
    private static final int ACLS_PER_USER = 100;
    private static final int REQUESTS = 1 << 14;
    private static final String HOST = "10.0.0.1";

    /** Whether a denial also has to look for ACLs of other users. */
    @Param({"false", "true"})
    boolean allowIfNoAcl;

    private AccessRules rules = new AccessRules(index(), Set.of("User:admin"), false);
    private List<List<String>> callers = List.of();
    private List<Resource> topics = List.of();
    private int next;

    static AclIndex index() {
        AclIndex index = AclIndex.empty();
        for (int i = 0; i < ACLS_PER_USER; i++) {
            for (int user = 0; user < USERS; user++) {
                index = index.plus(acl(user, i));
            }
        }
        return index;
    }

    private static AclRule acl(int user, int i) {
        PatternType pattern = i % 5 == 0 ? PatternType.PREFIXED : PatternType.LITERAL;
        return new AclRule(
                topic(user, i), pattern, "User:user-" + user, AclRule.ANY_HOST, AclOperation.WRITE, Permission.ALLOW);
    }

    private static Resource topic(int user, int i) {
        return new Resource(ResourceType.TOPIC, "team-" + user + ".service-" + i);
    }

    @Setup
    public void drawRequests() {
        rules = new AccessRules(rules.acls(), rules.superUsers(), allowIfNoAcl);
        Random random = new Random(1);
        callers = new ArrayList<>();
        topics = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            int user = random.nextInt(USERS);
            callers.add(List.of("User:user-" + user));
            topics.add(topic(random.nextBoolean() ? user : random.nextInt(USERS), random.nextInt(ACLS_PER_USER)));
        }
    }

    @Benchmark
    public Verdict decide() {
        next = (next + 1) % REQUESTS;
        return rules.decide(callers.get(next), HOST, AclOperation.WRITE, topics.get(next));
    }

    @Benchmark
    public Verdict decideAny() {
        next = (next + 1) % REQUESTS;
        return rules.decideAny(callers.get(next), HOST, AclOperation.WRITE, ResourceType.TOPIC);
    }

    @Benchmark
    public AclIndex add() {
        next = (next + 1) % REQUESTS;
        return rules.acls().plus(acl(next % USERS, ACLS_PER_USER + next));
    }
}
