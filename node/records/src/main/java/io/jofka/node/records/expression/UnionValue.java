package io.jofka.node.records.expression;

import java.util.Map;

/** A value that reads show in the wrapper of its union. An expression may name the branch, or leave it out. */
record UnionValue(String branch, Object value) {
    static Object unwrap(Object any) {
        return any instanceof UnionValue union ? union.value : any;
    }

    /** The container in which to look up a key: the wrapper if the key is the branch name, otherwise the value. */
    static Object containerFor(Object any, Object key) {
        return any instanceof UnionValue union && union.branch.equals(key) ? Map.of(key, union.value) : unwrap(any);
    }
}
