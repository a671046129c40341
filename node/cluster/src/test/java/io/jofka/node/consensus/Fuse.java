package io.jofka.node.consensus;

/** Ends a process in the middle of what it does to its disk. One thread. */
final class Fuse {
    private int left = Integer.MAX_VALUE;

    /** Not an Exception, since the engine goes on after some of those. */
    static final class Burnt extends Error {
        private static final long serialVersionUID = 1L;

        Burnt() {
            super("the process has ended", null, false, false);
        }
    }

    /** The process ends before the operation after the given number of them. */
    void light(int operations) {
        left = Math.min(left, operations);
    }

    /** Called before each operation on the disk. */
    void burn() {
        if (left <= 0) {
            throw new Burnt();
        }
        if (left != Integer.MAX_VALUE) {
            left--;
        }
    }

    boolean isBurnt() {
        return left <= 0;
    }

    void replace() {
        left = Integer.MAX_VALUE;
    }
}
