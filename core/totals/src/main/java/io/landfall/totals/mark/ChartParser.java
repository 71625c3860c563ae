package io.landfall.totals.mark;

import static io.landfall.totals.mark.MarkParser.require;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.totals.figure.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what follows the word {@code chart}: its channels, and then a phase or a span. */
record ChartParser(MarkParser marks) {

    /** Further lines would repeat the colours. */
    private static final int MAX_CHANNELS = 6;

    private static final Set<String> SEPARATORS = Set.of(";", ",", "and", "и");

    /** One side of a span, such as "2,5 s before and". */
    private static final Pattern SIDE =
            Pattern.compile("(?iu)\\G(\\d{1,7}(?:[.,]\\d{1,6})?) *(?:s|sec|seconds?|с|c|сек|секунд[аы]?)\\.? +(\\p{L}+)"
                    + " *(?:[,;]|and |и )? *");

    FormMark.Chart parse(String text) {
        List<Token> tokens = FormulaText.tokens(text).stream()
                .filter(token ->
                        token.kind() == Kind.NAME || token.kind() == Kind.TEXT || !SEPARATORS.contains(token.text()))
                .toList();
        List<String> left = new ArrayList<>();
        List<String> right = new ArrayList<>();
        List<String> against = new ArrayList<>();
        List<String> current = left;
        int at = 0;
        for (; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            if (token.kind() == Kind.NAME) {
                current.add(marks.channel(token));
            } else if (is(token, MarkWord.RIGHT) || is(token, MarkWord.AGAINST)) {
                require(at + 1 < tokens.size() && tokens.get(at + 1).kind() == Kind.NAME, Message.of("own-form.chart"));
                current = is(token, MarkWord.RIGHT) ? right : against;
            } else {
                break;
            }
        }
        require(!left.isEmpty() && against.size() <= 1, Message.of("own-form.chart"));
        require(
                left.size() + right.size() <= MAX_CHANNELS,
                Message.of("own-form.many-channels").with("max", MAX_CHANNELS));
        if (right.isEmpty()) {
            String unit = unit(left.get(0));
            left.stream().filter(channel -> !unit(channel).equals(unit)).forEach(right::add);
            left.removeAll(right);
        }
        return new FormMark.Chart(
                left, right, against.stream().findFirst(), view(text, tokens.subList(at, tokens.size())));
    }

    private static boolean is(Token token, MarkWord word) {
        return token.kind() == Kind.WORD && MarkWord.of(token.text()).equals(Optional.of(word));
    }

    private String unit(String channel) {
        return marks.contract()
                .columns()
                .get(marks.contract().indexOf(channel))
                .unit()
                .orElse("");
    }

    private ChartView view(String text, List<Token> rest) {
        if (rest.isEmpty()) {
            return new ChartView.Whole();
        }
        return rest.size() == 1 && rest.get(0).kind() == Kind.TEXT
                ? phase(rest.get(0).text().strip())
                : span(text.substring(rest.get(0).start()));
    }

    private ChartView span(String text) {
        double before = 0;
        double after = 0;
        int end = 0;
        for (Matcher side = SIDE.matcher(text); side.find(); end = side.end()) {
            double seconds = Double.parseDouble(side.group(1).replace(',', '.'));
            MarkWord word = MarkWord.of(side.group(2))
                    .filter(Set.of(MarkWord.AROUND, MarkWord.BEFORE, MarkWord.AFTER)::contains)
                    .orElseThrow(() -> new FormulaException(Message.of("own-form.chart")));
            before = word == MarkWord.AFTER ? before : seconds;
            after = word == MarkWord.BEFORE ? after : seconds;
        }
        require(before + after > 0, Message.of("own-form.chart"));
        List<Node> event = conditions(Parser.parse(text.substring(end)));
        Figure row = Figure.firstRow(event, marks.contract());
        for (String name : row.parameters()) {
            require(
                    marks.isParameter().test(name),
                    Message.of("own-form.no-name").with("name", name));
        }
        return new ChartView.Span(before, after, event, row.columns());
    }

    /** The event {@code MAX([x]; "hold")} has the conditions {@code "hold"} and {@code [x] = MAX([x]; "hold")}. */
    private static List<Node> conditions(Node event) {
        if (event.kind() != Kind.WORD || !Set.of("MAX", "MIN").contains(event.text())) {
            return joined(event).toList();
        }
        require(!event.parts().isEmpty(), Message.of("own-form.event"));
        List<Node> own =
                event.parts().stream().skip(1).flatMap(ChartParser::joined).toList();
        Node extreme = new Node(
                event.token(),
                Stream.concat(Stream.of(event.part(0)), own.stream()).toList());
        return Stream.concat(own.stream(), Stream.of(Node.of(Kind.SIGN, "=", event.token(), event.part(0), extreme)))
                .toList();
    }

    /** A figure takes a phase only as an argument of its own, and not within AND. */
    private static Stream<Node> joined(Node node) {
        if (node.kind() == Kind.WORD
                && node.text().equals("AND")
                && !node.parts().isEmpty()) {
            return node.parts().stream().flatMap(ChartParser::joined);
        }
        require(Figure.isCondition(node), Message.of("own-form.event"));
        return Stream.of(node);
    }

    private ChartView.Phase phase(String written) {
        List<String> known = new ArrayList<>();
        for (Phases phases : marks.contract().evaluation().phases()) {
            for (Phases.Phase phase : phases.list()) {
                if (phase.name().equalsIgnoreCase(written)) {
                    return new ChartView.Phase(phases.column(), phase.name());
                }
                known.add(phase.name());
            }
        }
        return Recording.of(marks.contract())
                .flatMap(Recording::phase)
                .filter(any -> known.isEmpty()) // only the files know their phases
                .map(column -> new ChartView.Phase(column, written))
                .orElseThrow(() -> new FormulaException(Message.of("own-form.no-phase")
                        .with("name", written)
                        .with("hint", Phrases.didYouMean(written, known))));
    }
}
