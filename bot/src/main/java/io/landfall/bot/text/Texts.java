package io.landfall.bot.text;

import com.ibm.icu.text.MessageFormat;
import io.landfall.contract.command.Role;
import io.landfall.contract.internal.formula.FormulaWords;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.CalendarPeriod.Length;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.words.FormulaNotation;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Notation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What people read on pages, in chats and in mails, in one language. A key {@code area.name} that the bundle
 * {@code texts} lacks is looked up in the bundle {@code area}.
 */
public final class Texts {
    /** Languages that there are texts in; the first one stands for all others. */
    public static final List<String> LANGUAGES = List.of("en", "ru");

    private static final String BUNDLES = "io.landfall.bot.text.";
    private static final int KILO = 1024;
    private static final double MILLIS = 1000.0;

    private final Locale locale;
    private final ResourceBundle bundle;
    private final UnaryOperator<String> names;

    private Texts(String language, UnaryOperator<String> names) {
        this.names = names;
        this.locale = Locale.forLanguageTag(language);
        this.bundle = bundle("texts", locale);
    }

    private static ResourceBundle bundle(String name, Locale locale) {
        return ResourceBundle.getBundle(
                BUNDLES + name,
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /** The texts in a language, by its tag, such as {@code ru} or {@code en-GB}. */
    public static Texts in(String tag) {
        String language = tag.split("[-_]", 2)[0].toLowerCase(Locale.ROOT);
        return new Texts(LANGUAGES.contains(language) ? language : LANGUAGES.get(0), author -> author);
    }

    /** The same texts, with a way to get the name of an author such as {@code telegram:4711}. */
    public Texts naming(UnaryOperator<String> authors) {
        return new Texts(language(), authors);
    }

    /** What people call the author of a command; external text. */
    public String author(String author) {
        return names.apply(author);
    }

    public String language() {
        return locale.toLanguageTag();
    }

    /** A text; what stands in it is filled in, with the plurals of the language. */
    public String get(String key, Object... values) {
        String text = (bundle.containsKey(key) ? bundle : bundle(key.split("\\.", 2)[0], locale)).getString(key);
        return values.length == 0 ? text : new MessageFormat(text, locale).format(values);
    }

    /** The text of a name of some kind, such as a rule; the name itself if it has none. */
    public String name(String kind, String name) {
        try {
            return get(kind + "." + name);
        } catch (MissingResourceException e) {
            return name;
        }
    }

    /** A message of another part of Landfall, in the words of the page. */
    public String said(Message message) {
        return Wording.changed(message, part -> Wording.named(Wording.folded(part), names))
                .in(language().equals("en") ? "en-page" : language());
    }

    /** A number with separators. */
    public String number(long number) {
        return Notation.in(language()).number(number);
    }

    /** A number with separators and all its decimals. */
    public String number(BigDecimal number) {
        return Notation.in(language()).number(number);
    }

    /** A day in digits. */
    public String day(LocalDate day) {
        return Notation.in(language()).day(day);
    }

    /** A month, quarter or year by its name, a single day once, and otherwise both ends. */
    public String days(Days days) {
        return Stream.of(Length.DAY, Length.MONTH, Length.QUARTER, Length.YEAR)
                .map(length -> CalendarPeriod.on(length, days.first()))
                .filter(period -> days.equals(new Days(period.first(), period.last())))
                .findFirst()
                .map(period -> said(period.inWords()))
                .orElseGet(() -> day(days.first()) + " – " + day(days.last()));
    }

    /** What people call a role; commands take its {@link Role#word()}. */
    public String role(Role role) {
        return get("account." + role.word());
    }

    public String month(YearMonth month) {
        return Notation.in(language()).month(month);
    }

    /** A stored number, day or time; see {@link Notation#value}. */
    public String value(String stored) {
        return Notation.in(language()).value(stored);
    }

    /** The same in a table of rows, where an integer gets no separators: it may be a code. */
    public String cell(String stored) {
        return stored.matches("-?\\d+") ? stored : value(stored);
    }

    /** The same, but a fraction becomes a percentage of four digits: 1.024504 is 102.5 %. */
    public String cell(String stored, boolean isFraction) {
        if (!isFraction || !stored.matches("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?")) {
            return cell(stored);
        }
        BigDecimal percent = new BigDecimal(stored).movePointRight(2);
        MathContext digits = new MathContext(Math.max(4, percent.precision() - percent.scale()));
        return number(percent.round(digits).stripTrailingZeros()) + "\u00A0%";
    }

    /** The same in a preview: a number with many decimals is rounded to nine digits, but never to fewer than three places. */
    public String rounded(String stored, boolean isFraction) {
        if (isFraction || !stored.matches("-?\\d+\\.\\d{7,}")) {
            return cell(stored, isFraction);
        }
        BigDecimal exact = new BigDecimal(stored);
        int places = Math.max(3, exact.round(new MathContext(9)).scale());
        return number(exact.setScale(places, RoundingMode.HALF_UP).stripTrailingZeros());
    }

    /** A formula as the reader's spreadsheet writes it. */
    public String formula(String formula) {
        return FormulaNotation.in(language(), formula);
    }

    /** A rule, by its code, its name or its formula. */
    public String rule(String rule) {
        return rule.contains("[") ? said(FormulaWords.ofRule(rule)) : name("rule", rule);
    }

    /** A length; units are powers of 1024. */
    public String bytes(long bytes) {
        if (bytes < KILO) {
            return get("bytes", bytes);
        }
        double shown = bytes;
        int unit = 0;
        while (shown >= KILO && unit < 4) {
            shown /= KILO;
            unit++;
        }
        return String.format(locale, "%.1f %s", shown, get("bytes." + unit));
    }

    /** A time that passed, such as {@code 3 h 12 min}; a negative one counts as none. */
    public String duration(Duration duration) {
        Duration counted = duration.isNegative() ? Duration.ZERO : duration;
        if (counted.compareTo(Duration.ofMinutes(1)) < 0) {
            return get("duration.s", String.format(locale, "%.1f", counted.toMillis() / MILLIS));
        }
        if (counted.compareTo(Duration.ofHours(1)) < 0) {
            return get("duration.min", counted.toMinutes(), counted.toSecondsPart());
        }
        if (counted.compareTo(Duration.ofDays(1)) < 0) {
            return get("duration.h", counted.toHours(), counted.toMinutesPart());
        }
        return get("duration.d", counted.toDays(), counted.toHoursPart());
    }

    /** Such as {@code 2026-01-31 23:59:58 UTC}. */
    public String moment(Instant moment) {
        return value(moment.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** A time for programs; the page shows it in the reader's time zone. */
    public String iso(Instant time) {
        return time.toString();
    }
}
