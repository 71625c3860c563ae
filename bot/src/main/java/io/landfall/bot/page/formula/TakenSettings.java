package io.landfall.bot.page.formula;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.drafting.value.CleanNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The edits that give a dataset the formulas, steps, rules, limits and figures of another. What it has already stays.
 * An item that does not fit is left out with its reason, and so is all that depends on it.
 */
final class TakenSettings {
    private final Attributes source;
    private final Attributes target;
    private final Texts texts;
    private final Counterparts counterparts;
    private final List<Edit> edits = new ArrayList<>();
    private final Map<String, List<String>> leftOut = new LinkedHashMap<>();
    private int taken;

    /** {@code visible} are the datasets that the person may see, and so the only ones that a formula may read. */
    TakenSettings(Attributes source, Attributes target, List<DatasetContract> visible, Texts texts) {
        this.source = source;
        this.target = target;
        this.texts = texts;
        this.counterparts = new Counterparts(source.contract(), target.contract(), visible, texts);
        takeComputedColumns();
        takeSpikesAndBounds();
        takeFigures();
        takeList(Attribute.RULES, ItemKind.RULE);
        takeList(Attribute.LIMITS, ItemKind.LIMIT);
        takeParameters();
        takeChannels();
    }

    List<Edit> edits() {
        return edits;
    }

    /** For people: how much was taken, and then a line for each reason why something was not. */
    List<String> notes() {
        return Stream.concat(
                        Stream.of(texts.get("formulas.taken", source.contract().title(), taken)),
                        leftOut.entrySet().stream()
                                .map(each -> texts.get(
                                        "formulas.left-out", each.getKey(), String.join(" · ", each.getValue()))))
                .toList();
    }

    /** Returns whether an item has no obstacle, and notes the outcome. */
    private boolean takes(String item, Optional<String> obstacle) {
        obstacle.ifPresentOrElse(
                reason -> leftOut.computeIfAbsent(reason, any -> new ArrayList<>())
                        .add(item),
                () -> taken++);
        return obstacle.isEmpty();
    }

    private Optional<String> ownIf(boolean exists) {
        return exists ? Optional.of(texts.get("formulas.misfit.own")) : Optional.empty();
    }

    /** Items may use each other in any order, so those that fit go first. */
    private <T> void takeInTurns(
            List<T> items, Function<T, String> title, Function<T, Optional<String>> obstacle, Consumer<T> add) {
        List<T> waiting = new ArrayList<>(items);
        while (!waiting.isEmpty()) {
            T next = waiting.stream()
                    .filter(item -> obstacle.apply(item).isEmpty())
                    .findFirst()
                    .orElse(waiting.get(0));
            waiting.remove(next);
            if (takes(title.apply(next), obstacle.apply(next))) {
                add.accept(next);
            }
        }
    }

    private void takeComputedColumns() {
        DatasetContract from = source.contract();
        Optional<String> counted =
                Recording.rateOf(from).flatMap(any -> Recording.timeOf(from)).map(time -> time.column());
        CleanNames names = CleanNames.beside(target.contract().columns());
        takeInTurns(
                from.columns().stream()
                        .filter(column -> column.isComputed() && !counted.equals(Optional.of(column.name())))
                        .toList(),
                Column::title,
                this::obstacleTo,
                column -> add(column, names));
    }

    private Optional<String> obstacleTo(Column column) {
        boolean hasOwnPhases = !source.of(column.name(), Attribute.PHASES).isUnset()
                && !target.contract().evaluation().phases().isEmpty();
        return ownIf(hasOwnPhases || counterparts.hasTitle(column.title()))
                .or(() -> source.contract().evaluation().textsOf(column.name()).stream()
                        .flatMap(formula -> counterparts.obstacleIn(formula).stream())
                        .findFirst());
    }

    private void add(Column column, CleanNames names) {
        String name = names.column(column.title(), target.contract().columns().size() + taken);
        edits.add(Edit.of(name, Attribute.HEADER, column.title()));
        for (Attribute attribute : List.of(Attribute.TYPE, Attribute.UNIT, Attribute.FORMULA, Attribute.PHASES)) {
            Edit given = source.of(column.name(), attribute);
            if (attribute == Attribute.FORMULA && !given.isUnset()) {
                edits.add(Edit.of(name, attribute, counterparts.respelled(given.text())));
            } else if (!given.isUnset()) {
                JsonNode value = given.to().deepCopy();
                value.findParents("when").forEach(phase -> respell((ObjectNode) phase, "when"));
                edits.add(Edit.of(name, attribute, value));
            }
        }
        counterparts.addColumn(column, name);
    }

