package io.landfall.contract.dataset;

import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;

/** A language of month and day names. The spellings are listed here because the JDK's differ between versions. */
public enum DateLanguage {
    /** English. */
    EN(
            "January Jan., February Feb., March Mar., April Apr., May May., June Jun., July Jul., August Aug.,"
                    + " September Sep. Sept., October Oct., November Nov., December Dec.",
            "Monday Mon., Tuesday Tue., Wednesday Wed., Thursday Thu., Friday Fri., Saturday Sat., Sunday Sun."),

    /** Russian: genitive (used in dates), nominative, and abbreviations. */
    RU(
            "января январь янв., февраля февраль фев. февр., марта март мар., апреля апрель апр., мая май май.,"
                    + " июня июнь июн., июля июль июл., августа август авг., сентября сентябрь сен. сент.,"
                    + " октября октябрь окт., ноября ноябрь ноя. нояб., декабря декабрь дек.",
            "понедельник пн., вторник вт., среда ср., четверг чт., пятница пт., суббота сб., воскресенье вс.");

    private final String months;
    private final String days;

    DateLanguage(String months, String days) {
        this.months = months;
        this.days = days;
    }

    /**
     * The spellings of each month or day of the week, in order. The first one is used for output. A dot at the end is
     * optional.
     *
     * @param field {@link ChronoField#MONTH_OF_YEAR} or {@link ChronoField#DAY_OF_WEEK}
     */
    List<List<String>> names(ChronoField field) {
        return Arrays.stream((field == ChronoField.MONTH_OF_YEAR ? months : days).split(", "))
                .map(spellings -> List.of(spellings.split(" ")))
                .toList();
    }
}
