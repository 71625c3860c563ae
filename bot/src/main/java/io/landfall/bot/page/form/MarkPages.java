package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.report.Reports;
import io.landfall.bot.report.SavedReports;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.CalendarPeriod.Length;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.totals.mark.FormExample;
import io.landfall.totals.mark.FormMistakes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the author of a Word or Excel form sees: the list of marks, the mistakes of an upload, and the filled pages. */
public final class MarkPages implements WebFeature {

    private static final int MAX_FILES = 100;
    private static final int MAX_REPORTS = 100;

    private final FormRoutes forms;
    private final LedgerFiles hdfs;
    private final Histories histories;
    private final RowsDatabase rows;
    private final Database database;
    private final Reports reports;

    public MarkPages(
            Datasets datasets,
            LedgerFiles hdfs,
            Histories histories,
            RowsDatabase rows,
            Database database,
            Reports reports) {
        this.forms = new FormRoutes(datasets, new FormStore(hdfs));
        this.hdfs = hdfs;
        this.histories = histories;
        this.rows = rows;
        this.database = database;
        this.reports = reports;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(FormRoutes.MARKS, this::list);
        routes.get(FormRoutes.MARKS + "/mistakes", this::mistakes);
        routes.get(
                FormRoutes.MARKS + "/pages",
                context -> context.redirect("/datasets/"
                        + forms.contract(context).dataset() + "/forms/" + FormRoutes.name(context) + "/pages"));
        routes.get(FormRoutes.FORM + "/pages", this::pages);
        routes.get("/datasets/{dataset}/reports/periods", this::periods);
    }

    /** Offers the month, the quarter and the year of the newest rows, so that their days need not be typed. */
    private void periods(Context context) throws IOException {
        DatasetContract contract = forms.contract(context);
        List<CalendarPeriod> periods = example(contract).period().stream()
                .flatMap(month -> Stream.of(Length.MONTH, Length.QUARTER, Length.YEAR)
                        .map(length -> CalendarPeriod.on(length, month.last())))
                .toList();
        String form = Objects.toString(context.queryParam("form"), "");
        Pages.show(context, "forms/periods", Map.of("dataset", contract.dataset(), "form", form, "periods", periods));
    }

    private FormExample example(DatasetContract contract) throws IOException {
        return FormExample.of(contract, histories.readNewest(contract.dataset(), DatasetState::counting));
    }

    private void list(Context context) throws IOException {
        DatasetContract contract = forms.contract(context);
        List<Version> counting = histories.readNewest(contract.dataset(), DatasetState::counting);
        FormExample example = FormExample.of(contract, counting);
        List<Version> shown = example.run()
                .map(List::of)
                .orElseGet(() -> TotalRules.of(contract).taken(counting, example.days()));
        List<DatasetContract> others = forms.datasets().othersSeenBy(Visitors.of(context), contract);
        MarkSheet sheet = new MarkSheet(
                contract, others, example, entries(contract.dataset(), shown), rows, Pages.texts(context));
        Pages.show(context, "forms/marks", Map.of("contract", contract, "sheet", sheet));
    }

    private List<LedgerEntry> entries(String dataset, List<Version> versions) throws IOException {
        Set<String> keys =
                versions.stream().map(version -> version.stored().file().key()).collect(Collectors.toSet());
        List<LedgerEntry> entries = new ArrayList<>();
        for (String unit : versions.stream()
                .map(version -> version.stored().unit())
                .distinct()
                .limit(MAX_FILES)
                .toList()) {
            new Ledger(hdfs).entries(new UnitRef(dataset, unit)).ifPresent(entries::addAll);
        }
        return entries.stream()
                .filter(entry -> keys.contains(entry.file().key()))
                .toList();
    }

    private void mistakes(Context context) throws IOException {
        Optional<FormMistakes> refused = hdfs.read(
                        FormMistakes.path(forms.contract(context).dataset()))
                .map(bytes -> Json.read(bytes, FormMistakes.class))
                .filter(found -> found.requestedBy().equals(Visitors.of(context).onThePage()));
        Pages.show(context, "forms/mistakes", Map.of("refused", refused));
    }

    /** Shows the newest report of the form's present version. If there is none, the page asks for one. */
    private void pages(Context context) throws IOException {
        DatasetContract contract = forms.contract(context);
        FormVersion form = forms.inForce(context).orElseThrow(NotFoundResponse::new);
        if (new SavedReports(forms.store()).awaitsColumns(form)) {
            context.redirect("/datasets/" + contract.dataset() + "/forms/" + form.form() + "/columns");
            return;
        }
        Optional<Reports.Made> newest =
                database
                        .inTransaction(transaction -> reports.newest(transaction, contract.dataset(), 0, MAX_REPORTS))
                        .stream()
                        .filter(made -> made.report().form().equals(form.form())
                                && made.at().isAfter(form.at()))
                        .findFirst();
        Pages.show(
                context,
                "forms/pages",
                Map.of(
                        "contract",
                        contract,
                        "form",
                        form,
                        "newest",
                        newest,
                        "isReport",
                        forms.store().replacing(contract.dataset()).contains(form),
                        "example",
                        form.schedule().follows(Occasion.SUMMARY)
                                ? new FormExample(Optional.empty(), Days.ALL)
                                : example(contract)));
    }
}
