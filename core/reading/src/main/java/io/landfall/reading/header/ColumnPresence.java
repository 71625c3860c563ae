package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the rules of a contract for missing and unknown columns. */
public final class ColumnPresence {
    private static final int NAMES_TOLD = 20;
    private static final int LONGEST_TOLD = 64;

    private ColumnPresence() {}

    /** A field in a message, by its name or else its index. */
    public static Message called(String name, int field) {
        return name.isEmpty()
                ? Message.of("text.unnamed-column").with("position", field + 1)
                : Message.text(quoted(name));
    }

    /** Judges missing columns and those that no rule names. */
    public static List<Message> check(
            List<Column> missing, List<Message> unknown, List<String> header, DatasetContract contract)
            throws UnreadableFileException {
        List<Message> mandatory = named(missing, Column.Presence.MANDATORY);
        if (!mandatory.isEmpty()) {
            throw new UnreadableFileException(
                    "missing-columns",
                    Message.of("file.missing-columns")
                            .with("count", mandatory.size())
                            .with("columns", listed(mandatory))
                            .with(
                                    "found",
                                    header.isEmpty()
                                            ? Message.of("file.no-known-columns")
                                            : listed(header.stream()
                                                    .map(ColumnPresence::quoted)
                                                    .toList())));
        }
        List<Message> unexpected = new ArrayList<>(unknown);
        unexpected.removeAll(contract.reading().ignoredColumns().stream()
                .map(name -> called(name, 0))
                .toList());
        UnexpectedColumns policy = contract.fileRules().unexpected();
        if (policy == UnexpectedColumns.REJECT && !unexpected.isEmpty()) {
            throw new UnreadableFileException(
                    "unexpected-columns",
                    Message.of("file.unexpected-columns")
                            .with("count", unexpected.size())
                            .with("columns", listed(unexpected)));
        }
        List<Message> notes = new ArrayList<>();
        List<Message> desirable = named(missing, Column.Presence.DESIRABLE);
        if (!desirable.isEmpty()) {
            notes.add(Message.of("note.missing-columns").with("columns", listed(desirable)));
        }
        if (policy == UnexpectedColumns.WARN && !unexpected.isEmpty()) {
            notes.add(Message.of("note.unknown-columns").with("columns", listed(unexpected)));
        }
        return notes;
    }

    /** The note on the optional ones among the columns that a file lacks. */
    public static Optional<Message> noteOnOptional(List<Column> absent) {
        List<String> headers = absent.stream()
                .filter(column -> column.presence() == Column.Presence.OPTIONAL)
                .map(Column::source)
                .toList();
        return headers.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("reading.absent").with("columns", Decisions.listed(headers)));
    }

    private static List<Message> named(List<Column> columns, Column.Presence presence) {
        return columns.stream()
                .filter(column ->
                        column.presence() == presence && column.fromName().isEmpty())
                .map(column -> column.position() > 0
                        ? Message.of("text.column-at")
                                .with("column", column.source())
                                .with("position", column.position())
                        : Message.text("'" + column.source() + "'"))
                .toList();
    }

    private static String quoted(String name) {
        return "'" + UntrustedText.line(name, LONGEST_TOLD) + "'";
    }

    private static Message listed(List<?> names) {
        return Phrases.first(names, NAMES_TOLD);
    }
}
