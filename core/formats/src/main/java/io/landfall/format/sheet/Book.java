package io.landfall.format.sheet;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A decoded workbook. Several threads may read it; its cells are dropped when the last user has closed it. */
public final class Book implements Closeable {

    private static final int MAX_NAMED = 20;

    private final CellStore store;
    private final List<Sheet> sheets;
    private final AtomicInteger users;

    Book(CellStore store, List<Sheet> sheets) {
        this(store, sheets, new AtomicInteger(1));
    }

    private Book(CellStore store, List<Sheet> sheets, AtomicInteger users) {
        this.users = users;
        this.store = store;
        this.sheets = List.copyOf(sheets);
    }

    /** In their order; there is at least one. */
    public List<Sheet> sheets() {
        return sheets;
    }

    /** A view in which some sheets are transposed. It is valid as long as this workbook. */
    public Book with(List<Sheet> others) {
        return new Book(store, others, users);
    }

    public Sheet sheet(Syntax syntax) throws IOException {
        Sheet whole = sheet(syntax.place()).transposed(syntax.transposedFrom());
        return syntax.cuts().isEmpty()
                ? whole
                : whole.part(syntax.cuts().get(0), syntax.cuts().get(1));
    }

    /** The sheet with a name, or else with a number from 1. */
    public Sheet sheet(String name) throws UnreadableFileException {
        for (Sheet sheet : sheets) {
            if (sheet.name().equals(name)) {
                return sheet;
            }
        }
        int number = name.matches("[0-9]{1,5}") ? Integer.parseInt(name) : 0;
        if (number >= 1 && number <= sheets.size()) {
            return sheets.get(number - 1);
        }
        throw new UnreadableFileException(
                "no-sheet",
                Message.of("xlsx.no-sheet")
                        .with("sheet", name)
                        .with(
                                "sheets",
                                sheets.stream()
                                        .limit(MAX_NAMED)
                                        .map(sheet -> "'" + UntrustedText.line(sheet.name(), 60) + "'")
                                        .toList()));
    }

    /** Adds a user, who must close it too. */
    Book share() {
        users.incrementAndGet();
        return this;
    }

    @Override
    public void close() throws IOException {
        if (users.decrementAndGet() == 0) {
            store.close();
        }
    }
}
