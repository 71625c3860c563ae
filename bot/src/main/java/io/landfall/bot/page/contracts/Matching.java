package io.landfall.bot.page.contracts;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The columns of a proposal beside those of the dataset that its files belong to.
 *
 * @param stored first rows of the dataset
 */
public record Matching(
        ProposedContract proposal,
        List<Column> found,
        Attributes target,
        Map<String, String> known,
        Map<String, String> likely,
        Optional<TableSample> stored) {
    /** The choice for a column that the dataset gets. */
    public static final String ADD = ColumnChoices.ADD;

    /** The choice for a column that is left out. */
    public static final String LEAVE_OUT = ColumnChoices.LEAVE_OUT;

    private static final int EXAMPLES = 3;
    private static final int MAX_COMPARED = 50;
    private static final int MAX_LENGTH = 40;

    /** The dataset's columns that the file has under no known header. */
    public List<Column> open() {
        DatasetContract contract = target.contract();
        return contract.columns().stream()
                .filter(column -> contract.reading().hasField(column) && !known.containsValue(column.name()))
                .toList();
    }

    private static String words(Column column) {
        return (" " + column.source() + " ").toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ");
    }

    /** How many columns of a proposal are like those of a dataset. */
    static long likeness(DatasetContract proposed, DatasetContract dataset) {
        List<String> headers = dataset.columns().stream().map(Matching::words).toList();
        return proposed.columns().stream()
                .limit(MAX_COMPARED)
                .map(Matching::words)
                .filter(header -> headers.stream().anyMatch(header::contains))
                .count();
    }

    /** Whether three quarters of the columns are alike, so that the files may belong to that dataset. */
    static boolean isSimilar(DatasetContract proposed, DatasetContract dataset) {
        int columns = Math.max(proposed.columns().size(), dataset.columns().size());
        return 4 * likeness(proposed, dataset) >= 3L * Math.min(columns, MAX_COMPARED);
    }

    /** Some values of a column of the file. */
    public String inFile(Column column, Texts texts) {
        return examples(proposal.sample(), column, texts);
    }

    /** Some values of a column of the dataset. */
    public String inDataset(String name, Texts texts) {
        return target.contract().columns().stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .flatMap(column -> stored.map(sample -> examples(sample, column, texts)))
                .orElse("");
    }

    private static String examples(TableSample sample, Column column, Texts texts) {
        int index =
                sample.columns().stream().map(TableSample.Column::name).toList().indexOf(column.name());
        return index < 0
                ? ""
                : sample.rows().stream()
                        .map(row -> row.get(index))
                        .filter(value -> !value.isEmpty())
                        .distinct()
                        .limit(EXAMPLES)
                        .map(value -> column.type() instanceof ColumnType.Text
                                ? UntrustedText.line(value, MAX_LENGTH)
                                : texts.value(value))
                        .collect(Collectors.joining(" · "));
    }

    /**
     * The edits of the dataset's contract for what a person chose.
     *
     * @param choices by the name of the file's column
     * @throws InvalidEditException if the file could not be stored with them
     */
    List<Edit> edits(UnaryOperator<String> choices) {
        List<Edit> edits = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        List<Column> open = new ArrayList<>(open());
        for (Column column :
                found.stream().filter(each -> !known.containsKey(each.name())).toList()) {
            String choice = choices.apply(column.name());
            if (choice.equals(ADD)) {
                edits.addAll(Edit.adding(column));
            } else if (choice.equals(LEAVE_OUT)) {
                leftOut.add(column.source());
            } else if (open.removeIf(other -> other.name().equals(choice))) {
                edits.add(target.adding(choice, Attribute.ALIASES, List.of(column.source())));
            } else {
                throw new InvalidEditException(Message.of("edit.match-twice").with("column", column.source()));
            }
        }
        List<String> missing = open.stream()
                .filter(column -> column.presence() == Column.Presence.MANDATORY)
                .map(Column::title)
                .toList();
        if (!missing.isEmpty()) {
            throw new InvalidEditException(Message.of("edit.match-missing").with("columns", missing));
        }
        if (!leftOut.isEmpty()) {
            edits.add(target.adding("", Attribute.IGNORED_COLUMNS, leftOut));
        }
        return edits;
    }
}
