package io.landfall.bot.notice.mount;

import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.MountState;

/** The state of a mount in words. */
public final class MountText {
    private MountText() {}

    /** A mark and a word. */
    public static String standing(MountState state, Texts texts) {
        return texts.get("inbox." + state.name());
    }

    static String change(Mounts.Mount mount, Texts texts) {
        return new HtmlText(texts)
                .bold(title(mount.state(), texts))
                .line()
                .name(mount.path())
                .line()
                .line()
                .sentence(mount.detail())
                .line()
                .say("inbox." + mount.state().name() + ".means")
                .markup();
    }

    static String title(MountState state, Texts texts) {
        return texts.get("inbox") + " " + standing(state, texts);
    }
}
