package io.landfall.bot.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedWordsTest {
    private static Map<String, String> arguments(Verb verb, String words) {
        Map<String, String> arguments = new TreeMap<>(new TypedWords(verb)
                .read(List.of(("climate " + words).strip().split(" ", -1)))
                .map(Request::arguments)
                .orElse(Map.of("misunderstood", "true")));
        arguments.remove("dataset", "climate");
        return arguments;
    }

    @Test
    void choosesOneFileSomeDaysOrOlderContracts() {
        assertThat(arguments(Verb.REPROCESS, "weather.csv"))
                .isEqualTo(Map.of("fileId", FileRef.idOf("climate", "weather.csv")));
        assertThat(arguments(Verb.REPROCESS, "my weather 2.csv"))
                .isEqualTo(Map.of("fileId", FileRef.idOf("climate", "my weather 2.csv")));
        assertThat(arguments(Verb.VERIFY, "2012-01-01 2012-12-31"))
                .isEqualTo(Map.of("from", "2012-01-01", "to", "2012-12-31"));
        assertThat(arguments(Verb.REPROCESS, "older")).isEqualTo(Map.of("olderContracts", "true"));
        assertThat(arguments(Verb.VERIFY, "older")).isEqualTo(Map.of("fileId", FileRef.idOf("climate", "older")));
        assertThat(arguments(Verb.FAIL, "a.csv the sensor was off"))
                .isEqualTo(Map.of("fileId", FileRef.idOf("climate", "a.csv"), "reason", "the sensor was off"));
        assertThat(arguments(Verb.PAUSE, "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "North 2026-03.xlsx, the same as old.xlsx here",
        "Псков 01.03.2026 испр.csv.gz, черновик",
        "README, not a table"
    })
    void readsTheWholeNameOfAFileBeforeAReason(String name, String reason) {
        assertThat(arguments(Verb.WITHDRAW, name + " " + reason))
                .isEqualTo(Map.of("fileId", FileRef.idOf("climate", name), "reason", reason));
    }

    @ParameterizedTest
    @CsvSource({
        "North, the same as old.xlsx here",
        "South March.xlsx, a draft",
        "report.v2 final.csv, see North",
        "read me, not a table"
    })
    void endsTheNameOfAKnownFileWhereItEnds(String name, String reason) {
        List<String> known = List.of("North", "South March.xlsx", "report.v2 final.csv", "read me");
        TypedWords typed = new TypedWords(
                Verb.WITHDRAW,
                (dataset, meant) ->
                        known.contains(meant) ? Optional.of(FileRef.idOf(dataset, meant)) : Optional.empty());

        assertThat(typed.read(List.of(("climate " + name + " " + reason).split(" ", -1)))
                        .map(Request::arguments))
                .contains(Map.of("dataset", "climate", "fileId", FileRef.idOf("climate", name), "reason", reason));
        assertThat(typed.read(List.of(("climate " + name).split(" ", -1))))
                .as("without a reason")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "REPROCESS | ''",
                "REPROCESS | 2012-01-01 2012-13-31",
                "VERIFY | 2012-01-01 2012-01-02 2012-01-03",
                "PAUSE | now",
                "FAIL | a.csv"
            })
    void asksAgainWhenWordsAreMissingOrTooMany(Verb verb, String words) {
        assertThat(arguments(verb, words)).containsKey("misunderstood");
        assertThat(new TypedWords(verb).wanted()).startsWith("want.");
        assertThat(new TypedWords(verb).example("climate", Texts.in("en"))).startsWith("/" + verb.word() + " climate");
    }

    @Test
    void theExampleOfEachVerbIsUnderstood() {
        for (Verb verb : Verb.all(Verb.Trait.CHAT)) {
            TypedWords typed = new TypedWords(verb);
            List<String> words =
                    List.of(typed.example("climate", Texts.in("en")).split(" ", -1));
            assertThat(typed.read(words.subList(1, words.size())))
                    .as(verb.word())
                    .isPresent();
        }
    }
}
