package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractFiles;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FormColumns;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The page on which a person chooses the figure of each column of an uploaded workbook without marks. */
public final class ColumnPages implements WebFeature {
    private final FormRoutes forms;
    private final ContractFiles hdfs;
    private final WebCommands commands;

    public ColumnPages(Datasets datasets, FormStore store, ContractFiles hdfs, WebCommands commands) {
        this.forms = new FormRoutes(datasets, store);
        this.hdfs = hdfs;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(FormRoutes.FORM + "/columns", this::show);
        routes.post(FormRoutes.FORM + "/columns", FormRoutes.refusing(this::save));
    }

    private void show(Context context) throws IOException {
        FormVersion form = form(context);
        FormColumns saved = FormColumns.in(forms.store().archive(form)).orElseThrow();
        DatasetContract contract = forms.contract(context);
        List<DatasetContract> others = others(context);
        ColumnProposals proposals = new ColumnProposals(contract, others);
        List<FormColumns.Choice> columns = saved.columns().stream()
                .map(column -> column.with(
                        column.figure().isEmpty() && !saved.isConfirmed()
                                ? proposals.of(column, saved.columns())
                                : Figure.titled(column.figure(), others)))
                .toList();
        Pages.show(
                context,
                "forms/columns",
                Map.of(
                        "contract",
                        contract,
                        "form",
                        form,
                        "columns",
                        columns,
                        "unmatched",
                        saved.unmatched(),
                        "offers",
                        proposals.offers()));
    }

    private void save(Context context) throws IOException, InterruptedException {
        FormVersion form = form(context);
        if (!Integer.toString(form.number()).equals(context.formParam("version"))) {
            throw new FormRefusedException(Message.of("consolidated.changed"));
        }
        FormArchive archive = forms.store().archive(form);
        FormColumns saved = FormColumns.in(archive).orElseThrow();
        List<FormColumns.Choice> columns = saved.columns().stream()
                .map(column -> column.with(figure(context, column)))
                .toList();
        String id = FormRoutes.newId();
        hdfs.writeNew(
                FormStore.uploadPath(id),
                new FormColumns(columns, saved.unmatched(), true)
                        .addedTo(archive)
                        .zip());
        commands.answer(context, forms.change(context).with(Argument.UPLOAD, id));
    }

    private String figure(Context context, FormColumns.Choice column) {
        String formula = Objects.toString(context.formParam("column-" + column.index()), "")
                .strip();
        try {
            return formula.isEmpty()
                    ? ""
                    : FormColumns.figure(formula, forms.contract(context), others(context))
                            .pinned();
        } catch (FormulaException e) {
            throw new FormRefusedException(
                    Message.of("consolidated.at")
                            .with("place", column.head())
                            .with("text", e.mistake().message()),
                    e);
        }
    }

    private FormVersion form(Context context) throws IOException {
        commands.permit(context, Verb.FORM.role(), "form " + context.pathParam("dataset"));
        return forms.inForce(context)
                .filter(form -> form.files().contains(FormColumns.FILE))
                .orElseThrow(NotFoundResponse::new);
    }

    private List<DatasetContract> others(Context context) {
        return forms.datasets().othersSeenBy(Visitors.of(context), forms.contract(context));
    }
}
