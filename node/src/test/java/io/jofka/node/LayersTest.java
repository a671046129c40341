package io.jofka.node;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of docs/internals/architecture.md that the dependencies between modules do not enforce. */
@Tag("slow")
final class LayersTest {
    private static final String ROOT = "io.jofka.node.";

    /** What faces may take from below: values that storage hands upwards unchanged. */
    private static final DescribedPredicate<JavaClass> STORAGE_VALUES = new DescribedPredicate<>("values of storage") {
        @Override
        public boolean test(JavaClass type) {
            String name = type.getFullName();
            return name.equals(ROOT + "storage.LogSlice")
                    || name.startsWith(ROOT + "storage.Log$")
                    || name.equals(ROOT + "storage.StorageFailure")
                    || name.startsWith(ROOT + "storage.StorageFailure$");
        }
    };

    private static final String[] MACHINES = packages(
            "partition",
            "metadata",
            "shard",
            "balance.plan",
            "access",
            "groups.message",
            "groups.machine",
            "groups.streams",
            "transactions.machine",
            "queues.machine",
            "links.machine",
            "tier.machine",
            "backup.machine",
            "registry.machine");

    private static final String[] EDGES = packages(
            "rest",
            "kafka",
            "*.rest",
            "*.kafka",
            "records.convert",
            "records.produce",
            "records.read",
            "proxy",
            "live",
            "lab",
            "demo",
            "applications");

    static final ArchRule EDGES_USE_SERVICES = noClasses()
            .that()
            .resideInAnyPackage(EDGES)
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            packages("storage", "partition", "consensus", "broker.replica", "controller.runtime"))
                    .and(not(STORAGE_VALUES)));

    static final ArchRule MACHINES_USE_NO_SERVICES = noClasses()
            .that()
            .resideInAnyPackage(MACHINES)
            .should()
            .dependOnClassesThat(resideInAnyPackage(EDGES)
                    .or(resideInAnyPackage(packages(
                            "broker", "controller", "coordinator", "*.coordinator", "security", "server", "peer"))));

    static final ArchRule NO_CYCLES =
            slices().matching("io.jofka.node.(*)..").should().beFreeOfCycles();

    /** Each package on its own, while {@link #NO_CYCLES} counts its subpackages as part of it. */
    private static final SliceAssignment PACKAGES = new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(type.getPackageName());
        }

        @Override
        public String getDescription() {
            return "packages";
        }
    };

    static final ArchRule NO_CYCLES_OF_SUBPACKAGES =
            slices().assignedFrom(PACKAGES).should().beFreeOfCycles();

    static final ArchRule MACHINES_ARE_PURE = noClasses()
            .that()
            .resideInAnyPackage(MACHINES)
            .and()
            .resideOutsideOfPackage(ROOT + "metadata.proto..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.io",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.net..",
                    "java.util.concurrent..",
                    "java.time..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.lang.Thread")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    /** A decision that needs the rows of a feature belongs into its {@link FeatureRules}. */
    static final ArchRule DECISIONS_READ_NO_ROWS = noClasses()
            .that()
            .resideInAPackage(ROOT + "metadata.decide")
            .should()
            .callMethod(FeatureTable.class, "rows")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(TierTables.class, BackupPins.class, RemoteLog.class);

    static final ArchRule ONLY_STORAGE_OPENS_FILES = noClasses()
            .that()
            .resideOutsideOfPackages(
                    ROOT + "storage..",
                    ROOT + "consensus..",
                    ROOT + "boot..",
                    ROOT + "common..",
                    ROOT + "tier.store",
                    // a program of its own
                    ROOT + "kafka.migration..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("java\\.nio\\.channels\\.FileChannel|java\\.io\\.File.*|java\\.nio\\.file\\.Files");

    static final ArchRule ONLY_SNAPSHOTS_KNOW_H2 = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "storage.snapshot..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.h2..", "java.sql..");

    static final ArchRule ONLY_KAFKA_AND_CONSENSUS_KNOW_KAFKA = noClasses()
            .that()
            .resideOutsideOfPackages(packages("kafka", "*.kafka", "consensus"))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka..");

    static final ArchRule ONLY_BOOT_READS_CONFIGURATION = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "boot..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.eclipse.microprofile.config..")
            .orShould()
            .callMethod(System.class, "getenv", String.class)
            .orShould()
            .callMethod(System.class, "getProperty", String.class);

    /** Called as a plain test: ArchUnit's own engine reported none of the rules under Surefire. */
    @Test
    void rulesHold() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(location -> !location.contains("test-classes") && !location.contains("-tests.jar"))
                .importPackages("io.jofka.node");
        assertThat("classes were found", classes.size(), greaterThan(100));
        for (ArchRule rule : List.of(
                EDGES_USE_SERVICES,
                MACHINES_USE_NO_SERVICES,
                NO_CYCLES,
                NO_CYCLES_OF_SUBPACKAGES,
                MACHINES_ARE_PURE,
                DECISIONS_READ_NO_ROWS,
                ONLY_STORAGE_OPENS_FILES,
                ONLY_SNAPSHOTS_KNOW_H2,
                ONLY_KAFKA_AND_CONSENSUS_KNOW_KAFKA,
                ONLY_BOOT_READS_CONFIGURATION)) {
            rule.check(classes);
        }
    }

    private static String[] packages(String... names) {
        return Stream.of(names).map(name -> ROOT + name + "..").toArray(String[]::new);
    }
}
