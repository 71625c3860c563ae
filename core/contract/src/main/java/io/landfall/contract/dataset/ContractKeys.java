package io.landfall.contract.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKey.Field;
import io.landfall.contract.dataset.ContractKey.OnChange;
import io.landfall.contract.dataset.ReadingRules.Mode;
import io.landfall.contract.dataset.ReadingRules.OddValues;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.internal.title.TitleCell;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The declared keys of contracts. Parser, schema, editor and the comparisons of contracts loop over {@link #ALL}. */
public final class ContractKeys {
    private static final String NEEDS_ASK = "needs " + ReadingRulesParser.READING + ": ask";

    /** Topics on which the declaration is only an assumption, such as {@code date-order}. */
    public static final ContractKey<List<String>> OPEN = ContractKey.ofDataset(
                    "landfall.open", List.<String>of(), KeyEntry::texts)
            .withSchema(lines(5000), "What a [draft](datasets/drafts.md) has only assumed.")
            .onChange(OnChange.KEEP_ROWS)
            .inRelease11();

    public static final ContractKey<List<String>> IGNORED_COLUMNS = ContractKey.ofDataset(
                    "landfall.ignoredColumns", List.<String>of(), KeyEntry::texts)
            .withSchema(lines(5000), "The headers of columns that are left out without a note.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.LINES, Message.of("edit.label.ignored-columns"))
            .inRelease11();

    public static final ContractKey<List<String>> INBOX_NAMES = ContractKey.ofDataset(
                    "landfall.inboxNames", List.<String>of(), KeyEntry::texts)
            .withSchema(
                    lines(5000),
                    "Names by which files outside of all datasets are [moved into this one](datasets/editing.md).")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.LINES, Message.of("edit.label.inbox-names"))
            .inRelease11();

    public static final ContractKey<Map<String, List<String>>> ALIASES = ContractKey.ofColumn(
                    "landfall.aliases", entry -> entry.requireNotStrict().texts())
            .withSchema(lines(100), "Its other headers, such as `[Revenue, Выручка]`.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.LINES, Message.of("edit.label.aliases"))
            .inRelease11();

    public static final ContractKey<Map<String, List<String>>> NULL_WORDS = ContractKey.ofColumn(
                    "landfall.nullWords", KeyEntry::texts)
            .withSchema(lines(100), "Texts that mean a missing value in this column only.")
            .onChange(OnChange.KEEP_ROWS)
            .inRelease11();

    public static final ContractKey<Map<String, Percent>> PERCENT = ContractKey.ofColumn(
                    "landfall.percent", entry -> entry.requireNotStrict().choice(Percent.POINTS))
            .withSchema(
                    """
                    {"enum": ["points", "fraction"]}""",
                    "`points` stores `12 %` as 12, and `fraction` as 0.12. Without it, Landfall asks, unless the header or unit has `%`.")
            .onChange(OnChange.KEEP_ROWS)
            .inRelease11();

    public static final ContractKey<Optional<String>> TITLE_UNIT = ContractKey.ofDataset(
                    ReadingRules.TITLE_UNIT,
                    Optional.<String>empty(),
                    entry -> Optional.of(entry.value().asText()))
            .withSchema(
                    """
                    {"$ref": "#/$defs/Line"}""",
                    "The unit that the title names, such as `thousand EUR`. A file with another one waits with a question.")
            .onChange(OnChange.KEEP_ROWS);

    public static final ContractKey<OddValues> ODD_VALUES = ContractKey.ofDataset(
                    ReadingRules.ODD_VALUES, OddValues.REJECT, ContractKeys::oddValues)
            .withSchema(
                    """
                    {"enum": ["reject", "empty"]}""",
                    "Whether a value of another type in a [side column](files/reading.md) rejects its row, or leaves its cell empty."
                            + " `empty` needs `landfall.reading: ask`. Default: `reject`.")
            .onChange(OnChange.KEEP_ROWS);

    public static final ContractKey<Map<String, Integer>> FROM_GROUP = ContractKey.ofColumn(
                    ReadingRules.FROM_GROUP, ContractKeys::groupLevel)
            .withSchema(
                    """
                    {"type": "integer", "minimum": 1, "maximum": 8}""",
                    "Takes the name of the row's [group](files/workbooks.md) at this level; 1 is the top. It is empty outside of groups.")
            .onChange(OnChange.HOLD_IF_CLOSED)
            .editedAs(Field.NONE, Message.of("mark.group-label"))
            .asSource();

    public static final ContractKey<Map<String, SignRule>> SIGN = ContractKey.ofColumn(
                    SignRule.PROPERTY, SignRule::parse)
            .withSchema(
                    """
                    {"$ref": "#/$defs/SignRule"}""", "Takes the [sign of an amount](files/reading.md#signs-in-another-column) from another column.")
            .onChange(OnChange.REPROCESS)
            .withDifference("takes its sign in another way")
            .editedAs(Field.NONE, Message.of("edit.label.sign"))
            .withWords(SignRule::inWords);

    public static final ContractKey<Map<String, TitleCell>> FROM_TITLE = ContractKey.ofColumn(
                    TitleCell.PROPERTY, ContractKeys::titleCell)
            .withSchema(
                    """
                    {"$ref": "#/$defs/TitleCell"}""",
                    "Takes the value from [above the header](files/reading.md). Give its label, such as `Branch`, or the words around it."
                            + " `true` takes the only cell without a label.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("title.label"))
            .asSource();

    public static final ContractKey<List<Mark>> MARKS = ContractKey.ofDataset(
                    Mark.PROPERTY, List.<Mark>of(), MarksParser::read)
            .withSchema("""
                    {"type": "array", "maxItems": 200, "items": {"$ref": "#/$defs/Mark"}}""", "[Marks](files/marks.md) for sheets, header, subtotals and groups.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("mark.label"));

    public static final ContractKey<FormSections> FORM_SECTIONS = ContractKey.ofDataset(
                    FormSections.PROPERTY, FormSections.NONE, FormSectionsParser::read)
            .withSchema(
                    """
                    {"type": "array", "minItems": 1, "maxItems": 30, "items": {"$ref": "#/$defs/FormSection"}}""",
                    "The [sections](reports/form-sections.md) of a fixed form that has several tables, or a title apart from its table.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("section.all"))
            .withWords((contract, column) -> Phrases.first(
                    contract.get(ContractKeys.FORM_SECTIONS).all().stream()
                            .map(FormSection::name)
                            .toList(),
                    FormSections.MAX));

    public static final ContractKey<FormVersions> FORM_VERSIONS = ContractKey.ofDataset(
                    FormVersions.PROPERTY, FormVersions.NONE, FormVersionsParser::read)
            .withSchema(
                    """
                    {"type": "array", "maxItems": 200, "items": {"$ref": "#/$defs/FormVersion"}}""",
                    "The lines of a fixed form that [not all files have](reports/form-versions.md), or that have other names.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("section.versions"))
            .withWords((contract, column) -> Phrases.first(
                    contract.get(ContractKeys.FORM_VERSIONS).all().stream()
                            .map(FormVersions.Line::line)
                            .toList(),
                    FormSections.MAX));

    public static final ContractKey<Map<String, Boolean>> FROM_SECTION = ContractKey.ofColumn(
                    "landfall.fromSection", ContractKeys::takesSection)
            .withSchema("""
                    {"const": true}""", "Takes the name of the row's [section](reports/form-sections.md) in a fixed form.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("section.takes-name"))
            .withWords((contract, column) -> Message.of("edit.yes"))
            .asSource();

    public static final ContractKey<List<ParameterRule>> PARAMETERS = ContractKey.ofDataset(
                    "landfall.parameters", List.<ParameterRule>of(), ParameterRulesParser::read)
            .withSchema(
                    """
                    {"type": "array", "maxItems": 200, "items": {"$ref": "#/$defs/ParameterRule"}}""", "The [parameters](datasets/recordings.md#parameters) that each run needs, and their bounds.")
            .onChange(OnChange.KEEP_ROWS)
            .editedAs(Field.NONE, Message.of("parameter.label"))
            .withWords((contract, column) -> Message.all(contract.get(ContractKeys.PARAMETERS).stream()
                    .map(ParameterRule::inWords)
                    .toList()));

    public static final ContractKey<Optional<Integer>> OUTBOX_LIMIT = ContractKey.ofDataset(
                    "landfall.outboxLimit",
                    Optional.<Integer>empty(),
                    entry -> Optional.of(entry.value().asInt()))
            .withSchema(
                    """
                    {"type": "integer", "minimum": 1, "maximum": 2000000000}""",
                    "A file with more rows is [not copied to the outbox](programs/postgres.md#without-sql-a-workbook-for-each-file). Default: no limit.")
            .onChange(OnChange.KEEP_ROWS);

    /** Messages list keys in this order. */
    public static final List<ContractKey<?>> ALL = List.of(
            OPEN,
            IGNORED_COLUMNS,
            INBOX_NAMES,
            ALIASES,
            NULL_WORDS,
            PERCENT,
            TITLE_UNIT,
            ODD_VALUES,
            FROM_GROUP,
            SIGN,
            FROM_TITLE,
            MARKS,
            FORM_SECTIONS,
            FORM_VERSIONS,
            PARAMETERS,
            FROM_SECTION,
            OUTBOX_LIMIT);

    /** The keys that say where the values of a column come from. */
    public static final List<ContractKey<?>> SOURCES = where(ContractKey::isSource);

    /** The keys whose change outdates stored rows. */
    public static final List<ContractKey<?>> REPROCESSED = where(key -> key.onChange() == OnChange.REPROCESS);

    private ContractKeys() {}

    public static List<ContractKey<?>> where(Predicate<ContractKey<?>> condition) {
        return ALL.stream().filter(condition).toList();
    }

    /** The JSON Schema of contracts: {@code dataset-contract.schema.json} with a rule for each key. */
    public static JsonNode schema() {
        JsonNode schema = Json.read(
                Resources.text(ContractKeys.class, "/io/landfall/contract/schema/dataset-contract.schema.json"),
                JsonNode.class);
        for (ContractKey<?> key : ALL) {
            String owner = key.isOfColumn() ? "ColumnProperty" : "ContractProperty";
            ObjectNode rule = schema.withObject("/$defs/" + owner)
                    .withArrayProperty("allOf")
                    .addObject();
            rule.withObject("/if/properties/property").put("const", key.property());
            rule.withObject("/if").putArray("required").add("property");
            rule.withObject("/then/properties").set("value", key.schema());
        }
        return schema;
    }

    private static String lines(int max) {
        return """
                {"type": "array", "maxItems": %s, "uniqueItems": true, "items": {"$ref": "#/$defs/Line"}}""".formatted(max);
    }

    private static OddValues oddValues(KeyEntry entry) {
        OddValues choice = entry.choice(OddValues.REJECT);
        entry.require(choice == OddValues.REJECT || entry.mode() == Mode.ASK, NEEDS_ASK);
        return choice;
    }

    private static int groupLevel(KeyEntry entry) {
        entry.requireNotStrict();
        entry.require(
                entry.column().type() instanceof ColumnType.Text
                        && entry.column().position() == 0,
                "is for a column of the type string without a position");
        return entry.value().asInt();
    }

    private static boolean takesSection(KeyEntry entry) {
        entry.require(
                entry.column().type() instanceof ColumnType.Text
                        && entry.column().position() == 0,
                "is for a column of the type string without a position");
        return true;
    }

    private static TitleCell titleCell(KeyEntry entry) {
        entry.require(
                entry.mode() == Mode.ASK && entry.column().position() == 0,
                "is for a column without a position, and " + NEEDS_ASK);
        return TitleCell.of(entry.value());
    }
}
