package io.landfall.publish.upgrade;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.targets.LocalParts;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies {@code sameKey} to a state that comes from the ledger alone, during an upgrade. Changes name their ended rows themselves. */
public final class LedgerKeys {
    private LedgerKeys() {}

    /** The rows that others with their keys replace, by the keys of their files. */
    public static Map<String, RowSet> ended(PublishRules.SameKey rule, List<Version> counting, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        List<Part> stored = new ArrayList<>();
        for (Version version : counting.stream()
                .sorted(Comparator.comparing(each -> each.stored().unit()))
                .toList()) {
            stored.addAll(parts.entry(version).parts(Part.Kind.CURATED));
        }
        List<Part> present = parts.present(stored); // a file without its parts is refused, and reported then
        if (present.isEmpty() || !parts.columns(parts.rows(present)).keySet().containsAll(rule.columns())) {
            return Map.of();
        }
        List<String> files = counting.stream()
                .sorted(Comparator.comparing(version -> new FileOrder(version.modified(), version.name())))
                .map(version -> version.stored().file().key())
                .toList();
        Map<String, RowSet.Builder> ended = new HashMap<>();
        try (PreparedStatement select = parts.duckdb()
                        .prepareStatement("SELECT _file_id || '-g' || _generation, _row FROM ("
                                + new KeyRule(rule).mark(parts.rows(present), files)
                                + ") WHERE NOT _is_current ORDER BY _row");
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                ended.computeIfAbsent(rows.getString(1), any -> new RowSet.Builder())
                        .add(rows.getLong(2));
            }
        }
        return ended.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().build()));
    }
}
