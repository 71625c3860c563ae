package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.rows.sql.recording.Terms;
import java.sql.SQLException;
import java.util.List;

/** Translates a search in another dataset. A key with several different values gives none, and a remark. */
record Lookup(Translation values, Node call) {
    Term translate() {
        boolean isTest = call.text().equals("IN");
        if (call.parts().size() != (isTest ? 2 : 3)
                || call.parts().stream()
                        .skip(1)
                        .anyMatch(part ->
                                part.kind() != Kind.DATASET || !part.text().equals(dataset()))) {
            throw call.mistake(Message.of("formula.lookup"));
        }
        Term key = column(call.part(1));
        Term value = isTest ? key : column(call.part(2));
        Term sought = values.like(call.part(0), key);
        Zone zone = values.zone(call);
        String listed = comparable(zone.beside(key, sought), sought);
        String wanted = comparable(zone.beside(sought, key), key);
        String from = """
                %1$s LEFT JOIN (SELECT %2$s AS _key, min(%3$s) AS _least, max(%3$s) AS _most FROM %4$s GROUP BY 1)
                ON %5$s = _key""".formatted(Stages.ROWS, listed, value.sql(), view(), wanted);
        Stages stages = values.columns().stages();
        if (isTest) {
            return stages.add(
                    Term.condition("CASE WHEN " + sought.sql() + " IS NOT NULL THEN _key IS NOT NULL END"),
                    from,
                    values.subject());
        }
        Term twice = new Term("CASE WHEN _least <> _most THEN " + sought.asText() + " END", Term.TEXT);
        values.columns()
                .remarkOn(
                        stages.add(twice, from, values.subject()).sql(),
                        text -> Message.of("formula.key-twice")
                                .with("dataset", dataset())
                                .with("key", text)
                                .with("column", call.part(2).part(0).text()));
        return stages.add(new Term("CASE WHEN _least = _most THEN _least END", value.type()), from, values.subject());
    }

    /** One dataset may have a code as a number, and the other as a text. */
    private static String comparable(Term own, Term other) {
        if (own.isNumber() && other.isNumber()) {
            return own.as(Numbers.common(List.of(own, other))).sql();
        }
        return own.isTime() && other.isTime() ? "epoch_us(" + own.sql() + ")" : "lower(trim(" + own.asText() + "))";
    }

    private String dataset() {
        return call.part(1).text();
    }

    private String view() {
        return Terms.name(dataset().replace('-', '_'));
    }

    private Term column(Node reference) {
        Formulas file = values.columns().file();
        FormulaNames names = file.scope().others().get(dataset());
        if (names == null) {
            throw reference.mistake(Message.of("formula.unknown-dataset").with("dataset", dataset()));
        }
        Node written = reference.part(0);
        List<String> found = names.find(written.text());
        if (found.size() > 1) {
            throw names.ambiguous(written.text(), found).at(written.token());
        }
        String name = found.isEmpty() ? written.text() : found.get(0);
        try {
            String type = file.database().columns(view()).get(name);
            if (type == null) {
                throw written.mistake(Message.of("formula.unknown-in")
                        .with("dataset", dataset())
                        .with("name", written.text())
                        .with("hint", found.isEmpty() ? Phrases.didYouMean(name, names.spellings()) : Message.NONE));
            }
            return new Term(Terms.name(name), type);
        } catch (SQLException e) {
            throw reference.mistake(file.database().reason(e));
        }
    }
}
