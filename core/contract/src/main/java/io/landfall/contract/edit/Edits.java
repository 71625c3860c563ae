package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies edits to a contract. */
public final class Edits {
    private static final Pattern COLUMN = Pattern.compile("schema\\[0]\\.properties\\[(\\d+)]");

    private Edits() {}

    /**
     * Applies edits that belong together.
     *
     * @throws InvalidEditException if the contract can't have them
     */
    public static void apply(List<Edit> edits, ContractEditor editor) {
        ColumnEdits columns = new ColumnEdits(editor);
        DatasetEdits dataset = new DatasetEdits(editor);
        RecordingEdits recording = new RecordingEdits(editor);
        SeriesEdits series = new SeriesEdits(editor);
        FormulaEdits formulas = new FormulaEdits(editor);
        SectionEdits sections = new SectionEdits(editor);
        for (Edit edit : series.completed(edits).stream()
                .sorted(Comparator.comparing(Edit::set))
                .toList()) {
            switch (edit.set()) {
                case HEADER -> columns.header(edit);
                case TITLE ->
                    ContractEditor.set(
                            edit.column().isEmpty() ? editor.root() : editor.column(edit.column()),
                            edit.column().isEmpty() ? "name" : "businessName",
                            edit.text());
                case TYPE -> columns.type(edit);
                case FORMAT -> columns.format(edit);
                case ZONE -> columns.zone(edit);
                case REQUIRED -> columns.required(editor.column(edit.column()), edit.isOn());
                case MINIMUM, MAXIMUM -> columns.limit(edit);
                case ALLOWED -> columns.allowed(editor.column(edit.column()), edit.texts());
                case ALIASES -> columns.aliases(edit);
                case FROM_SENDER ->
                    editor.setProperty(editor.column(edit.column()), ColumnEdits.FROM_SENDER, edit.isOn() ? true : "");
                case FROM_TITLE -> columns.fromTitle(edit);
                case UNIT, FORMULA, PHASES, SPIKES, RULES, LIMITS, FIGURES -> formulas.set(edit);
                case SIGN -> columns.sign(edit);
                case MARKS -> dataset.marks(edit);
                case REPLACEMENTS -> editor.setProperty(editor.column(edit.column()), ColumnEdits.REPLACE, edit.to());
                case KEY -> columns.key(edit.texts());
                case SAME_KEY -> dataset.publish("sameKey", edit.text());
                case DELIVERY -> editor.setProperty(editor.root(), DatasetEdits.DELIVERY, edit.texts());
                case MONTH -> dataset.month(edit.text());
                case SUMS, FIRST, LAST, AVERAGED, CATEGORY -> dataset.overview(edit);
                case RECORDING -> recording.recording(edit);
                case CHANNELS -> recording.channels(edit);
                case REPORT_LANGUAGE -> dataset.reportLanguage(edit.text());
                case UNUSUAL -> editor.setProperty(editor.root(), DatasetEdits.UNUSUAL, edit.text());
                case AFTER -> editor.setProperty(editor.root(), DatasetEdits.AFTER, edit.text());
                case SENDERS -> SenderEdits.apply(edit, editor);
                case SERIES -> series.set(edit);
                case FIXED_FORM -> dataset.fixedForm(edit);
                case EXPECTED -> dataset.expected(edit);
                default -> setDeclared(edit.set().key().orElseThrow(), edit, editor);
            }
        }
        columns.finish();
        formulas.finish(columns.dropped());
        dataset.finish(columns.dropped());
        sections.finish(columns.dropped());
        recording.finish(columns.dropped());
        series.finish(columns.dropped());
        try {
            editor.contract();
        } catch (InvalidContractException e) {
            throw new InvalidEditException(Message.of("edit.invalid")
                    .with(
                            "problems",
                            Phrases.first(
                                    e.problems().stream()
                                            .map(problem -> placed(problem, editor))
                                            .toList(),
                                    3)));
        }
    }

    private static void setDeclared(ContractKey<?> key, Edit edit, ContractEditor editor) {
        ObjectNode owner = key.isOfColumn() ? editor.column(edit.column()) : editor.root();
        Object value = switch (key.field()) {
            case NONE -> edit.to();
            case TEXT, CHOICE -> edit.text();
            case NUMBER -> edit.text().matches(ColumnEdits.NUMBER) ? new BigDecimal(edit.text()) : edit.text();
            case SWITCH -> edit.isOn() ? true : "";
            case LINES -> edit.texts();
        };
        editor.setProperty(owner, key.property(), value);
    }

    /** People don't see the document, so a column's title stands for line and path. */
    private static String placed(ContractProblem problem, ContractEditor editor) {
        Matcher column = COLUMN.matcher(problem.path());
        return (column.lookingAt()
                        ? ColumnEdits.title(editor.columns().get(Integer.parseInt(column.group(1))))
                        : problem.path())
                + ": " + problem.message();
    }
}
