package io.landfall.collect.http;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@code Link} header of RFC 8288. Commas and semicolons may stand in addresses and in quoted parameters. */
final class LinkHeader {
    private static final Pattern PART =
            Pattern.compile("<([^<>]*+)>|;\\s*+([\\w*-]++)\\s*+=\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^;,\\s]*+))");

    private LinkHeader() {}

    /** The target of the relation {@code next}, as it is written. */
    static Optional<String> next(String header) {
        Optional<String> target = Optional.empty();
        for (Matcher part = PART.matcher(header); part.find(); ) {
            if (part.group(1) != null) {
                target = Optional.of(part.group(1).strip());
            } else if (part.group(2).equalsIgnoreCase("rel")) {
                String relations = Objects.requireNonNullElse(part.group(3), part.group(4));
                if (Arrays.stream(relations.split(" ", -1)).anyMatch("next"::equalsIgnoreCase)) {
                    return target;
                }
            }
        }
        return Optional.empty();
    }
}
