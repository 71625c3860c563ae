package io.landfall.cli.combine.generated;

import static io.landfall.cli.combine.generated.Habit.Look.CLEAN;
import static io.landfall.cli.combine.generated.Habit.Look.UNTIDY;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ways in which people write a table, in the order in which they are applied. Each has a chance in percent among
 * the sheets that it fits. It fits only where a careful person could still find the true rows in the file alone.
 *
 * <p>A file is <em>clean</em> if all its habits are: a person reads it without any doubt. It is a plain list under one
 * line of headers, with spellings that have one meaning. It may have titles above it, notes below it, and one total
 * with a usual label that agrees exactly. Empty cells and negative amounts are allowed.
 *
 * <p>To measure a new fault, add a habit. Do not change the chance, look or effect of an existing one, so that rates
 * stay comparable. A habit without an effect of its own is read by later habits or by the writers.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
enum Habit {
    WORKBOOK(40, CLEAN, always()),

    // The true rows and columns.
    ONE_ITEM(6, UNTIDY, kind(Kind.STOCK), Lookalikes::oneItem),
    WHOLE_AMOUNTS(15, CLEAN, column(Field.QUANTITY).negate(), Values::wholeAmounts),
    ROUND_AMOUNTS(10, CLEAN, column(Field.QUANTITY).negate().and(without(WHOLE_AMOUNTS)), Values::roundAmounts),
    RETURNS(35, CLEAN, kind(Kind.SALES, Kind.EXPENSES, Kind.CHANNELS), Values::returns),
    ZEROS(15, CLEAN, kind(Kind.STOCK, Kind.BUDGET, Kind.CHANNELS).and(rows(8)), Values::zeros),
    CHANCE_SUM(15, UNTIDY, kind(Kind.EXPENSES, Kind.STATEMENT).and(rows(6)), Values::chanceSum),
    TWIN_ROWS(15, UNTIDY, column(Field.DATE).and(column(Field.DOCUMENT).negate()), Values::twinRows),
    NAME_LIKE_TOTAL(12, UNTIDY, always(), Values::nameLikeTotal),
    TWINS_LIKE_TOTALS(15, UNTIDY, column(Field.ARTICLE).and(rows(8)), Lookalikes::twinsLikeTotals),
    EMPTY_TEXTS(20, CLEAN, sheet -> !Values.otherTexts(sheet).isEmpty(), Values::emptyTexts),
    EMPTY_FIGURES(22, CLEAN, kind(Kind.STATEMENT).negate().and(rows(6)), Values::emptyFigures),
    MISSING_MARKS(60, UNTIDY, with(EMPTY_FIGURES), Values::missingMarks),
    PRICES_ON_REQUEST(
            30,
            UNTIDY,
            column(Field.ARTICLE).and(column(Field.PRICE)).and(rows(20)).and(without(EMPTY_TEXTS)),
            Lookalikes::pricesOnRequest),
    TAX_COLUMNS(25, CLEAN, kind(Kind.SALES, Kind.EXPENSES), Values::taxColumns),
    ROW_TOTALS(60, CLEAN, kind(Kind.CHANNELS), Values::rowTotals),
    RUNNING_BALANCE(55, CLEAN, kind(Kind.STATEMENT), Values::runningBalance),
    DEBIT_AND_CREDIT(40, CLEAN, kind(Kind.STATEMENT), Values::debitAndCredit),
    SIGN_COLUMN(
            25,
            UNTIDY,
            kind(Kind.STATEMENT).and(without(DEBIT_AND_CREDIT)).and(Values::hasBothSigns),
            Values::signColumn),
    MISSING_CODES(
            30,
            UNTIDY,
            kind(Kind.STOCK).and(column(Field.ARTICLE)).and(rows(12)).and(without(NAME_LIKE_TOTAL)),
            Gaps::missingCodes),
    COMMENTS(15, CLEAN, always(), Values::comments),

