package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.sql.SqlAnswer.Rejected;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the SQL rejected, row by row. */
final class NextRejects {
    private static final int LONGEST_RULE = 60;

    private final BufferedReader lines;
    private final Set<String> titles;
    private @Nullable Rejected next;

    /** Reads a {@link SqlProcess#REJECTED}. */
    NextRejects(BufferedReader lines, List<Rule> rules) throws IOException {
        this.titles =
                rules.stream().map(Rule::title).map(UntrustedText::message).collect(Collectors.toSet());
        this.lines = lines;
        read();
    }

    private void read() throws IOException {
        String line = lines.readLine();
        next = line == null ? null : Json.read(line, Rejected.class);
    }

    /** Number of the next row; the largest number behind the last one. */
    long row() {
        return next == null ? Long.MAX_VALUE : next.row();
    }

    /** What is wrong with the next row; goes on behind it. */
    List<Fault> faults() throws IOException {
        List<Fault> faults = new ArrayList<>();
        long row = row();
        for (Rejected each = next; each != null && each.row() == row; each = next) {
            String written = UntrustedText.line(each.rule(), LONGEST_RULE)
                    .replace(':', ' ')
                    .strip();
            String rule = written.isEmpty() ? ApplySql.STAGE : written;
            String message = UntrustedText.message(each.message());
            faults.add(new Fault(
                    UntrustedText.line(each.column(), LONGEST_RULE),
                    rule,
                    "",
                    titles.contains(each.rule())
                            ? Message.of("formula.broken")
                                    .with("rule", each.rule())
                                    .with("values", message)
                            : Message.text(message.isEmpty() ? rule : message)));
            read();
        }
        return faults;
    }
}
