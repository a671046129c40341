package io.jofka.runner;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures with JaCoCo which lines and branches run in the JVMs of the tests, and so also in embedded nodes. */
final class Coverage {
    private static final String VERSION = "0.8.16";
    private static final String AGENT = "org.jacoco.agent";
    private static final String CLI = "org.jacoco.cli";
    /** A directory of classes may also hold the jars of libraries. */
    private static final String PACKAGES = "io/jofka";

    /** The kinds of blocks in a file of JaCoCo's agent. */
    private static final int HEADER = 0x01;

    private static final int SESSION = 0x10;
    private static final int PROBES = 0x11;
    private static final long CRC64_POLYNOMIAL = 0xD800000000000000L;

    private final Project project;
    private final Path directory;
    private final Path measured;

    Coverage(Project project) {
        this.project = project;
        this.directory = project.root().resolve("target/coverage");
        this.measured = directory.resolve("jacoco.exec");
    }

    /** Removes the last report, and returns the option that starts the agent. */
    String prepare() {
        TextFiles.list(directory).forEach(TextFiles::delete);
        // the classes of an embedded node have no location
        return "-javaagent:" + download(AGENT, "runtime") + "=includes=io.jofka.*,inclnolocationclasses=true,destfile="
                + measured;
    }

    private Path download(String artifact, String classifier) {
        Path jar = project.root().resolve("target/jacoco/" + artifact + "-" + VERSION + "-" + classifier + ".jar");
        if (!Files.exists(jar)) {
            String coordinates = String.join(":", "org.jacoco", artifact, VERSION, "jar", classifier);
            LoggedCommand.require(
                    List.of(
                            "mvn",
                            "-B",
                            "-q",
                            "-N",
                            "dependency:copy",
                            "-Dartifact=" + coordinates,
                            "-DoutputDirectory=" + jar.getParent()),
                    project,
                    "jacoco");
        }
        return jar;
    }

    /** Writes the report for the modules that were built, and returns its first page. */
    Path report(List<MavenModule> tested) {
        List<MavenModule> modules = project.withDependencies(tested).stream()
                .filter(module -> !module.path().startsWith("tests")
                        && Files.isDirectory(module.classes().resolve(PACKAGES)))
                .toList();
        List<String> command = new ArrayList<>(List.of(WorkerCommand.jdkProgram("java"), "-jar"));
        command.addAll(List.of(download(CLI, "nodeps").toString(), "report", measured.toString(), "--name", "Jofka"));
        command.addAll(List.of("--html", directory.toString(), "--xml", directory + "/jacoco.xml"));
        Map<String, Path> classFiles = new HashMap<>();
        for (MavenModule module : modules) {
            command.addAll(
                    List.of("--classfiles", module.classes().resolve(PACKAGES).toString()));
            command.addAll(List.of("--sourcefiles", module.directory() + "/src/main/java"));
            TextFiles.list(module.classes())
                    .forEach(file ->
                            classFiles.put(module.classes().relativize(file).toString(), file));
        }
        try {
            Files.write(measured, withIdsOf(classFiles, Files.readAllBytes(measured)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        LoggedCommand.require(command, project, "jacoco");
        return project.root().relativize(directory.resolve("index.html"));
    }

    /**
     * JaCoCo identifies a class by a checksum, and would ignore the classes whose constants the loader of embedded nodes has
     * changed. Their code and so their probes are unchanged, so they get the checksums of their files.
     */
    static byte[] withIdsOf(Map<String, Path> classFiles, byte[] blocks) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(blocks));
        while (in.available() > 0) {
            switch (in.readByte()) {
                case HEADER -> in.skipNBytes(2 * Character.BYTES);
                case SESSION -> in.skipNBytes(in.readUnsignedShort() + 2L * Long.BYTES);
                case PROBES -> {
                    int idAt = blocks.length - in.available();
                    in.skipNBytes(Long.BYTES);
                    Path file = classFiles.get(in.readUTF() + ".class");
                    if (file != null) {
                        ByteBuffer.wrap(blocks).putLong(idAt, crc64(Files.readAllBytes(file)));
                    }
                    in.skipNBytes(Math.ceilDiv(readVarInt(in), Byte.SIZE));
                }
                default -> throw new RunFailure("JaCoCo's measurements have an unknown format");
            }
        }
        return blocks;
    }

    private static int readVarInt(DataInputStream in) throws IOException {
        int low = in.readUnsignedByte();
        return low < 0x80 ? low : (low & 0x7f) | (readVarInt(in) << 7);
    }

    private static long crc64(byte[] bytes) {
        long sum = 0;
        for (byte next : bytes) {
            sum ^= Byte.toUnsignedLong(next);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                sum = (sum >>> 1) ^ ((sum & 1) * CRC64_POLYNOMIAL);
            }
        }
        return sum;
    }
}
