package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A verb of plans. To add one, put a subclass into this package: {@code CreateTopic} becomes {@code create-topic}. An action
 * must work in any state, and checks that a request for a missing object is rejected.
 */
public abstract class Action {
    /** Whether all that users can read is compared before and after the action. */
    public static final String COMPARE = "compare";

    /** Which random plans have an action. */
    public enum Kind {
        /** All of them: it changes nothing, or other actions need it. */
        BASIC,
        /** Half of them. */
        OPTIONAL,
        /** Half of them. It must change nothing that users see. */
        MAINTENANCE,
        /** Most of those with faults. Once healed, it must have changed nothing that users see. */
        FAULT,
        /** Most of those with two sites. */
        SITES
    }

    private final Kind kind;
    private final int weight;
    private final List<Parameter> parameters = new ArrayList<>();

    /** @param weight how often random plans choose it, relative to the others */
    Action(Kind kind, int weight, Parameter... parameters) {
        this(kind, weight, List.of(), parameters);
    }

    Action(Kind kind, int weight, List<Parameter> shared, Parameter... own) {
        this.kind = kind;
        this.weight = weight;
        parameters.addAll(shared);
        parameters.addAll(List.of(own));
        if (kind == Kind.MAINTENANCE || kind == Kind.FAULT) {
            parameters.add(Parameter.optional(COMPARE, "no", "no", "no", "no", "no", "no", "no", "yes"));
        }
    }

    public abstract void run(World world, Step step);

    public final String verb() {
        return getClass().getSimpleName().replaceAll("(?<=.)[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }

    public final Kind kind() {
        return kind;
    }

    public final int weight() {
        return weight;
    }

    public final List<Parameter> parameters() {
        return List.copyOf(parameters);
    }
}
