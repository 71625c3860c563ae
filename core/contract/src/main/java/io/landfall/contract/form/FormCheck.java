package io.landfall.contract.form;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFile.Option;
import io.landfall.contract.form.FormFile.Role;
import io.landfall.contract.internal.recording.Recording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Compares what a contract says of its report with what the form needs. */
public final class FormCheck {
    private final FormFolder form;
    private final DatasetContract contract;
    private final Predicate<String> mayBeAdded;
    private final boolean isRecording;
    private final List<String> problems = new ArrayList<>();

    private FormCheck(FormFolder form, DatasetContract contract, Predicate<String> mayBeAdded) {
        this.mayBeAdded = mayBeAdded;
        this.form = form;
        this.contract = contract;
        this.isRecording = Recording.of(contract).isPresent();
    }

    /** What a contract says, as far as another form knows it. */
    public static ReportBinding known(FormFolder form, ReportBinding binding) {
        Map<String, String> columns = new TreeMap<>(binding.columns());
        columns.keySet().retainAll(form.file().columns().keySet());
        Map<String, String> options = new TreeMap<>(binding.options());
        options.keySet().retainAll(form.file().options().keySet());
        return new ReportBinding(form.name(), columns, options, binding.when(), Optional.empty());
    }

    /** What is wrong, each with its place below {@code landfall.report}. */
    public static List<String> problems(FormFolder form, DatasetContract contract, ReportBinding binding) {
        return problems(
                new FormCheck(
                        form,
                        contract,
                        name -> contract.sql().filter(sql -> sql.mayAdd(name)).isPresent()),
                binding);
    }

    /** The same for a contract that lists the columns which its SQL has added. */
    public static List<String> problemsWithStoredColumns(
            FormFolder form, DatasetContract contract, ReportBinding binding) {
        return problems(new FormCheck(form, contract, name -> false), binding);
    }

    private static List<String> problems(FormCheck check, ReportBinding binding) {
        check.columns(binding.columns());
        check.options(binding.options());
        return check.problems;
    }

    private void columns(Map<String, String> columns) {
        Map<String, Role> roles = form.file().columns();
        for (String name : new TreeSet<>(columns.keySet())) {
            Role role = roles.get(name);
            if (role == null) {
                problem("columns." + name, "is unknown; the form " + form.name() + " has " + list(roles));
            } else {
                column("columns." + name, columns.getOrDefault(name, ""), role.type());
            }
        }
        for (String name : new TreeSet<>(roles.keySet())) {
            Role role = roles.get(name);
            if (role != null && role.required() && !columns.containsKey(name)) {
                problem(
                        "columns." + name,
                        "is missing; the form " + form.name() + " needs "
                                + role.type().words() + " for it");
            }
        }
    }

    private void options(Map<String, String> options) {
        Map<String, Option> known = form.file().options();
        for (String name : new TreeSet<>(options.keySet())) {
            Option option = known.get(name);
            String value = options.getOrDefault(name, "");
            if (option == null) {
                problem("options." + name, "is unknown; the form " + form.name() + " has " + list(known));
            } else if (option.type() == Kind.NUMBER && !value.matches("-?\\d{1,15}(\\.\\d{1,15})?")) {
                problem("options." + name, value + " must be a number");
            } else if (option.type() == Kind.CHANNELS) {
                for (String column : value.split(",", -1)) {
                    column("options." + name, column.strip(), Kind.NUMBER);
                }
            }
        }
    }

    private void column(String place, String name, Kind kind) {
        Optional<Column> column = contract.columns().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
        if (column.isEmpty()) {
            if (!mayBeAdded.test(name)) {
                problem(place, "the contract has no column " + name);
            }
        } else if (!fits(kind, column.get().type())
                && !(place.equals("columns.time")
                        && kind == Kind.TIME
                        && isClock(column.get().type()))) {
            problem(place, name + " must be " + kind.words());
        }
    }

    /** A form with a separate date is made for times without one, whatever it is called. */
    private boolean isClock(ColumnType type) {
        return type instanceof ColumnType.Time
                || (fits(Kind.NUMBER, type) && (form.file().columns().containsKey("date") || isRecording));
    }

    private void problem(String place, String text) {
        problems.add(place + ": " + text);
    }

    private static String list(Map<String, ?> names) {
        return names.isEmpty() ? "none" : String.join(", ", new TreeSet<>(names.keySet()));
    }

    /** Whether values of a type are of a kind. */
    public static boolean fits(Kind kind, ColumnType type) {
        return switch (kind) {
            case TIME -> type.hasDate();
            case NUMBER, CHANNELS -> type.isNumber();
            case TEXT -> type instanceof ColumnType.Text;
        };
    }
}
