package io.landfall.bot.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import org.junit.jupiter.api.Test;

class PendingCommandTest {
    @Test
    void namesAnUnknownFileAsItWasTyped() {
        String id = FileRef.idOf("rig", "run <7>.csv");
        Message unknown =
                Message.of("reprocess.unknown-file").with("dataset", "rig").with("fileId", id);

        String html = PendingCommand.of("/reprocess rig run <7>.csv")
                .answered(EventData.Outcome.REFUSED, unknown)
                .html(Texts.in("en"));

        assertThat(html).contains("run &lt;7&gt;", "has no file of that name").doesNotContain(id);
    }
}
