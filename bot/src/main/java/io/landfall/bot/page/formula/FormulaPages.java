package io.landfall.bot.page.formula;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.contracts.ShownContracts;
import io.landfall.bot.page.figure.FigureGrid;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.SeenFigures;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.FormulaRequest;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.totals.figure.Figure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The page of formulas, rules, steps and limits. Its own routes store nothing: the page saves with the command {@code edit}. */
public final class FormulaPages implements WebFeature {
    private final Datasets datasets;
    private final LedgerFiles hdfs;
    private final RowsDatabase rows;
    private final DatasetRemarks remarks;
    private final WebCommands commands;
    private final WorkerAnswers worker;
    private final Path inbox;

    public FormulaPages(
            Datasets datasets,
            LedgerFiles hdfs,
            RowsDatabase rows,
            DatasetRemarks remarks,
            WebCommands commands,
            WorkerAnswers worker,
            Path inbox) {
        this.datasets = datasets;
        this.hdfs = hdfs;
        this.rows = rows;
        this.remarks = remarks;
        this.commands = commands;
        this.worker = worker;
        this.inbox = inbox;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/datasets/{dataset}/formulas", context -> show(context, "formulas/page", saved(context), List.of()));
        routes.post("/datasets/{dataset}/formulas", refusing(this::step));
        routes.post("/datasets/{dataset}/formulas/preview", refusing(this::preview));
    }

    private static Handler refusing(Handler handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (NoAnswerException e) {
                context.status(HttpStatus.CONFLICT).result(Pages.texts(context).said(e.coded()));
            } catch (InvalidEditException e) {
                context.status(HttpStatus.CONFLICT).result(Pages.texts(context).said(e.coded()));
            } catch (FormulaException e) {
                context.status(HttpStatus.CONFLICT)
                        .result(Pages.texts(context).said(e.mistake().message()));
            }
        };
    }

    private UnsavedContract saved(Context context) throws IOException {
        String dataset = ShownContracts.dataset(context);
        commands.permit(context, Verb.EDIT.role(), "edit " + dataset);
        return new UnsavedContract(new ShownContracts(hdfs).editable(dataset));
    }

    private UnsavedContract unsaved(Context context) throws IOException {
        UnsavedContract contract = saved(context);
        contract.apply(Edit.parse(Objects.requireNonNullElse(context.formParam("changes"), "[]")));
        return contract;
    }

    private static ItemForm form(Context context) {
        return new ItemForm(context.formParamMap(), Pages.texts(context));
    }

    private void step(Context context) throws IOException {
        UnsavedContract contract = unsaved(context);
        if (form(context).text("kind").equals("settings")) {
            takeSettings(context, contract);
            return;
        }
        contract.apply(ItemEdits.of(form(context), contract.now(), others(context, contract))
                .edits());
        contract.apply(FurtherChannels.of(form(context), contract.now()));
        if (form(context).kind() == ItemKind.FIGURE && !form(context).removes()) {
            // Only the changed contract shows whether the figure is now calculated from itself.
            Figure.parse(
                    FormulaText.bracketed(form(context).text("figure")),
                    contract.now().contract(),
                    others(context, contract));
        }
        show(context, "formulas/items", contract, List.of());
    }

    private void takeSettings(Context context, UnsavedContract contract) throws IOException {
        ItemForm form = form(context);
        List<DatasetContract> others = others(context, contract);
        DatasetContract source = others.stream()
                .filter(other -> other.dataset().equals(form.text("source")))
                .findFirst()
                .orElseThrow(() -> form.refusal("stale"));
        if (Recording.of(source).isPresent()
                != Recording.of(contract.now().contract()).isPresent()) {
            throw form.refusal("other-kind", source.title());
        }
        Attributes given = new Attributes(new ShownContracts(hdfs).editable(source.dataset()));
        TakenSettings taken = new TakenSettings(given, contract.now(), others, form.texts());
        contract.apply(taken.edits());
        show(context, "formulas/items", contract, taken.notes());
    }

    private List<DatasetContract> others(Context context, UnsavedContract contract) {
        return datasets.othersSeenBy(Visitors.of(context), contract.now().contract());
    }

    private void show(Context context, String template, UnsavedContract contract, List<String> notes) {
        Texts texts = Pages.texts(context);
        DatasetContract own = contract.now().contract();
        List<DatasetContract> others = others(context, contract);
        Pages.show(
                context,
                template,
                Map.of(
                        "items",
                        new ShownItems(contract.now(), others, texts),
                        "vocabulary",
                        Vocabulary.of(own, others, texts),
                        "notes",
                        notes,
                        "changes",
                        contract.changes()));
    }

    private void preview(Context context) throws IOException, InterruptedException, NoAnswerException {
        UnsavedContract contract = unsaved(context);
        ItemForm form = form(context);
        Optional<String> ambiguous = form.ambiguous();
        if (ambiguous.isPresent()) {
            Message question = Message.text(form.texts().get("formulas.which-reading"));
            showMistake(context, contract, new FormulaPreview.Mistake("", ambiguous.get(), 0, 0, question));
        } else if (form.kind() == ItemKind.FIGURE) {
            previewFigure(context, contract, form);
        } else {
            previewRows(context, contract, form);
        }
    }

    /** A figure needs no worker: PostgreSQL has its rows. */
    private void previewFigure(Context context, UnsavedContract contract, ItemForm form) {
        DatasetContract own = contract.now().contract();
        String formula = form.required("formula");
        try {
            SeenFigures figure = new SeenFigures(
                    Map.of(form.required("figure"), Figure.parse(formula, own, others(context, contract))), List.of());
            Pages.show(
                    context,
                    "formulas/figurePreview",
                    Map.of("grid", FigureGrid.read(rows, remarks, own, figure, form.texts())));
        } catch (FormulaException e) {
            showMistake(context, contract, e.in(form.text("figure"), formula).mistake());
        }
    }

    private static void showMistake(Context context, UnsavedContract contract, FormulaPreview.Mistake mistake) {
        FormulaPreview preview = new FormulaPreview("", Map.of(), Optional.of(mistake), Optional.empty());
        showPreview(context, contract, preview, mistake.subject());
    }

    private static void showPreview(Context context, UnsavedContract contract, FormulaPreview preview, String subject) {
        ShownPreview shown =
                new ShownPreview(preview, subject, form(context), contract.now().contract());
        Pages.show(context, "formulas/preview", Map.of("shown", shown));
    }

    private void previewRows(Context context, UnsavedContract contract, ItemForm form)
            throws IOException, InterruptedException, NoAnswerException {
        ItemEdits.Step step = ItemEdits.tried(form, contract.now());
        if (step.subject().isEmpty()) {
            throw form.refusal("stale");
        }
        contract.apply(step.edits());
        String dataset = ShownContracts.dataset(context);
        commands.check(context, Verb.TRY.with(Argument.DATASET, dataset).with(Argument.CHANGES, contract.changes()));
        FormulaRequest request = new FormulaRequest(
                dataset, contract.changes(), step.subject(), new ShownContracts(hdfs).proposal(dataset), inbox);
        worker.await(context, request, contract.now().contract().sha256(), WorkerAnswers.PAGE_TIMEOUT)
                .ifPresentOrElse(
                        preview -> showPreview(context, contract, preview, step.subject()),
                        () -> context.status(HttpStatus.ACCEPTED)
                                .result(form.texts().get("formulas.waiting")));
    }
}