    // Groups.
    GROUP_COLUMN(60, CLEAN, kind(Kind.STATEMENT).negate().and(rows(6)), Groups::groupColumn),
    TWO_LEVELS(30, CLEAN, with(GROUP_COLUMN).and(rows(12)), Groups::twoLevels),
    GROUP_OF_ONE_ROW(12, CLEAN, with(GROUP_COLUMN).and(rows(12)), Groups::groupOfOneRow),
    PROVINCES(25, UNTIDY, kind(Kind.CHANNELS, Kind.BUDGET).and(rows(15)).and(without(GROUP_COLUMN)), Gaps::provinces),
    ROW_NUMBERS(15, CLEAN, always(), Values::rowNumbers),
    LABELS_AMONG_NAMES(40, CLEAN, always()),
    SUBTOTALS_ABOVE(25, UNTIDY, with(GROUP_COLUMN).and(without(GROUP_OF_ONE_ROW)), Groups::subtotalsAbove),
    GROUP_HEADINGS(45, UNTIDY, column(Field.GROUP), Groups::headings),
    SUBTOTALS_BELOW(50, UNTIDY, with(GROUP_COLUMN).and(without(SUBTOTALS_ABOVE)), Groups::subtotalsBelow),
    UNLABELLED_SUBTOTALS(
            45,
            UNTIDY,
            with(GROUP_COLUMN).and(without(GROUP_OF_ONE_ROW, SUBTOTALS_ABOVE, SUBTOTALS_BELOW)),
            Groups::unlabelledSubtotals),
    DAILY_TOTALS(25, UNTIDY, without(GROUP_COLUMN).and(Groups::repeatsDates), Groups::dailyTotals),
    GROUP_ONCE(40, UNTIDY, column(Field.GROUP), Groups::groupOnce),
    DATE_ONCE(30, UNTIDY, Groups::repeatsDates, Groups::dateOnce),
    GAPS_BETWEEN_GROUPS(30, UNTIDY, with(GROUP_COLUMN), Groups::gapsBetweenGroups),
    INDENTS(50, UNTIDY, with(SUBTOTALS_ABOVE, GROUP_HEADINGS)),
    HEADINGS_DEEPER_THAN_ROWS(
            60,
            UNTIDY,
            with(INDENTS).and(without(SUBTOTALS_ABOVE, SUBTOTALS_BELOW, UNLABELLED_SUBTOTALS)),
            Lookalikes::headingsDeeperThanRows),
    GROUP_LIKE_TOTAL(
            80,
            UNTIDY,
            column(Field.GROUP)
                    .and(column(Field.DOCUMENT))
                    .and(without(SUBTOTALS_BELOW, UNLABELLED_SUBTOTALS, GROUP_ONCE)),
            Lookalikes::groupLikeTotal),

    // Totals.
    TOTAL_BELOW(55, CLEAN, always(), Sums::totalBelow),
    TOTAL_ABOVE(20, CLEAN, without(TOTAL_BELOW), Sums::totalAbove),
    UNROUNDED_SUMS(18, UNTIDY, without(ROUND_AMOUNTS).and(Sums::hasSums), Sums::unrounded),
    UNLABELLED_TOTAL(22, UNTIDY, without(ONE_ITEM).and(Sums::hasTotal), Sums::unlabelledTotal),
    UNUSUAL_LABEL(12, UNTIDY, without(UNLABELLED_TOTAL, ONE_ITEM).and(Sums::hasTotal), Sums::unusualLabel),
    ROUNDED_TOTAL(12, UNTIDY, without(WHOLE_AMOUNTS, ROUND_AMOUNTS).and(Sums::hasTotal), Sums::roundedTotal),
    SUMS_OF_ONE_COLUMN(35, CLEAN, column(Field.QUANTITY).and(Sums::hasSums), Sums::sumsOfOneColumn),
    GAP_BEFORE_TOTAL(25, CLEAN, with(TOTAL_BELOW), Sums::gapBeforeTotal),
    TAX_LINES(
            25,
            UNTIDY,
            kind(Kind.SALES, Kind.EXPENSES).and(with(TOTAL_BELOW)).and(without(TAX_COLUMNS)),
            Sums::taxLines),
    TAX_ON_ONE_ITEM(80, UNTIDY, with(ONE_ITEM).and(with(TOTAL_BELOW)), Sums::taxLines),
    SHARES_BELOW_SUBTOTALS(
            40,
            UNTIDY,
            with(SUBTOTALS_BELOW).and(with(TOTAL_BELOW)).and(without(TWO_LEVELS, RETURNS, EMPTY_FIGURES)),
            Sums::sharesBelowSubtotals),
    BALANCE_LINES(60, UNTIDY, with(RUNNING_BALANCE), Sums::balanceLines),
    SUMMARY_LINES(12, UNTIDY, without(ONE_ITEM).and(Sums::hasAmounts), Sums::summaryLines),
    UNFINISHED_ROWS(
            50,
            UNTIDY,
            column(Field.ARTICLE).and(rows(12)).and(without(GROUP_COLUMN, TOTAL_BELOW, SUMMARY_LINES)),
            Lookalikes::unfinishedRows),

