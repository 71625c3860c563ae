package io.landfall.rows.validation.value;

import com.google.re2j.Pattern;
import io.landfall.format.text.EightBytes;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks values against an RE2 pattern in linear time. Caches the results of frequent values. */
public final class PatternRule {
    private static final int REMEMBERED_BITS = 10;
    private static final int LONGEST_REMEMBERED = 128;

    private final Pattern pattern;
    private final Optional<JdkPattern> quick;
    private final Charset charset;
    private final @Nullable CachedResult[] remembered = new CachedResult[1 << REMEMBERED_BITS];

    @SuppressWarnings("ArrayRecordComponent") // never compared as a record
    private record CachedResult(byte[] value, boolean matches) {}

    public PatternRule(String pattern, Charset charset) {
        this.pattern = Pattern.compile(pattern);
        this.quick = JdkPattern.of(pattern);
        this.charset = charset;
    }

    /** Whether the whole value matches. */
    public boolean matches(byte[] bytes, int start, int length) {
        if (length > LONGEST_REMEMBERED) {
            return evaluate(bytes, start, length);
        }
        int place = (int) (EightBytes.hash(bytes, start, length) >>> (Long.SIZE - REMEMBERED_BITS));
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
        Optional<Boolean> known = quick.isPresent() ? quick.get().matches(bytes, start, length) : Optional.empty();
        return known.isPresent() ? known.get() : pattern.matches(new String(bytes, start, length, charset));
    }
}
