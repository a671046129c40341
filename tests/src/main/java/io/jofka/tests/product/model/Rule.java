package io.jofka.tests.product.model;

import java.util.function.Supplier;

/** What a user may expect. A shrunk plan must break the same rule as the original. */
public enum Rule {
    LOST("an acknowledged record stays until a deletion that a user has configured, whatever its timestamp"),
    ONCE("a record is stored once, in order and with its value, and no offset names two records"),
    MEANING(
            "through all changes of its schemas, a value reads as it was sent, and a key keeps its bytes and partition"),
    INVISIBLE("rejected, aborted, uncommitted and deleted records do not appear"),
    SKIPPED("no reader skips a record without saying so"),
    REPEATED("a reader repeats only what was not confirmed, or what a reset has selected"),
    RESTORABLE(
            "for as long as jofka.backup.keep, a restore brings back what was acknowledged one interval before any time"),
    COPIED("a site that follows another gets its records, offsets, queues, ACLs and schemas, or names the difference"),
    MOVED("an application that has moved to another site keeps its offsets, and can write to its topics"),
    PRODUCER_IDS("no producer id is given out twice, even by two sites"),
    ANSWER("a request gets the answer that the facts imply"),
    RIGHTS("a user has exactly the rights that the ACLs give"),
    UNCHANGED("maintenance and healed faults change nothing that users see"),
    PROGRESS("without faults, every client makes progress and all replicas are in sync"),
    CLEANUP("what is due for deletion goes"),
    HEALTH("no node ends by itself, fails internally or logs an unexpected error");

    private final String text;

    Rule(String text) {
        this.text = text;
    }

    public Violation violation(String detail) {
        return new Violation(this, "The rule \"" + text + "\" is broken: " + detail);
    }

    public void check(boolean holds, Supplier<String> detail) {
        if (!holds) {
            throw violation(detail.get());
        }
    }
}
