package io.jofka.node;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Finds methods and constructors with too many parameters. Records may have more: they only hold values or wire services. */
final class ParameterLists {

    private final List<String> found = new ArrayList<>();

    private ParameterLists() {}

    /** Returns {@code Class.method: parameters} for each, in the order of the files. */
    static List<String> longerThan(int most, List<Path> files) throws IOException {
        ParameterLists lists = new ParameterLists();
        for (ClassTree type : lists.parse(files)) {
            lists.check(type, most);
        }
        return lists.found;
    }

    private List<ClassTree> parse(List<Path> files) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        List<ClassTree> all = new ArrayList<>();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(files));
            for (CompilationUnitTree unit : task.parse()) {
                new TreeScanner<@Nullable Void, @Nullable Void>() {
                    @Override
                    public @Nullable Void visitClass(ClassTree type, @Nullable Void none) {
                        all.add(type);

                        return super.visitClass(type, null);
                    }
                }.scan(unit, null);
            }
        }
        return all;
    }

    private void check(ClassTree type, int most) {

        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method && method.getParameters().size() > most) {
                boolean constructor = method.getName().contentEquals("<init>");
                if (!(constructor && type.getKind() == Tree.Kind.RECORD)) {
                    found.add(type.getSimpleName() + (constructor ? "" : "." + method.getName()) + ": "
                            + method.getParameters().size());
                }
            }
        }
    }
}
