package io.landfall.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The verbs that have code of their own. All others come from {@link io.landfall.contract.command.Verb}. */
public enum Word {
    COMBINE(Group.START, Needs.LIBRARIES, "Make one table of a folder of files; nothing needs to run"),
    DEMO(Group.START, Needs.LOCAL_RUN, "Start everything and process the samples, or run an example"),
    UP(Group.START, Needs.LOCAL_RUN, "Start every process that does not run, and the streaming job"),
    SERVE(Group.START, Needs.LOCAL_RUN, "Run everything in the foreground, and restart what dies"),
    DOWN(Group.START, Needs.LOCAL_RUN, "Stop the job with a savepoint and end every process; the data stay"),
    STATUS(Group.START, Needs.INSTALLATION, "Show processes, the job, each file by stage, and the reports"),
    LOGS(Group.START, Needs.LOCAL_RUN, "Print the log of a process, or of all"),
    HELP(Group.START, Needs.INSTALLATION, "Show this, or the help of a verb"),
    COMPLETION(Group.START, Needs.LIBRARIES, "Print a script that completes verbs and options in bash and zsh"),
    SQL(Group.DATA, Needs.LIBRARIES, "Ask for current rows in SQL"),
    HISTORY(Group.DATA, Needs.INSTALLATION, "List the changes of a dataset, with their effect on rows and totals"),
    EXPORT(Group.DATA, Needs.INSTALLATION, "Write current rows, originals, contracts and history into a folder"),
    CQL(Group.DATA, Needs.LIBRARIES, "Ask Cassandra, for datasets whose contracts want it"),
    NOTEBOOKS(Group.DATA, Needs.SOURCES, "Answer Spark Connect with all current rows, until Ctrl-C"),
    PUBLISH(Group.DATA, Needs.LIBRARIES, "Publish all rows of a dataset once more"),
    FETCH(Group.DATA, Needs.INSTALLATION, "Fetch earlier days from the API of a dataset"),
    SEND(Group.DATA, Needs.INSTALLATION, "Send lines as messages to a topic"),
    REJECTS(Group.DATA, Needs.LIBRARIES, "Write rejected rows as tables to correct and put back"),
    ANSWER(Group.DATA, Needs.INSTALLATION, "List the questions that files wait with, or answer one"),
    ERASE(Group.DATA, Needs.INSTALLATION, "Find a value in all versions, and erase the old ones that have it"),
    DRAFT(Group.CONTRACTS, Needs.LIBRARIES, "Propose a contract for the files of a new dataset"),
    CHECK(Group.CONTRACTS, Needs.LIBRARIES, "Report all mistakes in contracts"),
    TRY(Group.CONTRACTS, Needs.LIBRARIES, "Show which rows of files a contract would store and reject"),
    APPLY(Group.CONTRACTS, Needs.INSTALLATION, "Put new and changed contracts into force, or go back"),
    ACCEPT(Group.CONTRACTS, Needs.INSTALLATION, "Take the contracts that are proposed for new files"),
    CONTRACTS(Group.CONTRACTS, Needs.INSTALLATION, "List contracts in force and proposed ones, or print one"),
    REPORT(Group.REPORTS, Needs.LIBRARIES, "Make a report; check, preview and compare forms and documents"),
    INSTALL(Group.OPERATION, Needs.LOCAL_RUN, "Write a unit by which systemd starts Landfall at boot"),
    DOCTOR(Group.OPERATION, Needs.LOCAL_RUN, "Check what this installation needs, and show what to mend"),
    LOGIN(
            Group.OPERATION,
            Needs.INSTALLATION,
            "Print a link that makes an admin of the web page, or sets a new password"),
    BACKUP(Group.OPERATION, Needs.INSTALLATION, "Copy everything that is kept into a folder"),
    RESTORE(Group.OPERATION, Needs.INSTALLATION, "Start with the data of a backup"),
    CLEAN(Group.OPERATION, Needs.LOCAL_RUN, "Remove all data of the local run"),
    DEPLOYMENTS(Group.OPERATION, Needs.INSTALLATION, "Show what was deployed when, and which releases are kept"),
    REDEPLOY(Group.OPERATION, Needs.INSTALLATION, "Replace the running job with another release"),
    BUILD(Group.DEVELOPMENT, Needs.SOURCES, "Build all modules, without tests and checks"),
    TEST(Group.DEVELOPMENT, Needs.SOURCES, "Run the tests; --all adds the linters and the heavy ones"),
    CHAOS(Group.DEVELOPMENT, Needs.SOURCES, "Kill processes while files land, and prove that no row is lost"),
    BENCH(Group.DEVELOPMENT, Needs.SOURCES, "Measure Landfall beside Polars, DuckDB and Spark"),
    FUZZ(Group.DEVELOPMENT, Needs.SOURCES, "Search for inputs that break the readers of external files");

    final Group group;
    final Needs needs;
    final String summary;

    Word(Group group, Needs needs, String summary) {
        this.group = group;
        this.needs = needs;
        this.summary = summary;
    }

    /** The headings of the help. */
    enum Group {
        START,
        DATA,
        CONTRACTS,
        REPORTS,
        OPERATION,
        DEVELOPMENT
    }

    /** What a verb needs; each includes those before it. */
    public enum Needs {
        /** A Landfall on this machine or on a swarm. */
        INSTALLATION,
        LOCAL_RUN,
        /** Jars that the script adds to the class path. */
        LIBRARIES,
        /** The script starts a program of the source tree instead. */
        SOURCES
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Word> of(String word) {
        return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
