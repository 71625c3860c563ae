package io.landfall.reading.title;

import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The labels of a sender's particulars: its name, its codes in registers, and its contacts. */
public final class Labels {
    private static final int MAX_CELL_LENGTH = 4_000;

    /** A capital at the start of a line, of a sentence, or behind a wide gap. */
    private static final Pattern START = Pattern.compile("(?<=\\R|\\h\\h|;\\h|\\p{L}{4}\\.\\h)\\p{Lu}");

    private static final Pattern WITH_COLON = Pattern.compile("\\p{Lu}[\\p{L} .,()/-]{0,62}:(?!//)");

    /** A word, and the words in lower case behind it, up to a value. */
    private static final Pattern PHRASE = Pattern.compile("\\(?\\p{L}++(?:[ ,/(-]++\\p{Ll}\\p{L}*+\\)?)*+");

    private Labels() {}

    /** The text of a cell, cut before each further label. */
    static List<String> split(String text) {
        List<String> pieces = new ArrayList<>();
        int from = 0;
        for (Matcher start = START.matcher(text).region(0, Math.min(text.length(), MAX_CELL_LENGTH)); start.find(); ) {
            String line = text.substring(start.start(), Math.min(text.length(), start.start() + 100));
            if (WITH_COLON.matcher(line).lookingAt()
                    || ofName(line).isPresent()
                    || isOfContact(line)
                    || isOfCode(line.replaceFirst("(?s)\\d.*", ""))) {
                pieces.add(text.substring(from, start.start()));
                from = start.start();
            }
        }
        pieces.add(text.substring(from));
        return pieces;
    }

    /** The label with which a text begins, if that is like «Наименование отчитывающейся организации». It needs no colon. */
    static Optional<String> ofName(String text) {
        Matcher phrase = PHRASE.matcher(text);
        return Optional.of(phrase)
                .filter(Matcher::lookingAt)
                .map(Matcher::group)
                .filter(label -> Vocabulary.starts(Meaning.NAME, label))
                .filter(label ->
                        Vocabulary.occursIn(Meaning.COMPANY, label) || Vocabulary.occursIn(Meaning.OFFICE, label));
    }

    /** Whether a label begins like that of a sender, and does not only mention an office. */
    public static boolean isOfSender(String label) {
        String start = Vocabulary.wordsOf(label).replaceFirst("^(\\S+ \\S+) .*", "$1");
        return ofName(label).isPresent()
                || Vocabulary.occursIn(Meaning.OFFICE, start)
                || Vocabulary.occursIn(Meaning.COMPANY, start);
    }

    /** Such as «ИНН» or «Код формы по ОКУД». «Оборот по ОКВЭД» and «ОКВЭД 47» are labels of figures. */
    public static boolean isOfCode(String text) {
        return isOf(Meaning.REGISTER, text) && !text.matches("(?s).*(\\s\\d\\d|\\d\\.\\d).*");
    }

    /** Such as "Phone" or «Адрес электронной почты». */
    public static boolean isOfContact(String text) {
        return isOf(Meaning.CONTACT_DETAIL, text);
    }

    private static boolean isOf(Meaning meaning, String text) {
        return Vocabulary.starts(meaning, text)
                || (Vocabulary.starts(Meaning.BEFORE_DETAIL, text) && Vocabulary.occursIn(meaning, text));
    }

    /** Whether a label is that of a person, a contact or a signature. */
    static boolean isOfOtherDetail(String label) {
        return Vocabulary.occursIn(Meaning.CONTACT, label)
                || isOfContact(label)
                || Stream.of(Meaning.SIGNED, Meaning.FOOTNOTE).anyMatch(meaning -> Vocabulary.starts(meaning, label));
    }
}
