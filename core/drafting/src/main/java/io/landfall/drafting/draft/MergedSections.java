package io.landfall.drafting.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.FoundSections;
import io.landfall.drafting.sample.FoundTable;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.form.FormHeadline;
import io.landfall.reading.row.HeaderKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Joins the drafts of the sections of a form. The first gives all that the form has once, such as its period and senders. Each
 * further one adds its columns of figures, its lines, its totals and its formulas.
 */
final class MergedSections {

    private static final String COLUMNS = "/schema/0/properties";
    private static final List<String> JOINED = List.of("landfall.overview", FixedForm.PROPERTY, "landfall.open");
    private static final Pattern REFERENCE = Pattern.compile("\\[([^\\[\\]]+)]");

    private final List<Section> sections = new ArrayList<>();

    /** The column of each kind that names lines, from the first section that has one. */
    private final Map<FoundSections.Role, String> naming = new EnumMap<>(FoundSections.Role.class);

    private record Section(FoundSections.Head head, FoundTable table, DatasetContract contract, ContractEditor editor) {

        FixedForm form() {
            return contract.overview().summaries().form().orElseThrow();
        }

        List<Column> columns() {
            return contract.columns().stream()
                    .filter(contract.reading()::hasField)
                    .toList();
        }

        String header(Column column) {
            int field = table.positions().indexOf(column.position());
            return head.hasSingleValues()
                    ? ""
                    : field < 0 ? column.source() : table.names().get(field);
        }
    }

    /** Gives the columns of the next section names that are not taken. */
    UnaryOperator<String> freeNames() {
        CleanNames names = CleanNames.beside(sections.stream()
                .flatMap(section -> section.contract().columns().stream())
                .toList());
        Map<String, String> given = new HashMap<>();
        return column -> given.computeIfAbsent(column, any -> names.column(column, 0));
    }

    void add(FileSample sample, ContractDraft draft) throws UnreadableFileException {
        FoundSections.Head head = sample.section().orElseThrow();
        List<String> by = draft.contract()
                .overview()
                .summaries()
                .form()
                .map(FixedForm::by)
                .orElse(List.of());
        if (by.size() != head.roles().size()) {
            throw new UnreadableFileException(
                    "no-table", Message.of("section.unreadable").with("section", Decisions.shown(head.name())));
        }
        sections.add(new Section(
                head,
                sample.found(),
                draft.contract(),
                new ContractEditor(draft.yaml().getBytes(StandardCharsets.UTF_8))));
        for (int at = 0; at < by.size(); at++) {
            naming.putIfAbsent(head.roles().get(at), by.get(at));
        }
    }

