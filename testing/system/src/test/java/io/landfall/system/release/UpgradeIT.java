package io.landfall.system.release;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The longest upgrade: from the oldest fixture, with its savepoint. */
@ParameterizedClass
@MethodSource("cases")
class OldestReleaseIT extends ReleaseTrial {
    OldestReleaseIT(ReleaseFixture release, boolean withSavepoint) {
        super(release, withSavepoint);
    }

    static List<Arguments> cases() throws IOException {
        return List.of(Arguments.of(ReleaseFixture.all().get(0), true));
    }
}
