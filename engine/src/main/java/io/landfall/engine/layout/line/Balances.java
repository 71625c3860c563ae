package io.landfall.engine.layout.line;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.sum.Accounts;
import io.landfall.engine.layout.sum.Accounts.Statement;
import io.landfall.format.value.RowLabels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Signs the balances and turnovers that {@link Accounts} finds. Balances need the turnovers as their proof, or else their names. */
final class Balances {
    private Balances() {}

    static void sign(Body body) throws IOException {
        if (!body.shape.kinds().contains(CellKind.TIME)) {
            return;
        }
        List<Line> lines = body.lines;
        List<Statement> found = Accounts.in(body.figures, index -> isRowByDecision(lines.get(index)));
        body.fetch(found.stream()
                .flatMap(statement -> Stream.of(statement.first(), statement.closing()))
                .filter(index -> index >= 0)
                .map(lines::get)
                .toList());
        found.forEach(statement -> sign(body, statement));
    }

    private static void sign(Body body, Statement statement) {
        Line first = body.lines.get(statement.first());
        boolean hasClosing = statement.closing() >= 0;
        boolean isOpening = statement.hasTurnovers()
                ? statement.mayOpen() && (hasClosing || isCalled(body, first))
                : isCalled(body, first) && isCalled(body, body.lines.get(statement.closing()));
        if (!isOpening && (!statement.hasTurnovers() || statement.mayOpen())) {
            return;
        }
        List<Line> derived = new ArrayList<>(isOpening && !isRowByDecision(first) ? List.of(first) : List.of());
        statement.end().stream()
                .filter(index -> statement.hasTurnovers() || index == statement.closing())
                .forEach(index -> derived.add(body.lines.get(index)));
        // Lines that are unlike the rows have their own signs.
        if (derived.stream().anyMatch(line -> line.isUsual() && !line.isFixed)) {
            derived.forEach(line -> line.set(Sign.BALANCE, true));
        }
    }

    private static boolean isRowByDecision(Line line) {
        return line.isFixed && line.isRow();
    }

    /** A total counts the first line, whatever that is called. */
    private static boolean isCalled(Body body, Line line) {
        return !line.isLabelled() && body.words(line).anyMatch(RowLabels::mentionsBalance);
    }
}
