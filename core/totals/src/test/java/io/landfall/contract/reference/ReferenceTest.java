package io.landfall.contract.reference;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Generates the lists in {@code docs/reference}. */
class ReferenceTest {
    @Test
    void thePageOfSettingsIsCurrent() throws IOException {
        GeneratedFile.checkPage("settings.md", SettingsPage.generate());
    }

    @Test
    void thePageOfContractKeysIsCurrent() throws IOException {
        GeneratedFile.checkPage("contract-keys.md", SchemaPage.ofContracts());
    }

    @Test
    void thePageOfEventsIsCurrent() throws IOException {
        GeneratedFile.checkPage("event-types.md", SchemaPage.ofEvents());
    }

    @Test
    void thePageOfFunctionsIsCurrent() throws IOException {
        GeneratedFile.checkPage("functions.md", FunctionsPage.generate());
    }

    @Test
    void thePageOfMarksIsCurrent() throws IOException {
        GeneratedFile.checkPage("report-marks.md", MarksPage.generate());
    }

    @Test
    void thePageOfMetricsIsCurrent() throws IOException {
        GeneratedFile.checkPage("metrics.md", MetricsPage.generate());
    }
}
