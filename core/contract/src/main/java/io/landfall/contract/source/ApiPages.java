package io.landfall.contract.source;

import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.source.ApiSource.Piece;
import io.landfall.contract.source.ApiSource.Value;
import io.landfall.contract.source.ApiSource.Variable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The pages in which an API gives the rows of a period: one for each combination of values. A page number is such a variable. */
record ApiPages(
        TextTemplate address, Map<String, TextTemplate> headers, List<Variable> variables, Optional<Paging> paging) {
    List<ApiRequest> of(Piece piece) {
        List<ApiRequest> requests = new ArrayList<>();
        combine(piece, 0, new HashMap<>(), new ArrayList<>(), requests);
        return requests;
    }

    private void combine(
            Piece piece, int place, Map<String, String> values, List<String> names, List<ApiRequest> requests) {
        if (place == variables.size()) {
            requests.add(request(piece, values, names));
            return;
        }
        Variable variable = variables.get(place);
        for (Value value : variable.values()) {
            values.put(variable.name(), value.name());
            value.fields().forEach((field, text) -> values.put(variable.name() + "." + field, text));
            names.add(value.name());
            combine(piece, place + 1, values, names, requests);
            names.remove(names.size() - 1);
        }
    }

    private ApiRequest request(Piece piece, Map<String, String> values, List<String> names) {
        UnaryOperator<String> valueOf = variable -> variable.startsWith(ApiSource.SECRET)
                ? "{" + variable + "}"
                : ApiSource.isDay(variable)
                        ? day(variable, piece)
                        : Objects.requireNonNull(values.get(variable), () -> "no value of " + variable);
        Map<String, String> filled = new HashMap<>();
        headers.forEach((name, template) -> filled.put(name, template.fill(valueOf)));
        List<String> path = new ArrayList<>(names);
        path.add(piece.name());
        return new ApiRequest(
                FileRef.API + String.join("/", path),
                piece.from(),
                piece.complete(),
                address.fill(variable -> variable.startsWith(ApiSource.SECRET)
                        ? valueOf.apply(variable)
                        : UrlText.encode(valueOf.apply(variable))),
                filled,
                paging);
    }

    private static String day(String variable, Piece piece) {
        int colon = variable.indexOf(':');
        LocalDate day = switch (colon < 0 ? variable : variable.substring(0, colon)) {
            case "from" -> piece.from();
            case "to" -> piece.to();
            default -> piece.to().plusDays(1);
        };
        return colon < 0 ? day.toString() : ApiSource.formatted(day, variable.substring(colon + 1));
    }
}
