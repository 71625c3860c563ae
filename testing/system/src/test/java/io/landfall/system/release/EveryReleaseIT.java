package io.landfall.system.release;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each fixture with its savepoint and as a backup alone, except the case of {@link OldestReleaseIT}. */
@Tag("long")
@ParameterizedClass
@MethodSource("cases")
class EveryReleaseIT extends ReleaseTrial {
    EveryReleaseIT(ReleaseFixture release, boolean withSavepoint) {
        super(release, withSavepoint);
    }

    static Stream<Arguments> cases() throws IOException {
        return ReleaseFixture.all().stream()
                .flatMap(release -> Stream.of(Arguments.of(release, true), Arguments.of(release, false)))
                .skip(1);
    }
}
