package io.landfall.job;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stage sees the stages before it, never a later one; few packages know Hadoop or Kafka. */
class ArchitectureTest {
    private static final String ROOT = "io.landfall.job.";
    private static final List<String> STAGES =
            List.of("arrival", "landing", "parsing", "validation", "preprocessing", "storage", "sql", "sealing");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.landfall.job");

    @Test
    void noStageSeesALaterOne() {
        for (int stage = 0; stage < STAGES.size() - 1; stage++) {
            noClasses()
                    .that()
                    .resideInAPackage(ROOT + STAGES.get(stage) + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(stagesAfter(stage))
                    .check(CLASSES);
        }
    }

    @Test
    void theLedgerSeesNoStageAfterLanding() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "ledger..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(stagesAfter(STAGES.indexOf("landing")))
                .check(CLASSES);
    }

    private static String[] stagesAfter(int stage) {
        return STAGES.stream().skip(stage + 1L).map(name -> ROOT + name + "..").toArray(String[]::new);
    }

    @Test
    void eventsAndSettingsSeeNoStage() {
        String[] stages = STAGES.stream().map(name -> ROOT + name + "..").toArray(String[]::new);
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + "event", ROOT + "config")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(stages)
                .check(CLASSES);
    }

    @Test
    void onlyTheWriterOfFlinkKnowsHadoop() {
        noClasses()
                .that()
                .haveNameNotMatching(".*FlinkParquetWriters")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.hadoop..")
                .check(CLASSES);
    }

    @Test
    void onlyEventsControlAndWindowsKnowKafka() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + "event", ROOT + "control", ROOT + "window")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.kafka..", "org.apache.flink.connector.kafka..")
                .check(CLASSES);
    }
}
