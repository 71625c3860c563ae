package io.landfall.format.record;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the contract's columns in nested records. {@code address.city} is the field with that very name or, if there is
 * none, the field {@code city} of the object {@code address}.
 */
public final class FieldPaths {
    private final List<String> names;
    private final Node root = new Node();

    public FieldPaths(List<String> names) {
        this.names = List.copyOf(names);
        for (int field = 0; field < names.size(); field++) {
            Node plain = root.into(names.get(field));
            plain.plain = plain.plain < 0 ? field : plain.plain;
            String[] steps = names.get(field).split("\\.", -1);
            if (steps.length > 1) {
                Node node = root;
                for (String step : steps) {
                    node = node.into(step);
                }
                node.nested = node.nested < 0 ? field : node.nested;
            }
        }
    }

    /** A node in nested records: a column, an object with columns, or both. */
    public static final class Node {
        private final Map<String, Node> children = new HashMap<>();
        private int plain = -1;
        private int nested = -1;

        private Node into(String name) {
            return children.computeIfAbsent(name, key -> new Node());
        }

        public Optional<Node> child(String name) {
            return Optional.ofNullable(children.get(name));
        }

        /** The column with this very name, or -1. */
        public int plain() {
            return plain;
        }

        /** The column with this dotted path, or -1. */
        public int nested() {
            return nested;
        }

        public boolean isField() {
            return plain >= 0 || nested >= 0;
        }
    }

    public List<String> names() {
        return names;
    }

    public Node root() {
        return root;
    }

    /** Column names that a file doesn't have. */
    public List<String> missing(Predicate<String> isThere) {
        return names.stream().filter(isThere.negate()).toList();
    }

    /** Top-level names that no column refers to, at most 100 if there are columns. */
    public List<String> unexpected(List<String> topNames) {
        UnexpectedColumns unexpected = new UnexpectedColumns(names.size());
        topNames.stream().filter(name -> root.child(name).isEmpty()).forEach(unexpected::add);
        return unexpected.names();
    }
}
