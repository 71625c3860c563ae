package io.landfall.rows.validation.value;

import com.google.re2j.Pattern;
import io.landfall.format.text.EightBytes;
import io.landfall.rows.validation.value.PatternTable.Result;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks values against an RE2 pattern in linear time. It caches the results of frequent values that a {@link PatternTable} leaves to RE2. */
public final class PatternRule {
    private static final int REMEMBERED_BITS = 10;
    private static final int LONGEST_REMEMBERED = 128;

    private final Pattern pattern;
    private final Optional<PatternTable> table;
    private final Charset charset;
    private final @Nullable CachedResult[] remembered = new CachedResult[1 << REMEMBERED_BITS];

    @SuppressWarnings("ArrayRecordComponent") // never compared as a record
    private record CachedResult(byte[] value, boolean matches) {}

    public PatternRule(String pattern, Charset charset) {
        this.pattern = Pattern.compile(pattern);
        this.table = PatternPositions.of(pattern).map(PatternTable::new);
        this.charset = charset;
    }

    /** Whether the whole value matches. */
    public boolean matches(byte[] bytes, int start, int length) {
        Result result = table.isPresent() ? table.get().match(bytes, start, length) : Result.UNDECIDED;
        return result == Result.UNDECIDED ? remembered(bytes, start, length) : result == Result.MATCHES;
    }

    private boolean remembered(byte[] bytes, int start, int length) {
        if (length > LONGEST_REMEMBERED) {
            return evaluate(bytes, start, length);
        }
        int place =
                (int) ((EightBytes.key(bytes, start, length) * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - REMEMBERED_BITS));
        CachedResult cached = remembered[place];
        if (cached == null || !isOf(cached, bytes, start, length)) {
            cached = new CachedResult(Arrays.copyOfRange(bytes, start, start + length), evaluate(bytes, start, length));
            remembered[place] = cached;
        }
        return cached.matches();
    }

    private static boolean isOf(CachedResult cached, byte[] bytes, int start, int length) {
        return Arrays.equals(cached.value(), 0, cached.value().length, bytes, start, start + length);
    }

    private boolean evaluate(byte[] bytes, int start, int length) {
        return pattern.matches(new String(bytes, start, length, charset));
    }
}
