package io.landfall.engine.layout;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.header.CrossTable;
import io.landfall.engine.layout.mark.Wording;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.secondlook.Doubts;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** If columns are periods and sheets are only numbered, nothing but the titles says what the numbers are. */
final class SheetSubjects {
    private SheetSubjects() {}

    /** Asks about each such sheet with another title than the first, and returns those that are left out. */
    static List<Sheet> unwanted(Map<Sheet, Frame> frames, Doubts doubts) throws UnreadableFileException {
        List<Map.Entry<Sheet, Frame>> tables = frames.entrySet().stream()
                .filter(each -> CrossTable.periods(each.getValue().names()).size() > 1)
                .toList();
        List<Sheet> unwanted = new ArrayList<>();
        for (Map.Entry<Sheet, Frame> table : tables) {
            Sheet first = tables.get(0).getKey();
            List<String> usual =
                    titles(tables.get(0).getValue()).map(SheetSubjects::letters).toList();
            Optional<String> other = titles(table.getValue())
                    .filter(title -> !usual.contains(letters(title)))
                    .findFirst();
            if (other.isPresent()
                    && letters(table.getKey().name()).equals(letters(first.name()))
                    && doubts.confirms(question(table.getKey(), other.get(), first))) {
                unwanted.add(table.getKey());
            }
        }
        return unwanted;
    }

    /** The titles may name branches, so it recommends keeping the sheet. */
    private static Question question(Sheet sheet, String title, Sheet first) {
        Question asked = SheetChoice.question(
                sheet,
                "title",
                Message.of("look.sheet-title")
                        .with("sheet", Decisions.shown(sheet.name()))
                        .with("title", Decisions.shown(title))
                        .with("other", Decisions.shown(first.name())));
        List<Question.Choice> choices = new ArrayList<>(asked.choices());
        Collections.swap(choices, 0, 1);
        return new Question(asked.kind(), asked.subject(), asked.scope(), asked.text(), choices);
    }

    private static Stream<String> titles(Frame frame) {
        return frame.titles().stream().flatMap(row -> row.texts().stream()).filter(Wording::hasLetters);
    }

    private static String letters(String text) {
        return Wording.general(text).replaceAll("\\P{L}", "").toLowerCase(Locale.ROOT);
    }
}
