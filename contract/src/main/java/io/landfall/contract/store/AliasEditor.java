package io.landfall.contract.store;

import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.json.Json;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Changes aliases and file patterns in the text of a valid contract, so that its comments and its form stay. */
final class AliasEditor {
    private static final String PROPERTY = "landfall.aliases";
    private static final String FILE_PATTERN = "landfall.filePattern";
    private static final String CUSTOM = "customProperties";
    private static final Pattern SECTION = Pattern.compile("\n--- # (sql|table \\w+)\n");

    private final String text;
    private final String lineEnd;
    private final Node root;

    AliasEditor(byte[] document) {
        text = new String(document, StandardCharsets.UTF_8);
        String yaml = SECTION.split(text, 2)[0];
        lineEnd = yaml.contains("\r\n") ? "\r\n" : "\n";
        root = new Yaml().compose(new StringReader(yaml));
    }

    /** The document with an alias; unchanged if it has that alias, or lacks its column. */
    byte[] with(Alias alias) {
        return column(alias)
                .map(column -> add(column, alias.header()))
                .orElse(text)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The document without an alias. */
    byte[] without(Alias alias) {
        return column(alias)
                .flatMap(AliasEditor::aliases)
                .filter(list -> texts(list).contains(alias.header()))
                .map(list -> remove(list, alias.header()))
                .orElse(text)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The document with a file pattern beside those that it declares or has by default. */
    byte[] withPattern(String pattern) {
        return addPattern(pattern).getBytes(StandardCharsets.UTF_8);
    }

    /** The document without a file pattern, unless that is its only one. */
    byte[] withoutPattern(String pattern) {
        boolean isKept = !patterns().contains(pattern) || patterns().size() == 1;
        return (!isKept && declaredPatterns().orElse(root) instanceof SequenceNode list ? remove(list, pattern) : text)
                .getBytes(StandardCharsets.UTF_8);
    }

    private String addPattern(String pattern) {
        List<String> before = patterns();
        if (before.contains(pattern)) {
            return text;
        }
        String all = json(Stream.concat(Stream.of(pattern), before.stream()).toList());
        Optional<Node> declared = declaredPatterns();
        if (declared.isPresent()) {
            return declared.get() instanceof SequenceNode list
                    ? prepend(list, json(pattern))
                    : replace(
                            index(declared.get().getStartMark()),
                            index(declared.get().getEndMark()),
                            all);
        }
        String property = "{property: " + FILE_PATTERN + ", value: " + all + "}";
        return addProperty((MappingNode) root, "apiVersion", property);
    }

    private List<String> patterns() {
        return ContractReader.read("contract" + ContractReader.SUFFIX, text.getBytes(StandardCharsets.UTF_8))
                .arrival()
                .include();
    }

    private Optional<Node> declaredPatterns() {
        return items(root, CUSTOM)
                .filter(property -> has(property, "property", FILE_PATTERN))
                .findFirst()
                .flatMap(property -> member(property, "value"))
                .map(NodeTuple::getValueNode);
    }

    private String add(MappingNode column, String header) {
        Optional<SequenceNode> aliases = aliases(column);
        if (aliases.isPresent()) {
            return texts(aliases.get()).contains(header) ? text : prepend(aliases.get(), json(header));
        }
        String property = "{property: " + PROPERTY + ", value: [" + json(header) + "]}";
        return addProperty(column, "name", property);
    }

    /** A new list of properties goes behind the member with this key. */
    private String addProperty(MappingNode owner, String key, String property) {
        Optional<SequenceNode> properties = list(owner, CUSTOM);
        if (properties.isPresent()) {
            return prepend(properties.get(), property);
        }
        NodeTuple name = member(owner, key).orElseThrow();
        int end = index(name.getValueNode().getEndMark());
        if (owner.getFlowStyle() == FlowStyle.FLOW) {
            return replace(end, end, ", " + CUSTOM + ": [" + property + "]");
        }
        while (end < text.length() && text.charAt(end) != '\r' && text.charAt(end) != '\n') {
            end++;
        }
        String newLine = newLine(name.getKeyNode());
        return replace(end, end, newLine + CUSTOM + ":" + newLine + "  - " + property);
    }

    private String prepend(SequenceNode list, String item) {
        int start = index(list.getStartMark());
        return list.getFlowStyle() == FlowStyle.FLOW
                ? replace(start + 1, start + 1, item + (list.getValue().isEmpty() ? "" : ", "))
                : replace(start, start, "- " + item + newLine(list));
    }

    private String remove(SequenceNode list, String header) {
        List<String> others =
                texts(list).stream().filter(other -> !other.equals(header)).toList();
        int start = index(list.getStartMark());
        if (list.getFlowStyle() == FlowStyle.FLOW) {
            return replace(start, index(list.getEndMark()), json(others));
        }
        Node item = list.getValue().get(texts(list).indexOf(header));
        int dash = text.lastIndexOf('-', index(item.getStartMark()) - 1);
        return replace(dash, index(item.getEndMark()), others.isEmpty() ? "  []" : "");
    }

    private Optional<MappingNode> column(Alias alias) {
        return items(root, "schema")
                .flatMap(table -> items(table, "properties"))
                .filter(column -> has(column, "name", alias.column()))
                .map(MappingNode.class::cast)
                .findFirst();
    }

    private static Optional<SequenceNode> aliases(Node column) {
        return items(column, CUSTOM)
                .filter(property -> has(property, "property", PROPERTY))
                .findFirst()
                .flatMap(property -> list(property, "value"));
    }

    private static Optional<NodeTuple> member(Node node, String key) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .filter(member -> scalar(member.getKeyNode()).equals(key))
                        .findFirst()
                : Optional.empty();
    }

    private static boolean has(Node node, String key, String value) {
        return member(node, key)
                .filter(member -> scalar(member.getValueNode()).equals(value))
                .isPresent();
    }

    private static Optional<SequenceNode> list(Node node, String key) {
        return member(node, key)
                .map(NodeTuple::getValueNode)
                .filter(SequenceNode.class::isInstance)
                .map(SequenceNode.class::cast);
    }

    private static Stream<Node> items(Node node, String key) {
        return list(node, key).stream().flatMap(list -> list.getValue().stream());
    }

    private static List<String> texts(SequenceNode list) {
        return list.getValue().stream().map(AliasEditor::scalar).toList();
    }

    private static String scalar(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    /** JSON is YAML, and quotes every text. */
    private static String json(Object value) {
        return Json.mapper().valueToTree(value).toString();
    }

    private String newLine(Node alignedWith) {
        return lineEnd + " ".repeat(alignedWith.getStartMark().getColumn());
    }

    private int index(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }

    private String replace(int start, int end, String other) {
        return text.substring(0, start) + other + text.substring(end);
    }
}
