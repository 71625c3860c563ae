package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.reading.question.LineQuestions;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions and warnings about fixed forms, as a Russian chat shows them. */
class FormsInTheChatTest {
    private static final String CONTRACT = Offices.CONTRACT.replace(
                    "logicalType: number}\n", "logicalType: number}\n      - {name: item, logicalType: string}\n")
            + "  - {property: landfall.fixedForm, value: {by: [item], lines: [Staff, All], headline: {line: All, column: amount}}}\n";

    @TempDir
    private Path folder;

    private Offices offices;
    private ScriptedFiles files;

    @BeforeEach
    void start() throws Exception {
        offices = new Offices(folder, CONTRACT);
        offices.sql("alter table landfall.climate_daily add item text default 'All'");
        offices.sql("insert into subscription values (?, '*')", LoneBot.CHAT);
        offices.sql("insert into chat_language values (?, 'ru')", LoneBot.CHAT);
        offices.look();
        files = new ScriptedFiles(offices);
    }

    @AfterEach
    void end() {
        offices.close();
    }

    @Test
    void aNewLineHasShortButtonsAndTheFilesFigureInThePlaceOfPreviews() throws Exception {
        LineChanges added = new LineChanges(
                "2026-02",
                "North",
                "amount",
                List.of(new LineChanges.Added("ученики", "", List.of(), List.of())),
                List.of(),
                List.of());
        Question question = LineQuestions.withLineChanges(
                LineQuestions.formLines(
                        List.of("a"), List.of(Message.of("lines.new").with("lines", "ученики")), false),
                new EnumMap<>(Map.of(LineChanges.Way.ADD, added, LineChanges.Way.OWN, added)),
                LineChanges.Way.OWN);

        Content.Text asked = previewed(question);

        assertThat(asked.html())
                .contains("Amount (All) в этой форме: <b>120,50</b>", "саму форму не менять", "«Всегда так» – тот же")
                .doesNotContain("<pre>");
        assertThat(labels(asked))
                .containsExactly(
                        "1. Только этому отправителю",
                        "2. Добавить для всех",
                        "3. Учесть, форму не менять",
                        "3. Всегда так",
                        "4. Не учитывать этот файл");
    }

    @Test
    void aFileThatHasALineTwiceShowsNoFigureOfItsFirstRows() throws Exception {
        Message twice = Message.of("lines.twice").with("lines", "All");

        assertThat(previewed(LineQuestions.formLines(List.of("a"), List.of(twice), true))
                        .html())
                .contains("All")
                .doesNotContain("120,5");
    }

    private Content.Text previewed(Question question) throws Exception {
        List<List<String>> rows = List.of(List.of("70.00", "Staff"), List.of("120.5000", "All"));
        new LinkedOffices(offices)
                .asks(
                        "North/a.csv",
                        "North",
                        question.withChoices(question.choices().stream()
                                .map(choice -> new Question.Choice(
                                        choice.value(), choice.label(), List.of("Amount", "item"), rows))
                                .toList()));
        return message("question:");
    }

    @Test
    void aLateFileShowsItsEffectOnceAndFollowsTheTotalOfItsMonth() throws Exception {
        Version first = files.stored("north.csv", "North", 1);
        offices.publish(first.stored().file(), "North", "2026-02-10", 1, 600);
        Effect effect = new Effect(List.of(new Effect.Slice(
                "Юг",
                "2026-02",
                Optional.empty(),
                2,
                0,
                0,
                List.of(
                        new Effect.Difference("amount", "Amount", "Staff", new BigDecimal("33")),
                        new Effect.Difference("amount", "Amount", "All", new BigDecimal("50"))))));
        holdLateFile(first, effect, effect);

        assertThat(followed())
                .containsOnlyOnce("2 строки добавлены, Amount (All) +50")
                .containsPattern("Итог за февраль 2026: 600(,0+)? → <b>650")
                .doesNotContain("Staff");

        offices.publish(files.stored("east.csv", Offices.EAST, 1).stored().file(), Offices.EAST, "2026-02-11", 1, 100);
        assertThat(followed()).containsPattern("700(,0+)? → <b>750");
    }

