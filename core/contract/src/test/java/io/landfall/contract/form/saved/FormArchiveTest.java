package io.landfall.contract.form.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class FormArchiveTest {
    private static FormArchive packed(int length, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, Charset.forName("IBM866"))) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(new byte[length]);
            }
        }
        return FormArchive.unzip(bytes.toByteArray());
    }

    @Test
    void takesTheFilesOfAFolderWithoutTheirPaths() throws IOException {
        assertThat(packed(
                                1,
                                "Форма/",
                                "Форма/form.yaml",
                                "Форма\\template.docx",
                                "Форма/~$mplate.docx",
                                "__MACOSX/._form.yaml",
                                "../a.sql")
                        .names())
                .containsExactly("a.sql", "form.yaml", "template.docx");
    }

    @Test
    void refusesWhatIsNotOneForm() {
        assertThatThrownBy(() -> packed(1, "a/form.yaml", "b/form.yaml")).hasMessageContaining("form.yaml twice");
        assertThatThrownBy(() -> packed(1, "template.docm")).hasMessageContaining("no part of a form");
        assertThatThrownBy(() -> packed(6 << 20, "a.sql", "b.sql")).hasMessageContaining("at most 10 MB");
        assertThatThrownBy(() -> FormArchive.unzip(new byte[9])).hasMessageContaining("can't be read");
    }

    @Test
    void seesEveryChangeBesideTheTemplates() throws IOException {
        FormArchive form = packed(1, "a.sql", "template.docx");
        assertThat(form.hasSameQueries(packed(1, "a.sql", "template.xlsx"))).isTrue();
        assertThat(List.of(packed(2, "a.sql"), packed(1, "a.sql", "b.sql"), packed(1, "a.sql", "form.yaml")))
                .noneMatch(form::hasSameQueries);
    }
}
