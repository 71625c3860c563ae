package io.landfall.rows.validation.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class PatternRuleTest {

    @Test
    void judgesACellOfAnyLengthUnderARepeatedGroup() {
        PatternRule rule = new PatternRule("K\\d+(;K\\d+)*", StandardCharsets.UTF_8);
        String cell = "K1" + ";K123".repeat(20_000);
        assertThat(matches(rule, cell)).isTrue();
        assertThat(matches(rule, cell + ";")).isFalse();
        assertThat(matches(rule, "K1;K2")).isTrue();
    }

    @Test
    void judgesATextThatFitsInTooManyWays() {
        PatternRule rule = new PatternRule("a*a*a*a*a*a*a*a*a*b", StandardCharsets.UTF_8);
        Assertions.assertTimeoutPreemptively(Duration.ofSeconds(60), () -> {
            assertThat(matches(rule, "a".repeat(100))).isFalse();
            assertThat(matches(rule, "a".repeat(100) + "b")).isTrue();
        });
    }

    @Test
    void judgesTextsOfAPatternWithMoreStatesThanItsTableHolds() {
        PatternRule rule = new PatternRule("[01]*1[01]{11}", StandardCharsets.UTF_8);
        for (int number = 1 << 13; number < 1 << 14; number++) {
            assertThat(matches(rule, Integer.toBinaryString(number))).isEqualTo((number & 1 << 11) != 0);
        }
    }

    @Test
    void judgesShortTextsAsLongOnes() {
        Random random = new Random(20_261_217);
        int matching = 0;
        for (int i = 0; i < 3_000; i++) {
            String pattern = pattern(random, 3);
            PatternRule rule = new PatternRule(pattern, StandardCharsets.UTF_8);
            for (int j = 0; j < 10; j++) {
                String text = text(random);
                boolean expected = Pattern.matches(pattern, text);
                matching += expected ? 1 : 0;
                assertThat(matches(rule, text)).as("%s on '%s'", pattern, text).isEqualTo(expected);
            }
        }
        assertThat(matching).isBetween(1_000, 29_000);
    }

    private static boolean matches(PatternRule rule, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return rule.matches(bytes, 0, bytes.length);
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(7); length > 0; length--) {
            text.append("aab1 -&[]\né\r\u000B".charAt(random.nextInt(13)));
        }
        return text.toString();
    }

    private static String pattern(Random random, int depth) {
        String[] atoms = {
            "a",
            "b",
            ".",
            "\\d",
            "\\w",
            "\\s",
            "\\W",
            "[ab]",
            "[^a]",
            "[a-b&&[^a]]",
            "[a[b]",
            "[\\w-]",
            "\\b",
            "^",
            "$",
            "\\pL",
            "\\061",
            "[[:alpha:]]",
            "é",
            "(?i)A",
            "1?",
            "[]a]",
            "[^]a]",
            "\\[",
            "]",
            "a{2}",
            "\\w{1,}",
            "[ab]{0}",
            ".{2,3}",
            "a{,2}",
            "a|",
            "()",
            "-"
        };
        if (depth == 0 || random.nextInt(4) == 0) {
            return atoms[random.nextInt(atoms.length)];
        }
        String one = pattern(random, depth - 1);
        return switch (random.nextInt(5)) {
            case 0 -> one + pattern(random, depth - 1);
            case 1 -> "(" + one + "|" + pattern(random, depth - 1) + ")";
            case 2 -> "(?:" + one + ")*";
            case 3 -> "(" + one + ")" + (random.nextBoolean() ? "+" : "{0,2}?");
            default -> one + pattern(random, depth - 1) + pattern(random, depth - 1);
        };
    }
}
