package io.landfall.totals.mark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.Figure;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what stands between double braces: a {@link MarkWord} with its columns, or else a figure.
 *
 * @param others the datasets that the form's author may see
 * @param isParameter whether some file has a parameter of this name
 */
public record MarkParser(DatasetContract contract, List<DatasetContract> others, Predicate<String> isParameter) {

    /** Word replaces what is typed. Names and texts in «» are matched first, so that their own signs stay. */
    private static final Pattern TYPOGRAPHY = Pattern.compile(
            "(\\[(?:[^\\]]++|]])*+]|«[^»]*+»|\"[^\"“”]*+\")|[\"“”„]([^\"“”„]*+)[\"“”]|[‘‚’]([^‘’]*+)[‘’]|[–—−]");

    private static final String TEXT = "(?iu:TEXT|ТЕКСТ)";
    private static final Pattern FORMATTED =
            Pattern.compile("(?s)" + TEXT + " *\\((?<mark>.*)[;,] *[\"«](?<code>[^\"«»]*)[\"»] *\\)");

    /**
     * The meaning of a mark without its braces.
     *
     * @throws FormulaException if it has none
     */
    public FormMark parse(String written) {
        String text = plain(written);
        Matcher formatted = FORMATTED.matcher(text);
        if (!formatted.matches()) {
            return unformatted(text);
        }
        FormMark mark = unformatted(formatted.group("mark").strip());
        require(!(mark instanceof FormMark.Chart), Message.of("own-form.format-place"));
        return new FormMark.Formatted(mark, new MarkFormat(formatted.group("code")));
    }

    private FormMark unformatted(String text) {
        List<Token> tokens = FormulaText.tokens(text);
        require(
                tokens.stream()
                        .noneMatch(token ->
                                token.kind() == Kind.WORD && token.text().matches(TEXT)),
                Message.of("own-form.format-place"));
        List<String> words = tokens.stream()
                .takeWhile(token -> token.kind() == Kind.WORD)
                .map(Token::text)
                .toList();
        List<Token> rest = tokens.subList(words.size(), tokens.size());
        Optional<MarkWord> word = MarkWord.of(String.join(" ", words));
        if (word.isPresent()) {
            require(word.get().fits(contract), Message.of("own-form.not-here"));
            return word.get() == MarkWord.CHART
                    ? new ChartParser(this).parse(text.substring(tokens.get(0).end()))
                    : ofWord(word.get(), rest);
        }
        require(!rest.isEmpty() && (words.isEmpty() || rest.get(0).text().equals("(")), Message.of("own-form.unknown"));
        Figure figure = Figure.parse(text, contract, others);
        for (String name : figure.parameters()) {
            require(isParameter.test(name), Message.of("own-form.no-name").with("name", name));
        }
        Optional<TwoReadings> readings = TwoReadings.of(text);
        if (readings.isPresent()) {
            throw new FormulaException(readings.get().warning());
        }
        return tokens.size() == 1 && figure.parameters().contains(tokens.get(0).text())
                ? new FormMark.Parameter(tokens.get(0).text())
                : new FormMark.Calculated(figure);
    }

    /** The meaning of a mark that Landfall would offer; empty if it is not right for this dataset and author. */
    public Optional<FormMark> find(String offered) {
        try {
            return Optional.of(parse(offered));
        } catch (FormulaException e) {
            return Optional.empty();
        }
    }

    static String plain(String written) {
        String spaced = written.replaceAll("\\p{Cf}", "").replaceAll("\\h", " ").strip();
        return TYPOGRAPHY.matcher(spaced).replaceAll(found -> {
            if (found.group(1) != null) {
                return "$1";
            }
            return found.group().length() == 1 ? "-" : "\"$2$3\"";
        });
    }

    private FormMark ofWord(MarkWord word, List<Token> rest) {
        if (word.isOfLimit()) {
            return rest.isEmpty() ? new FormMark.EachLimit(word) : limit(word, rest);
        }
        require(
                !word.isWithinChart() && rest.size() == (word == MarkWord.EACH ? 1 : 0),
                Message.of("own-form.unknown"));
        if (word == MarkWord.EACH) {
            String column = column(rest.get(0));
            require(ReportPlan.groupsOf(contract).contains(column), Message.of("own-form.no-group"));
            return new FormMark.Each(column);
        }
        return word.group().<FormMark>map(FormMark.Each::new).orElse(new FormMark.Fact(word));
    }

    private FormMark limit(MarkWord word, List<Token> rest) {
        String phase = "";
        int place = 0;
        for (Token token : rest.subList(1, rest.size())) {
            if (token.kind() == Kind.TEXT && phase.isEmpty()) {
                phase = token.text();
            } else {
                require(place == 0 && token.text().matches("[1-9]\\d?"), Message.of("own-form.unknown"));
                place = Integer.parseInt(token.text());
            }
        }
        FormMark.OneLimit mark = new FormMark.OneLimit(word, limited(rest.get(0)), phase, place);
        require(
                mark.among(
                                contract.evaluation().limits(),
                                Limit::column,
                                limit -> limit.phase().orElse(""))
                        .isPresent(),
                Message.of("own-form.no-limit"));
        return mark;
    }

    /** A figure that has a limit, or else a column. */
    private String limited(Token name) {
        return contract.evaluation().limits().stream()
                .filter(limit -> limit.isOfFigure() && name.kind() == Kind.NAME)
                .map(Limit::column)
                .filter(name.text().strip()::equalsIgnoreCase)
                .findFirst()
                .orElseGet(() -> column(name));
    }

    String channel(Token name) {
        String column = column(name);
        require(
                Recording.isNumber(contract.columns().get(contract.indexOf(column))),
                Message.of("own-form.no-channel").with("name", name.text()));
        return column;
    }

    private String column(Token name) {
        require(name.kind() == Kind.NAME, Message.of("own-form.unknown"));
        return contract.formulaNames()
                .only(name.text())
                .orElseThrow(() ->
                        new FormulaException(Message.of("own-form.no-name").with("name", name.text())));
    }

    static void require(boolean holds, Message otherwise) {
        if (!holds) {
            throw new FormulaException(otherwise);
        }
    }
}
