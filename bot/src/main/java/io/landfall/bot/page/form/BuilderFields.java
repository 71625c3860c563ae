package io.landfall.bot.page.form;

import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormSchedule.Recipients;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.ReportPeriod;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.plan.PlanFigures;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the fields of the builder. A wrong one is a {@link FormRefusedException}. */
record BuilderFields(Map<String, List<String>> values, Texts texts) {
    private static final int MAX_ADDRESSES = 50;
    private static final String DAY = "\\d{4}-\\d\\d-\\d\\d";

    boolean hasPlan() {
        return values.containsKey("group");
    }

    ReportPlan plan(BuilderOffers offers) {
        DatasetContract contract = offers.contract();
        boolean isAcross = find("layout", "down|across", "across"::equals).orElse(false);
        List<String> groups = all("group", ".+", text -> text).stream()
                .sorted(Comparator.comparing(group -> isAcross && ReportPlan.TIMES.contains(group)))
                .toList();
        List<Optional<ReportPlan.Figure>> fields = IntStream.range(
                        0, values.getOrDefault("figure", List.of()).size())
                .mapToObj(index -> figure(index, offers))
                .toList();
        List<ReportPlan.Figure> figures =
                fields.stream().flatMap(Optional::stream).distinct().toList();
        Optional<ReportPlan.Sorting> sorting = find("sort", "[1-9]", Integer::valueOf)
                .map(number -> new ReportPlan.Sorting(
                        number > fields.size()
                                ? -1
                                : fields.get(number - 1).map(figures::indexOf).orElse(-1),
                        find("order", "falling|rising", "rising"::equals).orElse(false),
                        values.containsKey("rank")));
        String title = find("title", ".+", text -> text).orElseGet(() -> title(contract, groups, sorting));
        ReportPlan plan = new ReportPlan(
                title,
                language(),
                groups,
                figures,
                find("chart", ".+", ReportPlan.Chart::valueOf).orElse(ReportPlan.Chart.NONE),
                filter(contract),
                Optional.of(isAcross),
                sorting);
        plan.check(contract);
        return plan;
    }

    private String title(DatasetContract contract, List<String> groups, Optional<ReportPlan.Sorting> sorting) {
        if (sorting.filter(ReportPlan.Sorting::ranks).isPresent()) {
            return Message.of("builder.ranking")
                    .with("dataset", contract.title())
                    .in(language());
        }
        return groups.stream()
                .map(group -> ReportPlan.titleOf(group, contract).in(language()))
                .collect(Collectors.joining(", ", contract.title() + ": ", ""));
    }

    /** Parsing refuses a formula that reads a dataset which the person may not see, also through a named figure. */
    private Optional<ReportPlan.Figure> figure(int index, BuilderOffers offers) {
        String chosen = at("figure", index);
        if (!chosen.startsWith(BuilderOffers.FORMULA)) {
            return new BuilderFields(Map.of("figure", List.of(chosen)), texts)
                    .find(
                            "figure",
                            "\\w+:\\w*",
                            text -> new ReportPlan.Figure(
                                    ReportPlan.Aggregate.valueOf(text.substring(0, text.indexOf(':'))),
                                    text.substring(text.indexOf(':') + 1)));
        }
        String formula = chosen.equals(BuilderOffers.FORMULA) ? at("formula", index) : chosen.substring(1);
        if (formula.isEmpty()) {
            return Optional.empty();
        }
        TwoReadings.of(formula).ifPresent(readings -> {
            throw new FormRefusedException(readings.warning());
        });
        String heading = at("heading", index).isEmpty() ? formula : at("heading", index);
        Figure parsed = PlanFigures.parse(ReportPlan.Figure.of(heading, formula), offers.contract(), offers.others());
        return Optional.of(
                offers.figures(language()).getOrDefault(chosen, ReportPlan.Figure.of(heading, parsed.pinned())));
    }

    private String at(String name, int index) {
        return values.getOrDefault(name, List.of()).stream()
                .skip(index)
                .findFirst()
                .orElse("")
                .strip();
    }

