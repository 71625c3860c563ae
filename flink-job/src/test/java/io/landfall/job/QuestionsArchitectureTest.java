package io.landfall.job;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.reading.Question;
import org.junit.jupiter.api.Test;

/** Questions come from the catalogue, and what a doubt does from the policy. */
class QuestionsArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(
                    "io.landfall.contract",
                    "io.landfall.totals",
                    "io.landfall.reading",
                    "io.landfall.rows",
                    "io.landfall.history",
                    "io.landfall.drafting",
                    "io.landfall.job");

    /** The others are in the module contract, because programs without the engine need their ids. */
    @Test
    void onlyTheCatalogueMakesQuestions() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.landfall.reading.question")
                .and()
                .haveNameNotMatching("io.landfall.contract.*\\.(Question|Choices|CodeQuestion|Doubt|Unusual)")
                .should()
                .callConstructorWhere(DescribedPredicate.describe(
                        "it makes a question", call -> call.getTargetOwner().isEquivalentTo(Question.class)))
                .check(CLASSES);
    }

    @Test
    void onlyThePolicyAndTheParserOfContractsBranchOnTheMode() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.landfall.contract.dataset", "io.landfall.contract.internal.policy")
                .should()
                .accessClassesThat()
                .belongToAnyOf(ReadingRules.Mode.class)
                .check(CLASSES);
    }
}
