package io.landfall.report.job;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.ledger.ContractsInForce;
import io.landfall.report.marks.MarkedForm;
import io.landfall.report.marks.ReportName;
import io.landfall.report.plan.PlanQueries;
import io.landfall.totals.mark.MarkParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.hadoop.fs.FileUtil;

/** A form while it is used. A saved one is unpacked into a temporary folder, which closing removes. */
public final class OpenForm implements AutoCloseable {
    /** These date their rows as all other totals of the dataset do. */
    private static final Set<String> TOTAL_FORMS =
            Set.of(ReportBinding.TABLE_FORM, ReportBinding.CONSOLIDATED_FORM, "table-statement", "table-summary");

    private final Path parent;
    private final String name;
    private final boolean isTemporary;
    private Optional<MarkedForm> marks = Optional.empty();
    private Optional<FormFolder> marked = Optional.empty();

    private OpenForm(Path parent, String name, boolean isTemporary) {
        this.parent = parent;
        this.name = name;
        this.isTemporary = isTemporary;
    }

    /** A version of a dataset's saved form, or else the installation's form of this name. */
    static OpenForm find(
            FormStore saved,
            List<DatasetContract> others,
            Optional<FormVersion> version,
            Path installed,
            DatasetContract contract,
            String name)
            throws IOException {
        if (version.isEmpty()) {
            return new OpenForm(installed, name, false);
        }
        FormArchive archive = saved.archive(version.get());
        if (version.get().hasOnlyMarks()) {
            return withMarks(archive, version.get(), installed, new MarkParser(contract, others, any -> true));
        }
        return unpack(
                version.get()
                        .plan()
                        .map(plan -> new PlanQueries(plan).renewed(archive))
                        .orElse(archive),
                name);
    }

    /** The contracts in force of the datasets that a form may read; empty stands for all. */
    public static List<DatasetContract> among(Optional<List<String>> readable, ContractStore contracts)
            throws IOException {
        return new ContractsInForce(contracts)
                .all().stream()
                        .filter(other -> readable.isEmpty() || readable.get().contains(other.dataset()))
                        .toList();
    }

    /** Unpacks a Word or Excel file alone, with the queries of the standard form, and reads its marks. */
    public static OpenForm withMarks(FormArchive alone, FormVersion version, Path installed, MarkParser parser)
            throws IOException {
        String base = Recording.of(parser.contract()).isPresent() ? Recording.FORM : ReportBinding.TABLE_FORM;
        FormArchive standard = FormArchive.read(FormFolder.read(installed, base).folder());
        String uploaded = alone.names().get(0);
        String template = "template" + uploaded.substring(uploaded.lastIndexOf('.'));
        Map<String, byte[]> files =
                new TreeMap<>(Map.of(template, alone.file(uploaded).orElseThrow()));
        standard.names().stream()
                .filter(name -> !FormArchive.isTemplate(name))
                .forEach(name -> files.put(name, standard.file(name).orElseThrow()));
        OpenForm form = unpack(new FormArchive(files), version.form());
        try {
            FormFolder asUploaded = form.read();
            MarkedForm marks = new MarkedForm(asUploaded.folder().resolve(template), ReportName.of(version), parser);
            form.marks = Optional.of(marks);
            form.marked = Optional.of(marks.over(asUploaded));
        } catch (IOException | RuntimeException e) {
            form.close();
            throw e;
        }
        return form;
    }

    /** Present if it is a Word or Excel file alone. */
    public Optional<MarkedForm> marks() {
        return marks;
    }

    /** Unpacks a form under a valid name. */
    public static OpenForm unpack(FormArchive archive, String name) throws IOException {
        OpenForm form = new OpenForm(Files.createTempDirectory("landfall-form-"), name, true);
        try {
            archive.writeTo(form.parent.resolve(name));
        } catch (IOException e) {
            form.close();
            throw e;
        }
        return form;
    }

    /** See {@link FormFolder#read}. */
    public FormFolder read() throws IOException {
        return marked.isPresent() ? marked.get() : FormFolder.read(parent, name);
    }

    /** A text without the path of the form's folder. */
    public String withoutPath(String text) {
        return text.replace(parent.resolve(name) + "/", "");
    }

    /** What a contract says of a form. One that it does not name gets the columns that it knows, and the dataset's date. */
    public static ReportBinding binding(FormFolder form, DatasetContract contract) {
        ReportBinding declared = contract.report().orElse(ReportJob.USUAL);
        if (declared.form().equals(form.name())) {
            return TOTAL_FORMS.contains(form.name()) && form.file().columns().containsKey("time")
                    ? dated(declared, contract)
                    : declared;
        }
        Map<String, String> columns = new TreeMap<>(declared.columns());
        boolean keepsClock =
                Recording.of(contract).isPresent() && form.file().columns().containsKey("date");
        if ((!keepsClock && declared.period().filter(form.name()::equals).isEmpty())
                || Set.of(ReportBinding.TABLE_FORM, ReportBinding.CONSOLIDATED_FORM)
                        .contains(form.name())) {
            ReportPlan.timeOf(contract).ifPresent(time -> columns.put("time", time));
        }
        return FormCheck.known(
                form,
                new ReportBinding(declared.form(), columns, declared.options(), declared.when(), Optional.empty()));
    }

    /** A time of day says that the rows are a recording, and stays. */
    private static ReportBinding dated(ReportBinding declared, DatasetContract contract) {
        int bound = contract.indexOf(declared.column("time").orElse(""));
        if (bound >= 0 && contract.columns().get(bound).type() instanceof ColumnType.Time) {
            return declared;
        }
        Map<String, String> columns = new TreeMap<>(declared.columns());
        ReportPlan.timeOf(contract).ifPresent(time -> columns.put("time", time));
        return new ReportBinding(
                declared.form(),
                columns,
                declared.options(),
                declared.when(),
                declared.period(),
                declared.language(),
                declared.names());
    }

    @Override
    public void close() {
        if (isTemporary) {
            FileUtil.fullyDelete(parent.toFile());
        }
    }
}
