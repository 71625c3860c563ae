package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.PhaseSql;
import io.landfall.rows.sql.recording.SecondsSql;
import io.landfall.rows.sql.recording.SpikeSql;
import io.landfall.rows.sql.recording.Terms;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns that formulas read. A derived one is translated when it is first needed, which orders the stages and finds cycles. */
final class Columns {
    private final Formulas file;
    private final Stages stages;
    private final Evaluation derived;
    private final Map<String, Term> done = new LinkedHashMap<>();
    private final List<String> open = new ArrayList<>();
    private final Map<String, Function<String, Message>> doubts = new LinkedHashMap<>();
    private final IdentityHashMap<Node, Term> types = new IdentityHashMap<>();

    /** Columns that {@code derived} does not name are read as they are. */
    Columns(Formulas file, Stages stages, Evaluation derived) {
        this.file = file;
        this.stages = stages;
        this.derived = derived;
    }

    Formulas file() {
        return file;
    }

    Stages stages() {
        return stages;
    }

    Term get(String column) {
        Term known = done.get(column);
        if (known != null) {
            return known;
        }
        if (open.contains(column)) {
            Stream<String> cycle = Stream.concat(open.stream().skip(open.indexOf(column)), Stream.of(column));
            throw new FormulaException(Message.of("formula.cycle")
                    .with("columns", cycle.map(file.scope().names()::spelling).toList()));
        }
        open.add(column);
        Term term = derived.formulaOf(column)
                .map(formula -> computed(column, formula))
                .or(() -> derived.phasesOf(column).map(this::phases))
                .or(() -> derived.spikesOf(column).map(this::mended))
                .orElseGet(() -> read(column));
        open.remove(column);
        if (file.isBinaryResult(column, term)) {
            term = new Term(term.sql(), term.type(), Terms.sizeOfResult(term.sql()));
        }
        done.put(column, term);
        return term;
    }

    /** The same with empty cells for the placeholders of a recorded channel. */
    Term measured(String column) {
        Term term = get(column);
        Scope scope = file.scope();
        if (!scope.isRecording()
                || !term.isNumber()
                || scope.types().containsKey(column)
                || scope.time().filter(time -> decides(column, time)).isPresent()) {
            return term;
        }
        String reading = scope.placeholders().without(column, term.sql(), Term.DOUBLE);
        return stages.add(new Term(reading, term.type()), column);
    }

    /** The type of a part. It is kept, since finding it anew would double the work at each level of a formula. */
    Term typeOf(Node part, Translation values) {
        Term known = types.get(part);
        if (known == null) {
            known = values.withoutHolding().any(part);
            types.put(part, known);
        }
        return known;
    }

    private Term read(String column) {
        if (!stages.has(column)) {
            throw new FormulaException(Message.of("formula.not-available")
                    .with("column", file.scope().names().spelling(column)));
        }
        return stages.read(column);
    }

    private Term computed(String column, String formula) {
        try {
            Node whole = Parser.parse(formula);
            Translation translation = new Translation(this, column, false);
            Term wanted = file.isPreviewOf(column)
                    ? file.infer(whole, translation.zone(whole).local(translation.any(whole)))
                    : new Term(
                            "NULL", Objects.requireNonNull(file.scope().types().get(column)));
            Term value = stages.add(translation.like(whole, wanted), column);
            Term zoned = wanted.is(Term.INSTANT)
                    ? Zone.ofColumn(file.scope(), column).beside(value, wanted)
                    : translation.zone(whole).local(value);
            return stages.add(stored(zoned, wanted), column);
        } catch (FormulaException e) {
            throw e.in(column, formula);
        }
    }

    private static Term stored(Term value, Term wanted) {
        if (wanted.is(Term.TEXT)) {
            return new Term("nullif(" + value.asText() + ", '')", Term.TEXT);
        }
        if (wanted.isNumber() && (value.isNumber() || value.is(Term.BOOLEAN))) {
            Term number = value.isExact() ? value : Numbers.finite(value.asDouble());
            return (wanted.isExact() ? Numbers.round(number, wanted.scale()) : number).as(wanted.type());
        }
        if (value.isEmpty()
                || value.kind().equals(wanted.kind())
                || (value.kind().equals("timestamp") && wanted.isTime())) {
            return value.as(wanted.type());
        }
        throw new FormulaException(Message.of("formula.other-type")
                .with("found", value.kindInWords())
                .with("type", wanted.kindInWords()));
    }

    /** A formula that is true or false. With {@code holds}, each channel keeps its last reading until the next one. */
    Term condition(String subject, String formula, boolean holds) {
        try {
            return stages.add(new Translation(this, subject, holds).condition(Parser.parse(formula)), subject);
        } catch (FormulaException e) {
            throw e.in(subject, formula);
        }
    }

    private Term phases(Phases phases) {
        List<PhaseSql.Case> cases = new ArrayList<>();
        for (Phases.Phase phase : phases.list()) {
            Optional<Term> fits = phase.when()
                    .map(when -> condition(phases.column(), when, file.scope().isRecording()));
            cases.add(new PhaseSql.Case(phase.name(), fits.map(Term::sql).orElse("true")));
        }
        try {
            String rows = phases.seconds().signum() == 0
                    ? Stages.ROWS
                    : "(SELECT *, " + seconds().sql() + " AS " + SecondsSql.SECONDS + " FROM " + Stages.ROWS + ")";
            return stages.add(
                    new Term("_phase", Term.TEXT),
                    "(" + PhaseSql.of(rows, cases, phases.seconds()) + ")",
                    phases.column());
        } catch (FormulaException e) {
            throw e.in(phases.column(), "");
        }
    }

    private Term mended(Spikes spikes) {
        read(spikes.column());
        String rows = SpikeSql.of(
                Stages.ROWS,
                spikes.column(),
                spikes.jump(),
                spikes.rows(),
                file.scope().placeholders());
        return stages.add(new Term(Terms.name(spikes.column()), Term.DOUBLE), "(" + rows + ")", spikes.column());
    }

    /** Whether the time is a column or is computed from it. */
    boolean decides(String column, TimeBase time) {
        return SecondsSql.columns(time).stream()
                .anyMatch(own -> derived.withInputs(own).contains(column));
    }

    Term seconds() {
        TimeBase time = file.scope().time().orElseThrow(() -> new FormulaException(Message.of("formula.no-time")));
        String clock = SecondsSql.columns(time).stream()
                .map(column -> get(column).sql() + " AS " + Terms.name(column))
                .collect(Collectors.joining(", ", "(SELECT _row, _at, ", " FROM " + Stages.ROWS + ")"));
        return stages.add(
                new Term(SecondsSql.SECONDS, Term.DOUBLE), "(" + SecondsSql.of(clock, time) + ")", time.column());
    }

    /** The file gets a remark with the first value of a term, if any row has one. */
    void remarkOn(String sql, Function<String, Message> remark) {
        doubts.put(sql, remark);
    }

    /** Computes all that was translated. */
    void compute() throws SQLException {
        stages.compute();
        for (Map.Entry<String, Function<String, Message>> doubt : doubts.entrySet()) {
            String first = "SELECT _found FROM (SELECT _row, " + doubt.getKey() + " AS _found FROM "
                    + stages.narrow(doubt.getKey()) + ") WHERE _found IS NOT NULL ORDER BY _row LIMIT 1";
            file.database()
                    .texts(first)
                    .forEach(row -> file.remark(doubt.getValue().apply(row.get(0))));
        }
    }
}
