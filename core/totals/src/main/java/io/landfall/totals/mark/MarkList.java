package io.landfall.totals.mark;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.text.SimilarName;
import io.landfall.totals.figure.Figure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The marks of a dataset, without their braces: the page lists them, and a mistake names the nearest.
 *
 * @param parameters of its files, by their whole names
 */
public record MarkList(DatasetContract contract, Map<String, String> parameters, String language) {

    private static final int MAX_COMPARED_LENGTH = 200;
    private static final Pattern LIST_ITEM = Pattern.compile("^(?!title\\.).*\\D\\.\\d+(\\.|$)");

    /** The parts of the list. */
    public enum Topic {
        REPORT,
        PARAMETERS,
        EACH_LIMIT,
        ONE_LIMIT,
        CHARTS,
        FIGURES,
        GROUPS
    }

    public List<String> of(Topic topic) {
        List<Limit> limits = contract.evaluation().limits();
        Stream<String> marks = switch (topic) {
            case REPORT -> words(EnumSet.range(MarkWord.DATASET, MarkWord.REMARKS)::contains);
            case PARAMETERS -> parameterNames().map(FormulaText::bracketed);
            case EACH_LIMIT -> words(word -> !limits.isEmpty() && (word.isOfLimit() || word == MarkWord.ROW_NUMBER));
            case ONE_LIMIT ->
                IntStream.range(0, limits.size())
                        .mapToObj(at -> limit(limits, at))
                        .flatMap(limit -> words(EnumSet.of(MarkWord.LIMIT_MEASURED, MarkWord.LIMIT_VERDICT)::contains)
                                .map(word -> word + " " + limit));
            case CHARTS -> charts();
            case FIGURES -> figures();
            case GROUPS ->
                Stream.concat(
                        words(word -> word.group().isPresent() || word == MarkWord.ROW_NUMBER),
                        contract.columns().stream()
                                .filter(column -> column.type() instanceof ColumnType.Text)
                                .map(column -> MarkWord.EACH.in(language) + " " + name(column.name())));
        };
        return marks.toList();
    }

    /** The items of a list are not offered: a form with these would drop a further one. */
    private Stream<String> parameterNames() {
        Parameters all = new Parameters(parameters);
        FormulaNames columns = contract.formulaNames();
        return Stream.concat(all.lists(columns).stream(), all.beside(columns).keySet().stream())
                .filter(name -> !LIST_ITEM.matcher(name).find())
                .sorted();
    }

    private Stream<String> words(Predicate<MarkWord> isWanted) {
        return Stream.of(MarkWord.values())
                .filter(isWanted)
                .filter(word -> word.fits(contract))
                .map(word -> word.in(language));
    }

    /** The phase is always named, so that the mark keeps its limit when the channel gets a further one. */
    private String limit(List<Limit> limits, int at) {
        Limit limit = limits.get(at);
        Predicate<Limit> isAlike =
                other -> other.column().equals(limit.column()) && other.phase().equals(limit.phase());
        return name(limit.column())
                + limit.phase().map(phase -> " " + quoted(phase)).orElse("")
                + (limits.stream().filter(isAlike).count() > 1
                        ? " " + limits.stream().limit(at + 1L).filter(isAlike).count()
                        : "");
    }

    private Stream<String> charts() {
        List<String> channels = channels();
        List<String> examples = new ArrayList<>(channels);
        if (channels.size() > 1) {
            examples.add(channels.get(0) + "; " + channels.get(1));
            examples.add(channels.get(0) + "; " + MarkWord.RIGHT.in(language) + " " + channels.get(1));
            examples.add(channels.get(1) + " " + MarkWord.AGAINST.in(language) + " " + channels.get(0));
        }
        for (String channel : channels.stream().limit(1).toList()) {
            contract.evaluation().phases().stream()
                    .flatMap(phases -> phases.list().stream())
                    .forEach(phase -> examples.add(channel + "; " + quoted(phase.name())));
            examples.add(channel + (language.equals("ru") ? "; 5 с " : "; 5 s ") + MarkWord.AROUND.in(language) + " "
                    + translated("MAX(" + channel + ")"));
        }
        return examples.stream().map(drawn -> MarkWord.CHART.in(language) + " " + drawn);
    }

