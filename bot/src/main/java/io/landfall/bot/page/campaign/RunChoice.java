package io.landfall.bot.page.campaign;

import io.javalin.http.Context;
import io.landfall.bot.text.Texts;
import io.landfall.totals.verdict.Verdict;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which runs and extremes a list shows. It is part of the address.
 *
 * @param words each must be in the name or in a parameter
 * @param channels empty for those of the contract
 * @param from how many runs are skipped
 */
public record RunChoice(Optional<Verdict> verdict, String words, List<String> channels, int from) {
    /** Reads the query of a request. */
    public static RunChoice of(Context context) {
        return new RunChoice(
                Optional.ofNullable(context.queryParam("verdict")).flatMap(Verdict::of),
                Optional.ofNullable(context.queryParam("find")).orElse("").strip(),
                context.queryParams("channel").stream().distinct().toList(),
                Optional.ofNullable(context.queryParam("from"))
                        .filter(number -> number.matches("\\d{1,8}"))
                        .map(Integer::valueOf)
                        .orElse(0));
    }

    /** The query for other runs with the same words and channels. */
    public String query(Optional<Verdict> other, int skipped) {
        return "?from=" + skipped
                + other.map(wanted -> field("verdict", wanted.word())).orElse("")
                + field("find", words)
                + channels.stream().map(channel -> field("channel", channel)).collect(Collectors.joining());
    }

    private static String field(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    boolean takes(Run run) {
        List<String> shown = Texts.LANGUAGES.stream()
                .flatMap(language -> run.parameters().values().stream().map(Texts.in(language)::cell))
                .toList();
        String text = (run.name() + " " + run.parameters() + shown).toLowerCase(Locale.ROOT);
        return verdict.map(wanted -> wanted == run.verdict().verdict()).orElse(true)
                && Stream.of(words.toLowerCase(Locale.ROOT).split("\\s+", -1)).allMatch(text::contains);
    }
}
