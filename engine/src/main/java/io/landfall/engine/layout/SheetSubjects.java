package io.landfall.engine.layout;

import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.header.CrossTable;
import io.landfall.engine.layout.mark.Wording;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.TableQuestions;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** If columns are periods and sheets are only numbered, nothing but the titles says what the numbers are. */
final class SheetSubjects {
    private static final Pattern WORD = Pattern.compile("\\p{L}+");

    private SheetSubjects() {}

    /** Asks about each such sheet with another title than the first, and returns those that are left out. */
    static List<Sheet> unwanted(Map<Sheet, Frame> frames, Decisions decisions) throws UnreadableFileException {
        List<Map.Entry<Sheet, Frame>> tables = frames.entrySet().stream()
                .filter(each -> CrossTable.periods(each.getValue().names()).size() > 1)
                .toList();
        List<Sheet> unwanted = new ArrayList<>();
        for (Map.Entry<Sheet, Frame> table : tables) {
            Sheet first = tables.get(0).getKey();
            List<String> usual =
                    titles(tables.get(0).getValue()).map(SheetSubjects::letters).toList();
            List<String> others = titles(table.getValue())
                    .filter(title -> !usual.contains(letters(title)))
                    .toList();
            Optional<String> subject = others.stream()
                    .filter(title -> !keepsSubject(title, tables.get(0).getValue()))
                    .findFirst();
            Optional<String> other = subject.or(() -> others.stream().findFirst());
            // Branches add up, and different indicators don't.
            Advice advice = subject.isEmpty() ? Advice.KEEP : Advice.LEAVE_OUT;
            if (other.isPresent()
                    && letters(table.getKey().name()).equals(letters(first.name()))
                    && decisions.confirms(
                            TableQuestions.otherTitle(table.getKey().name(), other.get(), first.name(), advice))) {
                unwanted.add(table.getKey());
            }
        }
        return unwanted;
    }

    /** Whether a title differs from those of the first sheet only by a place or an office, or is a remark. */
    private static boolean keepsSubject(String title, Frame first) {
        if (Stream.of(Meaning.CONTINUED, Meaning.FOOTNOTE).anyMatch(meaning -> Vocabulary.starts(meaning, title))) {
            return true;
        }
        Set<String> known = titles(first)
                .flatMap(text -> WORD.matcher(text).results())
                .map(word -> letters(word.group()))
                .collect(Collectors.toSet());
        List<MatchResult> added = WORD.matcher(title)
                .results()
                .filter(word -> !known.contains(letters(word.group())))
                .toList();
        if (added.isEmpty()) {
            return false;
        }
        if (added.stream().allMatch(word -> Vocabulary.is(Meaning.CONTINUED, word.group()))) {
            return true;
        }
        if (added.stream().anyMatch(word -> Character.isLowerCase(word.group().charAt(0)))) {
            return false;
        }
        String front = title.substring(0, added.get(0).start());
        String before = Vocabulary.wordsOf(front).replaceFirst(".* ", "");
        String after = Vocabulary.wordsOf(
                        title.substring(added.get(added.size() - 1).end()))
                .replaceFirst(" .*", "");
        return Vocabulary.occursIn(Meaning.OFFICE, before + " " + after)
                || Vocabulary.occursIn(Meaning.COMPANY, before + " " + after)
                || Vocabulary.is(Meaning.IN, before)
                || (front.matches(".*\\p{L} ?[,–—-] ") && !Vocabulary.occursIn(Meaning.INDICATOR, before));
    }

    private static Stream<String> titles(Frame frame) {
        return frame.titles().stream().flatMap(row -> row.texts().stream()).filter(Wording::hasLetters);
    }

    private static String letters(String text) {
        return Wording.general(text).replaceAll("\\P{L}", "").toLowerCase(Locale.ROOT);
    }
}
