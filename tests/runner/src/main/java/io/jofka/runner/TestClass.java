package io.jofka.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A class with tests.
 *
 * @param name its qualified name
 */
record TestClass(MavenModule module, String name) {
    static final Pattern SOURCE = Pattern.compile(".*(Test|Sim|Fuzz|IT)\\.java");

    static List<TestClass> of(MavenModule module) {
        Path sources = module.directory().resolve("src/test/java");
        return TextFiles.list(sources).stream()
                .map(file -> sources.relativize(file).toString())
                .filter(file -> SOURCE.matcher(file).matches())
                .map(file ->
                        new TestClass(module, file.replaceAll("\\.java$", "").replaceAll("[/\\\\]", ".")))
                .toList();
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    boolean isBlackBox() {
        return name.endsWith("IT");
    }

    /** The tags of the compiled class and of all its methods. */
    Set<String> tags() {
        try {
            ClassModel model = ClassFile.of().parse(module.testClasses().resolve(name.replace('.', '/') + ".class"));
            List<AttributedElement> elements = new ArrayList<>(model.methods());
            elements.add(model);
            Set<String> tags = new TreeSet<>();
            for (AttributedElement element : elements) {
                element.findAttribute(Attributes.runtimeVisibleAnnotations())
                        .ifPresent(found -> found.annotations().forEach(annotation -> addTags(annotation, tags)));
            }
            return tags;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addTags(Annotation annotation, Set<String> tags) {
        if (annotation.className().stringValue().matches("Lorg/junit/jupiter/api/Tags?;")) {
            switch (annotation.elements().getFirst().value()) {
                case AnnotationValue.OfString tag -> tags.add(tag.stringValue());
                case AnnotationValue.OfArray repeated ->
                    repeated.values().forEach(tag -> addTags(((AnnotationValue.OfAnnotation) tag).annotation(), tags));
                default -> throw new IllegalStateException("not a tag: " + annotation);
            }
        }
    }
}
