package io.landfall.format.bank;

import io.landfall.contract.message.Message;
import io.landfall.format.bank.BankSections.Section;
import io.landfall.format.container.Container;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a bank exchange text states about its accounts, and what its documents add up to. */
public final class BankStatement {
    private static final String NUMBER = "РасчСчет";
    private static final String RECEIVED = "ВсегоПоступило";
    private static final String PAID = "ВсегоСписано";
    private static final String OPENING = "НачальныйОстаток";
    private static final String CLOSING = "КонечныйОстаток";
    private static final String FROM = "ДатаНачала";
    private static final String TO = "ДатаКонца";
    private static final Set<String> KEPT = Set.of(NUMBER, RECEIVED, PAID, OPENING, CLOSING, FROM, TO);
    private static final Pattern AMOUNT = Pattern.compile("-?\\d{1,18}([.,]\\d{1,4})?");
    private static final Pattern DAY = Pattern.compile("(\\d\\d)\\.(\\d\\d)\\.(\\d{4})");
    private static final int MAX_PERIODS = 20_000;
    private static final int MAX_VALUE_LENGTH = 50;

    private final Map<String, String> header = new LinkedHashMap<>();
    private final Map<String, List<Section>> accounts = new LinkedHashMap<>();
    private final Map<String, BigDecimal> sums = new HashMap<>();
    private final Set<String> own = new HashSet<>();
    private long undirected;
    private boolean isSummed = true;

    /**
     * The money that came in or went out, for all accounts together.
     *
     * @param line where the first account begins
     * @param ofDocuments empty if a document has no readable amount, or shows no direction
     */
    public record Turnover(long line, String label, BigDecimal stated, Optional<BigDecimal> ofDocuments) {}

    private record Direction(boolean isPaid, boolean isReceived) {}

    private BankStatement() {}

    /** Reads an entry twice, since an account may follow its documents. */
    public static BankStatement of(Container container, int entry) throws IOException {
        BankStatement statement = ofAccounts(container, entry);
        try (BankSections sections = new BankSections(container, entry)) {
            for (Optional<Section> next = sections.next(); next.isPresent(); next = sections.next()) {
                next.filter(Section::isDocument).ifPresent(statement::add);
            }
        }
        return statement;
    }

    /** Without the sums of the documents. */
    static BankStatement ofAccounts(Container container, int entry) throws IOException {
        BankStatement statement = new BankStatement();
        try (BankSections sections = new BankSections(container, entry)) {
            statement.readAccounts(sections);
        }
        return statement;
    }

