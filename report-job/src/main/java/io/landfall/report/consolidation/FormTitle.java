package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;

/**
 * Separates the form's words around its table from those that one sender has added: a name, a telephone, a note with figures. Words
 * belong to the form if another sender has them too, and if they have no person's name, and no number except in a code or an instruction.
 */
final class FormTitle {
    /** Stands for the name of a sender. */
    static final String SENDER = "\uE000";

    private static final Pattern UNIT = Pattern.compile("(?iu)"
            + PeriodText.word("(?:в |in )?(?:(?:тыс|млн|млрд|миллион)\\p{L}*\\.? ?\\p{L}+\\.?|руб(?:л(?:ей|ях|и)|\\.)?"
                    + "|(?:(?:USD|EUR|GBP) )?(?:thousand|million)s?(?: of \\p{L}+| USD| EUR| GBP)?"
                    + "|(?:USD|EUR|GBP|[$€£]) ?['’]?000s?|k?(?:USD|EUR|GBP))"));
    /** Numbers that name the form, its year, or the order that prescribes it. */
    private static final Pattern REFERENCE = Pattern.compile("(?iu)(?:(?:№|"
            + PeriodText.word("форма|приложение|раздел|таблица|с\\.|стр\\.|ОКУД|form|annex|section|table|no\\.")
            + ")\\h?){1,2}\\S+|"
            + PeriodText.word("от|dated") + " \\d\\d?[. ]\\S+|(?<![\\d.,])20\\d\\d(?![.,]?\\d)");

    /** The code of the form or of its unit, behind the name of its classifier. Below that name, a code of ОКУД has 7 digits. */
    private static final Pattern CLASSIFIED = Pattern.compile("(?isu).*ОК(?:УД\\D*\\d+|ЕИ(?:\\D*+\\d{3}+)++)\\W*");

    /** Medical forms number their tables so, and say beside the number whom a table counts: «(2003) дети 0-17 лет». */
    private static final Pattern TABLE_NUMBER = Pattern.compile("\\(\\d{4}\\)");

    private static final Pattern FORM_CODE = Pattern.compile("0\\d{6}");

    /** So many words in lower case make an instruction, such as who must send the form and when. */
    private static final int MIN_INSTRUCTION_WORDS = 6;

    private static final Pattern PLAIN_WORD = Pattern.compile(PeriodText.word("\\p{Ll}{3,}"));

    private static final Pattern NUMBER_OR_PERSON = Pattern.compile(
            "[\\d@]|(?<![\\p{L}.])(?!М\\. ?П\\.|Ф\\. ?И\\.)\\p{Lu}\\. ?\\p{Lu}|\\p{Lu}\\p{Ll}+[ое]в(?:ич|на)(?!\\p{L})");
    private static final String OFFICE = "(?iu:"
            + PeriodText.word(
                    "(?:директор|руководител|начальник|бухгалтер|исполнител|экономист|составил|проверил|утвер|соглас|подпис)\\p{L}*"
                            + "|главный|генеральный|финансовый|гл|зам|дата|тел|телефон|ФИО|chief|head|general|financ(?:e|ial)|director|manager|accountant"
                            + "|controller|treasurer|officer|c[ef]o|signed|signature|prepared|checked|approved|by|name|date")
            + ")";
    /** Where people sign: a word with a capital, unless it is an office, or begins a label such as "Depot manager". */
    private static final Pattern NAME = Pattern.compile(
            "(?<![\\p{L}-])(?!" + OFFICE + "|^\\h*\\p{L}+(?::| \\p{Ll}| " + OFFICE + "))\\p{Lu}[\\p{L}'’-]+ ?");
    /** A text may be cut behind a label, a line to sign on, the sender or the period. */
    private static final Pattern CUT = Pattern.compile(":|_++|\\p{Co}[»\")]?|$");

