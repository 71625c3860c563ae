package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Table;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.ColumnPresence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run in a zip whose files have different channels. It lacks only those that none of them has. */
final class ZippedChannels {
    private ZippedChannels() {}

    /** The notes for the whole file, from those about its tables. */
    static List<Message> notes(DatasetContract contract, List<Table> tables, List<Message> notes) {
        if (tables.stream().map(Table::entry).distinct().count() < 2
                || Recording.of(contract).isEmpty()) {
            return notes;
        }
        Set<Set<Integer>> columns = tables.stream()
                .map(table ->
                        IntStream.of(table.fields().columnOfField()).boxed().collect(Collectors.toSet()))
                .collect(Collectors.toSet());
        if (columns.size() == 1) {
            return notes;
        }
        List<Message> own = new ArrayList<>(notes);
        own.removeIf(note -> note.code().equals("reading.absent"));
        own.add(Message.of("run.members"));
        ColumnPresence.noteOnOptional(new ColumnNames(contract)
                        .inFile().stream()
                                .filter(index -> columns.stream().noneMatch(some -> some.contains(index)))
                                .map(contract.columns()::get)
                                .toList())
                .ifPresent(own::add);
        return own;
    }
}
