package io.landfall.contract.internal.total;

import io.landfall.contract.message.Message;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Time zones as people write them in headers, and as Landfall shows them. */
public final class ZoneNames {
    private static final int MAX_HOURS = 14;
    private static final int MOSCOW_HOURS = 3;

    /** Hours ahead of UTC. CST, IST, BST and others name several zones, and are left out. */
    private static final Map<String, Integer> ABBREVIATIONS = Map.of(
            "CET", 1, "CEST", 2, "EET", 2, "EEST", 3, "JST", 9, "EST", -5, "EDT", -4, "MDT", -6, "PST", -8, "PDT", -7);

    /** Groups: the name, then sign, hours and minutes of an offset from it; or a region; or an abbreviation, which ends a phrase. */
    private static final Pattern ZONE = Pattern.compile("(?<![\\p{L}\\d])(?:"
            + "((?iu:UTC|GMT|MSK|МСК))(?: ?([-+−–]) ?(\\d\\d?)(?::?([0-5]\\d))?)?(?! ?[-+−–] ?\\d|[.,:]\\d)"
            + "|([A-Z][a-z]+(?:/[A-Z][A-Za-z_-]+){1,2})"
            + "|(" + String.join("|", ABBREVIATIONS.keySet()) + ")(?![. ]+\\p{L})"
            + ")(?![\\p{L}\\d])");

    private ZoneNames() {}

    /** The zone in a header such as {@code Time, GMT-05:00} or {@code Время (МСК+2)}; empty if it names none, or several. */
    public static Optional<ZoneId> in(String header) {
        List<ZoneId> zones = ZONE.matcher(header)
                .results()
                .flatMap(found -> zone(found).stream())
                .distinct()
                .toList();
        return zones.stream().findFirst().filter(any -> zones.size() == 1);
    }

    private static Optional<ZoneId> zone(MatchResult found) {
        if (found.group(6) != null) {
            return Optional.ofNullable(ABBREVIATIONS.get(found.group(6))).map(ZoneOffset::ofHours);
        }
        if (found.group(5) != null) {
            return Optional.of(found.group(5))
                    .filter(ZoneId.getAvailableZoneIds()::contains)
                    .map(ZoneId::of);
        }
        boolean isMoscow = !found.group(1).matches("(?i)UTC|GMT");
        if (found.group(2) == null) {
            return Optional.of(isMoscow ? ZoneId.of("Europe/Moscow") : ZoneOffset.UTC);
        }
        int written =
                60 * Integer.parseInt(found.group(3)) + (found.group(4) == null ? 0 : Integer.parseInt(found.group(4)));
        int minutes = (isMoscow ? 60 * MOSCOW_HOURS : 0) + (found.group(2).equals("+") ? written : -written);
        return Math.abs(minutes) > 60 * MAX_HOURS
                ? Optional.empty()
                : Optional.of(ZoneOffset.ofTotalSeconds(60 * minutes));
    }

    /** Such as {@code UTC}, {@code UTC+03:00} or {@code Europe/Berlin}. A contract accepts each of them. */
    public static String shown(ZoneId zone) {
        return (zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone).getId();
    }

    /** The sentence beside totals by day or month. */
    public static Message beside(ZoneId zone) {
        return Message.of("zone.named").with("zone", shown(zone));
    }

    /** The header above times in a zone, which names it once. */
    public static String titled(String header, ZoneId zone) {
        return in(header).equals(Optional.of(zone.normalized())) ? header : header + " (" + shown(zone) + ")";
    }
}
