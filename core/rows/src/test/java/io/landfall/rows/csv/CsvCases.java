package io.landfall.rows.csv;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.csv.WholeText.Outcome;
import io.landfall.rows.csv.WholeText.Refused;
import io.landfall.rows.csv.WholeText.Table;
import io.landfall.rows.inspection.ContractsOf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cases in {@code csv-cases.json}. */
final class CsvCases {
    private static final Path CASES = Path.of("src/test/resources/csv-cases.json");

    private CsvCases() {}

    /**
     * A {@code text} in a {@code dialect}, with the names of a {@code header} or with columns by position. It must give
     * {@code rows} and the rules of {@code quarantined} rows, or be {@code refused} for a reason.
     */
    record Case(JsonNode json) {
        String name() {
            return json.get("name").asText();
        }

        private byte[] bytes() {
            return json.get("text").asText().getBytes(StandardCharsets.UTF_8);
        }

        /** What must come of it. */
        String expected() {
            if (json.has("refused")) {
                return "refused " + json.get("refused").asText();
            }
            List<String> quarantined = new ArrayList<>();
            json.path("quarantined").forEach(rule -> quarantined.add(rule.asText()));
            return rows(json.get("rows")) + " quarantined " + quarantined;
        }

        private static List<List<String>> rows(JsonNode node) {
            List<List<String>> rows = new ArrayList<>();
            for (JsonNode row : node) {
                List<String> values = new ArrayList<>();
                row.forEach(value -> values.add(value.asText()));
                rows.add(values);
            }
            return rows;
        }

        /** What comes of it. */
        String outcome(long rangeBytes, int blockBytes) throws IOException {
            return described(WholeText.read(contract(), bytes(), rangeBytes, blockBytes));
        }

        int length() {
            return bytes().length;
        }

        private static String described(Outcome outcome) {
            if (outcome instanceof Refused refused) {
                return "refused " + refused.reason();
            }
            Table table = (Table) outcome;
            return table.good() + " quarantined "
                    + table.bad().stream().map(row -> row.rule()).toList();
        }

        private DatasetContract contract() {
            JsonNode declared = json.get("dialect");
            List<String> header = new ArrayList<>();
            json.path("header").forEach(name -> header.add(name.asText()));
            CsvDialect dialect = new CsvDialect(
                    "UTF-8",
                    sign(declared, "delimiter", ','),
                    sign(declared, "quote", '"'),
                    sign(declared, "escape", CsvDialect.NONE),
                    sign(declared, "comment", CsvDialect.NONE),
                    new HeaderLayout(
                            !header.isEmpty(), declared.path("skipLines").asInt(0), false, List.of()),
                    '.',
                    CsvDialect.NONE,
                    List.of(),
                    Optional.empty());
            if (header.isEmpty()) {
                int fields = rows(json.path("rows")).stream()
                        .mapToInt(List::size)
                        .findFirst()
                        .orElse(1);
                return ContractsOf.table(
                        dialect,
                        IntStream.rangeClosed(1, Math.max(1, fields))
                                .mapToObj(field -> ContractsOf.text("field " + field, Presence.OPTIONAL, field))
                                .toList());
            }
            return ContractsOf.table(dialect, ContractsOf.texts(header));
        }

        private static char sign(JsonNode declared, String key, char standard) {
            return declared.has(key) ? declared.get(key).asText().charAt(0) : standard;
        }
    }

    static List<Case> all() throws IOException {
        List<Case> cases = new ArrayList<>();
        new ObjectMapper().readTree(CASES.toFile()).forEach(json -> cases.add(new Case(json)));
        return cases;
    }
}
