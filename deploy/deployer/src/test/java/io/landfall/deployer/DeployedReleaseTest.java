package io.landfall.deployer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeployedReleaseTest {
    private static final DeployedRelease FIRST = new DeployedRelease("1.0.0-aaa", true, Optional.empty());
    private static final DeployedRelease CHOSEN = new DeployedRelease("1.0.0-bbb", false, Optional.empty());
    private static final DeployedRelease UPGRADED = new DeployedRelease("1.1.0-ddd", true, Optional.empty());

    @Test
    void aDeployersOwnReleaseIsReplacedByEachNewBuild() {
        assertThat(FIRST.staysUnder("1.0.0-aaa", List.of(FIRST))).isTrue();
        assertThat(FIRST.staysUnder("1.0.0-ccc", List.of(FIRST))).isFalse();
    }

    @Test
    void anAdminsChoiceHoldsUntilTheNextVersion() {
        assertThat(CHOSEN.staysUnder("1.0.0-ccc", List.of(FIRST, CHOSEN))).isTrue();
        assertThat(CHOSEN.staysUnder("1.1.0-ddd", List.of(FIRST, CHOSEN))).isFalse();
    }

    @Test
    void aRollbackAfterAnUpgradeHolds() {
        assertThat(CHOSEN.staysUnder("1.1.0-ddd", List.of(FIRST, UPGRADED, CHOSEN)))
                .isTrue();
    }
}
