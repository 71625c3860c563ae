package io.landfall.format.text;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.format.record.BoundedBytes;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Detects the charset of a text from its bytes: zero bytes of UTF-16, valid UTF-8 sequences, expected words, and
 * otherwise letter statistics of Russian ({@link CyrillicCandidate}), western ({@link WesternCandidate}) and
 * Central European languages ({@link CentralCandidate}).
 * An uncertain result is rejected, because a wrong charset would silently store wrong text.
 */
final class CharsetDetector {
    private static final long MOST_BYTES = 64L << 20;
    private static final int SAMPLE = 1 << 20;
    private static final int BLOCK = 64 << 10;

    /** At least one in so many bytes of a table in UTF-16 is zero. */
    private static final int ZERO_SHARE = 50;

    /** Shorter words may occur by chance. */
    private static final int PROVING_LETTERS = 3;

    private final BoundedBytes sample = new BoundedBytes(SAMPLE);
    private final Utf8Validator utf8 = new Utf8Validator();
    private final long[] zeros = new long[2];
    private final ControlBytes controls = new ControlBytes();
    private long seen;
    private boolean whole;

    /** The sample as a string, which the JDK searches with vector instructions. */
    private String searched = "";

    /** Its last byte outside of ASCII, often in the header. No word with such a byte begins later. */
    private int lastHigh;

    void add(byte[] bytes, int length) {
        boolean high = false;
        for (int i = 0; i < length; i++) {
            byte each = bytes[i];
            if (each == 0) {
                zeros[(int) ((seen + i) & 1)]++;
            }
            controls.add(each);
            high |= each < 0;
            utf8.add(each);
        }
        seen += length;
        if (high || sample.length() < BLOCK) {
            sample.add(bytes, 0, Math.min(length, SAMPLE - sample.length()));
        }
    }

    /** Reads the rest of a text, up to a limit. */
    void addAll(InputStream text) throws IOException {
        byte[] block = new byte[BLOCK];
        while (seen < MOST_BYTES) {
            int read = text.read(block);
            if (read < 0) {
                whole = true;
                return;
            }
            add(block, read);
        }
    }

    String result(List<String> expectedWords) throws UnreadableFileException {
        if (zeros[0] + zeros[1] > 0) {
            return utf16();
        }
        if (utf8.isValid(whole)) {
            return "UTF-8";
        }
        if (utf8.isMostlyUtf8()) {
            throw new UnreadableFileException(
                    "charset-unsure", Message.of("text.almost-utf8").with("byte", utf8.firstBadByte()));
        }
        Collection<String> proven = proven(expectedWords);
        if (proven.size() == 1) {
            return proven.iterator().next();
        }
        WesternCandidate western = WesternCandidate.of(sample);
        Optional<CentralCandidate> central = certain(CentralCandidate.readings(sample));
        if (central.isPresent() && !western.isCertain()) {
            return central.get().charset();
        }
        if (western.isSymbolsOnly() || western.isCertain()) {
            return western.charset();
        }
        List<CyrillicCandidate> readings = CyrillicCandidate.readings(sample);
        CyrillicCandidate best = readings.get(0);
        if (best.isCertain(readings.get(1))) {
            return best.charset();
        }
        List<String> possible = new ArrayList<>();
        readings.stream().limit(2).map(CyrillicCandidate::charset).forEach(possible::add);
        possible.add(western.charset());
        throw unsure(possible);
    }

    /** The charset of a short text, in which one Russian word is evidence enough. */
    String resultOfShortText() throws UnreadableFileException {
        whole = true;
        CyrillicCandidate best = CyrillicCandidate.readings(sample).get(0);
        boolean isUnicode = zeros[0] + zeros[1] > 0 || utf8.isValid(whole) || utf8.isMostlyUtf8();
        return !isUnicode && best.isPlausibleFromWindows() ? best.charset() : result(List.of());
    }

    /** See {@link TextCharset#candidates}. */
    List<String> candidates(String declared, List<String> expectedWords) throws UnreadableFileException {
        boolean isDeclared = !declared.equals(CsvDialect.FIND_CHARSET) && !TextCharset.isUtf16(declared);
        boolean hasZeros = (zeros[0] + zeros[1]) * ZERO_SHARE > seen;
        if ((hasZeros ? controls.hasUnusual() : controls.areMany(seen))
                && !(hasZeros && ControlBytes.mayBeUtf16(sample.array(), sample.length()))) {
            throw ControlBytes.refusal();
        }
        if (hasZeros) {
            return List.of(
                    zeros[0] > zeros[1] ? plausible(StandardCharsets.UTF_16BE) : plausible(StandardCharsets.UTF_16LE));
        }
        if (utf8.isValid(whole) || utf8.isMostlyUtf8()) {
            return List.of(isDeclared && !utf8.isMostlyUtf8() ? declared : "UTF-8");
        }
        Collection<String> proven = proven(expectedWords);
        List<CyrillicCandidate> readings = CyrillicCandidate.readings(distinctWords());
        CyrillicCandidate best = readings.get(0);
        List<CentralCandidate> central = CentralCandidate.readings(sample);
        if (isDeclared && !Charset.forName(declared).equals(StandardCharsets.UTF_8)) {
            String name = Charset.forName(declared).name();
            boolean isRefuted = proven.isEmpty()
                    ? isContradicted(name, readings, central)
                    : !proven.contains(name)
                            && expectedWords.stream()
                                    .noneMatch(word -> word.chars().anyMatch(c -> c > 0x7F)
                                            && occurs(word.getBytes(Charset.forName(name))));
            if (!isRefuted) {
                return List.of(declared);
            }
        }
        WesternCandidate western = WesternCandidate.of(sample);
        if (proven.size() == 1) {
            return List.copyOf(proven);
        }
        if (certain(central).isPresent()) {
            return List.of(central.get(0).charset());
        }
        boolean isWestern = western.isSymbolsOnly() || western.isCertain();
        boolean isLikely = central.stream().anyMatch(CentralCandidate::isLikely);
        if (isWestern && !isLikely && central.stream().noneMatch(CentralCandidate::rivalsWestern)) {
            return List.of(western.charset());
        }
        if (central.isEmpty() || best.hasWords()) {
            return cyrillicOrWestern(readings);
        }
        List<String> possible = new ArrayList<>(
                central.stream().limit(2).map(CentralCandidate::charset).toList());
        possible.add(isLikely ? possible.size() : 0, "windows-1252");
        possible.add("windows-1251");
        return possible.subList(0, 3);
    }

