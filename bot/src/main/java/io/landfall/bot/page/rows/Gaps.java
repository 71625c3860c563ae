package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.text.UntrustedText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Where PostgreSQL differs from the rows that count, within the files and days of a selection.
 *
 * @param behind the names of files whose last change the publisher has yet to follow
 * @param lacking those of files that it has refused or no longer keeps
 * @param every it has one row of so many
 */
public record Gaps(List<String> behind, List<String> lacking, int every) {
    private static final int MAX_NAMES = 3;
    private static final int MAX_NAME_LENGTH = 100;

    /** A version, and how many of its rows count. A state without a history does not know which rows a key displaces. */
    record Due(Version version, long rows, boolean isExact) {
        static List<Due> of(DatasetState state) {
            return state.versions().stream()
                    .map(version -> new Due(version, state.rows(version), state.number() > 0))
                    .toList();
        }
    }

    /** Earlier releases did not list the number of rows. */
    private record Listed(boolean isSealed, Optional<Long> rows) {}

    static Gaps find(SelectedRows rows, List<Due> all) throws SQLException {
        Map<String, Listed> listed = new HashMap<>();
        rows.queries()
                .rows(
                        "SELECT " + Origins.KEY + ", f.status = 'sealed', v.rows FROM " + Origins.TABLES
                                + " WHERE f.dataset = ? AND f.status <> 'withdrawn' ORDER BY 2",
                        row -> Map.entry(
                                row.getString(1),
                                new Listed(row.getBoolean(2), Optional.ofNullable(row.getObject(3, Long.class)))),
                        rows.contract().dataset())
                .forEach(file -> listed.put(file.getKey(), file.getValue()));
        PublishRules rules = rows.contract().arrival().publish();
        List<String> behind = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        boolean isDated = rows.scope().isDated();
        for (Due due : all.stream()
                .filter(one -> concerns(rows, isDated, one.version()))
                .toList()) {
            Listed there = listed.get(due.version().stored().file().key());
            if (there != null && there.isSealed()) {
                if (due.isExact()
                        && there.rows().filter(count -> count != due.rows()).isPresent()) {
                    behind.add(due.version().name());
                }
            } else if (due.rows() > 0) {
                (there == null && rules.last().isEmpty() ? behind : lacking)
                        .add(due.version().name());
            }
        }
        return new Gaps(behind, lacking, rows.areRejected() ? 1 : rules.every());
    }

    private static boolean concerns(SelectedRows rows, boolean isDated, Version version) {
        RowSelection selection = rows.selection();
        Senders senders = rows.contract().senders();
        return (!isDated || rows.scope().table().rules().touches(version, selection.days()))
                && selection.get(RowSelection.Key.SENDER).stream()
                        .allMatch(sender -> senders.nameOf(sender).equals(senders.nameOf(version.sender())))
                && selection.get(RowSelection.Key.VERSION).stream()
                        .allMatch(id -> id.equals(version.id())
                                || id.equals(version.stored().file().key()));
    }

    /** Whether waiting does not bring all rows. */
    public boolean isLasting() {
        return every > 1 || !lacking.isEmpty();
    }

    boolean isEmpty() {
        return behind.isEmpty() && !isLasting();
    }

    /** A sentence for each kind of gap. */
    public List<String> in(Texts texts) {
        List<String> sentences = new ArrayList<>();
        if (!behind.isEmpty()) {
            sentences.add(texts.get("grid.behind", some(behind)));
        }
        if (!lacking.isEmpty()) {
            sentences.add(texts.get("grid.lacking", some(lacking)));
        }
        if (every > 1) {
            sentences.add(texts.get("grid.thinned", every));
        }
        return sentences;
    }

    private static String some(List<String> names) {
        return names.stream()
                        .sorted()
                        .limit(MAX_NAMES)
                        .map(name -> UntrustedText.line(name, MAX_NAME_LENGTH))
                        .collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " … (" + names.size() + ")" : "");
    }
}
