package io.landfall.engine;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The build keeps Flink and Kafka out of this module; this keeps its packages in order. */
class ArchitectureTest {
    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.landfall.engine.(*)..")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages("io.landfall.engine"));
    }
}
