package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractFiles;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The saved forms of a dataset with their versions, downloads and uploads. */
public final class FormPages implements WebFeature {
    private final FormRoutes forms;
    private final ContractFiles hdfs;
    private final Worker worker;
    private final WebCommands commands;
    private final Clock clock;

    public FormPages(
            Datasets datasets, FormStore store, ContractFiles hdfs, Worker worker, WebCommands commands, Clock clock) {
        this.forms = new FormRoutes(datasets, store);
        this.hdfs = hdfs;
        this.worker = worker;
        this.commands = commands;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(FormRoutes.FORMS, this::list);
        routes.get(FormRoutes.FORM + "/{version}/{file}", this::download);
        routes.post(FormRoutes.FORM + "/upload", FormRoutes.refusing(this::upload));
        routes.post(FormRoutes.MARKS + "/upload", FormRoutes.refusing(this::upload));
        routes.post(FormRoutes.MARKS + "/take", FormRoutes.refusing(this::take));
        routes.post(
                FormRoutes.FORM + "/make",
                context -> commands.answer(
                        context,
                        forms.inForce(context)
                                .orElseThrow(NotFoundResponse::new)
                                .report(clock.instant())));
        routes.post(
                FormRoutes.FORM + "/copy",
                context -> commands.answer(
                        context,
                        forms.change(context)
                                .with(Argument.TITLE, Pages.texts(context).get("forms.default"))));
        routes.post(
                FormRoutes.FORM + "/remove",
                context -> commands.answer(context, forms.change(context).with(Argument.REMOVE, true)));
        routes.post(
                FormRoutes.FORM + "/{version}/restore",
                context -> commands.answer(
                        context,
                        forms.change(context)
                                .with(Argument.VERSION, version(context).number())));
    }

    private void list(Context context) throws IOException {
        DatasetContract contract = forms.contract(context);
        Map<String, List<FormVersion>> versions = new LinkedHashMap<>();
        forms.store().log().stream()
                .filter(version -> version.dataset().equals(contract.dataset()))
                .forEach(version -> versions.computeIfAbsent(version.form(), any -> new ArrayList<>())
                        .add(0, version));
        List<String> installed = ReportBinding.formsOf(contract).stream()
                .filter(name ->
                        versions.getOrDefault(name, List.of()).stream().limit(1).noneMatch(FormVersion::exists))
                .toList();
        Pages.show(
                context,
                "forms/list",
                Map.of(
                        "contract",
                        contract,
                        "installed",
                        installed,
                        "replacing",
                        forms.store().replacing(contract.dataset()),
                        "foreign",
                        foreign(context),
                        "unused",
                        FormRoutes.newName(),
                        "forms",
                        versions.values().stream()
                                .sorted(Comparator.comparing(own -> !own.get(0).exists()))
                                .toList()));
    }

    /** The Word and Excel forms of the other datasets that the person may see, by a name for people. Other forms name columns in SQL. */
    private Map<FormVersion, String> foreign(Context context) throws IOException {
        Map<FormVersion, String> foreign = new LinkedHashMap<>();
        List<FormVersion> newest = forms.store().newest();
        for (DatasetContract other : forms.datasets().othersSeenBy(Visitors.of(context), forms.contract(context))) {
            newest.stream()
                    .filter(form -> form.dataset().equals(other.dataset()) && form.exists() && form.hasOnlyMarks())
                    .forEach(form -> foreign.put(form, other.title() + ": " + form.title()));
        }
        return foreign;
    }

