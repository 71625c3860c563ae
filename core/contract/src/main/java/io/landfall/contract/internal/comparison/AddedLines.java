package io.landfall.contract.internal.comparison;

import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.summary.FixedForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Recognises a form that has only got further lines. Earlier periods lack them, so their totals and checks stay the same. */
final class AddedLines {
    private static final Set<String> JOINS = Set.of(",", "+", "-");

    private AddedLines() {}

    /** Whether the old lines keep their rules, and the formulas differ only by terms that are new lines. */
    static boolean areTheOnlyChange(FixedForm old, FixedForm now) {
        Set<String> known = old.named().stream().map(FixedForm::key).collect(Collectors.toSet());
        return !old.lines().isEmpty()
                && old.by().equals(now.by())
                && old.months() == now.months()
                && old.named().stream().allMatch(line -> old.ruleOf(line).equals(now.ruleOf(line)))
                && formulas(old, known).equals(formulas(now, known));
    }

    private static List<List<String>> formulas(FixedForm form, Set<String> known) {
        Map<String, String> lines = form.linesByKey();
        return form.formulas().stream()
                .map(formula -> tokens(formula, lines, known))
                .toList();
    }

    /** With whole names of lines, and without the terms of those that are not known. */
    private static List<String> tokens(String formula, Map<String, String> lines, Set<String> known) {
        List<String> tokens = new ArrayList<>();
        for (Token token : FormulaText.tokens(formula)) {
            String line = token.kind() == Kind.NAME ? lines.get(FixedForm.key(token.text())) : null;
            if (line == null) {
                tokens.add(token.text());
            } else if (known.contains(FixedForm.key(line))
                    || tokens.isEmpty()
                    || !JOINS.contains(tokens.get(tokens.size() - 1))) {
                tokens.add(FormulaText.bracketed(FixedForm.key(line)));
            } else {
                tokens.remove(tokens.size() - 1);
            }
        }
        return tokens;
    }
}