    @Test
    void aLateFileWithRowsOfAnOpenMonthNamesItsEffectOnTheClosedOne() throws Exception {
        Effect.Slice february = oneRow("2026-02", "20");

        holdLateFile(
                files.stored("north.csv", "North", 1),
                new Effect(List.of(february)),
                new Effect(List.of(february, oneRow("2026-03", "900"))));

        assertThat(followed())
                .containsSubsequence("февраль 2026: ", "Amount (All) +20", "Amount (All) +920")
                .doesNotContain("Итог за");
    }

    private static Effect.Slice oneRow(String month, String amount) {
        return new Effect.Slice(
                "Юг",
                month,
                Optional.empty(),
                1,
                0,
                0,
                List.of(new Effect.Difference("amount", "Amount", "All", new BigDecimal(amount))));
    }

    private void holdLateFile(Version first, Effect inFebruary, Effect effect) throws Exception {
        Message moves = Closing.Move.inWords(
                List.of(new Closing.Move(CalendarPeriod.parse("2026-02").orElseThrow(), inFebruary)));
        Version late = files.waiting("south.csv", "Юг", first);
        Decision held = late.decision()
                .doubting(Optional.of(new Doubt(
                        Doubt.Topic.CLOSED,
                        late.id() + ".bbbbbbbbbbbb" + Doubt.ACCEPTANCE,
                        Message.of("closing.question").with("moves", moves),
                        List.of(),
                        true,
                        List.of(
                                new Doubt.Option(Doubt.Answer.STORE, effect),
                                new Doubt.Option(Doubt.Answer.REFUSE, Effect.NONE)))));
        files.change(late.with(held));
    }

    private String followed() throws Exception {
        offices.lone.clock.pass(Duration.ofMinutes(1));
        offices.look();
        offices.lone.bot.parts.questions.followTotals();
        return message("question:").html();
    }

    @Test
    void aFormThatDoesNotAddUpAsksForACorrectedCopy() throws Exception {
        Check wrong = new Check(Check.Kind.FORM_ARITHMETIC, Check.State.FAILS, Message.text("E12"));
        Version version = files.stored(files.entry("north.csv", "North", 2)
                .codedNotes(new CheckList(List.of(wrong)).reasons())
                .build());

        Content.Text shown = message("file:");

        assertThat(shown.html())
                .contains("не сходятся", "E12", "исправленный файл", "ничего не исправляет")
                .doesNotContain("необычно");
        assertThat(labels(shown)).startsWith("Учесть как написано").doesNotContain("Всё верно");
        assertThat(offices.ask("GET", "/files/" + version.id(), "").body())
                .contains("Count as typed", "a corrected copy")
                .doesNotContain("It is fine");
    }

    @Test
    void aFormInThousandsIsCalledSoOnce() throws Exception {
        List<Message> reasons = Stream.of("A", "B", "C", "D", "E")
                .map(column -> Message.of("unusual.smaller")
                        .with("column", column)
                        .with("factor", 1000)
                        .with("files", Message.of("comparison.one-file")))
                .toList();
        FileRef file = TestEvents.file("North/a.csv");
        new LinkedOffices(offices).asks(file.name(), "North", Unusual.question(file, reasons));

        Content.Text asked = message("question:");

        assertThat(asked.html()).containsOnlyOnce("раз меньше").contains("в тысячах", "«A» и ещё 4 столбца");
        assertThat(labels(asked)).containsExactly("1. Учесть как написано", "2. Не учитывать этот файл");
    }

    /** The newest message whose key begins so. */
    private Content.Text message(String key) throws InterruptedException {
        offices.lone.show();
        return offices.lone.database.inTransaction(transaction -> transaction
                .first(
                        "select content from outgoing_message where starts_with(message_key, ?) order by seq desc",
                        row -> (Content.Text) Json.read(row.getString(1), Content.class),
                        key)
                .orElseThrow());
    }

    private static List<String> labels(Content.Text message) {
        return message.buttons().stream()
                .flatMap(List::stream)
                .map(Button::label)
                .toList();
    }
}
