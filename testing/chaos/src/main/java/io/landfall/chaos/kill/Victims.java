package io.landfall.chaos.kill;

import io.landfall.chaos.system.ChaosSystem;
import io.landfall.local.system.LandfallSystem;
import java.util.List;
import java.util.stream.Stream;

/** The processes that each kind of run kills. */
public final class Victims {
    /** While files land or change: the job and PostgreSQL's tables must survive their end. */
    public static final List<String> FILES =
            List.of("taskmanager", "jobmanager", "datanode", "kafka", "database", "publish");

    public static final List<String> STREAMS =
            Stream.concat(FILES.stream(), Stream.of("collect")).toList();
    public static final List<String> REPORTS = List.of("report");
    public static final List<String> BOT = List.of("bot");

    /** Every process of its system. */
    public static final List<String> SOAK =
            ChaosSystem.with(LandfallSystem.DEPLOYER, "database", "publish", "collect", "report", "bot");

    private Victims() {}
}
