package io.landfall.cli.combine.generated;

import static io.landfall.cli.combine.generated.FolderHabit.Look.AMBIGUOUS;
import static io.landfall.cli.combine.generated.FolderHabit.Look.CLEAN;
import static io.landfall.cli.combine.generated.FolderHabit.Look.UNTIDY;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The ways in which people keep a folder, in the order in which they are drawn. Each has a chance in percent among the
 * folders that it fits.
 *
 * <p>A folder is <em>clean</em> if all its habits are, and its {@link Story} repeats no rows: all rows of all files
 * count, the headers stay, each file has one date, and the senders are known. A sender is known if it has a folder, or
 * stands in several names. The same prices each month, two shops with the same goods and two rigs at the same time are
 * then clean.
 *
 * <p>A folder is <em>ambiguous</em> if another table gives the same files. A further habit then chooses the true table, and
 * changes no file. In all other folders, a careful person finds the true table from values, names and times of modification.
 *
 * <p>To measure a new fault, add a habit. Do not change the chance, look or effect of an existing one, so that rates
 * stay comparable.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
enum FolderHabit {
    // Senders.
    SENDERS(45, CLEAN, story(Story.RIGS).negate()),
    ONE_FILE_PER_SENDER(35, CLEAN, senders().and(story(Story.MONTHLY, Story.LISTS, Story.STOCK))),
    /** Each sender stands in one name only, and all have the same goods. */
    LONE_SENDER_NAMES(60, UNTIDY, with(ONE_FILE_PER_SENDER).and(items())),
    SENDERS_IN_NAMES(45, CLEAN, senders().and(without(ONE_FILE_PER_SENDER).or(events()))),
    SENDERS_IN_FOLDERS(100, CLEAN, senders().and(without(SENDERS_IN_NAMES, LONE_SENDER_NAMES))),
    DEEP_FOLDERS(35, CLEAN, with(SENDERS_IN_FOLDERS)),

    // Two tables give the same files.
    /** Lists named "export" with the header "Value" may be sales or balances. */
    NEUTRAL_WORDS(22, AMBIGUOUS, story(Story.LISTS).and(without(ONE_FILE_PER_SENDER))),
    VALUES_ARE_BALANCES(50, AMBIGUOUS, with(NEUTRAL_WORDS)),
    /** A second list of one month with other figures, whose name ends with "b", may be another shop or a correction. */
    SECOND_LIST(35, AMBIGUOUS, story(Story.LISTS).and(without(SENDERS, NEUTRAL_WORDS))),
    SECOND_LIST_REPLACES(50, AMBIGUOUS, with(SECOND_LIST)),

    // Columns and keys.
    KEY(55, CLEAN, story(Story.RIGS).negate()),
    UNUSUAL_KEY_HEADER(40, CLEAN, with(KEY).and(events())),
    /** Each sender counts its documents from the same number. */
    SHARED_NUMBERS(40, UNTIDY, with(KEY).and(events()).and(senders())),
    ROW_NUMBERS(12, CLEAN, story(Story.RIGS).negate()),
    COST_CODES(15, CLEAN, events()),
    SECOND_FIGURE(
            30,
            CLEAN,
            story(Story.MONTHLY, Story.CUMULATIVE, Story.LISTS, Story.STOCK).and(without(NEUTRAL_WORDS))),
    UNUSUAL_FIGURE_HEADER(10, UNTIDY, story(Story.MONTHLY, Story.LISTS).and(without(NEUTRAL_WORDS))),

    // What changes from file to file.
    WEEKLY(45, CLEAN, story(Story.CUMULATIVE, Story.STOCK)),
    DAILY(50, CLEAN, story(Story.STOCK).and(without(WEEKLY))),
    NEW_YEAR(35, UNTIDY, story(Story.CUMULATIVE).and(without(WEEKLY, SENDERS))),
    WEAK_REVISIONS(35, UNTIDY, repeats()),
    STRONG_REVISIONS(50, UNTIDY, repeats().and(without(WEAK_REVISIONS))),
    CANCELLED_ROW(20, UNTIDY, story(Story.CUMULATIVE)),
    PENDING_ROWS(20, UNTIDY, repeats()),
    ALL_STOCK_MOVES(45, CLEAN, story(Story.STOCK)),
    SAME_PRICES(60, CLEAN, story(Story.PRICES)),
    /** The same amounts each month, as with rents. */
    EQUAL_LISTS(15, UNTIDY, story(Story.LISTS).and(without(NEUTRAL_WORDS, SECOND_LIST, ONE_FILE_PER_SENDER))),
    ITEMS_COME_AND_GO(30, CLEAN, items().and(without(SAME_PRICES, EQUAL_LISTS))),

    // Further files.
    CORRECTED_COPY(35, UNTIDY, story(Story.MONTHLY, Story.LISTS, Story.STOCK).and(without(NEUTRAL_WORDS, SECOND_LIST))),
    ALL_FIGURES_CORRECTED(50, UNTIDY, with(CORRECTED_COPY)),
    ONLY_CORRECTED_ROWS(40, UNTIDY, with(CORRECTED_COPY).and(events()).and(without(ALL_FIGURES_CORRECTED))),
    EXACT_COPY(10, UNTIDY, story(Story.RIGS, Story.PRICES).negate().and(without(EQUAL_LISTS))),

