package io.landfall.bot.state.person;

import com.fasterxml.jackson.core.JsonParser;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.util.function.Predicate;

/** The job does not know who sees what, so the bot keeps formulas away from the datasets that their author may not see. */
public final class Lookups {
    private Lookups() {}

    /** Whether the changes of a command look values up only in datasets that pass a test. Every text in them counts as a formula. */
    public static boolean areWithin(Request request, Predicate<String> isSeen) {
        try (JsonParser changes =
                Json.mapper().createParser(request.find(Argument.CHANGES).orElse(""))) {
            while (changes.nextToken() != null) {
                if (!FormulaText.datasets(changes.getText()).stream().allMatch(isSeen)) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false; // what can't be read can't be permitted
        }
    }
}
