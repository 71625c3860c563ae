package io.landfall.system;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The borders of ARCHITECTURE.md. No part of the product uses anything of {@code testing/}. */
class ModulesTest {
    @ParameterizedTest
    @CsvSource({
        "contract, contract",
        "formats, format contract",
        "engine, engine format contract",
        "flink-job, job engine format contract",
        "report-job, report contract",
        "publish, publish format contract",
        "collect, collect format contract",
        "bot, bot publish engine format contract",
        "local-chat, chat guard",
        "deploy/deployer, deployer contract",
        "deploy/local, local deployer contract",
        "cli, cli local deployer job report publish engine format contract"
    })
    void aModuleUsesOnlyWhatItMayAndItsPackagesHaveNoCycles(String module, String permitted) {
        JavaClasses classes = new ClassFileImporter().importPath(Path.of("../..", module, "target/classes"));
        String[] packages = Stream.of(permitted.split(" ", -1))
                .map(name -> "io.landfall." + name + "..")
                .toArray(String[]::new);

        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("io.landfall..").and(resideOutsideOfPackages(packages)))
                .check(classes);
        if (module.equals("bot")) { // it has no Hadoop client, and leaves the reading of files to its worker
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("org.apache.hadoop..", "io.landfall.engine.hdfs..")
                    .check(classes);
        }
        slices().matching("io.landfall.(**)").should().beFreeOfCycles().check(classes);
    }
}
