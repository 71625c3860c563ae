package io.landfall.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.upgrade.Upgrade;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The borders of ARCHITECTURE.md. No part of the product uses anything of {@code testing/}. */
class ModulesTest {
    @Test
    void requestsForTheWorkerLoadWithoutHadoop() throws Exception {
        Path drafting = Path.of("../../core/drafting/target/classes");
        List<URL> libraries = new ArrayList<>(List.of(drafting.toUri().toURL()));
        for (String module :
                List.of("formats", "audit", "totals", "reading", "rows", "history")) { // the bot has these too
            libraries.add(
                    Path.of("../../core", module, "target/classes").toUri().toURL());
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("/org/apache/hadoop/")) {
                libraries.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader bot =
                new URLClassLoader(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(bot.getResource("org/apache/hadoop/fs/Path.class")).isNull();
            assertThat(new ClassFileImporter()
                            .importPath(drafting)
                            .get("io.landfall.drafting.worker.WorkerRequest")
                            .getAllSubclasses())
                    .isNotEmpty()
                    .allSatisfy(request -> assertThat(
                                    Class.forName(request.getName(), true, bot).getDeclaredMethods())
                            .isNotEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "core/contract, contract",
        "core/totals, totals contract",
        "core/formats, format contract",
        "core/audit, audit format contract",
        "core/reading, reading audit format contract",
        "core/rows, rows reading audit format totals contract",
        "core/history, history rows reading audit format totals contract",
        "core/drafting, drafting history rows reading audit format totals contract",
        "flink-job, job drafting history rows reading audit format totals contract",
        "report-job, report totals contract",
        "connectors/publish, publish format totals contract",
        "connectors/collect, collect format contract",
        "bot, bot publish drafting history rows reading audit format totals contract",
        "deploy/local-chat, chat guard",
        "deploy/deployer, deployer contract",
        "deploy/local, local deployer contract",
        "cli, cli local deployer job report publish drafting history rows reading audit format totals contract"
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
                    .resideInAnyPackage("org.apache.hadoop..", "io.landfall.rows.hdfs..")
                    .check(classes);
        }
        slices().matching("io.landfall.(**)").should().beFreeOfCycles().check(classes);
        readersDoNotKnowOfTheUpgrade(classes);
    }

    /** They take what counts from {@link History}. The job writes, so it may ask, but only through {@link Upgrade#isFinished}. */
    private static void readersDoNotKnowOfTheUpgrade(JavaClasses classes) {
        DescribedPredicate<JavaClass> others =
                resideOutsideOfPackages("..upgrade..").and(not(equivalentTo(History.class)));
        noClasses().that(others).should().callMethod(Upgrade.class, "marker").check(classes);
        noClasses()
                .that(others.and(resideOutsideOfPackages("io.landfall.job..")))
                .should()
                .dependOnClassesThat(equivalentTo(Upgrade.class))
                .allowEmptyShould(true)
                .check(classes);
    }
}
