package io.landfall.contract.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.internal.words.FunctionNames;
import io.landfall.totals.mark.MarkParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the functions of {@link FunctionNames}. The parser of figures decides which of them a figure has. */
final class FunctionsPage {
    private FunctionsPage() {}

    static Markdown generate() {
        Markdown page = new Markdown();
        Map<String, String> overRows = new LinkedHashMap<>();
        List<String> ofValues = new ArrayList<>();
        for (String line :
                Resources.text(FunctionNames.class, "functions.txt").lines().toList()) {
            if (line.startsWith("## ")) {
                page.block(line).table("function", "gives", "other names");
            } else if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.split(" *\\| *", -1);
                String[] names = fields[0].split("=", -1);
                page.row(
                        Markdown.code(names[0] + "(" + fields[1] + ")"),
                        fields[2],
                        Markdown.codes(Stream.of(names).skip(1)));
                if (fields.length > 3) {
                    assertThat(isFigure(names[0] + "(" + values(names[0], "[Pressure]", "0.9") + "\"hold\")"))
                            .as(line)
                            .isTrue();
                    overRows.put(names[0], fields[3]);
                } else if (Stream.of("()", "(1)", "(1; 1)").anyMatch(values -> isFigure(names[0] + values))) {
                    ofValues.add(names[0]);
                }
            }
        }
        page.block("## In figures")
                .block(
                        "In a [figure](reports/figures.md), these functions go over the rows of a run, a period or a group.")
                .table("function", "gives");
        overRows.forEach((name, result) ->
                page.row(Markdown.code(name + "(" + values(name, "column", "share") + "condition; …)"), result));
        return page.block("Around them, a figure can use " + Markdown.codes(ofValues.stream()) + ".")
                .block("`SUM`, `AVERAGE`, `MIN` and `MAX` also take several results: `MAX(SUM([Profit]); 0)`.");
    }

    /** What stands before the conditions of an aggregate. */
    private static String values(String function, String column, String share) {
        return switch (function) {
            case "DURATION" -> "";
            case "PERCENTILE" -> column + "; " + share + "; ";
            default -> column + "; ";
        };
    }

    private static boolean isFigure(String formula) {
        return new MarkParser(MarksPage.RECORDING, List.of(), name -> false)
                .find(formula)
                .isPresent();
    }
}