    // The header.
    YEARS_AS_HEADERS(25, UNTIDY, kind(Kind.BUDGET), Headers::years),
    STACKED_HEADER(22, UNTIDY, sheet -> sheet.figures().size() > 1, Headers::stacked),
    UNITS_ROW(12, UNTIDY, always(), Headers::units),
    COLUMN_NUMBERS(8, UNTIDY, always(), Headers::columnNumbers),
    GAP_BELOW_HEADER(8, UNTIDY, always(), Headers::gapBelow),
    REPEATED_HEADER(15, UNTIDY, rows(20), Headers::repeated),
    CARRIED_FORWARD(
            50, UNTIDY, with(REPEATED_HEADER).and(without(GROUP_COLUMN, DAILY_TOTALS)), Headers::carriedForward),
    NO_HEADER(
            5,
            UNTIDY,
            column(Field.DATE)
                    .and(without(SIGN_COLUMN))
                    .and(sheet -> sheet.lines(Line.Role.HEADER).size() == 1),
            Headers::none),
    ACCOUNT_CARD(
            60,
            UNTIDY,
            with(DEBIT_AND_CREDIT).and(oneHeader()).and(without(GROUP_COLUMN, DAILY_TOTALS, UNLABELLED_TOTAL)),
            Headers::accountCard),
    HEADER_ABOVE_WORDS(5, UNTIDY, oneHeader().and(without(YEARS_AS_HEADERS)), Headers::aboveWords),
    UNITS_IN_CELLS(
            60,
            UNTIDY,
            kind(Kind.CHANNELS, Kind.BUDGET)
                    .and(oneHeader())
                    .and(without(ROW_TOTALS, SUMMARY_LINES))
                    .and(sheet -> !Sums.hasSums(sheet)),
            Margins::unitsInCells),
    STRAY_BLANK_LINES(8, UNTIDY, always(), Groups::strayBlankLines),

    // Around the table.
    TOTAL_AMONG_TITLES(6, UNTIDY, without(NO_HEADER), Margins::totalAmongTitles),
    METADATA(25, CLEAN, without(NO_HEADER), Margins::metadata),
    TITLE(45, CLEAN, without(NO_HEADER), Margins::title),
    NUMBERS_ABOVE_TITLE(
            12,
            UNTIDY,
            with(TITLE).and(sheet -> sheet.figures().size() > 1).and(without(HEADER_ABOVE_WORDS)),
            Margins::numbersAboveTitle),
    BLANK_LINES_ABOVE(8, CLEAN, always(), Margins::blankLinesAbove),
    TOTAL_IN_SENTENCE(7, UNTIDY, always(), Margins::totalInSentence),
    NOTES(25, CLEAN, always(), Margins::notes),
    SIGNATURES(15, CLEAN, always(), Margins::signatures),
    BLANK_LINES_BELOW(10, CLEAN, always(), Margins::blankLinesBelow),
    SIDE_CALCULATION(5, UNTIDY, without(NO_HEADER, ONE_ITEM), Margins::sideCalculation),
    SPACER_COLUMN(12, UNTIDY, always(), Margins::spacerColumn),
    EMPTY_FIRST_COLUMN(12, CLEAN, always(), Margins::emptyFirstColumn),

    // Workbooks.
    BOLD(65, CLEAN, with(WORKBOOK)),
    MERGED_CELLS(50, CLEAN, with(WORKBOOK).and(sheet -> !sheet.spans.isEmpty())),
    VALUES_AS_TEXT(12, UNTIDY, with(WORKBOOK)),
    FORMULAS(
            50,
            CLEAN,
            with(WORKBOOK)
                    .and(without(VALUES_AS_TEXT, UNROUNDED_SUMS, ROUNDED_TOTAL))
                    .and(Sums::hasSums)),
    EXTRACT_SHEETS(
            30,
            UNTIDY,
            with(WORKBOOK)
                    .and(without(VALUES_AS_TEXT))
                    .and(FurtherSheets::isPlain)
                    .and(kind(Kind.SALES, Kind.EXPENSES, Kind.STOCK)),
            FurtherSheets::extracts),
    OTHER_DIRECTION(
            40,
            UNTIDY,
            with(WORKBOOK)
                    .and(without(VALUES_AS_TEXT, EXTRACT_SHEETS, TITLE, METADATA))
                    .and(FurtherSheets::isPlain),
            FurtherSheets::otherDirection),

