package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.SecondsSql;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the names, values and operators of one formula, and checks their types.
 *
 * @param subject whose formula it is
 * @param holds whether a channel keeps its last reading until the next one
 * @param phases by their columns, those that the aggregate names whose condition this is
 */
record Translation(Columns columns, String subject, boolean holds, Use use, Map<String, String> phases) {
    static final Term NUMBER = Term.EMPTY.as(Term.DOUBLE);
    private static final Term TEXT = Term.EMPTY.as(Term.TEXT);
    private static final String DAY_MICROS = "864e8";

    /** What a part is read for. */
    enum Use {
        VALUE,
        /** Only here a placeholder stays a number, so that {@code IF([x] < -9000, 0, [x])} finds it. */
        COMPARISON,
        /** All within the conditions of an aggregate. As in a figure, −9999 neither chooses a row nor ends a duration. */
        FILTER
    }

    Translation(Columns columns, String subject, boolean holds) {
        this(columns, subject, holds, Use.VALUE, Map.of());
    }

    Term any(Node node) {
        return like(node, Term.EMPTY);
    }

    /** Translates a part. A parameter takes the type of the model, and so does a text that stands for a date. */
    Term like(Node node, Term model) {
        try {
            return switch (node.kind()) {
                case NUMBER -> Numbers.literal(node.text());
                case TEXT ->
                    model.isTime() && !node.text().isEmpty()
                            ? time(node.text(), model).orElseThrow(() -> node.mistake(Message.of("formula.no-date")))
                            : Term.text(node.text());
                case NAME -> isParameter(node) ? parameter(node.text(), model) : column(node.text());
                case DATASET -> throw node.mistake(Message.of("formula.lookup"));
                case WORD -> new Functions(this, node).translate();
                case SIGN -> operator(node);
            };
        } catch (FormulaException e) {
            throw e.at(node.token());
        }
    }

    Term number(Node node) {
        return number(node, like(node, NUMBER));
    }

    static Term number(Node node, Term term) {
        if (term.isEmpty() || term.is(Term.BOOLEAN)) {
            return term.as(Term.INTEGER);
        }
        if (!term.isNumber()) {
            throw node.mistake(Message.of("formula.needs-number").with("found", term.kindInWords()));
        }
        return term;
    }

    String text(Node node) {
        return zone(node).local(like(node, TEXT)).asText();
    }

    Zone zone(Node node) {
        return Zone.of(columns.file().scope(), List.of(node));
    }

    Term condition(Node node) {
        Term term = like(node, Term.EMPTY.as(Term.BOOLEAN));
        if (!term.isEmpty() && !term.is(Term.BOOLEAN)) {
            throw node.mistake(Message.of("formula.needs-condition"));
        }
        return term.as(Term.BOOLEAN);
    }

    /** Translates parts that must be of one kind. */
    List<Term> alike(List<Node> nodes) {
        Term[] terms = new Term[nodes.size()];
        Term model = Term.EMPTY;
        Comparator<Integer> adaptableLast = Comparator.<Integer, Boolean>comparing(at -> isParameter(nodes.get(at)))
                .thenComparing(at -> nodes.get(at).kind() == Kind.TEXT);
        for (int at :
                IntStream.range(0, terms.length).boxed().sorted(adaptableLast).toList()) {
            Term term = like(nodes.get(at), model);
            model = model.isEmpty() ? term : model;
            boolean areDates = Stream.of(term, model).allMatch(each -> each.isTime() && !each.is("TIME"));
            if (!term.isEmpty() && !areDates && !term.kind().equals(model.kind())) {
                throw nodes.get(at)
                        .mistake(Message.of("formula.mixed")
                                .with("found", term.kindInWords())
                                .with("other", model.kindInWords()));
            }
            terms[at] = term;
        }
        Term instant =
                Stream.of(terms).filter(term -> term.is(Term.INSTANT)).findAny().orElse(Term.EMPTY);
        Zone zone = Zone.of(columns.file().scope(), nodes);
        return Stream.of(terms).map(term -> zone.beside(term, instant)).toList();
    }

    Translation withoutHolding() {
        return new Translation(columns, subject, false, use == Use.FILTER ? use : Use.VALUE, phases);
    }

    /** For the parts of a function that does not take the phase of the aggregate around it. */
    Translation outside() {
        return new Translation(columns, subject, false, use, Map.of()).withoutHolding();
    }

    /** For the conditions of an aggregate. */
    Translation within(Map<String, String> named, boolean holding) {
        return new Translation(columns, subject, holding, Use.FILTER, named);
    }

    Term held(Term term) {
        return holds ? last(term) : term;
    }

    /** A reading holds only for later times: the members of a zip may be channels, each with the whole time of the run. */
    Term last(Term term) {
        return window(
                hasTime()
                        ? """
                CASE WHEN %1$s IS NULL AND last_value(CASE WHEN %1$s IS NOT NULL THEN %2$s END IGNORE NULLS) OVER (ORDER BY _row) > %2$s
                  THEN NULL ELSE last_value(%1$s IGNORE NULLS) OVER (ORDER BY _row) END""".formatted(term.sql(), columns.seconds().sql())
                        : "last_value(" + term.sql() + " IGNORE NULLS) OVER (ORDER BY _row)",
                term.type());
    }

    /** Whether the rows are those of a run whose time this formula can read. */
    boolean hasTime() {
        Scope scope = columns.file().scope();
        return scope.time()
                .filter(time -> scope.isRecording() && !columns.decides(subject, time))
                .filter(time -> SecondsSql.columns(time).stream().allMatch(columns.stages()::has))
                .isPresent();
    }

    /** Windows can't be nested, so each is a stage. */
    Term window(String sql, String type) {
        return type.isEmpty() ? Term.EMPTY : columns.stages().add(new Term(sql, type), Stages.ROWS, subject);
    }

