package io.landfall.contract.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares a committed file with what the code gives. With {@code -Dpage.write}, it rewrites the file first. */
public final class GeneratedFile {
    private static final String MARK = "<!-- ReferenceTest writes the rest of this page; see CONTRIBUTING.md. -->\n";

    private GeneratedFile() {}

    public static void check(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("page.write")) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file))
                .as("%s is generated: change its source, and run this test with -Dpage.write", file)
                .isEqualTo(expected);
    }

    /** A page of the reference keeps its written introduction. */
    static void checkPage(String name, Markdown generated) throws IOException {
        Path file = Path.of("../../docs/reference", name);
        String page = Files.readString(file);
        assertThat(page).contains(MARK);
        check(file, page.substring(0, page.indexOf(MARK)) + MARK + generated);
    }
}