    private static final Pattern OTHER_DATE =
            Pattern.compile("(?iu)" + PeriodText.word("дата|date|утвержд\\p{L}+|approved"));

    private final SentForm form;
    private final Optional<List<String>> ofOtherSender;

    /** Takes the tables of another sender's form; none if there is no other sender. */
    FormTitle(SentForm form, List<SentForm> other) {
        this.form = form;
        this.ofOtherSender = Optional.of(other.stream()
                        .flatMap(sent -> Stream.concat(masked(sent).values().stream(), sent.texts().values().stream()))
                        .map(FixedForm::key)
                        .distinct()
                        .toList())
                .filter(texts -> !texts.isEmpty());
    }

    /** Such as "in thousands of dollars". */
    static Optional<String> unit(Collection<String> title) {
        return title.stream()
                .flatMap(text -> UNIT.matcher(text).results())
                .map(MatchResult::group)
                .findFirst();
    }

    /** The cells above the header. If no column is added over time, the period of the newest form is that of the figures, and stays. */
    NavigableMap<CellAddress, String> above() {
        TotalRules rules = TotalRules.of(form.contract());
        boolean keepsPeriod = rules.measures().stream().allMatch(rules::takesOneTime);
        NavigableMap<CellAddress, String> masked = masked(form);
        NavigableMap<CellAddress, String> title = new TreeMap<>();
        masked.forEach((at, text) -> {
            String kept = isValue(at) && !text.matches("(?s).*\\p{Co}.*") ? "" : common(text);
            if (keepsPeriod && kept.equals(text) && PeriodText.isIn(Sheets.row(masked, at.getRow()))) {
                kept = form.withoutSender(form.texts().getOrDefault(at, ""));
            }
            if (unit(List.of(kept)).isEmpty()
                    && !NUMBER_OR_PERSON.matcher(withoutReferences(text)).find()) {
                kept += unit(List.of(text)).map(unit -> " " + unit).orElse("");
            }
            title.put(at, namesSection(text) || isPrintedWithNumbers(at, text) ? text : kept);
        });
        // The report's period may be a quarter, and fills one cell instead of the blanks for month and year.
        title.entrySet()
                .removeIf(cell -> PeriodText.isCaption(cell.getValue())
                        && PeriodText.isIn(Sheets.row(masked, cell.getKey().getRow() - 1)));
        title.values().removeIf(String::isBlank);
        return title;
    }

    /** Whether the numbers of a text above the table are the form's own. Another sender must have the very same text. */
    private boolean isPrintedWithNumbers(CellAddress at, String text) {
        boolean isCode = CLASSIFIED.matcher(left(at) + " " + text).matches()
                || FORM_CODE.matcher(text).matches()
                || TABLE_NUMBER.matcher(Sheets.row(form.texts(), at.getRow())).lookingAt()
                || isNumbering(at.getRow())
                || (isNumbering(at.getRow() + 1) && !text.matches("\\P{L}*") && !PeriodText.isIn(text));
        boolean isInstruction = PLAIN_WORD.matcher(text).results().count() >= MIN_INSTRUCTION_WORDS
                && !PeriodText.isIn(text)
                && !NUMBER_OR_PERSON.matcher(text.replaceAll("\\d", "")).find();
        return (isCode || isInstruction) && isSharedWhole(text);
    }

    /** The row above such a one has headers, which may explain codes: "town - 1; village - 2". */
    private boolean isNumbering(int row) {
        return Sheets.row(form.texts(), row).matches(Sheets.NUMBERING);
    }

    /** Whether there is another sender, who has the same text. */
    boolean isSharedWhole(String text) {
        return ofOtherSender
                .filter(texts -> texts.contains(FixedForm.key(text)))
                .isPresent();
    }

    /** Such a text stays with its number, as in "2. Movement of staff". */
    boolean namesSection(String text) {
        return form.contract().get(ContractKeys.FORM_SECTIONS).all().stream()
                .flatMap(section -> Stream.of(
                        section.name(), TABLE_NUMBER.matcher(section.name()).replaceAll("")))
                .anyMatch(name -> FixedForm.key(name).equals(FixedForm.key(text)));
    }

