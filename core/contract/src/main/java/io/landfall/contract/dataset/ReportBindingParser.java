package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.schedule.Schedule;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses {@code landfall.report}. What the form needs is checked by {@link io.landfall.contract.form.FormCheck}. */
final class ReportBindingParser {

    private ReportBindingParser() {}

    /**
     * Parses the binding at a pointer.
     *
     * @param names of the declared columns
     * @param sql may add others
     * @param hasDeliveries whether the contract says which files are expected
     */
    static Optional<ReportBinding> read(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer place,
            Set<String> names,
            Optional<ContractSql> sql,
            boolean hasDeliveries) {
        if (document.at(place).isMissingNode()) {
            return Optional.empty();
        }
        JsonPointer whole = place.appendProperty("onDelivery");
        boolean onDelivery = document.at(whole).asBoolean(false);
        if (onDelivery && !hasDeliveries) {
            problems.value(whole, "needs slaProperties that say which files are expected, and by when");
        }
        boolean onChange = document.at(place.appendProperty("onChange")).asBoolean(false);
        ReportBinding binding = new ReportBinding(
                document.text(place.appendProperty("form")).orElse(""),
                scalars(document, place.appendProperty("columns")),
                scalars(document, place.appendProperty("options")),
                new ReportBinding.When(
                        document.at(place.appendProperty("onSeal")).asBoolean(!onChange),
                        onDelivery,
                        schedule(document, problems, place.appendProperty("schedule")),
                        onChange),
                document.text(place.appendProperty("period")),
                document.text(place.appendProperty("language")),
                ReportNames.read(document.at(place)));
        if (!binding.form().matches("[a-z][a-z0-9-]*")) {
            problems.value(
                    place.appendProperty("form"),
                    MessageExcerpt.quoted(binding.form()) + " is not a form; a form is a folder in reports/");
        }
        binding.columns().forEach((role, column) -> {
            if (!names.contains(column)
                    && sql.filter(given -> given.mayAdd(column)).isEmpty()) {
                problems.value(
                        place.appendProperty("columns").appendProperty(role),
                        MessageExcerpt.quoted(column) + " is not a column of this contract"
                                + NearestName.hint(column, names));
            }
        });
        return Optional.of(binding);
    }

    private static Optional<Schedule> schedule(
            ContractDocument document, ContractProblems problems, JsonPointer place) {
        Optional<String> text = document.text(place);
        try {
            return text.map(Schedule::of);
        } catch (IllegalArgumentException e) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(text.orElse(""))
                            + " must be a cron expression with a time zone, such as 0 8 1 * * Europe/Moscow: "
                            + e.getMessage());
            return Optional.empty();
        }
    }

    private static Map<String, String> scalars(ContractDocument document, JsonPointer place) {
        Map<String, String> scalars = new HashMap<>();
        for (Iterator<String> names = document.at(place).fieldNames(); names.hasNext(); ) {
            String name = names.next();
            document.scalar(place.appendProperty(name)).ifPresent(text -> scalars.put(name, text));
        }
        return scalars;
    }
}
