package io.landfall.bot.report;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.totals.figure.FormColumns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the saved forms that are filled on an occasion, beside the standard report. */
public record SavedReports(FormStore store) {
    /** Those that follow each file. */
    public List<FormVersion> onChange(DatasetContract contract) throws IOException {
        boolean hasStandard = contract.report()
                .filter(report -> report.when().onChange() || report.when().onSeal())
                .isPresent();
        return following(contract, List.of(Occasion.CHANGE), hasStandard);
    }

    /** Those of a closed period. A form that follows each run of a recording is not meant for many runs. */
    public List<FormVersion> onClosing(DatasetContract contract) throws IOException {
        boolean hasRuns = Recording.of(contract).isPresent();
        return following(
                contract, hasRuns ? List.of(Occasion.CLOSING) : List.of(Occasion.CHANGE, Occasion.CLOSING), true);
    }

    /** Whether an uploaded workbook can't be filled yet, since no one has confirmed the figures of its columns. */
    public boolean awaitsColumns(FormVersion form) throws IOException {
        return form.files().contains(FormColumns.FILE)
                && !FormColumns.in(store.archive(form)).orElseThrow().isConfirmed();
    }

    /** An edited copy of the contract's form is the standard report, which must not be made twice. */
    private List<FormVersion> following(DatasetContract contract, List<Occasion> occasions, boolean hasStandard)
            throws IOException {
        List<String> standard =
                hasStandard && store.reportOf(contract.dataset()).isEmpty()
                        ? ReportBinding.formsOf(contract)
                        : List.of();
        List<FormVersion> forms = new ArrayList<>();
        for (FormVersion form : store.newest()) {
            if (form.dataset().equals(contract.dataset())
                    && form.exists()
                    && occasions.stream().anyMatch(form.schedule()::follows)
                    && !standard.contains(form.form())
                    && !awaitsColumns(form)) {
                forms.add(form);
            }
        }
        return forms;
    }
}
