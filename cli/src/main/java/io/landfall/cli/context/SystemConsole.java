package io.landfall.cli.context;

import io.landfall.contract.internal.disk.Windows;
import io.landfall.deployer.terminal.Terminal;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.lang3.StringUtils;

/** The terminal of a process that no script has started. Windows' console has a code page, and prints escape sequences as text. */
public final class SystemConsole {
    private SystemConsole() {}

    /** Also sets the properties that {@code ./landfall} would pass. Files, pipes and JSON get UTF-8. */
    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal
    public static Terminal open(boolean printsJson) {
        System.setProperty("landfall.interactive", String.valueOf(System.console() != null));
        System.setProperty("landfall.tty", String.valueOf(System.console() != null && !Windows.IS_HOST));
        Terminal utf8 = Terminal.ofThisProcess(System.getenv());
        PrintStream out = printsJson ? utf8.out() : recoded(utf8.out(), charset("stdout"));
        return Windows.IS_HOST ? new Terminal(out, recoded(utf8.err(), charset("stderr")), false, false) : utf8;
    }

    /** Of {@code stdout}, which the keyboard shares, or {@code stderr}. For a pipe, Java names the native one. */
    public static Charset charset(String stream) {
        String name = System.getProperty(stream + ".encoding");
        boolean isConsole = Windows.IS_HOST
                && name != null
                && (Boolean.getBoolean("landfall.interactive") || !name.equals(System.getProperty("native.encoding")));
        return isConsole && Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
    }

    /** Converts UTF-8, which writers pass in whole characters. Code pages lack the punctuation of our messages. */
    static PrintStream recoded(PrintStream console, Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8)) {
            return console;
        }
        return new PrintStream(console, true, StandardCharsets.UTF_8) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                String text = new String(bytes, offset, length, StandardCharsets.UTF_8).replace("…", "...");
                console.writeBytes(
                        StringUtils.replaceChars(text, "«»–—→×", "\"\"-->x").getBytes(charset));
            }
        };
    }
}