    // Dates and numbers.
    LOCAL_DATES(65, CLEAN, Spellings::spellsClearDates, Spellings::localDates),
    MONTH_NAMES(30, CLEAN, without(LOCAL_DATES).and(Spellings::spellsClearDates), Spellings::monthNames),
    SHORT_YEARS(35, UNTIDY, without(LOCAL_DATES, MONTH_NAMES).and(Spellings::spellsClearDates), Spellings::shortYears),
    DATE_SUFFIX(
            40,
            UNTIDY,
            without(LOCAL_DATES, MONTH_NAMES, SHORT_YEARS).and(Spellings::spellsClearDates),
            Spellings::dateSuffix),
    DECIMAL_COMMA(
            85,
            CLEAN,
            sheet -> sheet.language != Language.ENGLISH && Spellings.spellsCells(sheet),
            Spellings::decimalComma),
    THOUSANDS_MARKS(40, CLEAN, without(WHOLE_AMOUNTS).and(Spellings::spellsCells), Spellings::thousandsMarks),
    THOUSANDS_WITHOUT_CENTS(40, UNTIDY, with(WHOLE_AMOUNTS).and(Spellings::spellsCells), Spellings::thousandsMarks),
    TRIMMED_ZEROS(
            25, CLEAN, without(THOUSANDS_MARKS).and(Spellings::spellsCells), sheet -> sheet.spelling.trimsZeros = true),
    CURRENCY_SIGNS(10, CLEAN, without(UNITS_ROW).and(Spellings::spellsCells), Spellings::currencySigns),
    CURRENCY_IN_SOME_CELLS(
            6, UNTIDY, without(WORKBOOK, UNITS_ROW, CURRENCY_SIGNS, WHOLE_AMOUNTS), Spellings::currencyInSomeCells),
    HALF_CONVERTED_DATES(
            15,
            UNTIDY,
            with(WORKBOOK)
                    .and(without(VALUES_AS_TEXT, EXTRACT_SHEETS, OTHER_DIRECTION))
                    .and(Spellings::hasEarlyAndLateDays),
            Spellings::halfConvertedDates),
    NEGATIVES_IN_BRACKETS(15, UNTIDY, Spellings::spellsNegatives, sheet -> sheet.spelling.negativeForm = "(%)"),
    TRAILING_MINUS(
            12,
            UNTIDY,
            without(NEGATIVES_IN_BRACKETS, CURRENCY_SIGNS).and(Spellings::spellsNegatives),
            sheet -> sheet.spelling.negativeForm = "%-"),

    // Text files.
    OTHER_DELIMITER(25, CLEAN, without(WORKBOOK), Spellings::otherDelimiter),
    COMMAS_DESPITE_DECIMAL_COMMA(
            12,
            CLEAN,
            with(DECIMAL_COMMA).and(without(WORKBOOK, OTHER_DELIMITER)),
            sheet -> sheet.spelling.delimiter = ","),
    LEGACY_CHARSET(25, CLEAN, without(WORKBOOK, CURRENCY_IN_SOME_CELLS), Spellings::legacyCharset),
    UTF_16(
            5,
            CLEAN,
            without(WORKBOOK, LEGACY_CHARSET, OTHER_DELIMITER, COMMAS_DESPITE_DECIMAL_COMMA),
            Spellings::utf16),
    BYTE_ORDER_MARK(25, CLEAN, without(WORKBOOK, LEGACY_CHARSET, UTF_16)),
    CRLF(50, CLEAN, without(WORKBOOK)),
    ALL_QUOTED(12, CLEAN, without(WORKBOOK)),
    SHORT_LINES(35, CLEAN, without(WORKBOOK));

    /** Whether a file with the habit can be clean. */
    enum Look {
        CLEAN,
        UNTIDY
    }

    private final int percent;
    private final Look look;
    private final Predicate<Sheet> fits;
    private final Consumer<Sheet> effect;

    Habit(int percent, Look look, Predicate<Sheet> fits) {
        this(percent, look, fits, sheet -> {});
    }

    Habit(int percent, Look look, Predicate<Sheet> fits, Consumer<Sheet> effect) {
        this.percent = percent;
        this.look = look;
        this.fits = fits;
        this.effect = effect;
    }

    boolean isClean() {
        return look == CLEAN;
    }

    void applyByChance(Sheet sheet) {
        sheet.begin(name());
        if (sheet.chance(percent) && fits.test(sheet)) {
            sheet.habits.add(this);
            effect.accept(sheet);
        }
    }

    private static Predicate<Sheet> always() {
        return rows(0);
    }

    private static Predicate<Sheet> with(Habit... any) {
        return sheet -> sheet.hasAny(any);
    }

    private static Predicate<Sheet> without(Habit... all) {
        return with(all).negate();
    }

    private static Predicate<Sheet> kind(Kind... any) {
        return sheet -> List.of(any).contains(sheet.kind);
    }

    private static Predicate<Sheet> column(Field field) {
        return sheet -> sheet.hasColumn(field);
    }

    private static Predicate<Sheet> oneHeader() {
        return sheet -> sheet.lines(Line.Role.HEADER).size() == 1;
    }

    private static Predicate<Sheet> rows(int min) {
        return sheet -> sheet.rows().size() >= min;
    }
}
