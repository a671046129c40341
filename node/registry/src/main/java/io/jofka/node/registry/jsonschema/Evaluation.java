package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One run of the validator. It keeps only the first violation of each alternative. */
final class Evaluation extends ExecutionContext {
    final StepBudget steps;

    Evaluation(StepBudget steps) {
        this.steps = steps;
    }

    static @Nullable Error violation(Schema schema, JsonNode value, StepBudget steps) {
        Evaluation run = new Evaluation(steps);
        try {
            schema.validate(run, value);
        } catch (StackOverflowError e) {
            // Nesting and patterns are limited each, but together they may not fit a small stack.
            throw new InvalidValue("The check is nested too deeply; simplify the schema.");
        }
        return run.getErrors().isEmpty() ? null : run.getErrors().getFirst();
    }

    /** Tries a subschema without recording its violation. */
    boolean passes(Schema schema, JsonNode value, NodePath at) {
        List<Error> outer = getErrors();
        setErrors(new ArrayList<>());
        schema.validate(this, value, value, at);
        boolean passed = getErrors().isEmpty();
        setErrors(outer);
        return passed;
    }

    @Override
    public void addError(Error error) {
        steps.spend(1);
        if (error.getArguments() != null) {
            // The library has printed whole subschemas into some of these.
            for (Object argument : error.getArguments()) {
                steps.spend(argument instanceof String text ? text.length() / 8 : 0);
            }
        }
        if (getErrors().isEmpty()) {
            getErrors().add(error);
        }
    }
}
