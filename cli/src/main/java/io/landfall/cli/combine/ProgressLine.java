package io.landfall.cli.combine;

import io.landfall.deployer.terminal.Terminal;
import io.landfall.job.direct.Progress;
import java.io.PrintStream;

/** One line on the error stream that shows what is going on; nothing unless that is a terminal. */
final class ProgressLine implements Progress {
    private static final int WIDTH = 24;
    private static final int MAX_LENGTH = 60;
    private static final String ERASE = "\r" + " ".repeat(MAX_LENGTH) + "\r"; // Windows has no escape sequences

    private final PrintStream err;
    private boolean isLive;
    private boolean isStopped;
    private String shown = "";
    private int files;
    private long all;
    private long done;

    ProgressLine(PrintStream err, boolean isLive) {
        this.err = err;
        this.isLive = isLive;
    }

    @Override
    public synchronized void begin(int count, long bytes) {
        files = count;
        all = Math.max(1, 2 * bytes);
        done = 0;
        advance(0);
    }

    @Override
    public synchronized void advance(long bytes) {
        done += bytes;
        int filled = (int) (WIDTH * Math.min(done, all) / all);
        show("Reading " + Summary.count(files, "file") + "  " + "█".repeat(filled) + "░".repeat(WIDTH - filled) + " "
                + 100 * Math.min(done, all) / all + " %");
    }

    /** Shows a text in place of the last one. A long one is cut, since a wrapped one could not be drawn over. */
    synchronized void show(String text) {
        if (isStopped) {
            Scratch.awaitExit(); // no question or result may follow
        }
        if (isLive && !text.equals(shown)) {
            err.print(ERASE + Terminal.plain(text.substring(0, Math.min(text.length(), MAX_LENGTH))));
            err.flush();
            shown = text;
        }
    }

    void clear() {
        show("");
    }

    /** Shows nothing more. */
    synchronized void end() {
        clear();
        isLive = false;
    }

    /** After Ctrl-C, the shell's prompt must not follow half a bar or question. */
    synchronized void stop() {
        if (isLive) {
            isStopped = true;
            err.println((shown.isEmpty() ? "\n" : ERASE) + "Stopped.");
        }
    }
}