    /** Uploads another dataset's form, so its marks are checked here. Its recipients stay behind. */
    private void take(Context context) throws IOException, InterruptedException {
        commands.permit(context, Verb.FORM.role(), "form " + context.pathParam("dataset"));
        FormVersion form = foreign(context).keySet().stream()
                .filter(each -> (each.dataset() + "/" + each.form()).equals(context.formParam("source")))
                .findFirst()
                .orElseThrow(NotFoundResponse::new);
        String dataset = forms.contract(context).dataset();
        String name = forms.store().inForce(dataset, form.form()).isEmpty() ? form.form() : FormRoutes.newName();
        FormSchedule schedule =
                form.schedule().occasion().map(FormSchedule.NONE::on).orElse(FormSchedule.NONE);
        String id = FormRoutes.newId();
        hdfs.writeNew(FormStore.uploadPath(id), forms.store().archive(form).zip());
        commands.answer(
                context,
                forms.change(context, name)
                        .with(Argument.UPLOAD, id)
                        .with(Argument.TITLE, form.title())
                        .with(Argument.SCHEDULE, Json.text(schedule)));
    }

    private FormVersion version(Context context) throws IOException {
        return forms.store().versions(forms.contract(context).dataset(), context.pathParam("form")).stream()
                .filter(version -> Integer.toString(version.number()).equals(context.pathParam("version")))
                .findFirst()
                .orElseThrow(NotFoundResponse::new);
    }

    private void download(Context context) throws IOException {
        FormVersion version = version(context);
        FormArchive archive = forms.store().archive(version);
        String file = context.pathParam("file");
        boolean isWhole = file.equals("form.zip");
        byte[] bytes = isWhole ? archive.zip() : archive.file(file).orElseThrow(NotFoundResponse::new);
        int dot = file.lastIndexOf('.');
        Download.attachment(context, isWhole ? version.form() : file.substring(0, dot), file.substring(dot + 1))
                .send(out -> out.write(bytes));
    }

    /** Queries run with the rights of the report service, so only an admin may bring other ones. */
    private void upload(Context context) throws IOException, InterruptedException {
        commands.permit(context, Verb.FORM.role(), "form " + context.pathParam("dataset"));
        Request request = forms.change(context);
        String file = UntrustedText.line(Objects.requireNonNullElse(context.queryParam("file"), ""), 150);
        FormArchive archive = archive(file, context.bodyInputStream().readNBytes(FormArchive.MAX_BYTES + 1));
        Optional<FormVersion> known = forms.inForce(context);
        if (!archive.hasOnlyTemplates()
                && (known.isEmpty() || !forms.store().archive(known.get()).hasSameQueries(archive))) {
            commands.permit(context, Role.ADMIN, "form with queries " + context.pathParam("dataset"));
        }
        String place = Objects.requireNonNullElse(context.queryParam("place"), "");
        List<String> places = ScheduleFields.placesOfUpload(Datasets.hasRuns(forms.contract(context)));
        // A corrected file keeps its occasion, unless the person has chosen the other place.
        if (places.contains(place) && (known.isEmpty() || !place.equals(places.get(0)))) {
            FormSchedule schedule = known.map(FormVersion::schedule).orElse(FormSchedule.NONE);
            Occasion occasion = place.equals(ScheduleFields.STANDARD) ? Occasion.STANDARD : Occasion.CHANGE;
            request = request.with(Argument.SCHEDULE, Json.text(schedule.on(occasion)));
        }
        String id = FormRoutes.newId();
        hdfs.writeNew(FormStore.uploadPath(id), archive.zip());
        commands.answer(
                context,
                request.with(Argument.UPLOAD, id).with(Argument.TITLE, file.replaceFirst("(?<=.)\\.\\w+$", "")));
    }

    private FormArchive archive(String file, byte[] bytes) throws InterruptedException {
        if (bytes.length > FormArchive.MAX_BYTES) {
            throw FormArchive.tooLarge();
        }
        String kind = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return switch (kind) {
            case "zip" -> unzip(bytes);
            case "docx", "xlsx" ->
                new FormArchive(Map.of(FormArchive.isTemplate(file) ? file : "template." + kind, bytes));
            default ->
                throw new FormRefusedException(
                        Message.of("builder.foreign-file").with("file", file));
        };
    }

    private FormArchive unzip(byte[] zip) throws InterruptedException {
        try {
            return new FormArchive(worker.ask(new UnzipFormRequest(zip)).files());
        } catch (NoAnswerException e) {
            throw new FormRefusedException(e.coded(), e);
        }
    }
}
