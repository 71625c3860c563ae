package io.landfall.drafting.column;

import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.question.DraftQuestions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Asks about a word that stands in several cells of a column of numbers. The draft would reject these rows, or make all text. */
public final class WordForNumber {

    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L} ./-]{0,39}");

    private WordForNumber() {}

    /** Makes each confirmed word a missing value of its columns. */
    public static void settle(List<FileSample> files, Questions questions) {
        Map<String, Boolean> answers = new HashMap<>();
        Set<List<String>> confirmed = new HashSet<>();
        List<ColumnProfile> columns = files.stream()
                .flatMap(file -> file.tables().stream())
                .flatMap(table -> table.columns().stream())
                .toList();
        for (ColumnProfile column : columns) {
            long others = others(column);
            if (others > 1
                    && others == column.count(Sign.FIRST_WORD)
                    && others <= column.count(Sign.NUMBER)
                    && WORD.matcher(column.firstWord).matches()
                    && !Vocabulary.starts(Vocabulary.Meaning.NUMERAL, column.firstWord)
                    && !ColumnTypes.isCode(column, column.count(Sign.VALUE))
                    && answers.computeIfAbsent(column.firstWord, word -> isMissing(column, questions))) {
                column.takeFirstWordAsMissing();
                confirmed.add(List.of(column.header, column.firstWord));
            }
        }
        // In another file, the word may fill most of that column.
        for (ColumnProfile column : columns) {
            if (confirmed.contains(List.of(column.header, column.firstWord))
                    && others(column) > 0
                    && others(column) == column.count(Sign.FIRST_WORD)) {
                column.takeFirstWordAsMissing();
            }
        }
    }

    private static long others(ColumnProfile column) {
        return column.count(Sign.VALUE) - column.count(Sign.NUMBER) - column.count(Sign.MISSING_WORD);
    }

    private static boolean isMissing(ColumnProfile column, Questions questions) {
        return questions
                .settle(DraftQuestions.missingWord(column.header, column.firstWord))
                .equals(DraftQuestions.YES);
    }
}