    private static Optional<CentralCandidate> certain(List<CentralCandidate> readings) {
        return readings.stream()
                .filter(each -> readings.size() == 1 && each.isCertain())
                .findFirst();
    }

    /** Only a charset that is compared can lose. */
    private static boolean isContradicted(
            String declared, List<CyrillicCandidate> cyrillic, List<CentralCandidate> central) {
        boolean isCompared =
                CyrillicCandidate.CHARSETS.contains(declared) || CentralCandidate.CHARSETS.contains(declared);
        if (certain(central).isPresent()) {
            return (isCompared || List.of("windows-1252", "ISO-8859-1").contains(declared))
                    && !central.get(0).agreesWith(declared);
        }
        return isCompared
                && !cyrillic.get(0).charset().equals(declared)
                && cyrillic.get(0).isCertain(cyrillic.get(1));
    }

    private List<String> cyrillicOrWestern(List<CyrillicCandidate> readings) {
        CyrillicCandidate best = readings.get(0);
        List<String> possible = new ArrayList<>(readings.stream()
                .filter(reading -> reading.isPossible(best))
                .limit(2)
                .map(CyrillicCandidate::charset)
                .toList());
        if (possible.size() != 1 || !best.hasWords() || CentralCandidate.hasWesternWords(sample)) {
            possible.add(best.hasWords() ? possible.size() : 0, "windows-1252");
        }
        if (possible.equals(List.of("windows-1252"))) {
            possible.add("windows-1251");
        }
        return possible;
    }

    /** A word that every row repeats, such as a currency, is evidence only once. */
    private BoundedBytes distinctWords() {
        String text = new String(sample.array(), 0, sample.length(), StandardCharsets.ISO_8859_1);
        byte[] words = String.join(" ", new TreeSet<>(List.of(text.split("[\\x00-@|]+", -1))))
                .getBytes(StandardCharsets.ISO_8859_1);
        BoundedBytes distinct = new BoundedBytes(SAMPLE);
        distinct.add(words, 0, words.length);
        return distinct;
    }

    private String plausible(Charset charset) throws UnreadableFileException {
        if (!isPlausible(charset)) {
            throw new UnreadableFileException("charset-unsure", Message.of("text.zero-bytes"));
        }
        return charset.name();
    }

    private String utf16() throws UnreadableFileException {
        boolean even = (seen & 1) == 0 || !whole;
        if (even && zeros[0] == 0 && isPlausible(StandardCharsets.UTF_16LE)) {
            return "UTF-16LE";
        }
        if (even && zeros[1] == 0 && isPlausible(StandardCharsets.UTF_16BE)) {
            return "UTF-16BE";
        }
        throw new UnreadableFileException("charset-unsure", Message.of("text.zero-bytes"));
    }

    /** Whether the start looks like a table in a European alphabet. Single zero bytes alone don't prove UTF-16. */
    private boolean isPlausible(Charset charset) {
        int length = Math.min(sample.length(), BLOCK) & ~1;
        String text = new String(sample.array(), 0, length, charset);
        long plausible = text.chars()
                .filter(c ->
                        c == '\t' || c == '\n' || c == '\r' || (c >= ' ' && c < 0x0600) || (c >= 0x2000 && c < 0x2300))
                .count();
        long ascii = text.chars().filter(c -> c < 0x80).count();
        return plausible * 100 >= text.length() * 97L && ascii * 100 >= text.length() * 3L;
    }

    /** Charsets in which expected words occur. */
    private Collection<String> proven(List<String> words) {
        TreeSet<String> proven = new TreeSet<>();
        List<String> charsets = new ArrayList<>(CyrillicCandidate.CHARSETS);
        charsets.add(WesternCandidate.of(sample).charset());
        for (String name : charsets) {
            Charset charset = Charset.forName(name);
            boolean found = words.stream()
                    .filter(word -> word.chars().filter(each -> each > 0x7F).count() >= PROVING_LETTERS)
                    .filter(word -> charset.newEncoder().canEncode(word))
                    .anyMatch(word -> occurs(word.getBytes(charset)));
            if (found) {
                proven.add(name);
            }
        }
        return proven;
    }

    private boolean occurs(byte[] word) {
        if (searched.length() != sample.length()) {
            searched = new String(sample.array(), 0, sample.length(), StandardCharsets.ISO_8859_1);
            lastHigh = searched.length() - 1;
            while (lastHigh > 0 && searched.charAt(lastHigh) <= 0x7F) {
                lastHigh--;
            }
        }
        return searched.substring(0, Math.min(searched.length(), lastHigh + word.length))
                .contains(new String(word, StandardCharsets.ISO_8859_1));
    }

    private static UnreadableFileException unsure(List<String> possible) {
        return new UnreadableFileException(
                "charset-unsure", Message.of("text.charset-unsure").with("charsets", possible));
    }
}
