package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields of a small form as they were sent. A wrong one gives an {@link InvalidEditException} in the reader's language. */
record ItemForm(Map<String, List<String>> fields, Texts texts) {
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d{1,18}\\.?|\\d{0,18}\\.\\d{1,18})([eE][-+]?\\d\\d?)?");
    private static final Pattern THOUSANDS = Pattern.compile("[-+]?[1-9]\\d{0,2},\\d{3}");

    ItemKind kind() {
        return Stream.of(ItemKind.values())
                .filter(kind -> kind.word().equals(text("kind")))
                .findFirst()
                .orElseThrow(() -> refusal("stale"));
    }

    /** The column's name or the place in a list, from 0; empty for a new item. */
    String key() {
        return text("key");
    }

    /** The place of its item in a list; the list's size for a new one. */
    int place(int size) {
        if (key().isEmpty()) {
            return size;
        }
        if (!key().matches("\\d{1,6}") || Integer.parseInt(key()) >= size) {
            throw refusal("stale");
        }
        return Integer.parseInt(key());
    }

    boolean removes() {
        return !text("remove").isEmpty();
    }

    List<String> all(String name) {
        return fields.getOrDefault(name, List.of()).stream().map(String::strip).toList();
    }

    String text(String name) {
        return all(name).stream().findFirst().orElse("");
    }

    String required(String name) {
        if (text(name).isEmpty()) {
            throw refusal("empty", label(name));
        }
        return text(name);
    }

    /** A comma is a decimal sign, unless it may separate thousands: in English, 1,500 could mean two numbers. */
    Optional<BigDecimal> number(String name) {
        if (text(name).isEmpty()) {
            return Optional.empty();
        }
        String plain = text(name).replaceAll("(?U)\\s", "").replace('−', '-').replace(decimalSign(texts), '.');
        if (!THOUSANDS.matcher(plain).matches()) {
            plain = plain.replace(',', '.');
        }
        if (!NUMBER.matcher(plain).matches()) {
            throw refusal("number", label(name), text(name));
        }
        return Optional.of(new BigDecimal(plain));
    }

    /** A bound of a limit, if it is a formula of parameters and not a number. */
    Optional<String> boundFormula(String name) {
        return Optional.of(text(name)).filter(text -> text.contains("["));
    }

    /** Whether it is the form of a limit on a figure. */
    boolean limitsFigure() {
        return kind() == ItemKind.LIMIT && fields.containsKey("formula");
    }

    BigDecimal positive(String name) {
        return number(name).filter(number -> number.signum() > 0).orElseThrow(() -> refusal("positive", label(name)));
    }

    /** The least duration; empty for none. */
    Optional<BigDecimal> seconds() {
        return number("seconds").filter(seconds -> seconds.signum() != 0).map(any -> positive("seconds"));
    }

    /** The first of its formulas in which a comma has two meanings. */
    Optional<String> ambiguous() {
        return Stream.of(formulas().stream(), boundFormula("atLeast").stream(), boundFormula("atMost").stream())
                .flatMap(Function.identity())
                .filter(formula -> TwoReadings.of(formula).isPresent())
                .findFirst();
    }

    /** Its formula, or the conditions of its phases. */
    List<String> formulas() {
        return Stream.concat(all("formula").stream(), all("when").stream()).toList();
    }

    InvalidEditException refusal(String reason, Object... values) {
        return new InvalidEditException(Message.text(texts.get("formulas.wrong." + reason, values)));
    }

    static char decimalSign(Texts texts) {
        return texts.value("0.5").charAt(1);
    }

    private String label(String name) {
        return texts.get("formulas.field." + name);
    }
}