    // Where the dates stand. Without a habit they are in the names, as in 2026-03 or 2026-03-31.
    DATES_IN_FOLDERS(20, CLEAN, always()),
    DATES_IN_TITLES(20, CLEAN, story(Story.RIGS).negate().and(without(DATES_IN_FOLDERS, NEUTRAL_WORDS, SECOND_LIST))),
    /** A browser names them "orders", "orders (1)" and so on. */
    DOWNLOAD_NAMES(15, UNTIDY, events().and(without(DATES_IN_FOLDERS, DATES_IN_TITLES, ONE_FILE_PER_SENDER))),
    YEAR_FOLDERS(20, CLEAN, without(DATES_IN_FOLDERS)),
    SENDERS_BELOW_DATES(50, CLEAN, with(SENDERS_IN_FOLDERS).and(with(DATES_IN_FOLDERS, YEAR_FOLDERS))),
    COMPACT_DATES(20, CLEAN, without(DATES_IN_TITLES, DOWNLOAD_NAMES)),
    DATES_IN_WORDS(25, CLEAN, without(DATES_IN_TITLES, DOWNLOAD_NAMES, COMPACT_DATES)),
    TITLES_TOO(20, CLEAN, story(Story.RIGS).negate().and(without(DATES_IN_TITLES, NEUTRAL_WORDS))),
    /** One file still has the title of the month before. */
    STALE_TITLE(
            60,
            UNTIDY,
            with(TITLES_TOO)
                    .and(story(Story.MONTHLY, Story.LISTS))
                    .and(without(ONE_FILE_PER_SENDER, EQUAL_LISTS, SECOND_LIST, CORRECTED_COPY))),
    /** The newest file is named "latest", and was saved on its date. */
    NAME_WITHOUT_DATE(
            14, UNTIDY, datesInNames().and(without(ONE_FILE_PER_SENDER, SAME_PRICES, EQUAL_LISTS, STALE_TITLE))),
    NAME_IN_OTHER_FORM(14, UNTIDY, datesInNames().and(without(NAME_WITHOUT_DATE))),
    /** Copying has lost the times of modification. */
    COPIED_FOLDER(25, CLEAN, without(NAME_WITHOUT_DATE, SECOND_LIST, STALE_TITLE)),

    // Columns that drift from one file on.
    RENAMED_FIGURE(16, UNTIDY, story(Story.RIGS).negate().and(without(NEUTRAL_WORDS))),
    RENAMED_TEXT(14, UNTIDY, story(Story.RIGS).negate()),
    MOVED_COLUMN(14, CLEAN, always()),
    ADDED_COLUMN(14, UNTIDY, story(Story.RIGS).negate().and(without(NEUTRAL_WORDS))),
    DROPPED_COLUMN(12, UNTIDY, story(Story.RIGS).negate()),

    // Each file.
    WORKBOOKS(15, CLEAN, story(Story.RIGS).negate()),
    ONE_WORKBOOK(7, CLEAN, story(Story.RIGS).negate().and(without(WORKBOOKS))),
    LOCAL_SPELLING(70, CLEAN, plan -> plan.dice.language != Language.ENGLISH),
    TOTAL_LINES(15, CLEAN, story(Story.RIGS, Story.PRICES).negate().and(without(NEUTRAL_WORDS)));

    /** What a habit makes of a folder at least. */
    enum Look {
        CLEAN,
        UNTIDY,
        AMBIGUOUS
    }

    private final int percent;
    private final Look look;
    private final Predicate<FolderPlan> fits;

    FolderHabit(int percent, Look look, Predicate<FolderPlan> fits) {
        this.percent = percent;
        this.look = look;
        this.fits = fits;
    }

    Look look() {
        return look;
    }

    boolean isDrawn(FolderPlan plan) {
        plan.dice.begin(name());
        return plan.dice.chance(percent) && fits.test(plan);
    }

    private static Predicate<FolderPlan> always() {
        return story(Story.values());
    }

    private static Predicate<FolderPlan> with(FolderHabit... any) {
        return plan -> Stream.of(any).anyMatch(plan::has);
    }

    private static Predicate<FolderPlan> without(FolderHabit... all) {
        return with(all).negate();
    }

    private static Predicate<FolderPlan> story(Story... any) {
        return plan -> List.of(any).contains(plan.story);
    }

    private static Predicate<FolderPlan> senders() {
        return FolderPlan::hasSenders;
    }

    private static Predicate<FolderPlan> events() {
        return plan -> plan.story.hasEvents();
    }

    private static Predicate<FolderPlan> items() {
        return plan -> plan.story.hasItems();
    }

    private static Predicate<FolderPlan> repeats() {
        return plan -> plan.story.repeatsRows();
    }

    private static Predicate<FolderPlan> datesInNames() {
        return plan -> !plan.has(DATES_IN_FOLDERS) && !plan.has(DATES_IN_TITLES) && !plan.has(DOWNLOAD_NAMES);
    }
}