    /** Without a value it is about empty cells. The line of a form may be given by its code or label. */
    private Optional<ReportPlan.Filter> filter(DatasetContract contract) {
        Optional<FixedForm> form =
                TotalRules.of(contract).form().filter(any -> at("filter", 0).equals(ReportPlan.LINE));
        List<String> given = all(
                "value",
                "(?s).+",
                text -> form.flatMap(lines -> lines.line(text)).orElse(text));
        return find("filter", ".+", text -> text)
                .map(column -> new ReportPlan.Filter(
                        column,
                        find("test", "is|not", "not"::equals).orElse(false),
                        given.isEmpty() ? List.of("") : given));
    }

    private String language() {
        return find("language", "en|ru", text -> text).orElse(texts.language());
    }

    ReportPeriod period() {
        ReportPeriod.Kind kind =
                find("period", ".+", ReportPeriod.Kind::valueOf).orElse(ReportPeriod.Kind.ALL);
        if (kind != ReportPeriod.Kind.DAYS) {
            return new ReportPeriod(kind, Optional.empty(), Optional.empty());
        }
        Optional<LocalDate> from = find("from", DAY, LocalDate::parse);
        Optional<LocalDate> to = find("to", DAY, LocalDate::parse);
        if (from.isPresent() && to.isPresent() && to.get().isBefore(from.get())) {
            throw new FormRefusedException(
                    Message.of("argument.days-reversed").with("to", to.get()).with("from", from.get()));
        }
        return new ReportPeriod(kind, from, to);
    }

    ZoneId zone() {
        return find("zone", ".+", ZoneId::of).orElse(FormSchedule.NONE.zone());
    }

    /** Without the field {@code place}, a form neither takes nor leaves the place of the standard report. */
    FormSchedule schedule(Optional<FormVersion> saved) {
        ScheduleFields usual = ScheduleFields.of("");
        ScheduleFields times = new ScheduleFields(
                find("every", String.join("|", ScheduleFields.EVERY), text -> text)
                        .orElse(usual.every()),
                find("day", "0?[1-9]|1\\d|2[0-8]", Integer::valueOf).orElse(usual.day()),
                find("weekday", "[1-7]", Integer::valueOf).orElse(usual.weekday()),
                find("time", ".+", LocalTime::parse).orElse(usual.time()));
        Optional<Occasion> occasion = times.occasion()
                .or(() -> find(
                        "place",
                        String.join("|", ScheduleFields.PLACES.keySet()),
                        place -> Objects.requireNonNull(ScheduleFields.PLACES.get(place))))
                .or(() -> saved.flatMap(form -> form.schedule().occasion())
                        .map(earlier -> ScheduleFields.PLACES.containsValue(earlier) ? earlier : Occasion.TIMES));
        return new FormSchedule(
                period(),
                times.cron(),
                zone(),
                new Recipients(values.containsKey("subscribers"), all("people", "\\d+", Long::valueOf), addresses()),
                occasion);
    }

    private List<String> addresses() {
        List<String> addresses = values.getOrDefault("addresses", List.of()).stream()
                .flatMap(Pattern.compile("[\\s,;]+")::splitAsStream)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
        if (addresses.size() > MAX_ADDRESSES) {
            throw new FormRefusedException(Message.of("builder.many-addresses").with("max", MAX_ADDRESSES));
        }
        for (String address : addresses) {
            if (!MailAccount.isAddress(address)) {
                throw new FormRefusedException(
                        Message.of("builder.bad-address").with("address", UntrustedText.line(address, 100)));
            }
        }
        return addresses;
    }

    private <T> Optional<T> find(String name, String form, Function<String, T> parser) {
        return all(name, form, parser).stream().findFirst();
    }

    private <T> List<T> all(String name, String form, Function<String, T> parser) {
        return values.getOrDefault(name, List.of()).stream()
                .filter(text -> !text.isBlank())
                .distinct()
                .map(text -> {
                    Message wrong = Message.of("builder.bad-value")
                            .with("name", "«" + texts.get("forms." + name) + "»")
                            .with("value", UntrustedText.line(text, 100));
                    try {
                        return Optional.of(text)
                                .filter(given -> given.matches(form))
                                .map(parser)
                                .orElseThrow(() -> new FormRefusedException(wrong));
                    } catch (IllegalArgumentException | DateTimeException e) {
                        throw new FormRefusedException(wrong, e);
                    }
                })
                .toList();
    }
}
