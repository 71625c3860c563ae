package io.landfall.system.release;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts from the oldest and the newest fixture, each with its savepoint. */
@ParameterizedClass
@MethodSource("cases")
class UpgradeIT extends ReleaseTrial {
    UpgradeIT(ReleaseFixture release, boolean withSavepoint) {
        super(release, withSavepoint);
    }

    static List<Arguments> cases() throws IOException {
        List<ReleaseFixture> all = ReleaseFixture.all();
        return List.of(Arguments.of(all.get(0), true), Arguments.of(all.get(all.size() - 1), true));
    }
}
