package io.landfall.reading.layout;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Any bytes are stored with balanced rows, wait with a question, or are refused; and any draft is a valid contract. */
public final class LayoutFuzz {
    private static final List<DatasetContract> CONTRACTS = List.of(
            Sales.ASK,
            Sales.RELEASE_1,
            Reading.contract(Sales.COLUMNS.replace("date", "timestamp"), "reading: ask", "csv: {header: false}"),
            Reading.contract(
                    Sales.COLUMNS, "csv: {charset: auto, comment: '#', skipLines: 1, trailer: {prefix: Total}}"),
            Reading.contract(Sales.COLUMNS, "reading: ask", "format: json-lines"));

    private LayoutFuzz() {}

    /** The first byte chooses the contract, or a draft. */
    public static void take(byte[] input) throws IOException {
        if (input.length == 0) {
            return;
        }
        int choice = Math.floorMod(input[0] - '0', CONTRACTS.size() + 1);
        read(choice, Arrays.copyOfRange(input, 1, input.length));
    }

    /** Reads a file of any format with {@code reading: ask}, and with its draft. */
    public static void askAndDraft(byte[] content) throws IOException {
        read(CONTRACTS.indexOf(Sales.ASK), content);
        read(CONTRACTS.size(), content);
    }

    private static void read(int choice, byte[] content) throws IOException {
        try {
            Reading.of(
                    choice < CONTRACTS.size()
                            ? CONTRACTS.get(choice)
                            : Reading.draft(Reading.file("any.csv", content)).contract(),
                    content,
                    Map.of());
        } catch (UnreadableFileException e) {
            int choices =
                    e.question().map(question -> question.choices().size()).orElse(2);
            if (Set.of(UnreadableFileException.ALTERED, InspectContent.DEFECT).contains(e.reason())
                    || e.explanation().isBlank()
                    || choices < 2
                    || choices > 3) {
                throw new AssertionError(e);
            }
        }
    }
}
