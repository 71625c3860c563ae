package io.landfall.totals.mark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.totals.figure.FigureTable;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The words that a mark may begin with. */
public enum MarkWord {
    DATASET("dataset", "набор данных", "The name of the dataset."),
    PERIOD("period", "период", "The days of the report, or the date of the run."),
    FIRST_DAY("first day", "первый день", "The first day of that period."),
    LAST_DAY("last day", "последний день", "The last day of that period."),
    FILE("file", "файл", "The name of the file."),
    VERDICT("verdict", "оценка", "The verdict of the run; of several runs, the worst."),
    REASONS("reasons", "причины", "The reasons for that verdict."),
    REPORT_NUMBER("report number", "номер протокола", "The number that came with the run or was typed."),
    AIM("aim", "цель", "The aim that came with the run or was typed."),
    CONCLUSION("conclusion", "заключение", "The conclusion that came with the run or was typed."),
    REMARKS(
            "remarks",
            "примечания",
            "What is missing or in doubt, and what a version changed. Not for a header, footer or note."),
    ROW_NUMBER("row number", "номер строки", "The number of a repeated row, from 1."),
    LIMIT_QUANTITY("limit quantity", "предел величина", "The channel of a limit, with its unit."),
    LIMIT_REQUIREMENT("limit requirement", "предел требование", "The bounds and the phase of a limit."),
    LIMIT_MEASURED("limit measured", "предел измерено", "The worst value within the limit's phase."),
    LIMIT_TIME("limit time", "предел время", "The time of the worst value."),
    LIMIT_COVERAGE("limit coverage", "предел охват", "The share of the limit's phase that was measured."),
    LIMIT_GAP("limit gap", "предел пропуск", "The longest time without readings."),
    LIMIT_VERDICT("limit verdict", "предел оценка", "The verdict of a limit."),
    EACH_SENDER("each sender", "каждый отправитель", "The name of each sender."),
    EACH_FILE("each file", "каждый файл", "The name of each file."),
    EACH_LINE("each line", "каждая строка", "The name of each line of a fixed form."),
    EACH_DAY("each day", "каждый день", "Each day."),
    EACH_MONTH("each month", "каждый месяц", "Each month."),
    EACH("each", "каждое", "Each value of the column that follows."),
    CHART("chart", "график", "The channels that follow, over time, with phases, limits and extremes."),
    AGAINST("against", "от", "In a chart: one channel against another, in the order of the rows that have both."),
    RIGHT("right", "справа", "In a chart: the channels that follow have a second axis."),
    AROUND("around", "вокруг", "In a chart: so many seconds on each side of an event."),
    BEFORE("before", "до", "In a chart: so many seconds before an event."),
    AFTER("after", "после", "In a chart: so many seconds after an event.");

    private final String english;
    private final String russian;
    private final String meaning;

    MarkWord(String english, String russian, String meaning) {
        this.english = english;
        this.russian = russian;
        this.meaning = meaning;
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

    /** What it shows, for the manual. */
    public String meaning() {
        return meaning;
    }

    boolean isWithinChart() {
        return EnumSet.range(AGAINST, AFTER).contains(this);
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
