package io.landfall.bot.page.formula;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.json.Json;
import java.util.List;

/** The edits of the form for phases. A limit follows its phase to a new name, and keeps it from being removed. */
final class PhaseEdits {
    private PhaseEdits() {}

    /** Each line of the form has the fields {@code phase}, {@code when}, and {@code was} with its earlier name. */
    static List<Edit> of(String column, ItemForm form, Attributes values) {
        List<String> names = form.all("phase");
        List<String> earlier = form.all("was");
        if (names.size() != earlier.size() || names.size() != form.all("when").size()) {
            throw form.refusal("stale");
        }
        JsonNode limits = values.of(Attribute.LIMITS).to().deepCopy();
        for (JsonNode limit : limits.findParents("phase")) {
            String phase = limit.path("phase").asText();
            int line = earlier.contains(phase) ? earlier.indexOf(phase) : names.indexOf(phase);
            if (line < 0 || names.get(line).isEmpty()) {
                throw form.refusal("phase-in-use", phase);
            }
            ((ObjectNode) limit).put("phase", names.get(line));
        }
        return form.removes()
                ? List.of()
                : List.of(Edit.of(column, Attribute.PHASES, phases(form)), Edit.of("", Attribute.LIMITS, limits));
    }

    private static ObjectNode phases(ItemForm form) {
        List<String> names = form.all("phase");
        List<String> conditions = form.all("when");
        ObjectNode phases = Json.mapper().createObjectNode();
        form.seconds().ifPresent(seconds -> phases.put("seconds", seconds));
        ArrayNode list = phases.putArray("list");
        String takesTheRest = "";
        for (int line = 0; line < names.size(); line++) {
            String name = names.get(line);
            String when = conditions.get(line);
            if (name.isEmpty() && when.isEmpty()) {
                continue;
            }
            if (name.isEmpty()) {
                throw form.refusal("phase-name");
            }
            if (!takesTheRest.isEmpty()) {
                throw form.refusal("phase-when", takesTheRest);
            }
            takesTheRest = when.isEmpty() ? name : "";
            list.addObject().put("name", name).put("when", when);
        }
        if (list.isEmpty()) {
            throw form.refusal("phase-name");
        }
        return phases;
    }
}
