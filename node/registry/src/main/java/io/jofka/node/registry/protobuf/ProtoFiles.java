package io.jofka.node.registry.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.SchemaSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Links a schema with the files that it imports. A descriptor is printed and parsed again, so that both notations obey the
 * same rules and the stored text means the same as what was registered.
 */
final class ProtoFiles {
    /** The file name that Confluent's clients expect in a descriptor. */
    private static final String ROOT = "default";

    private static final Pattern BASE64 = Pattern.compile("(?!//)[A-Za-z0-9+/\\r\\n]++[=\\r\\n]*+");

    /** @param undefined options and imports without a definition, which the descriptor cannot hold */
    record Linked(String text, FileDescriptor descriptor, List<String> undefined) {}

    private final Map<String, String> references = new HashMap<>();
    private final Map<String, FileDescriptor> linked = new HashMap<>();
    private final Set<String> started = new HashSet<>();
    private final DeclarationBudget budget = new DeclarationBudget();

    private ProtoFiles() {}

    static Linked link(SchemaSource source) {
        var files = new ProtoFiles();
        source.imports().forEach(reference -> files.references.putIfAbsent(reference.name(), reference.text()));
        return files.file(ROOT, source.text(), !source.imported());
    }

    static FileDescriptor builtIn(String name, String text) {
        return new ProtoFiles().file(name, text, false).descriptor();
    }

    private Linked file(String name, String source, boolean strict) {
        // Parsers, also those of clients, end a comment only at a line feed.
        String text = source.replaceAll("\r(?!\n)", "\n");
        if (text.isBlank()) {
            throw new InvalidSchema("The schema is empty.");
        }
        if (BASE64.matcher(text.strip()).matches()) {
            text = print(text, strict);
        }
        var file = FileDescriptorProto.newBuilder().setName(name);
        ProtoFileElement element = ProtoText.parse(text, file);
        var imports = new ArrayList<FileDescriptor>();
        var undefined = new ArrayList<String>();
        Set<String> publicImports = new HashSet<>(element.getPublicImports());
        Stream.of(element.getImports(), element.getPublicImports(), element.getWeakImports())
                .flatMap(List::stream)
                .distinct()
                .forEach(literal -> {
                    String path = ProtoLiterals.text(literal);
                    FileDescriptor found = resolve(path, strict);
                    if (found == null) {
                        undefined.add("import " + path);
                        return;
                    }
                    if (publicImports.contains(literal)) {
                        file.addPublicDependency(imports.size());
                    }
                    file.addDependency(path);
                    imports.add(found);
                });
        var mapper = new DescriptorMapper(element, file, budget);
        var symbols = new Symbols(List.of(build(file.build(), imports)));
        mapper.complete(symbols, new ProtoOptions(symbols, budget, strict, undefined));
        FileDescriptor descriptor = build(file.build(), imports);
        ProtoRules.check(descriptor, strict);
        return new Linked(text, descriptor, List.copyOf(undefined));
    }

    private String print(String base64, boolean strict) {
        FileDescriptorProto file;
        try {
            file = FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(base64));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new InvalidSchema(
                    "The schema is neither .proto text nor a base64 FileDescriptorProto: " + e.getMessage());
        }
        if (!(file.hasEdition() ? List.of("editions") : List.of("", "proto2", "proto3")).contains(file.getSyntax())) {
            throw ProtoEditions.unsupported();
        }
        if (!file.getUnknownFields().asMap().isEmpty() || file.getSerializedSize() == 0) {
            throw new InvalidSchema("The schema is neither .proto text nor a base64 FileDescriptorProto.");
        }
        new DeclarationBudget().declareAll(DeclarationBudget.packageName(file.getPackage()), file);
        FileDescriptor descriptor = build(
                file,
                file.getDependencyList().stream()
                        .flatMap(path -> Stream.ofNullable(resolve(path, strict)))
                        .toList());
        ProtoRules.check(descriptor, strict);
        return ProtoPrinter.print(descriptor);
    }

    private @Nullable FileDescriptor resolve(String path, boolean strict) {
        String text = references.get(path);
        if (text == null || BuiltInFiles.RUNTIME.containsKey(path)) {
            FileDescriptor builtIn = BuiltInFiles.find(path);
            if (builtIn == null && strict) {
                throw new InvalidSchema("The import \"%s\" is missing. Register it, and add a reference with this name."
                        .formatted(path));
            }
            return builtIn;
        }
        if (started.add(path)) {
            try {
                linked.put(path, file(path, text, false).descriptor());
            } catch (InvalidSchema e) {
                throw new InvalidSchema("In \"%s\": %s".formatted(path, e.getMessage()));
            }
        } else if (!linked.containsKey(path)) {
            throw new InvalidSchema("\"%s\" imports itself.".formatted(path));
        }
        return linked.get(path);
    }

    private static FileDescriptor build(FileDescriptorProto file, List<FileDescriptor> imports) {
        try {
            return FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) { // the library expects descriptors from protoc, and does not check everything
            throw new InvalidSchema("The descriptor is inconsistent: " + e.getMessage());
        }
    }
}
