package io.jofka.node.records.expression;

import java.util.Map;

/** A value that reads show in the wrapper of its union. An expression may name the branch, or leave it out. */
record UnionValue(String branch, Object value) {
    static Object bare(Object any) {
        return any instanceof UnionValue union ? union.value : any;
    }

    /** What to look into for this key. */
    static Object holding(Object any, Object key) {
        return any instanceof UnionValue union && union.branch.equals(key) ? Map.of(key, union.value) : bare(any);
    }
}
