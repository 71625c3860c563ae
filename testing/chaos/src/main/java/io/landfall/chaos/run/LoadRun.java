package io.landfall.chaos.run;

import io.landfall.chaos.load.Load;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Gives a system work, and kills one of its processes after each part. */
public final class LoadRun {
    private final Terminal terminal;
    private final ChaosSystem system;
    private final Load load;
    private final Kills kills;
    private final long seed;

    /**
     * What is killed.
     *
     * @param count how often
     * @param victims one of them each time
     * @param longestPause between a part of the work and the kill
     */
    public record Kills(int count, List<String> victims, Duration longestPause) {}

    public LoadRun(Terminal terminal, ChaosSystem system, Load load, Kills kills, long seed) {
        this.terminal = terminal;
        this.system = system;
        this.load = load;
        this.kills = kills;
        this.seed = seed;
    }

    /** Runs, and returns whether all was as it must be. */
    public boolean run() throws IOException, InterruptedException, StartException, SQLException {
        terminal.say("%d kills, seed %d; the data are in %s"
                .formatted(kills.count(), seed, system.system().settings().path(Setting.VAR)));
        Random random = new Random(seed);
        List<String> wrong;
        try {
            system.up();
            for (int kill = 1; kill <= kills.count(); kill++) {
                load.feed(kill - 1, kills.count() + 1);
                TimeUnit.MILLISECONDS.sleep(random.nextLong(kills.longestPause().toMillis()));
                String victim =
                        kills.victims().get(random.nextInt(kills.victims().size()));
                system.supervisor().kill(victim);
                terminal.say("kill %d: %s".formatted(kill, victim));
            }
            load.feed(kills.count(), kills.count() + 1);
            wrong = load.wrong();
        } finally {
            system.end();
        }
        wrong.forEach(terminal::complain);
        terminal.say("%s kills=%d wrong=%d seed=%d".formatted(load.amount(), kills.count(), wrong.size(), seed));
        return wrong.isEmpty();
    }
}
