package io.jofka.tests.product.actions;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All actions of this package, by their verbs. */
public final class Actions {
    private static final Map<String, Action> ALL = find();

    private Actions() {}

    private static Map<String, Action> find() {
        String name = Actions.class.getPackageName();
        Map<String, Action> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(Folders.root().resolve("tests/src/main/java/" + name.replace('.', '/')))) {
            for (Path file :
                    files.filter(path -> !path.endsWith("package-info.java")).toList()) {
                Class<?> type =
                        Class.forName(name + "." + file.getFileName().toString().replace(".java", ""));
                if (Action.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
                    Action action = type.asSubclass(Action.class)
                            .getDeclaredConstructor()
                            .newInstance();
                    all.put(action.verb(), action);
                }
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the actions", e);
        }
        return all;
    }

    public static List<Action> all() {
        return List.copyOf(ALL.values());
    }

    public static Action named(String verb) {
        Action action = ALL.get(verb);
        if (action == null) {
            throw new IllegalArgumentException("there is no action '" + verb + "'; these exist: " + ALL.keySet());
        }
        return action;
    }

    /** Takes the step that this line of a plan describes. */
    public static void run(World world, String line) {
        Step step = step(line);
        named(step.verb()).run(world, step);
    }

    public static Step step(String line) {
        return Step.parse(line, verb -> named(verb).parameters());
    }

    public static Plan parse(String text) {
        return Plan.parse(text, verb -> named(verb).parameters());
    }
}
