package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;

/** Collects the faults of the records of one request. Only the first ones are reported in detail. Not thread-safe. */
public final class RecordErrors {
    private static final int MAX_REPORTED = 50;

    private final List<Problem.Pointer> reported = new ArrayList<>(0);
    private final List<Fault> faults = new ArrayList<>(0);
    private String[] suggestions = {};
    private int count;

    public void add(Fault fault, String pointer, String detail, String... suggested) {
        suggestions = count++ == 0 ? suggested : suggestions;
        if (!faults.contains(fault)) {
            faults.add(fault);
        }
        if (reported.size() < MAX_REPORTED) {
            reported.add(new Problem.Pointer(pointer, fault.name(), detail));
        }
    }

    public boolean isEmpty() {
        return count == 0;
    }

    int count() {
        return count;
    }

    public void rejectIfAny() {
        if (count > 0) {
            throw new ProblemException(problem());
        }
    }

    /** One problem for all faults: the fault they have in common, or the general one for records. */
    Problem problem() {
        Fault fault = faults.size() == 1 ? faults.getFirst() : Fault.INVALID_RECORD;
        String first = reported.getFirst().detail();
        String detail = count == 1 ? first : count + " errors were found; the first: " + first;
        return Problem.of(fault, detail).errors(reported).suggest(suggestions);
    }

    void clear() {
        reported.clear();
        faults.clear();
        count = 0;
    }
}
