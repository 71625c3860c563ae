package io.landfall.bot.report;

import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Persons;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.event.EventData;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Recipients;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.json.Json;
import io.landfall.totals.report.PeriodCommands;
import java.util.List;
import java.util.Optional;

/** Who gets the automatic reports of saved forms. They are noted when one is requested, so that delivering it needs no HDFS. */
public final class FormRecipients {
    private static final Recipients SUBSCRIBERS = new Recipients(true, List.of(), List.of());

    private final Persons persons;
    private final Datasets datasets;

    public FormRecipients(Persons persons, Datasets datasets) {
        this.persons = persons;
        this.datasets = datasets;
    }

    /** Notes those of a form's newest version. */
    public static void keep(Transaction transaction, FormVersion form) {
        transaction.update(
                "insert into form_recipients values (?, ?, ?) on conflict (dataset, form) do update set recipients = excluded.recipients",
                form.dataset(),
                form.form(),
                Json.text(form.schedule().recipients()));
    }

    /**
     * Those of a report that no chat asked for, without people who may no longer see its dataset. Someone who tries a saved form on the
     * page sends it to no one. A form that was chosen in place of the standard report goes where that one would.
     */
    public Recipients of(Transaction transaction, EventData.ReportReady report) {
        String command = report.commandId().orElse("");
        if (!command.startsWith(FormSchedule.COMMAND_PREFIX)
                && !command.startsWith(PeriodCommands.prefix(report.dataset(), Optional.of(report.form())))) {
            boolean isTrial = command.startsWith(WebCommands.ID_PREFIX)
                    && report.file().isEmpty()
                    && !isOfContract(report)
                    && !(hasOccasion(report) && ReportRequests.namesNoForm(transaction, command));
            return isTrial ? new Recipients(false, List.of(), List.of()) : SUBSCRIBERS;
        }
        return transaction
                .first(
                        "select recipients from form_recipients where dataset = ? and form = ?",
                        row -> Json.read(row.getString(1), Recipients.class),
                        report.dataset(),
                        report.form())
                .map(chosen -> new Recipients(
                        chosen.subscribers(),
                        chosen.people().stream()
                                .filter(id -> persons.find(transaction, id)
                                        .filter(person -> person.sees(report.dataset()))
                                        .isPresent())
                                .toList(),
                        chosen.addresses()))
                .orElse(SUBSCRIBERS);
    }

    private boolean hasOccasion(EventData.ReportReady report) {
        return datasets.forms(report.dataset()).stream()
                .anyMatch(form -> form.form().equals(report.form())
                        && form.schedule().occasion().isPresent());
    }

    private boolean isOfContract(EventData.ReportReady report) {
        return datasets.contract(report.dataset())
                .map(contract -> ReportBinding.formsOf(contract).contains(report.form()))
                .orElse(true);
    }
}
