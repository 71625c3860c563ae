package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.contracts.ShownContracts;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.ReportPeriod;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.plan.PlanFigures;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A report without SQL: its choices, their preview, and saving it with a schedule. */
public final class BuilderPages implements WebFeature {
    private final FormRoutes forms;
    private final ShownContracts contracts;
    private final Database database;
    private final Persons persons;
    private final RowsDatabase rows;
    private final DatasetRemarks remarks;
    private final WebCommands commands;
    private final boolean hasMail;
    private final Clock clock;

    public BuilderPages(
            Datasets datasets,
            LedgerFiles hdfs,
            Database database,
            Persons persons,
            RowsDatabase rows,
            DatasetRemarks remarks,
            WebCommands commands,
            boolean hasMail,
            Clock clock) {
        this.forms = new FormRoutes(datasets, new FormStore(hdfs));
        this.contracts = new ShownContracts(hdfs);
        this.database = database;
        this.persons = persons;
        this.rows = rows;
        this.remarks = remarks;
        this.commands = commands;
        this.hasMail = hasMail;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/builder", context -> show(context, Optional.empty()));
        routes.get("/datasets/{dataset}/builder/preview", FormRoutes.refusing(this::preview));
        routes.get(
                FormRoutes.FORM,
                context -> show(context, Optional.of(forms.inForce(context).orElseThrow(NotFoundResponse::new))));
        routes.post(FormRoutes.FORM, FormRoutes.refusing(this::save));
    }

    private void show(Context context, Optional<FormVersion> saved) throws IOException {
        DatasetContract known = forms.contract(context);
        // Contracts are read in the background, so the known one may still lack a formula that was just saved.
        DatasetContract contract = context.queryParam("saved") == null && context.queryParam("resume") == null
                ? known
                : new ContractEditor(contracts.editable(known.dataset())).contract();
        commands.permit(context, Verb.FORM.role(), "form " + contract.dataset());
        List<Person> people = database.inTransaction(transaction -> Stream.concat(
                        persons.letIn(transaction).stream().map(Person::id), persons.admins(transaction).stream())
                .distinct()
                .flatMap(id -> persons.find(transaction, id).stream())
                .filter(person -> !person.hasPassword() && person.sees(contract.dataset()))
                .toList());
        Pages.show(
                context,
                "forms/builder",
                Map.of(
                        "hasNewSettings",
                        context.queryParam("saved") != null,
                        "isReport",
                        saved.filter(forms.store().replacing(contract.dataset())::contains)
                                .isPresent(),
                        "view",
                        new BuilderView(
                                offers(context, contract),
                                saved.map(FormVersion::form).orElseGet(FormRoutes::newName),
                                saved,
                                people,
                                hasMail,
                                Pages.texts(context))));
    }

    private BuilderOffers offers(Context context, DatasetContract contract) {
        return new BuilderOffers(contract, forms.datasets().othersSeenBy(Visitors.of(context), contract));
    }

    private void preview(Context context) {
        DatasetContract contract = forms.contract(context);
        Texts texts = Pages.texts(context);
        BuilderFields fields = new BuilderFields(context.queryParamMap(), texts);
        BuilderOffers offers = offers(context, contract);
        ReportPlan plan = fields.plan(offers);
        List<Figure> figures = PlanFigures.of(plan, contract, offers.others());
        ReportPeriod days =
                fields.period().on(clock.instant().atZone(fields.zone()).toLocalDate());
        PublishRules publish = contract.arrival().publish();
        if (!rows.isThere() || !publish.database() || publish.last().isPresent() || publish.every() > 1) {
            context.status(HttpStatus.CONFLICT).result(texts.get("forms.no-preview"));
            return;
        }
        try {
            Optional<PreviewView> view = PlanPreview.read(
                            rows, remarks, context, contract, plan, figures, Days.of(days.from(), days.to()))
                    .map(preview -> new PreviewView(contract, plan, preview, Texts.in(plan.language())));
            Pages.show(context, "forms/preview", Map.of("title", plan.title(), "days", days, "shown", view));
        } catch (SQLException | IOException | DatabaseException e) {
            context.status(HttpStatus.SERVICE_UNAVAILABLE)
                    .result(texts.get("forms.preview-failed", UntrustedText.message(String.valueOf(e.getMessage()))));
        }
    }

    private void save(Context context) throws IOException, InterruptedException {
        commands.permit(context, Verb.FORM.role(), "form " + context.pathParam("dataset"));
        BuilderFields fields = new BuilderFields(context.formParamMap(), Pages.texts(context));
        Request request =
                forms.change(context).with(Argument.SCHEDULE, Json.text(fields.schedule(forms.inForce(context))));
        commands.answer(
                context,
                fields.hasPlan()
                        ? request.with(Argument.PLAN, Json.text(fields.plan(offers(context, forms.contract(context)))))
                        : request);
    }
}
