package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ReadingRules.Mode;
import io.landfall.contract.dataset.ReadingRules.OddValues;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.title.TitleCell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Parses {@code landfall.reading} and the properties that go with it. */
final class ReadingRulesParser {
    static final String READING = "landfall.reading";
    static final String OPEN = "landfall.open";
    static final String ALIASES = "landfall.aliases";
    static final String NULL_WORDS = "landfall.nullWords";
    static final String REPLACE = "landfall.replace";
    static final String PERCENT = "landfall.percent";
    static final String FROM_SHEET = "landfall.fromSheet";
    static final String UNPIVOT = "landfall.unpivot";
    static final String IGNORED_COLUMNS = "landfall.ignoredColumns";
    static final String INBOX_NAMES = "landfall.inboxNames";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final Mode mode;
    private final List<String> open;
    private final List<String> ignored;
    private final List<String> inboxNames;
    private final Optional<String> titleUnit;
    private final List<Mark> marks;
    private final OddValues oddValues;
    private final Map<String, List<String>> aliases = new HashMap<>();
    private final Map<String, List<String>> nullWords = new HashMap<>();
    private final Map<String, Percent> percents = new HashMap<>();
    private final List<Replacement> replacements = new ArrayList<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, Integer> fromGroup = new HashMap<>();
    private final Map<String, TitleCell> fromTitle = new HashMap<>();
    private final List<String> fromSheet = new ArrayList<>();
    private final Map<String, JsonPointer> fromSender = new HashMap<>();
    private final Map<String, JsonPointer> signPlaces = new HashMap<>();
    private final Map<String, SignRule> signs = new HashMap<>();
    private Optional<ReadingRules.Unpivot> unpivot = Optional.empty();

    /** Rows from APIs and topics are strict by default, since no person writes them. */
    ReadingRulesParser(
            ContractDocument document, ContractProblems problems, CustomProperties properties, boolean isFeed) {
        this.document = document;
        this.problems = problems;
        this.mode = document.choice(properties.value(READING), isFeed ? Mode.STRICT : Mode.COMPATIBLE);
        this.open = texts(properties.value(OPEN));
        this.ignored = texts(properties.value(IGNORED_COLUMNS));
        this.inboxNames = texts(properties.value(INBOX_NAMES));
        this.marks = MarksParser.read(document, problems, properties.value(Mark.PROPERTY), mode);
        this.titleUnit = document.text(properties.value(ReadingRules.TITLE_UNIT));
        this.oddValues = document.choice(properties.value(ReadingRules.ODD_VALUES), OddValues.REJECT);
        if (oddValues == OddValues.EMPTY && mode != Mode.ASK) {
            problems.value(properties.value(ReadingRules.ODD_VALUES), "needs " + READING + ": ask");
        }
    }

    /** Parses the properties of a column. */
    void add(Column column, CustomProperties properties) {
        for (String property : List.of(ALIASES, PERCENT, FROM_SHEET, ReadingRules.FROM_GROUP)) {
            if (mode == Mode.STRICT && !document.at(properties.value(property)).isMissingNode()) {
                problems.value(
                        properties.value(property), "has no effect on strict reading; set " + READING + " to ask");
            }
        }
        if (!document.at(properties.value(FROM_SHEET)).isMissingNode()) {
            fromSheet.add(column.name());
        }
        if (document.at(properties.value(SendersParser.FROM_SENDER)).asBoolean()) {
            fromSender.put(column.name(), properties.value(SendersParser.FROM_SENDER));
        }
        JsonPointer level = properties.value(ReadingRules.FROM_GROUP);
        if (!document.at(level).isMissingNode()) {
            fromGroup.put(column.name(), document.at(level).asInt());
            if (!(column.type() instanceof ColumnType.Text) || column.position() > 0) {
                problems.value(level, "is for a column of the type string without a position");
            }
        }
        addTitle(column, properties.value(TitleCell.PROPERTY));
        if (document.at(properties.value(SignRule.PROPERTY)).isObject()) {
            signPlaces.put(column.name(), properties.value(SignRule.PROPERTY));
        }
        List<String> names = texts(properties.value(ALIASES));
        for (String name : names) {
            String owner = owners.putIfAbsent(name, column.name());
            if (owner != null) {
                problems.value(
                        properties.value(ALIASES),
                        MessageExcerpt.quoted(name) + " is an alias of " + owner + " too; keep one");
            }
        }
        if (!names.isEmpty()) {
            aliases.put(column.name(), names);
        }
        List<String> words = texts(properties.value(NULL_WORDS));
        if (!words.isEmpty()) {
            nullWords.put(column.name(), words);
        }
        addReplacements(column, properties.value(REPLACE));
        if (document.text(properties.value(PERCENT)).isPresent()) {
            percents.put(column.name(), document.choice(properties.value(PERCENT), Percent.POINTS));
        }
    }