    private void readAccounts(BankSections sections) throws IOException {
        int periods = 0;
        for (Optional<Section> next = sections.next(); next.isPresent(); next = sections.next()) {
            Section section = next.get();
            if (section.isDocument()) {
                continue;
            }
            if (++periods > MAX_PERIODS) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("sections.many").with("line", section.line()).with("max", MAX_PERIODS));
            }
            section.fields()
                    .entrySet()
                    .removeIf(field ->
                            !KEPT.contains(field.getKey()) || field.getValue().length() > MAX_VALUE_LENGTH);
            accounts.computeIfAbsent(section.get(NUMBER), any -> new ArrayList<>())
                    .add(section);
        }
        own.addAll(accounts.keySet());
        if (accounts.keySet().stream().allMatch(String::isEmpty)) {
            own.addAll(sections.accounts());
        }
        header.putAll(sections.header());
        accounts.replaceAll((number, all) -> outermost(all));
    }

    /** In the order of time. Some banks state the whole period, and then each of its days. */
    private static List<Section> outermost(List<Section> periods) {
        periods.sort(Comparator.comparing((Section period) -> sortable(period.get(FROM)))
                .thenComparing(BankStatement::end, Comparator.reverseOrder()));
        List<Section> outer = new ArrayList<>();
        for (Section period : periods) {
            if (outer.isEmpty()
                    || end(period).isEmpty()
                    || end(period).compareTo(end(outer.get(outer.size() - 1))) > 0) {
                outer.add(period);
            }
        }
        return outer;
    }

    private static String end(Section period) {
        return sortable(period.get(period.get(TO).isEmpty() ? FROM : TO));
    }

    private static String sortable(String day) {
        return DAY.matcher(day).replaceFirst("$3$2$1");
    }

    /** The accounts show the direction. Between two own accounts, or without any, the date of the booking does. */
    private Direction direction(Section document) {
        boolean isPaid = isOwn(document, "Плательщик");
        boolean isReceived = isOwn(document, "Получатель");
        boolean isDebited = !document.get("ДатаСписано").isEmpty();
        boolean isCredited = !document.get("ДатаПоступило").isEmpty();
        return isPaid == isReceived && isDebited != isCredited
                ? new Direction(isDebited, isCredited)
                : new Direction(isPaid, isReceived);
    }

    /** What a document adds to the own accounts, spelt as its amount is; empty if it shows no direction. */
    String signed(Section document) {
        Direction direction = direction(document);
        String amount = document.get(BankFormat.AMOUNT);
        if (direction.isPaid() == direction.isReceived()) {
            return direction.isPaid() ? "0" : "";
        }
        if (direction.isReceived() || amount.isEmpty()) {
            return amount;
        }
        return amount.startsWith("-") ? amount.substring(1) : "-" + amount;
    }

    private void add(Section document) {
        Direction direction = direction(document);
        boolean isPaid = direction.isPaid();
        boolean isReceived = direction.isReceived();
        Optional<BigDecimal> amount = amount(document.get(BankFormat.AMOUNT));
        undirected += isPaid || isReceived ? 0 : 1;
        isSummed &= amount.isPresent() && (isPaid || isReceived);
        if (amount.isPresent()) {
            sums.merge(PAID, isPaid ? amount.get() : BigDecimal.ZERO, BigDecimal::add);
            sums.merge(RECEIVED, isReceived ? amount.get() : BigDecimal.ZERO, BigDecimal::add);
        }
    }

    private boolean isOwn(Section document, String party) {
        return Stream.of(document.get(party + "Счет"), document.get(party + NUMBER))
                .anyMatch(number -> !number.isEmpty() && own.contains(number));
    }

    private static Optional<BigDecimal> amount(String text) {
        return Optional.of(text.replace(" ", ""))
                .filter(AMOUNT.asMatchPredicate())
                .map(digits -> new BigDecimal(digits.replace(',', '.')));
    }

    private static Optional<BigDecimal> stated(List<Section> periods, String label) {
        return periods.stream()
                .flatMap(period -> amount(period.get(label)).stream())
                .reduce(BigDecimal::add);
    }

    /** How many documents are neither a receipt nor a payment, so that the total lacks them. */
    public long undirected() {
        return undirected;
    }

    /** Those that the file states. */
    public List<Turnover> turnovers() {
        List<Section> periods = accounts.values().stream().flatMap(List::stream).toList();
        return Stream.of(RECEIVED, PAID)
                .flatMap(label -> stated(periods, label)
                        .map(sum -> new Turnover(
                                periods.get(0).line(),
                                label,
                                sum,
                                Optional.of(sums.getOrDefault(label, BigDecimal.ZERO))
                                        .filter(any -> isSummed)))
                        .stream())
                .toList();
    }

    /** The header, and each account over its whole period. The names of the second account end in {@code .2}. */
    public Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>(header);
        int count = 0;
        for (List<Section> periods : accounts.values()) {
            String suffix = ++count == 1 ? "" : "." + count;
            Stream.of(FROM, OPENING)
                    .forEach(name ->
                            parameters.putIfAbsent(name + suffix, periods.get(0).get(name)));
            Stream.of(TO, CLOSING)
                    .forEach(name -> parameters.putIfAbsent(
                            name + suffix, periods.get(periods.size() - 1).get(name)));
            parameters.put(NUMBER + suffix, periods.get(0).get(NUMBER));
            Stream.of(RECEIVED, PAID)
                    .forEach(name ->
                            stated(periods, name).ifPresent(sum -> parameters.put(name + suffix, sum.toPlainString())));
        }
        return parameters;
    }
}
