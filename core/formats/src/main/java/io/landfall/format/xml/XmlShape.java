package io.landfall.format.xml;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.json.JsonShape.Candidate;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the elements that may be the rows of a document: those with attributes or children. */
public final class XmlShape {

    private static final int MAX_PATHS = 5_000;

    /** Names that are kept of each, which is enough to distinguish them. */
    private static final int MAX_NAMES = 100;

    private final List<Place> places = new ArrayList<>();

    /** All elements with one path. */
    private static final class Place {
        private final String path;
        private final Map<String, Place> children = new HashMap<>();
        private final Set<String> names = new LinkedHashSet<>();
        private long count;
        private long values;
        private boolean isNested;

        Place(String path) {
            this.path = path;
        }
    }

    private XmlShape() {}

    /** The candidates, the likeliest first; there is at least one. An outer element that repeats beats those inside it. */
    public static List<Candidate> find(Container container, int entry) throws IOException {
        XmlShape shape = new XmlShape();
        Place document = new Place("");
        try (XmlPartReader xml = XmlFormat.reader(container, entry)) {
            shape.children(xml, document);
        } catch (IOException | RuntimeException e) {
            throw XmlFormat.classified(e);
        }
        markNested(document, false);
        List<Candidate> candidates = shape.places.stream()
                .filter(place -> place.names.size() > (place.count > 1 ? 0 : 1))
                .sorted(Comparator.<Place, Boolean>comparing(
                                place -> place.count > 1 && !place.isNested && !isGroup(place))
                        .thenComparingLong(place -> place.count > 1 ? place.values : place.names.size())
                        .reversed())
                .map(place -> new Candidate(
                        Syntax.ofRecords(place.path), place.isNested ? 0 : place.count, List.copyOf(place.names)))
                .toList();
        if (candidates.isEmpty()) {
            throw new UnreadableFileException("no-table", Message.of("xml.no-rows"));
        }
        return candidates;
    }

    /** Whether elements only wrap others. */
    private static boolean isGroup(Place place) {
        return place.names.size() == 1 && place.children.values().stream().anyMatch(child -> !child.names.isEmpty());
    }

    private static void markNested(Place place, boolean isNested) {
        place.isNested = isNested;
        place.children.values().forEach(child -> markNested(child, isNested || (place.count > 1 && !isGroup(place))));
    }

    /** Returns the number of elements and attributes inside the current element. */
    private long children(XmlPartReader xml, Place parent) throws IOException {
        long all = 0;
        while (xml.next() && xml.isStart()) {
            Place place = parent.children.get(xml.name());
            if (place == null) {
                place = new Place(XmlRecords.below(parent.path, xml.name()));
                parent.children.put(xml.name(), place);
                places.add(place);
            }
            if (places.size() > MAX_PATHS || place.path.length() > XmlRecords.MAX_PATH) {
                throw new IOException("it has more than " + MAX_PATHS + " kinds of elements, or too long a path");
            }
            Map<String, String> attributes = xml.attributes();
            place.count++;
            if (parent.names.size() < MAX_NAMES) {
                parent.names.add(XmlRecords.fieldName(xml.name(), attributes));
            }
            if (place.names.size() < MAX_NAMES && !XmlRecords.isNamedField(xml.name(), attributes)) {
                attributes.keySet().stream().limit(MAX_NAMES).forEach(place.names::add);
            }
            long inside = 1L + attributes.size() + children(xml, place);
            place.values += inside;
            all += inside;
        }
        return all;
    }
}
