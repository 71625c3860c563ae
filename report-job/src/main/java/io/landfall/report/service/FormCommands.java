package io.landfall.report.service;

import io.landfall.contract.event.EventData;
import io.landfall.contract.message.Message;
import java.io.IOException;

/** Executes the command {@code form}. A command that comes again changes nothing more. */
@FunctionalInterface
public interface FormCommands {
    /**
     * Returns what was done.
     *
     * @throws io.landfall.contract.form.saved.FormRefusedException if the change is not possible
     */
    Message execute(String id, EventData.Command command) throws IOException;
}