    private void addTitle(Column column, JsonPointer place) {
        if (document.at(place).isMissingNode()) {
            return;
        }
        fromTitle.put(column.name(), TitleCell.of(document.at(place)));
        if (mode != Mode.ASK || column.position() > 0) {
            problems.value(place, "is for a column without a position, and needs " + READING + ": ask");
        }
    }

    private void addReplacements(Column column, JsonPointer place) {
        for (int i = 0; i < document.at(place).size(); i++) {
            JsonNode item = document.at(place).path(i);
            boolean isPart = item.has("part");
            if (isPart == item.has("value")) {
                problems.value(place.appendIndex(i), "needs either value or part");
            }
            replacements.add(new Replacement(
                    column.name(),
                    item.path(isPart ? "part" : "value").asText(),
                    isPart,
                    item.path("by").asText()));
        }
    }

    /** Parses {@code landfall.sign}, which may name any of the columns. */
    void signs(List<Column> columns) {
        for (Column column : columns) {
            Optional.ofNullable(signPlaces.get(column.name())).ifPresent(place -> addSign(column, place, columns));
        }
    }

    private void addSign(Column amount, JsonPointer place, List<Column> columns) {
        SignRule rule = new SignRule(
                document.at(place).path("column").asText().toLowerCase(Locale.ROOT),
                texts(place.appendProperty("negative")),
                texts(place.appendProperty("positive")),
                document.at(place).path("reversals").asBoolean());
        if (!amount.type().isNumber() || amount.isComputed()) {
            problems.value(place, "is for a column of numbers that is read from the files");
        }
        if (columns.stream()
                .noneMatch(side -> side.name().equals(rule.column())
                        && side.type() instanceof ColumnType.Text
                        && !side.isComputed())) {
            problems.value(
                    place.appendProperty("column"),
                    "must name a column of the type string that is read from the files");
        }
        rule.positive().stream()
                .filter(word -> rule.signOf(word) < 0)
                .forEach(word -> problems.value(
                        place.appendProperty("positive"), MessageExcerpt.quoted(word) + " is negative too; keep one"));
        signs.put(amount.name(), rule);
    }

    /** Parses {@code landfall.unpivot}. */
    void unpivot(JsonPointer place, List<Column> columns, FileFormat format) {
        if (!document.at(place).isObject()) {
            return;
        }
        String period = document.at(place).path("period").asText();
        String value = document.at(place).path("value").asText();
        if (mode != Mode.ASK || !CsvDialectParser.hasHeader(format)) {
            problems.value(place, "is for delimited text and workbooks, and needs " + READING + ": ask");
        } else if (columns.stream()
                        .filter(column ->
                                (column.name().equals(period) || column.name().equals(value))
                                        && column.fromName().isEmpty()
                                        && column.position() == 0)
                        .count()
                != 2) {
            problems.value(place, "must name two columns of the schema that have no position and no value from a name");
        }
        unpivot = Optional.of(new ReadingRules.Unpivot(period, value));
    }

    /** Where columns declare that they hold the sender, by their names. */
    Map<String, JsonPointer> fromSender() {
        return fromSender;
    }

    ReadingRules rules() {
        return new ReadingRules(
                mode,
                open,
                aliases,
                nullWords,
                percents,
                fromSheet,
                unpivot,
                ignored,
                inboxNames,
                replacements,
                titleUnit,
                fromGroup,
                fromTitle,
                marks,
                oddValues,
                signs);
    }

    private List<String> texts(JsonPointer place) {
        List<String> texts = new ArrayList<>();
        document.at(place).forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