    boolean isParameter(Node node) {
        return node.kind() == Kind.NAME
                && columns.file().scope().names().find(node.text()).isEmpty();
    }

    private Term column(String written) {
        FormulaNames names = columns.file().scope().names();
        String name = names.only(written).orElseThrow(() -> names.ambiguous(written, names.find(written)));
        return held(use == Use.COMPARISON ? columns.get(name) : columns.measured(name));
    }

    private Term parameter(String name, Term model) {
        String value =
                columns.file().parameter(name, subject, model.is(Term.TEXT)).orElse("");
        if (value.isEmpty() || model.is(Term.TEXT)) {
            return Term.text(value);
        }
        if (model.isEmpty()) {
            return Parameters.number(value)
                    .map(Numbers::literal)
                    .or(() -> time(value, model))
                    .orElse(Term.text(value));
        }
        Optional<Term> typed =
                model.isTime() ? time(value, model) : Parameters.number(value).map(Numbers::literal);
        if (model.is(Term.BOOLEAN)) {
            typed = Optional.of(value)
                    .filter(text -> text.matches("(?i)true|false"))
                    .map(Term::condition);
        }
        if (typed.isEmpty()) {
            columns.file()
                    .complain(
                            subject,
                            Message.of("formula.parameter-type")
                                    .with("name", name)
                                    .with("value", value)
                                    .with("type", model.kindInWords()));
        }
        return typed.orElse(Term.EMPTY);
    }

    private static Optional<Term> time(String text, Term model) {
        String iso = text.strip()
                .replaceFirst("^(\\d\\d)\\.(\\d\\d)\\.(\\d{4})", "$3-$2-$1")
                .replace(' ', 'T');
        try {
            if (model.is("TIME")) {
                return Optional.of(Term.text(LocalTime.parse(iso).format(DateTimeFormatter.ISO_LOCAL_TIME))
                        .as("TIME"));
            }
            return Optional.of(
                    iso.contains("T")
                            ? Term.text(LocalDateTime.parse(iso).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME))
                                    .as("TIMESTAMP")
                            : Term.text(LocalDate.parse(iso).toString()).as("DATE"));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Term operator(Node node) {
        return switch (node.text()) {
            case "&" -> new Term("concat(" + text(node.part(0)) + ", " + text(node.part(1)) + ")", Term.TEXT);
            case "*", "/" -> Numbers.calculate(number(node.part(0)), node.text(), number(node.part(1)));
            case "+", "-" -> sum(node);
            default -> comparison(node);
        };
    }

    /** As in a spreadsheet, dates and times count in days. */
    private Term sum(Node node) {
        Term left = summand(node.part(0));
        Term right = node.part(1).kind() == Kind.TEXT ? like(node.part(1), left) : summand(node.part(1));
        String sign = " " + node.text() + " ";
        if (left.isEmpty() || right.isEmpty()) {
            return Term.EMPTY;
        }
        if (left.isTime() && right.isTime() && node.text().equals("-") && left.is("TIME") == right.is("TIME")) {
            String end = zone(node).beside(left, right).sql();
            String start = zone(node).beside(right, left).sql();
            return new Term("((epoch_us(" + end + ") - epoch_us(" + start + ")) / " + DAY_MICROS + ")", Term.DOUBLE);
        }
        if (left.is("DATE") && right.is("TIME") && node.text().equals("+")) {
            return new Term("(" + left.sql() + sign + right.sql() + ")", "TIMESTAMP");
        }
        if (left.isTime() && right.isNumber()) {
            String type = left.is("DATE") && (!right.isExact() || right.scale() > 0) ? "TIMESTAMP" : left.type();
            String days = "to_microseconds(CAST(" + right.asDouble() + " * " + DAY_MICROS + " AS BIGINT))";
            return new Term("TRY(CAST(" + left.sql() + sign + days + " AS " + type + "))", type);
        }
        return Numbers.calculate(number(node.part(0), left), node.text(), number(node.part(1), right));
    }

    private Term summand(Node node) {
        Term term = any(node);
        return term.is(Term.TEXT) && isParameter(node) ? like(node, NUMBER) : term;
    }

    private Term comparison(Node node) {
        Use ofSides = use == Use.FILTER ? use : Use.COMPARISON;
        List<Term> sides = new Translation(columns, subject, holds, ofSides, phases).alike(node.parts());
        String sign = node.text();
        boolean isEquality = sign.equals("=") || sign.equals("<>");
        BigDecimal tolerance = BigDecimal.ZERO;
        for (int side = 0; isEquality && side < 2; side++) {
            Node other = node.part(1 - side);
            Term own = sides.get(side);
            if (other.kind() == Kind.TEXT && (own.is(Term.TEXT) || other.text().isEmpty())) {
                String text = "lower(coalesce(%s, ''))";
                return Term.condition(text.formatted(own.asText()) + " " + sign + " "
                        + text.formatted(sides.get(1 - side).asText()));
            }
            if (node.part(side).kind() == Kind.NAME
                    && own.scale() > 0
                    && columns.file().isCalculated(other)) {
                tolerance = tolerance.max(BigDecimal.valueOf(5, own.scale() + 1));
            }
        }
        if (sides.stream().allMatch(Term::isNumber)) {
            return Numbers.compare(sides.get(0), sign, sides.get(1), tolerance);
        }
        // By their codes, ё would follow я, and é would follow z. This is Unicode's order for all alphabets.
        String order = isEquality ? "" : " COLLATE en";
        return Term.condition(sides.stream()
                .map(side -> side.is(Term.TEXT) ? "lower(" + side.sql() + ")" + order : side.sql())
                .collect(Collectors.joining(" " + sign + " ")));
    }
}
