package io.landfall.contract.internal.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.figure.FigureTable;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The words that a mark may begin with. */
public enum MarkWord {
    DATASET("dataset", "набор данных"),
    PERIOD("period", "период"),
    FIRST_DAY("first day", "первый день"),
    LAST_DAY("last day", "последний день"),
    FILE("file", "файл"),
    VERDICT("verdict", "оценка"),
    REASONS("reasons", "причины"),
    REPORT_NUMBER("report number", "номер протокола"),
    AIM("aim", "цель"),
    CONCLUSION("conclusion", "заключение"),
    ROW_NUMBER("row number", "номер строки"),
    LIMIT_QUANTITY("limit quantity", "предел величина"),
    LIMIT_REQUIREMENT("limit requirement", "предел требование"),
    LIMIT_MEASURED("limit measured", "предел измерено"),
    LIMIT_TIME("limit time", "предел время"),
    LIMIT_COVERAGE("limit coverage", "предел охват"),
    LIMIT_GAP("limit gap", "предел пропуск"),
    LIMIT_VERDICT("limit verdict", "предел оценка"),
    EACH_SENDER("each sender", "каждый отправитель"),
    EACH_FILE("each file", "каждый файл"),
    EACH_LINE("each line", "каждая строка"),
    EACH_DAY("each day", "каждый день"),
    EACH_MONTH("each month", "каждый месяц"),
    EACH("each", "каждое"),
    CHART("chart", "график"),
    AGAINST("against", "от");

    private final String english;
    private final String russian;

    MarkWord(String english, String russian) {
        this.english = english;
        this.russian = russian;
    }

    /** Finds words of either language, in any case. */
    static Optional<MarkWord> of(String words) {
        return Stream.of(values())
                .filter(word -> word.english.equalsIgnoreCase(words) || word.russian.equalsIgnoreCase(words))
                .findFirst();
    }

    public String in(String language) {
        return language.equals("ru") ? russian : english;
    }

    boolean isOfLimit() {
        return name().startsWith("LIMIT_");
    }

    /** The field of a run's standard form that it shows; a companion gives it, or a person types it. */
    public Optional<String> field() {
        return Optional.ofNullable(Map.of(REPORT_NUMBER, "report_no", AIM, "aim", CONCLUSION, "conclusion")
                .get(this));
    }

    /** The group of a {@link FigureTable} for which it repeats its row. */
    Optional<String> group() {
        return Optional.ofNullable(Map.of(
                        EACH_SENDER,
                        FigureTable.SENDER,
                        EACH_FILE,
                        FigureTable.FILE,
                        EACH_LINE,
                        FigureTable.LINE,
                        EACH_DAY,
                        "_day",
                        EACH_MONTH,
                        "_month")
                .get(this));
    }

    /** Whether a dataset has what it stands for. */
    boolean fits(DatasetContract contract) {
        boolean isRecording = Recording.of(contract).isPresent();
        TotalRules rules = TotalRules.of(contract);
        if (this == EACH_DAY || this == EACH_MONTH) {
            return rules.time().isPresent() || rules.isSnapshots();
        }
        if (this == EACH_LINE) {
            return rules.form().isPresent();
        }
        if (isOfLimit() || this == VERDICT || this == REASONS) {
            return isRecording || !contract.evaluation().limits().isEmpty();
        }
        return isRecording || (field().isEmpty() && this != CHART);
    }
}