    /** What remains of a cell below the table: who signs, but not the name. */
    String below(CellAddress at, String text) {
        String row = Sheets.row(form.texts(), at.getRow());
        String printed = printedBelow(at, text, row.contains("__"));
        return row.startsWith("(") || isSignature(row)
                ? NAME.matcher(printed).replaceAll("").replace("()", "")
                : printed;
    }

    /** Whether a row names an office, or has a line to sign on. */
    static boolean isSignature(String row) {
        return row.matches("(?s).*(__|" + OFFICE + ").*");
    }

    private String printedBelow(CellAddress at, String text, boolean signs) {
        if (text.contains("__")) {
            return common(form.withoutSender(text.substring(0, text.lastIndexOf('_') + 1)));
        }
        boolean isFirst = left(at).isEmpty();
        boolean isPrinted = (isFirst && signs) || (ofOtherSender.isPresent() && (isFirst || text.startsWith("(")));
        return isPrinted && !text.matches("(?s).*\\d.*") ? common(form.withoutSender(text)) : "";
    }

    /** The longest beginning of a text that belongs to the form. */
    String common(String text) {
        return CUT.matcher(text)
                .results()
                .map(cut -> text.substring(0, cut.end()))
                .filter(start ->
                        !NUMBER_OR_PERSON.matcher(withoutReferences(start)).find())
                .filter(start -> ofOtherSender.isEmpty()
                        ? !start.matches("(?s).*(:|__)[^\\p{Co}]*\\p{L}[^\\p{Co}]*")
                        : isShared(start))
                .reduce((shorter, longer) -> longer)
                .orElse("");
    }

    /** Whether another sender has a text that begins so; true if there is no other sender. */
    boolean isShared(String text) {
        String key = FixedForm.key(text);
        return ofOtherSender.stream().allMatch(texts -> texts.stream().anyMatch(other -> other.startsWith(key)));
    }

    private static String withoutReferences(String text) {
        String rest = UNIT.matcher(text).replaceAll("");
        return rest.matches("\\P{L}*") ? rest : REFERENCE.matcher(rest).replaceAll("");
    }

    /** Without another sender to compare with, what follows a label is taken for the sender's own. */
    private boolean isValue(CellAddress at) {
        return ofOtherSender.isEmpty() && left(at).strip().endsWith(":");
    }

    private String left(CellAddress at) {
        return String.join(
                " ", form.texts().subMap(new CellAddress(at.getRow(), 0), at).values());
    }

    /** Only one cell of a row gets the period. The day of signing is none, unless the contract reads the period there. */
    private static NavigableMap<CellAddress, String> masked(SentForm form) {
        TotalRules rules = TotalRules.of(form.contract());
        Optional<Pattern> label = rules.time()
                .map(form.contract().reading().fromTitle()::get)
                .filter(place -> !place.after().isEmpty())
                .map(place -> Pattern.compile("(?iu)" + PeriodText.word(Pattern.quote(place.after()))));
        NavigableMap<CellAddress, String> title = new TreeMap<>();
        Sheets.rows(form.texts(), 0, form.header()).forEach((at, written) -> {
            String row = Sheets.row(form.texts(), at.getRow());
            String text = form.isHidden(at) ? "" : form.withoutSender(written);
            if (PeriodText.isIn(Sheets.row(title, at.getRow()))) {
                title.put(at, PeriodText.isPartOfDate(text) ? "" : text);
            } else if (OTHER_DATE.matcher(row).find()
                    && label.filter(words -> words.matcher(row).find()).isEmpty()) {
                title.put(at, text);
            } else {
                title.put(at, PeriodText.masked(text, rules.form().orElseThrow().months() == 12));
            }
        });
        return title;
    }
}