    private void respell(ObjectNode owner, String key) {
        owner.put(key, counterparts.respelled(owner.path(key).asText()));
    }

    private void takeSpikesAndBounds() {
        ShownItems items = new ShownItems(source, texts);
        for (ShownItems.Item item : items.of(ItemKind.SPIKES)) {
            takeOfColumn(item.key(), texts.get("formulas.mended", item.title()), List.of(Attribute.SPIKES));
        }
        for (ShownItems.Item item : items.of(ItemKind.BOUNDS)) {
            takeOfColumn(item.key(), item.title(), List.of(Attribute.MINIMUM, Attribute.MAXIMUM));
        }
    }

    private void takeOfColumn(String column, String item, List<Attribute> attributes) {
        Optional<String> obstacle = counterparts
                .obstacleTo(column)
                .or(() -> ownIf(attributes.stream()
                        .anyMatch(each ->
                                !target.of(counterparts.nameOf(column), each).isUnset())));
        if (takes(item, obstacle)) {
            attributes.stream()
                    .map(each -> source.of(column, each))
                    .filter(given -> !given.isUnset())
                    .forEach(given -> edits.add(new Edit(counterparts.nameOf(column), given.set(), given.to())));
        }
    }

    private void takeFigures() {
        List<NamedFigure> figures =
                new ArrayList<>(target.contract().overview().summaries().figures());
        takeInTurns(
                source.contract().overview().summaries().figures(),
                NamedFigure::name,
                figure ->
                        ownIf(counterparts.hasTitle(figure.name())).or(() -> counterparts.obstacleIn(figure.formula())),
                figure -> {
                    figures.add(new NamedFigure(figure.name(), counterparts.respelled(figure.formula())));
                    counterparts.addFigure(figure.name());
                });
        edits.add(Edit.of("", Attribute.FIGURES, figures));
    }

    private void takeList(Attribute attribute, ItemKind kind) {
        List<JsonNode> list =
                new ArrayList<>(target.of(attribute).to().valueStream().toList());
        List<ShownItems.Item> items = new ShownItems(source, texts).of(kind);
        for (int place = 0; place < items.size(); place++) {
            ObjectNode item = source.of(attribute).to().get(place).deepCopy();
            String title = items.get(place).title();
            Optional<String> obstacle = adapt(item).or(() -> ownIf(list.contains(item)));
            if (takes(title.isEmpty() ? texts.formula(items.get(place).formula()) : title, obstacle)) {
                list.add(item);
            }
        }
        edits.add(Edit.of("", attribute, list));
    }

    /** Gives a rule or limit the names of this dataset, or returns why it can't have them. */
    private Optional<String> adapt(ObjectNode item) {
        List<String> formulas = Stream.of("formula", "figure", "atLeast", "atMost")
                .filter(key -> item.path(key).isTextual())
                .toList();
        Optional<String> column = Optional.ofNullable(item.get("column")).map(JsonNode::asText);
        Optional<String> obstacle = column.flatMap(counterparts::obstacleTo)
                .or(() -> counterparts.obstacleToPhase(item.path("phase").asText()))
                .or(() -> formulas.stream()
                        .flatMap(key -> counterparts.obstacleIn(item.get(key).asText()).stream())
                        .findFirst());
        if (obstacle.isEmpty()) {
            column.ifPresent(name -> item.put("column", counterparts.nameOf(name)));
            formulas.forEach(key -> respell(item, key));
        }
        return obstacle;
    }

    private void takeParameters() {
        List<ParameterRule> own = target.contract().get(ContractKeys.PARAMETERS);
        List<ParameterRule> given = source.contract().get(ContractKeys.PARAMETERS);
        List<JsonNode> list = new ArrayList<>(
                target.of(Attribute.PARAMETERS).to().valueStream().toList());
        for (int place = 0; place < given.size(); place++) {
            String name = given.get(place).name();
            if (takes(name, ownIf(own.stream().anyMatch(rule -> rule.isAbout(name))))) {
                list.add(source.of(Attribute.PARAMETERS).to().get(place));
            }
        }
        edits.add(Edit.of("", Attribute.PARAMETERS, list));
    }

    private void takeChannels() {
        List<String> channels = source.of(Attribute.CHANNELS).texts().stream()
                .filter(name -> counterparts.obstacleTo(name).isEmpty())
                .map(counterparts::nameOf)
                .toList();
        if (!channels.isEmpty()) {
            edits.add(target.adding("", Attribute.CHANNELS, channels));
        }
    }
}
