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
import io.landfall.report.plan.PlanQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.hadoop.fs.FileUtil;

/** A form while it is used. A saved one is unpacked into a temporary folder, which closing removes. */
public final class OpenForm implements AutoCloseable {
    /** These date their rows as all other totals of the dataset do. */
    private static final Set<String> TOTAL_FORMS = Set.of(ReportBinding.TABLE_FORM, "table-statement", "table-summary");

    private final Path parent;
    private final String name;
    private final boolean isTemporary;

    private OpenForm(Path parent, String name, boolean isTemporary) {
        this.parent = parent;
        this.name = name;
        this.isTemporary = isTemporary;
    }

    /** A version of a dataset's saved form, or else the installation's form of this name. */
    static OpenForm find(
            FormStore saved, Optional<FormVersion> version, Path installed, DatasetContract contract, String name)
            throws IOException {
        if (version.isEmpty()) {
            return new OpenForm(installed, name, false);
        }
        FormArchive archive = saved.archive(version.get());
        return unpack(
                version.get()
                        .plan()
                        .map(plan -> new PlanQueries(plan).renewed(archive))
                        .orElse(archive),
                name);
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
        return FormFolder.read(parent, name);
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
                || form.name().equals(ReportBinding.TABLE_FORM)) {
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
