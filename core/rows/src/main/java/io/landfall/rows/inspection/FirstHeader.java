package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The header of a file's first table, with some values.
 *
 * @param columns for each field the index of the contract's column, or -1
 */
public record FirstHeader(List<HeaderHistory.Field> fields, List<Integer> columns) {
    /** Reads no further than to the first rows. Empty if the file has no table of the contract. */
    public static Optional<FirstHeader> of(DatasetContract contract, Original original, Map<String, String> answers)
            throws IOException {
        List<FirstHeader> found = new ArrayList<>();
        Decisions decisions = new Decisions(answers, Decisions.Asker.ASSUME)
                .watchedBy((header, rows, columnOfField) -> {
                    found.add(new FirstHeader(
                            HeaderHistory.fields(header, rows),
                            IntStream.of(columnOfField).boxed().toList()));
                    throw new UnreadableFileException("header-found", Message.NONE);
                });
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            new LayoutSearch(contract, container, Long.MAX_VALUE, decisions)
                    .inspect(new ZipContent(contract).data(container));
        } catch (UnreadableFileException stopped) {
            return found.stream().findFirst();
        }
        return Optional.empty();
    }
}
