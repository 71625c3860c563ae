package io.landfall.reading.spelling;

import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.ValueQuestions;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides the decimal separator of each column of one file: by its own values, an answer, the other columns, the
 * declaration, or a question.
 */
public final class DecimalSign {
    private final Set<String> ofFile = new TreeSet<>();
    private final boolean prefersPoint;
    private final boolean commasPartThousands;
    private final boolean pointsMayPartThousands;
    private final boolean hasWholes;
    private final String scope;
    private final Decisions decisions;

    /**
     * Starts with the evidence of all columns.
     *
     * @param prefersPoint whether {@code 1.200} is a fraction unless something says otherwise, as it is between commas
     */
    public DecimalSign(List<NumberEvidence> columns, boolean prefersPoint, String scope, Decisions decisions) {
        columns.stream()
                .map(NumberEvidence::decimal)
                .filter(sign -> !sign.isEmpty())
                .forEach(ofFile::add);
        this.prefersPoint = prefersPoint;
        this.commasPartThousands = columns.stream().anyMatch(NumberEvidence::goesOnFromHundreds);
        boolean asks = decisions.raises(DoubtKind.THOUSANDS) && ofFile.isEmpty();
        this.hasWholes = asks && columns.stream().anyMatch(column -> column.hasPointsBesideWholes(1));
        this.pointsMayPartThousands = asks && columns.stream().anyMatch(column -> column.hasPointsBesideWholes(3));
        this.scope = scope;
        this.decisions = decisions;
    }

    /**
     * The separator; empty if no value needs one.
     *
     * @param declared empty if the declaration does not hold for these values
     */
    public String of(NumberEvidence column, String header, String declared) throws UnreadableFileException {
        String example = column.ambiguous();
        if (example.isEmpty() || !column.decimal().isEmpty()) {
            return column.decimal();
        }
        Question question = question(header, example);
        if (!decisions.isAnswered(question.id()) && !column.isMixed()) {
            if (ofFile.size() == 1) {
                return ofFile.iterator().next();
            }
            if (!declared.isEmpty()) {
                return declared;
            }
            if (prefersPoint
                    && ofFile.isEmpty()
                    && (commasPartThousands || !(example.contains(",") || pointsMayPartThousands))) {
                return ".";
            }
        }
        return decisions.decide(
                question, declared.isEmpty() ? question.choices().get(0).value() : declared);
    }

    /** The separator of a column of integers, in which one that makes fractions must be confirmed. */
    public String ofIntegers(NumberEvidence column, String header, String declared) throws UnreadableFileException {
        String sign = of(column, header, declared);
        boolean makesFractions = column.decimal().isEmpty()
                && WrittenNumber.of(column.ambiguous())
                        .flatMap(number -> number.value(sign))
                        .filter(value -> value.stripTrailingZeros().scale() > 0)
                        .isPresent();
        return makesFractions ? decisions.decide(question(header, column.ambiguous()), sign) : sign;
    }

    private Question question(String header, String example) {
        WrittenNumber number = WrittenNumber.of(example).orElseThrow();
        boolean isPointFirst = !(hasWholes && example.contains("."))
                && (prefersPoint || !(example.contains(",") || decisions.keepsDeclared()));
        Map<String, BigDecimal> values = new LinkedHashMap<>();
        for (String sign : isPointFirst ? List.of(".", ",") : List.of(",", ".")) {
            values.put(sign, number.value(sign).orElseThrow());
        }
        return ValueQuestions.decimal(scope, header, example, values);
    }
}
