package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How one file writes its table. It is found when the file lands and never changes, so that every later reading gives the
 * same rows. A file without a layout is read as its contract declares.
 *
 * @param tables one for each entry of the file or sheet that has rows, in order
 * @param answers the answers that it depends on, by {@link Question#id()}
 * @param rowDigest what release 1.1 compared files by; empty in newer layouts
 * @param checks what the audit found about the rows; only the manifest has them
 * @param statement the lines that the audit found in no row; only the manifest has it. Empty if each line is a row
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TableLayout(
        FileFormat format,
        String charset,
        List<Table> tables,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> answers,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String rowDigest,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Check> checks,
        Optional<Statement> statement) {

    public TableLayout {
        tables = List.copyOf(tables);
        answers = Map.copyOf(answers);
        checks = List.copyOf(checks);
    }

    /** Without a statement. */
    public TableLayout(
            FileFormat format,
            String charset,
            List<Table> tables,
            Map<String, String> answers,
            String rowDigest,
            List<Check> checks) {
        this(format, charset, tables, answers, rowDigest, checks, Optional.empty());
    }

    /** Without checks. */
    public TableLayout(
            FileFormat format, String charset, List<Table> tables, Map<String, String> answers, String rowDigest) {
        this(format, charset, tables, answers, rowDigest, List.of());
    }

    /** Without a digest. */
    public TableLayout(FileFormat format, String charset, List<Table> tables, Map<String, String> answers) {
        this(format, charset, tables, answers, "");
    }

    public String charsetOf(Table table) {
        return table.charset().isEmpty() ? charset : table.charset();
    }

    public TableLayout withTables(List<Table> others) {
        return new TableLayout(format, charset, others, answers, rowDigest, checks, statement);
    }

    public TableLayout withAnswers(Map<String, String> others) {
        return new TableLayout(format, charset, tables, others, rowDigest, checks, statement);
    }

    /** The same layout with the results of an audit. */
    public TableLayout audited(List<Check> results, Optional<Statement> lines) {
        return new TableLayout(format, charset, tables, answers, rowDigest, results, lines);
    }

    /** As the ledger keeps it: without what only serves the checks, so that equal readings of all releases are equal. */
    public TableLayout withoutChecks() {
        List<Table> plain = tables.stream()
                .map(table -> table.total()
                        .filter(any -> !table.sampled())
                        .map(total -> table.withTotal(total.withValues(Map.of())))
                        .orElse(table))
                .toList();
        return new TableLayout(format, charset, plain, answers, rowDigest);
    }

    /** Such as "Windows-1251, semicolons, header in line 4, total in line 212". */
    public Message inWords() {
        List<Message> words = new ArrayList<>();
        Table first = tables.get(0);
        words.add(Message.text(format == FileFormat.CSV ? charset.replace("windows-", "Windows-") : format.title()));
        first.syntax().inWords().ifAny().ifPresent(words::add);
        if (format == FileFormat.CSV || format.hasSheets()) {
            words.add(
                    first.lines().header() == 0
                            ? Message.of("layout.no-header")
                            : first.lines().headerRows() > 1
                                    ? Message.of("layout.stacked-header")
                                            .with("rows", first.lines().headerRows())
                                            .with("line", first.lines().header())
                                    : Message.of("layout.header")
                                            .with("line", first.lines().header()));
        }
        first.total().ifPresent(total -> words.add(total.inWords()));
        if (tables.size() > 1
                && !first.syntax().sheet().isEmpty()
                && tables.stream()
                        .anyMatch(table -> table.entry() != first.entry()
                                || !table.syntax().sheet().equals(first.syntax().sheet()))) {
            words.add(Message.of("layout.more-sheets")
                    .with(
                            "sheets",
                            Phrases.first(
                                    tables.stream()
                                            .skip(1)
                                            .filter(table ->
                                                    table.syntax().cuts().isEmpty()
                                                            || !table.syntax()
                                                                    .sheet()
                                                                    .equals(first.syntax()
                                                                            .sheet()))
                                            .map(table -> table.syntax().sheet())
                                            .toList(),
                                    12)));
        } else if (tables.size() > 1) {
            words.add(Message.of("layout.tables").with("count", tables.size()));
        }
        return Phrases.first(words, words.size());
    }
}