    private Stream<String> figures() {
        List<String> calls = new ArrayList<>();
        contract.overview().summaries().figures().forEach(named -> calls.add(FormulaText.bracketed(named.name())));
        List<String> channels = channels();
        for (String channel : channels) {
            Stream.of("MAX(", "MIN(", "AVERAGE(").forEach(function -> calls.add(function + channel + ")"));
        }
        for (String channel : channels.stream().limit(1).toList()) {
            contract.evaluation().phases().stream()
                    .flatMap(phases -> phases.list().stream())
                    .forEach(phase -> calls.add("AVERAGE(" + channel + "; " + quoted(phase.name()) + ")"));
        }
        if (channels.isEmpty()) {
            calls.addAll(totals());
        }
        calls.add("COUNT()");
        return calls.stream().map(this::translated);
    }

    /** A fixed form has totals only for each of its lines. */
    private List<String> totals() {
        TotalRules rules = TotalRules.of(contract);
        return rules.measures().stream()
                .flatMap(measure -> totals(rules, measure.column()))
                .toList();
    }

    private Stream<String> totals(TotalRules rules, String column) {
        String total = Figure.totalOf(contract, column);
        return rules.form()
                .map(form -> form.lines().stream()
                        .filter(line -> contract.get(ContractKeys.FORM_SECTIONS).has(line, column))
                        .map(line -> total.substring(0, total.length() - 1) + "; " + quoted(line) + ")"))
                .orElseGet(() -> Stream.of(total));
    }

    private String translated(String call) {
        String function = call.substring(0, Math.max(0, call.indexOf('(')));
        Map<String, String> russian =
                Map.of("MAX", "МАКС", "MIN", "МИН", "AVERAGE", "СРЗНАЧ", "SUM", "СУММ", "COUNT", "СЧЁТ");
        return language.equals("ru")
                ? russian.getOrDefault(function, function) + call.substring(function.length())
                : call;
    }

    private List<String> channels() {
        return Recording.of(contract).stream()
                .flatMap(run -> run.channels().stream())
                .map(channel -> name(channel.name()))
                .toList();
    }

    /** Without its unit, if that is enough. */
    private String name(String column) {
        FormulaNames names = contract.formulaNames();
        String whole = names.spelling(column);
        String bare = FormulaNames.withoutUnit(whole);
        return FormulaText.bracketed(names.find(bare).equals(List.of(column)) ? bare : whole);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }

    /** The right mark, in either language, that is most like a wrong one; empty if about half of its letters differ. */
    public Optional<String> nearest(String written, MarkParser parser) {
        String wrong = MarkParser.plain(written);
        if (wrong.length() > MAX_COMPARED_LENGTH) {
            return Optional.empty();
        }
        List<String> names = contract.formulaNames().spellings();
        String respelled = FormulaText.renamed(
                wrong,
                name -> parser.isParameter().test(name)
                        ? name
                        : SimilarName.of(name, names).orElse(name));
        Stream<String> listed = Stream.of(language, language.equals("ru") ? "en" : "ru")
                .flatMap(each -> Stream.of(Topic.values())
                        .flatMap(topic -> new MarkList(contract, parameters, each).of(topic).stream()));
        return Stream.concat(Stream.of(respelled), listed)
                .filter(mark -> distance(wrong, mark) * 2 < letters(mark).length())
                .sorted(Comparator.comparingInt(mark -> distance(wrong, mark)))
                .filter(mark -> parser.find(mark).isPresent())
                .findFirst();
    }

    /** {@code fields.operator} is near to {@code [operator]}. */
    private static int distance(String wrong, String right) {
        return Math.min(
                SimilarName.distance(letters(wrong), letters(right)),
                1 + SimilarName.distance(letters(wrong.replaceFirst("^\\w+\\.", "")), letters(right)));
    }

    private static String letters(String mark) {
        return mark.replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