    /** The whole contract. It can be written once. */
    String document() {
        ContractEditor editor = sections.get(0).editor();
        List<String> lines = lines();
        ArrayNode declared = Json.mapper()
                .createArrayNode()
                .addAll(sections.stream().map(this::declared).toList());
        sections.forEach(section -> spellOutLines(section, lines));
        sections.forEach(this::keepRulesToItself);
        addColumns(editor);
        for (Section section : sections.subList(1, sections.size())) {
            for (String key : JOINED) {
                editor.setProperty(
                        editor.root(),
                        key,
                        joined(
                                editor.property(editor.root(), key),
                                section.editor().property(section.editor().root(), key)));
            }
        }
        ObjectNode form = (ObjectNode) editor.property(editor.root(), FixedForm.PROPERTY);
        leadWithMoney(editor, form);
        form.set("by", Json.mapper().valueToTree(naming.values()));
        form.set("lines", Json.mapper().valueToTree(lines));
        editor.setProperty(editor.root(), FormSections.PROPERTY, declared);
        if (sections.stream()
                        .map(section -> section.contract().reading().titleUnit())
                        .distinct()
                        .count()
                > 1) {
            editor.removeProperty(editor.root(), ReadingRules.TITLE_UNIT);
        }
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    /**
     * The rule of a line holds in all sections. If another section adds the same total over time, as it does wages beside a headcount,
     * the section's columns take the rule instead.
     */
    private void keepRulesToItself(Section section) {
        ContractEditor editor = section.editor();
        List<String> disputed = FormFormulas.of(section.contract()).all().stream()
                .filter(FormFormula::isSum)
                .map(FormFormula::target)
                .filter(section.form()::takesLast)
                .filter(line -> sections.stream()
                        .map(Section::form)
                        .anyMatch(other -> other.lines().contains(line) && !other.takesLast(line)))
                .toList();
        if (!disputed.isEmpty()
                && editor.property(editor.root(), FixedForm.PROPERTY) instanceof ObjectNode form
                && editor.property(editor.root(), "landfall.overview") instanceof ObjectNode overview) {
            form.withArrayProperty("last").removeIf(line -> disputed.contains(line.asText()));
            overview.withArrayProperty("last").addAll(overview.withArrayProperty("sums"));
            overview.putArray("sums");
            overview.remove("total");
        }
    }

    /** The first section whose total is money gives the total and the headline of the form. */
    private void leadWithMoney(ContractEditor editor, ObjectNode form) {
        for (Section section : sections) {
            Optional<String> total = TotalRules.of(section.contract())
                    .total()
                    .filter(column -> FormHeadline.isMoney(section.contract(), column));
            if (total.isPresent()) {
                if (!section.editor().equals(editor)) {
                    ((ObjectNode) editor.property(editor.root(), "landfall.overview")).put("total", total.get());
                    JsonNode own = section.editor().property(section.editor().root(), FixedForm.PROPERTY);
                    form.remove("headline");
                    own.optional("headline").ifPresent(headline -> form.set("headline", headline));
                }
                return;
            }
        }
    }

    private List<String> lines() {
        Map<String, String> lines = new LinkedHashMap<>();
        sections.forEach(
                section -> section.form().lines().forEach(line -> lines.putIfAbsent(FixedForm.key(line), line)));
        return List.copyOf(lines.values());
    }

    private ObjectNode declared(Section section) {
        ObjectNode declared =
                Json.mapper().createObjectNode().put("name", section.head().name());
        section.contract().reading().titleUnit().ifPresent(unit -> declared.put("unit", unit));
        ObjectNode headers = declared.putObject("headers");
        section.columns().forEach(column -> headers.put(shared(section, column.name()), section.header(column)));
        section.form().lines().forEach(declared.putArray("lines")::add);
        return declared;
    }

    private String shared(Section section, String column) {
        int at = section.form().by().indexOf(column);
        return at < 0 ? column : naming.getOrDefault(section.head().roles().get(at), column);
    }

    /** Each section may count its lines from 1. A formula names such a line in full. */
    private static void spellOutLines(Section section, List<String> all) {
        if (section.editor()
                        .property(section.editor().root(), FixedForm.PROPERTY)
                        .path("formulas")
                instanceof ArrayNode formulas) {
            Map<String, String> own = section.form().linesByKey();
            Set<String> foreign = all.stream()
                    .filter(line -> !section.form().lines().contains(line))
                    .flatMap(line -> Stream.of(line.split(", ", -1)))
                    .map(FixedForm::key)
                    .collect(Collectors.toSet());
            for (int at = 0; at < formulas.size(); at++) {
                formulas.set(at, REFERENCE.matcher(formulas.get(at).asText()).replaceAll(name -> {
                    String key = FixedForm.key(name.group(1));
                    boolean isShared = own.containsKey(key) && foreign.contains(key);
                    return Matcher.quoteReplacement(isShared ? "[" + own.get(key) + "]" : name.group());
                }));
            }
        }
    }

    /** The columns of the title stay last, and the name of the section follows them. */
    private void addColumns(ContractEditor editor) {
        ArrayNode columns = editor.root().withArray(COLUMNS);
        int next = sections.get(0).columns().size();
        for (Section section : sections) {
            for (Column column : section.columns()) {
                if (shared(section, column.name()).equals(column.name())) {
                    ObjectNode node = section.editor().column(column.name());
                    adapt(section, column, node);
                    if (!section.editor().equals(editor)) {
                        columns.insert(naming.containsValue(column.name()) ? firstFigure(columns) : next, node);
                        next++;
                    }
                }
            }
        }
        String header = Message.of("section.column")
                .in(editor.property(editor.root(), "landfall.report")
                        .path("language")
                        .asText("en"));
        ObjectNode name = columns.addObject()
                .put("name", freeNames().apply("section"))
                .put("businessName", header)
                .put("logicalType", "string");
        editor.setProperty(name, ContractKeys.FROM_SECTION.property(), true);
    }

    private int firstFigure(ArrayNode columns) {
        return (int) columns.valueStream()
                .takeWhile(column -> naming.containsValue(column.path("name").asText()))
                .count();
    }

    /** A column is empty in the rows of other sections. A header that says nothing by itself gets the name of its section. */
    private void adapt(Section section, Column column, ObjectNode node) {
        node.remove("required");
        section.editor().removeProperty(node, "landfall.position");
        List<String> others = sections.stream()
                .flatMap(other -> other.columns().stream()
                        .filter(each -> shared(other, each.name()).equals(each.name())))
                .filter(other -> !other.name().equals(column.name()))
                .flatMap(other -> Stream.concat(Stream.of(other.source()), aliases(other)))
                .map(HeaderKey::of)
                .toList();
        aliases(column)
                .filter(alias -> others.contains(HeaderKey.of(alias)))
                .forEach(alias -> section.editor().removeAlias(column.name(), alias));
        String titled = shortName(section.head().name()) + ". " + column.source();
        if (others.contains(HeaderKey.of(column.source()))) {
            node.put("physicalName", column.position() > 0 ? titled + " " + column.position() : titled);
        } else if (section.head().hasSingleValues() && !naming.containsValue(column.name())) {
            node.put("businessName", section.head().name());
        } else if (Vocabulary.is(Meaning.SURE_TOTAL, column.source())
                || Vocabulary.starts(Meaning.PART, column.source())) {
            node.put("businessName", titled);
        }
    }

    private Stream<String> aliases(Column column) {
        return sections.stream().flatMap(section -> section.contract().reading().aliasesOf(column).stream());
    }

    /** "Section 2" of "Section 2. Staff", if that is unique. */
    private String shortName(String name) {
        String start = name.replaceFirst("(?s)^(\\p{L}+ [\\dIVX]+(\\.\\d+)*)\\b.*", "$1");
        return sections.stream()
                                .filter(section ->
                                        section.head().name().matches("(?s)" + Pattern.quote(start) + "([^\\dIVX].*)?"))
                                .count()
                        == 1
                ? start
                : name;
    }

    /** Lists are joined, and of two single values the first counts. */
    private static JsonNode joined(JsonNode first, JsonNode next) {
        if (first instanceof ObjectNode members) {
            next.properties()
                    .forEach(member ->
                            members.set(member.getKey(), joined(members.path(member.getKey()), member.getValue())));
        } else if (first instanceof ArrayNode items) {
            next.valueStream()
                    .filter(item -> items.valueStream().noneMatch(item::equals))
                    .forEach(items::add);
        }
        return first.isMissingNode() ? next : first;
    }
}
